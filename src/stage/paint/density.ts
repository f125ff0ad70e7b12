/** For too many packets to draw singly: each link's width shows its traffic, in the hue of most of its packets. */
import { select } from 'd3-selection';
import type { PacketInFlight } from '../../../workers/service/contract.ts';
import type { MessageGlyph } from '../../../workers/core/model/presentation/appearance.ts';
import type { LinkId } from '../../../workers/core/model/topology.ts';
import { glyphOf } from '../../base/protocols/appearance.ts';
import type { Colours } from './colours.ts';
import { snapshotterOf } from './canvas-snapshot.ts';
import { lineOf, type Curve } from '../layout/geometry.ts';
import type { Scene } from '../scene/scene.ts';

/** The traffic of one link; its width in px. */
export type DensityBand = {
  readonly link: LinkId;
  readonly curve: Curve;
  readonly hue: MessageGlyph['hue'];
  readonly width: number;
};

type Carried = Pick<PacketInFlight, 'message' | 'process'> & { readonly flight: { readonly link: LinkId } };

export type Density = {
  /**
   * Updates the bands to a frame's traffic. @returns whether the canvas already shows them
   * @param lifted links that are being dragged
   * @param alone nothing else is to be painted
   */
  rests(
    flights: readonly Carried[],
    scene: Scene,
    colours: Colours,
    lifted: ReadonlySet<LinkId>,
    alone: boolean,
  ): boolean;
  paint(context: CanvasRenderingContext2D, colours: Colours): void;
  /** Call when something other than bands is painted on the canvas. */
  leave(): void;
};

const ALPHA = 0.6;

/** @param moving the layer of links that are being dragged */
export function mountDensity(canvas: HTMLCanvasElement, moving: SVGSVGElement): Density {
  const snapshotter = snapshotterOf(canvas);
  const drawMoving = mountMovingBands(moving);
  let bands: readonly DensityBand[] = [];
  /** The colours in which the canvas shows only these bands; null if it shows something else. */
  let shown: Colours | null = null;
  return {
    rests(flights, scene, colours, lifted, alone) {
      const all = bandsOf(flights, scene);
      drawMoving(
        all.filter(({ link }) => lifted.has(link)),
        colours,
      );
      const next = all.filter(({ link }) => !lifted.has(link));
      const same = alone && shown === colours && areAlike(bands, next);
      bands = next;
      shown = alone ? colours : null;
      if (same) snapshotter.rests();
      else snapshotter.thaw();
      return same;
    },
    paint: (context, colours) => paintBands(context, bands, colours),
    leave() {
      drawMoving([], {});
      shown = null;
      snapshotter.thaw();
    },
  };
}

/** A band for each link that carries traffic, in the order of the scene. */
export function bandsOf(flights: readonly Carried[], scene: Pick<Scene, 'links'>): readonly DensityBand[] {
  const busy = new Map<LinkId, { hue: DensityBand['hue']; lead: number; count: number }>();
  for (const { flight, message, process } of flights) {
    const { hue } = glyphOf(message, process);
    const votes = busy.get(flight.link);
    if (!votes) busy.set(flight.link, { hue, lead: 1, count: 1 });
    else {
      // The majority vote of Boyer and Moore: no table of hues for each link in each frame.
      if (votes.lead === 0) votes.hue = hue;
      votes.lead += votes.hue === hue ? 1 : -1;
      votes.count += 1;
    }
  }
  const bands: DensityBand[] = [];
  for (const { spec, curve } of scene.links) {
    const votes = busy.get(spec.id);
    if (votes) {
      bands.push({ link: spec.id, curve, hue: votes.hue, width: Math.min(9, 1.5 + 1.5 * Math.log2(votes.count + 1)) });
    }
  }
  return bands;
}

/** Whether two lists of bands give the same picture. */
export function areAlike(some: readonly DensityBand[], others: readonly DensityBand[]): boolean {
  return (
    some.length === others.length &&
    some.every(
      ({ curve, hue, width }, at) =>
        curve === others[at]?.curve && hue === others[at].hue && width === others[at].width,
    )
  );
}

function paintBands(context: CanvasRenderingContext2D, bands: readonly DensityBand[], colours: Colours): void {
  context.globalAlpha = ALPHA;
  context.lineCap = 'butt';
  // One stroke per link: a single path of a thousand broad lines that cross each other takes seconds to fill.
  for (const { curve, hue, width } of bands) {
    context.strokeStyle = colours[hue];
    context.lineWidth = width;
    context.beginPath();
    traceCurve(context, curve);
    context.stroke();
  }
  context.globalAlpha = 1;
}

/**
 * Draws the bands of links that are being dragged into their layer, so that the canvas with all others can stay as it
 * is.
 */
function mountMovingBands(layer: SVGSVGElement): (bands: readonly DensityBand[], hues: Partial<Colours>) => void {
  const group = select(layer).append('g').attr('fill', 'none').attr('stroke-opacity', ALPHA);
  let drawn: { readonly bands: readonly DensityBand[]; readonly appearance: string } = { bands: [], appearance: '' };
  let lines: readonly (SVGElement | null)[] = [];
  return (bands, hues) => {
    if (areAlike(bands, drawn.bands)) return;
    const appearance = bands.map(({ curve, hue, width }) => `${curve.straight} ${hues[hue]} ${width}`).join();
    if (appearance !== drawn.appearance) {
      group.selectChildren().remove();
      lines = bands.map(({ curve, hue, width }) =>
        group
          .append<SVGElement>(lineOf(curve).tag)
          .attr('stroke', hues[hue] ?? null)
          .attr('stroke-width', width)
          .node(),
      );
    }
    drawn = { bands, appearance };
    bands.forEach(({ curve }, at) => {
      const { attribute, value } = lineOf(curve);
      lines[at]?.setAttribute(attribute, value);
    });
  };
}

/** Draws a curve on a canvas. */
function traceCurve(
  pen: Pick<CanvasPath, 'moveTo' | 'lineTo' | 'bezierCurveTo'>,
  { from, first, second, to, straight, bend, points }: Curve,
): void {
  const end = bend?.at ?? to;
  pen.moveTo(from.x, from.y);
  if (points) for (const { x, y } of points) pen.lineTo(x, y);
  else if (!straight) pen.bezierCurveTo(first.x, first.y, second.x, second.y, end.x, end.y);
  if (straight || bend) pen.lineTo(to.x, to.y);
}

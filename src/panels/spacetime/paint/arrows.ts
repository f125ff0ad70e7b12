/** Paints arrows, batched by style, because a canvas is fastest with few, long paths. */
import { getOrInsert } from '../../../../workers/core/util/map.ts';
import type { AxisKind } from '../../timeline/axis.ts';
import { clipped, lineOf } from '../model/arrows.ts';
import type { SpacetimeColours } from './colours.ts';
import type { ArrowKind, LineStyle } from '../model/kinds.ts';
import { strokeSegments, type Pen, type Segment } from './pen.ts';
import type { Arrow } from '../model/piece.ts';
import type { Crack } from '../model/cluster-history.ts';

const dashes: { readonly [line in LineStyle]: readonly number[] } = {
  solid: [],
  dashed: [6, 3],
  dotted: [1.5, 3],
  'dash-dot': [7, 3, 1.5, 3],
  reply: [3, 2.5],
};

/** Opacity of replies, and of messages without a payload. */
const REPLY_ALPHA = 0.62;
const SMALL_ALPHA = 0.8;

/** Lines extend this far beyond the viewport (px). */
const MARGIN = 60;

type Point = readonly [number, number];
type Batch = {
  readonly kind: ArrowKind;
  readonly segments: Segment[];
  readonly heads: { readonly tip: Point; readonly angle: number; readonly size: number }[];
};

export type ArrowOptions = {
  readonly kind: AxisKind;
  readonly cracks: readonly Crack[];
  readonly colours: SpacetimeColours;
  /** Whether the arrow is highlighted, and so drawn bolder. */
  readonly heavy?: boolean;
};

export function paintArrows(pen: Pen, arrows: readonly Arrow[], options: ArrowOptions): void {
  const { plan } = pen;
  const batches = new Map<ArrowKind, Batch>();
  const held: Segment[] = [];
  const losses: Point[] = [];
  const [low, high] = [plan.along.start - MARGIN, plan.edge + MARGIN];
  for (const arrow of arrows) {
    const line = lineOf(arrow, options.kind, plan, options.cracks);
    if (!line) continue;
    const batch = batchOf(batches, arrow.kind);
    const { points } = line;
    for (let at = 1; at < points.length; at++) {
      const segment = clipped(points[at - 1]!, points[at]!, low, high);
      if (segment) (line.held === at - 1 ? held : batch.segments).push(segment);
    }
    const tip = points[points.length - 1]!;
    if (tip[0] < low || tip[0] > high || points.length < 2) continue;
    if (arrow.lost !== null) losses.push(tip);
    else if (arrow.ended !== Infinity || options.kind === 'time') {
      batch.heads.push(headOf(tip, points[points.length - 2]!));
    }
  }
  for (const batch of batches.values()) paintBatch(pen, batch, options);
  strokeSegments(pen, held, { colour: options.colours.cut, width: 1.75 });
  paintCrosses(pen, losses, options.colours);
}

function batchOf(batches: Map<ArrowKind, Batch>, kind: ArrowKind): Batch {
  return getOrInsert(batches, kind, () => ({ kind, segments: [], heads: [] }));
}

function headOf(tip: Point, from: Point): Batch['heads'][number] {
  const [along, across] = [tip[0] - from[0], tip[1] - from[1]];
  // Shrink the head, so that it is never longer than its arrow.
  return { tip, angle: Math.atan2(across, along), size: Math.min(1, Math.hypot(along, across) / 10) };
}

function paintBatch(pen: Pen, { kind, segments, heads }: Batch, { colours, heavy = false }: ArrowOptions): void {
  const { context } = pen;
  const colour = colours[kind.glyph.hue];
  const reply = kind.line === 'reply';
  const before = context.globalAlpha;
  context.globalAlpha = before * (heavy ? 1 : reply ? REPLY_ALPHA : kind.small ? SMALL_ALPHA : 1);
  context.lineCap = 'butt';
  strokeSegments(pen, segments, { colour, width: heavy ? 2.4 : reply ? 1 : 1.35, dash: dashes[kind.line] });
  context.globalAlpha = before;
  context.beginPath();
  for (const head of heads) traceHead(context, head, reply || kind.glyph.hollow === true);
  context.fillStyle = kind.glyph.hollow === true ? colours.sheet : colour;
  context.fill();
  if (kind.glyph.hollow !== true) return;
  context.lineWidth = 1.1;
  context.stroke();
}

function traceHead(
  context: CanvasRenderingContext2D,
  { tip, angle, size }: Batch['heads'][number],
  hollow: boolean,
): void {
  const [cos, sin] = [Math.cos(angle) * size, Math.sin(angle) * size];
  const corner = (along: number, across: number): Point => [
    tip[0] + along * cos - across * sin,
    tip[1] + along * sin + across * cos,
  ];
  const half = hollow ? 3.2 : 3.4;
  const [a, b, c] = [corner(-0.5, 0), corner(-8, half), corner(-8, -half)];
  context.moveTo(a[0], a[1]);
  context.lineTo(b[0], b[1]);
  context.lineTo(c[0], c[1]);
  context.closePath();
}

/** Draws a cross at each place where a packet was lost. */
export function paintCrosses({ context }: Pen, places: readonly Point[], colours: SpacetimeColours): void {
  context.strokeStyle = colours.cut;
  context.lineWidth = 1.6;
  context.lineCap = 'round';
  context.beginPath();
  for (const [along, across] of places) {
    context.moveTo(along - 3, across - 3);
    context.lineTo(along + 3, across + 3);
    context.moveTo(along + 3, across - 3);
    context.lineTo(along - 3, across + 3);
  }
  context.stroke();
  context.lineCap = 'butt';
}

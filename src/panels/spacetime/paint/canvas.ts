/**
 * The diagram's canvas: a static drawing ("paper") that is painted on change, and an overlay painted in every frame.
 */
import type { Reason } from '../../../../workers/service/contract.ts';
import type { Violation } from '../../../../workers/core/model/invariant.ts';
import type { PacketId } from '../../../../workers/core/model/packet.ts';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import type { SpacetimeColours } from './colours.ts';
import { ARROWS_MAX } from '../model/arrows.ts';
import { paintSteps } from '../causal-chain.ts';
import { densityOf, paintDensity } from './density.ts';
import type { DiagramPoint } from '../input/gestures.ts';
import { placeOfEvent } from '../input/hit-test.ts';
import type { Highlight } from '../model/highlight.ts';
import { paintGround } from './background.ts';
import { paintArrows, paintCrosses } from './arrows.ts';
import type { Reign } from '../model/cluster-history.ts';
import { paintCircle, paintLives, paintRegions, paintRoles, paintTerms } from './lifelines.ts';
import { paintActions, paintPlayhead, paintPulled, paintScroll, paintValues, paintViolations } from './marks.ts';
import { turn, type Pen } from './pen.ts';
import type { Arrow } from '../model/piece.ts';
import { toPlace } from '../model/plan.ts';
import type { View } from '../model/view.ts';

/** Opacity of the future, and of items unrelated to the highlight. */
export type Strengths = { readonly future: number; readonly dim: number };

export type DiagramFrame = {
  readonly view: View;
  /** The playhead's position on the axis. */
  readonly now: number;
  readonly colours: SpacetimeColours;
  readonly strengths: Strengths;
  readonly font: string;
  readonly nameOf: (reign: Reign) => string;
  readonly violations: readonly Violation[];
  /** The followed node. Other nodes' events are dimmed. */
  readonly followed: NodeId | null;
  /** The packets that match the filter; all others are dimmed. Null without a filter. */
  readonly matching: ReadonlySet<PacketId> | null;
  /** Protocols whose messages are not drawn. */
  readonly hidden: readonly string[];
  readonly selected: PacketId | null;
  readonly lit: Highlight | null;
  /** The answer to "Why?", the effect first; empty while "Why?" is closed. */
  readonly steps: readonly Reason[];
  /** The arrow whose head is being dragged, and to where. `action`: whether releasing it there has an effect. */
  readonly pulled: { readonly arrow: Arrow; readonly place: DiagramPoint; readonly action: unknown } | null;
};

export class DiagramPainter {
  private readonly canvas: HTMLCanvasElement;
  private readonly ground = document.createElement('canvas');
  private readonly ink = document.createElement('canvas');
  private ratio = 1;
  private painted: readonly unknown[] = [];

  constructor(canvas: HTMLCanvasElement) {
    this.canvas = canvas;
  }

  resize(width: number, height: number): void {
    this.ratio = Math.min(2, window.devicePixelRatio || 1);
    for (const canvas of [this.canvas, this.ground, this.ink]) {
      canvas.width = Math.round(width * this.ratio);
      canvas.height = Math.round(height * this.ratio);
    }
    this.painted = [];
  }

  paint(picture: DiagramFrame): void {
    const { view, colours, strengths, lit } = picture;
    const pen = this.penOn(this.canvas, picture);
    if (!pen) return;
    this.paintPaper(picture);
    const { context } = pen;
    this.empty(context);
    context.drawImage(this.ground, 0, 0);
    const strength = lit?.dims === true ? strengths.dim : 1;
    this.inTime(pen, picture, (alpha) => {
      context.setTransform(1, 0, 0, 1, 0, 0);
      context.globalAlpha = alpha * strength;
      context.drawImage(this.ink, 0, 0);
    });
    turn(pen);
    this.clip(pen, () => paintActions(pen, view.story, view.kind, colours));
    if (lit) this.inTime(pen, picture, (alpha) => this.paintLit(pen, picture, lit, alpha));
    this.clip(pen, () => paintViolations(pen, picture.violations, view.chain.pieces, view.kind, colours));
    const { pulled } = picture;
    if (pulled) paintPulled(pen, pulled.arrow, pulled.place, view, pulled.action !== null, colours);
    paintScroll(pen, colours);
    paintValues(pen, picture.now, view.kind, colours);
    paintPlayhead(pen, picture.now, view.kind, colours);
    turn(pen);
    this.clip(pen, () => paintSteps(pen, picture.steps, view, colours));
  }

  private penOn(canvas: HTMLCanvasElement, { view, font }: DiagramFrame): Pen | null {
    // A software canvas, like the stage's packets: a GPU that is emulated in software would take a hundred times as
    // long.
    const context = canvas.getContext('2d', { willReadFrequently: true });
    return context && { context, plan: view.plan, ratio: this.ratio, font };
  }

  /** Paints the past in full and the future as a ghost. */
  private inTime(
    { context, plan, ratio }: Pen,
    { now, strengths }: DiagramFrame,
    paint: (alpha: number) => void,
  ): void {
    const place = Math.min(plan.edge, Math.max(0, toPlace(plan, now)));
    const [width, height] = [plan.width * ratio, plan.height * ratio];
    for (const future of [false, true]) {
      context.save();
      context.setTransform(1, 0, 0, 1, 0, 0);
      context.beginPath();
      const start = future ? place * ratio : 0;
      const end = future ? plan.edge * ratio : place * ratio;
      if (plan.vertical) context.rect(0, start, width, end - start);
      else context.rect(start, 0, end - start, height);
      context.clip();
      paint(future ? strengths.future : 1);
      context.restore();
    }
  }

  private clip({ context, plan }: Pen, paint: () => void): void {
    context.save();
    context.beginPath();
    context.rect(plan.along.start, 0, plan.edge - plan.along.start, Math.max(plan.width, plan.height));
    context.clip();
    context.globalAlpha = 1;
    paint();
    context.restore();
  }

  private paintLit(pen: Pen, { view, colours }: DiagramFrame, { arrows, events }: Highlight, alpha: number): void {
    turn(pen);
    const { context, plan } = pen;
    this.clipToLanes(pen);
    context.globalAlpha = alpha;
    paintArrows(pen, arrows, { kind: view.kind, cracks: view.story.cracks, colours, heavy: true });
    for (const event of events) {
      const place = placeOfEvent(view.chain.pieces, view.kind, plan, event);
      if (place) paintCircle(pen, place.along, place.across, colours);
    }
  }

  /** Repaints the static drawing, if any of it has changed. */
  private paintPaper(picture: DiagramFrame): void {
    const { view, colours, followed, matching, hidden, selected, strengths, font } = picture;
    const inputs = [view.paper, colours, followed, matching, hidden, selected, strengths, font];
    if (inputs.every((input, at) => input === this.painted[at])) return;
    this.painted = inputs;
    const ground = this.penOn(this.ground, picture);
    const ink = this.penOn(this.ink, picture);
    if (!ground || !ink) return;
    this.empty(ground.context);
    paintGround(ground, view.kind, view.story.cracks, colours);
    this.empty(ink.context);
    turn(ink);
    paintTerms(ink, view.story, colours, picture.nameOf);
    this.paintInk(ink, picture);
  }

  private paintInk(pen: Pen, { view, colours, followed, matching, hidden, selected, strengths }: DiagramFrame): void {
    const { context, plan } = pen;
    const { kind, story } = view;
    const arrows =
      hidden.length === 0 ? view.arrows : view.arrows.filter((arrow) => !hidden.includes(arrow.kind.layer));
    context.save();
    this.clipToLanes(pen);
    const options = { kind, cracks: story.cracks, colours };
    if (arrows.length > ARROWS_MAX) paintDensity(pen, densityOf(arrows, kind, plan), colours);
    else if (followed === null && matching === null) paintArrows(pen, arrows, options);
    else {
      const isOf = (arrow: Arrow): boolean =>
        (followed === null || arrow.from === followed || arrow.to === followed) &&
        (matching === null || matching.has(arrow.packet));
      context.globalAlpha = strengths.dim;
      paintArrows(
        pen,
        arrows.filter((arrow) => !isOf(arrow)),
        options,
      );
      context.globalAlpha = 1;
      paintArrows(pen, arrows.filter(isOf), options);
    }
    if (selected !== null) {
      paintArrows(
        pen,
        arrows.filter(({ packet }) => packet === selected),
        { ...options, heavy: true },
      );
    }
    paintLives(pen, story, colours);
    paintCrosses(pen, stopsOf(view), colours);
    paintRegions(pen, colours);
    paintRoles(pen, story.roles, colours);
    context.restore();
  }

  /** Clips to the lanes, so that scrolled lifelines do not cover the axis or the bar of terms. */
  private clipToLanes({ context, plan: { along, across, edge } }: Pen): void {
    context.beginPath();
    context.rect(along.start, across.start - 12, edge - along.start, across.end - across.start + 24);
    context.clip();
  }

  private empty(context: CanvasRenderingContext2D): void {
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.globalAlpha = 1;
    context.clearRect(0, 0, this.canvas.width, this.canvas.height);
  }
}

/** The positions of packets that ended in a node without having been on a link. */
function stopsOf({ chain, kind, plan }: View): readonly (readonly [number, number])[] {
  return chain.pieces.flatMap(({ stops }) =>
    stops.flatMap(({ node, time, event }) => {
      const lane = plan.laneOf.get(node);
      const along = toPlace(plan, kind === 'time' ? time : event);
      return lane === undefined || along < plan.along.start || along > plan.edge
        ? []
        : [[along, plan.places[lane]!] as const];
    }),
  );
}

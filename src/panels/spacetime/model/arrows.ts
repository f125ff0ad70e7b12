/** Arrows in view, and the lines that they are drawn as: pure. */
import type { AxisKind, Span } from '../../timeline/axis.ts';
import type { Arrow, DiagramPiece } from './piece.ts';
import { gapPlace, toPlace, type Plan } from './plan.ts';
import type { Crack } from './cluster-history.ts';
import { lastIndexWhere } from '../../../../workers/core/util/binary-search.ts';

/** More arrows than this cannot be told apart: lifelines show how busy their nodes are instead. */
export const ARROWS_MAX = 2_500;

export function startOf(arrow: Arrow, kind: AxisKind): number {
  return kind === 'time' ? arrow.queuedAt : arrow.sent;
}

export function endOf(arrow: Arrow, kind: AxisKind): number {
  return kind === 'time' ? arrow.endedAt : arrow.ended;
}

/** All arrows that overlap a span of the axis, ordered by their ends. */
export function arrowsInView(pieces: readonly DiagramPiece[], kind: AxisKind, span: Span): readonly Arrow[] {
  const found: Arrow[] = [];
  for (const piece of pieces) {
    const { arrows } = piece;
    const longest = kind === 'time' ? piece.longest.time : piece.longest.events;
    for (let at = lastIndexWhere(arrows, (arrow) => endOf(arrow, kind) < span.start) + 1; at < arrows.length; at++) {
      const arrow = arrows[at]!;
      if (endOf(arrow, kind) - longest > span.end) break;
      if (startOf(arrow, kind) <= span.end) found.push(arrow);
    }
  }
  for (const arrow of pieces.at(-1)?.open ?? []) {
    if (startOf(arrow, kind) <= span.end && endOf(arrow, kind) >= span.start) found.push(arrow);
  }
  return found;
}

/** An arrow's polyline: its vertices as (along, across) pairs (px). */
export type ArrowLine = {
  readonly points: readonly (readonly [along: number, across: number])[];
  /** The index of the segment during which an intervention holds the packet; −1 if none. */
  readonly held: number;
};

/** The gap between a crack and a packet that it stops (px). */
const BEFORE_CRACK = 6.5;

/** @returns null if one of the arrow's ends has no lifeline */
export function lineOf(arrow: Arrow, kind: AxisKind, plan: Plan, cracks: readonly Crack[]): ArrowLine | null {
  const from = plan.laneOf.get(arrow.from);
  const to = plan.laneOf.get(arrow.to);
  if (from === undefined || to === undefined) return null;
  const start = plan.places[from]!;
  const end = arrow.reached === 1 ? plan.places[to]! : acrossAt(arrow, kind, from, to, plan, cracks);
  const begin = toPlace(plan, startOf(arrow, kind));
  // A packet still in flight has no ending event yet.
  const finish = kind === 'events' && arrow.ended === Infinity ? plan.edge : toPlace(plan, endOf(arrow, kind));
  const points: (readonly [number, number])[] = [[begin, start]];
  let held = -1;
  if (kind === 'time') {
    if (arrow.left > arrow.queuedAt) points.push([toPlace(plan, arrow.left), start]);
    const hold = arrow.held;
    if (hold && hold.at < arrow.endedAt) {
      const stood = start + (plan.places[to]! - start) * hold.where;
      held = points.length;
      points.push([toPlace(plan, hold.at), stood], [toPlace(plan, Math.min(arrow.endedAt, hold.at + hold.for)), stood]);
    }
  }
  if (finish !== Infinity) points.push([finish, end]);
  return { points, held };
}

/** The `across` position at which a lost packet ends: at the crack that stopped it, or as far as it got. */
function acrossAt(
  arrow: Arrow,
  kind: AxisKind,
  from: number,
  to: number,
  plan: Plan,
  cracks: readonly Crack[],
): number {
  const at = endOf(arrow, kind);
  const direction = to > from ? 1 : -1;
  if (arrow.lost === 'cut') {
    for (let lane = from; lane !== to; lane += direction) {
      const gap = direction === 1 ? lane : lane - 1;
      if (cracks.some((crack) => crack.gap === gap && crack.start <= at && crack.end >= at)) {
        return gapPlace(plan, gap) - direction * BEFORE_CRACK;
      }
    }
  }
  return plan.places[from]! + (plan.places[to]! - plan.places[from]!) * arrow.reached;
}

/** Clips a segment to a range along the axis; null if nothing remains. Off-screen dashes would cost time to draw. */
export function clipped(
  a: readonly [number, number],
  b: readonly [number, number],
  low: number,
  high: number,
): readonly [readonly [number, number], readonly [number, number]] | null {
  if ((a[0] < low && b[0] < low) || (a[0] > high && b[0] > high)) return null;
  const at = (place: number): readonly [number, number] => [
    place,
    a[1] + ((place - a[0]) / (b[0] - a[0])) * (b[1] - a[1]),
  ];
  const cut = (point: readonly [number, number]): readonly [number, number] =>
    point[0] < low ? at(low) : point[0] > high ? at(high) : point;
  return [cut(a), cut(b)];
}

/**
 * The row layout for nodes that take tickets: the queue of tickets at the top, the tickets' owners below it, and all
 * other nodes at the bottom.
 */
import type { NodeKind } from '../../../workers/core/model/presentation/appearance.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Curve, Point, Size } from '../layout/geometry.ts';
import type { Lanes, LinkMark, MarkSize, NodeMark, TicketRow } from '../scene/scene.ts';
import type { FrameSize } from './frames.ts';
import { NARROW, type LanePlan } from './plan.ts';

/** Whether a protocol draws a row of tickets: numbered cards that show the order in which clients wait. */
export const hasTickets = ({ processes }: Scenario): boolean =>
  processes.some(({ protocol, config }) => appearanceOf(protocol)?.drawsTickets?.(config));

export type RowPlan = Pick<LanePlan, 'positions' | 'narrow' | 'frames' | 'words'> & { readonly band: TicketRow };

/** The stage's margins, the gap between frames, a disc's radius, and the room for its ring (px). */
const wide = { edge: 26, top: 66, bottom: 54, between: 44, disc: 19, ring: 8 };
const narrow = { edge: 8, top: 76, bottom: 18, between: 12, disc: 13, ring: 7 };

/** The maximum node spacing, frame width and drawing height (px). */
const PITCH_MAX = 250;
const FRAME_MAX = 300;
const HEIGHT_MAX = 400;
/** With less height, or less width per node, the nodes are laid out in columns instead (px). */
const HEIGHT_MIN = 190;
const PITCH_MIN = 56;

/** @returns null where the stage has no room for rows. */
export function planRows(kinds: ReadonlyMap<NodeId, NodeKind>, { width, height }: Size): RowPlan | null {
  const ground = width < NARROW ? narrow : wide;
  // The head of the queue is at the right, so the first node goes there.
  const standing = [...kinds]
    .filter(([, { end }]) => end)
    .map(([id]) => id)
    .toReversed();
  const foot = [...kinds]
    .filter(([, { end }]) => !end)
    .toSorted(([, a], [, b]) => (b.column ?? 0) - (a.column ?? 0))
    .map(([id]) => id);
  const most = Math.max(standing.length, foot.length);
  const broad = Math.min(width - 2 * ground.edge, most * PITCH_MAX);
  const room = height - ground.top - ground.bottom;
  const high = Math.min(HEIGHT_MAX, room);
  if (standing.length === 0 || high < HEIGHT_MIN || broad / most < PITCH_MIN) return null;
  const [left, top] = [(width - broad) / 2, ground.top + (room - high) / 2];
  const share = (broad + ground.between) / foot.length;
  const frame: FrameSize = {
    halfWidth: Math.min(FRAME_MAX, share - ground.between) / 2,
    halfHeight: Math.max(29, high * 0.1),
  };
  const bandHeight = Math.max(38, high * 0.15);
  const above = 0.46 * (high - bandHeight - 2 * frame.halfHeight);
  const middle = top + bandHeight + above;
  return {
    positions: new Map<NodeId, Point>([
      ...standing.map((id, at) => [id, { x: left + ((at + 0.5) * broad) / standing.length, y: middle }] as const),
      ...foot.map(
        (id, at) =>
          [id, { x: left - ground.between / 2 + (at + 0.5) * share, y: top + high - frame.halfHeight }] as const,
      ),
    ]),
    narrow: ground === narrow,
    frames: new Map(foot.map((id) => [id, frame])),
    words: { left, top, middle },
    band: { left, right: left + broad, height: bandHeight, above },
  };
}

/** Sizes and link paths of marks in rows. Marks keep their sizes when the camera zooms. */
export function rowsOf(plan: RowPlan): Lanes {
  const { disc, ring } = plan.narrow ? narrow : wide;
  const round: MarkSize = { halfWidth: disc + ring, halfHeight: disc + ring, round: true, disc, inside: true };
  const foot = [...plan.frames.keys()];
  return {
    radius: plan.narrow ? 5 : 7,
    band: plan.band,
    scaled: () => (plan.narrow ? 'compact' : 'full'),
    sizeOf({ spec, kind }) {
      const frame = plan.frames.get(spec.id);
      return frame ? { ...frame, round: false, disc: 0, inside: true } : kind.end ? round : null;
    },
    curveOf: (link) => curveOf(link, foot),
  };
}

/** A link between non-adjacent frames passes this far below the frames between them (px). */
const BELOW = 16;
/** Below this height an S-curve would double back (px). */
const NEAREST = 12;

/** A link's curve; null if a straight line will do. */
function curveOf({ ends: [a, b] }: LinkMark, foot: readonly NodeId[]): Curve | null {
  const [first, second] = [foot.indexOf(a.spec.id), foot.indexOf(b.spec.id)];
  if (first >= 0 && second >= 0) {
    const [from, to] = [edgeOf(a, 1), edgeOf(b, 1)];
    return Math.abs(first - second) > 1 ? through(from, to, Math.max(from.y, to.y) + BELOW) : null;
  }
  const down = first < second ? 1 : -1;
  const [from, to] = [edgeOf(a, down), edgeOf(b, -down)];
  return down * (to.y - from.y) < NEAREST ? null : through(from, to, (from.y + to.y) / 2);
}

/** The middle of the lower (1) or upper (−1) edge. */
function edgeOf({ box }: NodeMark, side: number): Point {
  return { x: box.x, y: box.y + side * box.halfHeight };
}

/** A curve that leaves both ends vertically, with its control points at height `y`. */
function through(from: Point, to: Point, y: number): Curve {
  return { from, first: { x: from.x, y }, second: { x: to.x, y }, to, straight: false };
}

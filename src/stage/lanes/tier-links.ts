/**
 * The paths of a system's links. A link bends only between tiers, and passes a tier where that has no node. All is
 * computed for a flow to the right; on a phone, x and y are swapped.
 */
import type { Stack } from '../../../workers/analysis/diagram/layout.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { chords, type Box, type Curve, type Point } from '../layout/geometry.ts';
import type { Lanes, NodeMark } from '../scene/scene.ts';
import { sCurve } from './lanes.ts';

/** A node's planned place: `aside` is its y among the stacks (px). */
export type TierSlot = { readonly stack: Stack; readonly tier: number; readonly aside: number };
type End = Box & TierSlot;

/** The length of link that a packet or the mark of a cut needs (px). */
const PACKET = 16;

/** Returns a function that routes a link between tiers of nodes. `bowMax` is the room behind each tier (px). */
export function routeLinks(places: ReadonlyMap<NodeId, TierSlot>, bowMax: number, isDown: boolean): Lanes['curveOf'] {
  const turn = (point: Point): Point => (isDown ? { x: point.y, y: point.x } : point);
  const boxOf = ({ box }: NodeMark): Box =>
    isDown ? { ...turn(box), halfWidth: box.halfHeight, halfHeight: box.halfWidth } : box;
  return ({ ends }, nodes) => {
    const [a, b] = ends.flatMap((end) =>
      places.has(end.spec.id) ? { ...boxOf(end), ...places.get(end.spec.id)! } : [],
    );
    if (!a || !b) return null;
    const boxesIn = (tier: number): Box[] => nodes.filter(({ spec }) => places.get(spec.id)?.tier === tier).map(boxOf);
    const [left, right] = a.tier <= b.tier ? [a, b] : [b, a];
    const pieces = a.tier === b.tier ? wayBeside(a, b, boxesIn(a.tier), bowMax) : wayThrough(left, right, boxesIn);
    if (pieces.length === 0) return null;
    const { from, first, second, to, straight } = pieces[0]!;
    const points =
      pieces.length === 1 ? [from, first, second, to] : [from, ...pieces.flatMap((piece) => chords(piece).slice(1))];
    const path = (left === a ? points : points.toReversed()).map(turn);
    const curve = { from: path[0]!, first: path[1]!, second: path.at(-2)!, to: path.at(-1)!, straight };
    return pieces.length === 1 ? curve : { ...curve, straight: false, points: path };
  };
}

/** The point at which a link leaves a node, and then the edge of the tier if a wider node stands in it. */
function listExits({ x, y, halfWidth }: Box, tier: readonly Box[], side: 1 | -1): Point[] {
  const widest = Math.max(...tier.map((box) => box.halfWidth));
  return [...new Set([halfWidth, widest])].map((half) => ({ x: x + side * half, y }));
}

/** Each piece is sampled alike, so that a packet does not jump along a straight one. */
const joinStops = (stops: readonly Point[]): Curve[] =>
  stops.slice(1).map((stop, at) => ({ ...sCurve(stops[at]!, stop), ...(stops.length > 2 && { straight: false }) }));

/** Passes each tier where the layout has left room for the call, or else through the nearest gap. */
function wayThrough(left: End, right: End, boxesIn: (tier: number) => readonly Box[]): Curve[] {
  const stops = listExits(left, boxesIn(left.tier), 1);
  const passages = left.stack.passages.filter(({ ends }) => ends.includes(right.stack.id));
  for (let tier = left.tier + 1; tier < right.tier; tier++) {
    const boxes = boxesIn(tier);
    const planned = left.y - left.aside + (passages[tier - left.tier - 1]?.y ?? left.aside);
    const [y = planned] = [
      planned,
      ...boxes.flatMap((box) => [-1, 1].map((side) => box.y + side * (box.halfHeight + 5))),
    ]
      .filter((height) => boxes.every((box) => Math.abs(height - box.y) > box.halfHeight + 1))
      .sort((a, b) => Math.abs(a - planned) - Math.abs(b - planned));
    const sides = boxes.flatMap(({ x, halfWidth }) => [x - halfWidth, x + halfWidth]);
    if (boxes.length > 0) stops.push({ x: Math.min(...sides), y }, { x: Math.max(...sides), y });
  }
  stops.push(...listExits(right, boxesIn(right.tier), -1).reverse());
  // A node has been dragged past the other.
  return stops[0]!.x < stops.at(-1)!.x ? joinStops(stops) : [];
}

/** A bow behind the tier, past the nodes between the ends. Neighbours need none if a packet has room between them. */
function wayBeside(a: End, b: End, tier: readonly Box[], bowMax: number): Curve[] {
  const gap = Math.abs(a.y - b.y) - a.halfHeight - b.halfHeight;
  if (gap >= PACKET && !tier.some(({ y }) => (y - a.y) * (y - b.y) < 0)) return [];
  // The calls leave at the middle of the side.
  const exitsOf = (end: End, other: End) =>
    listExits({ ...end, y: end.y + (Math.sign(other.y - end.y) * end.halfHeight) / 2 }, tier, 1);
  const [out, back] = [exitsOf(a, b), exitsOf(b, a).reverse()];
  const [from, to] = [out.at(-1)!, back[0]!];
  const x = from.x + Math.min(bowMax, 10 + Math.abs(a.y - b.y) / 8);
  const bow = { from, first: { x, y: from.y }, second: { x, y: to.y }, to, straight: false };
  return [...joinStops(out), bow, ...joinStops(back)];
}

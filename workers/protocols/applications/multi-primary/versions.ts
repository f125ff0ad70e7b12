/** Versions and their clocks: what has replaced what, and what knows nothing of each other. */
import type { NodeId } from '../../../core/model/topology.ts';
import type { Cart, Clock, Dot, Resolution, Version } from './state.ts';

export const noCart: Cart = { clock: [], versions: [] };

export function countOf(clock: Clock, node: NodeId): number {
  return clock.find((dot) => dot.node === node)?.count ?? 0;
}

export function knows(clock: Clock, { node, count }: Dot): boolean {
  return countOf(clock, node) >= count;
}

/** Whether all that one clock knows is known to the other. */
export function covers(clock: Clock, other: Clock): boolean {
  return other.every((dot) => knows(clock, dot));
}

/** How many changes only the first clock knows. */
export function ahead(clock: Clock, other: Clock): number {
  return clock.reduce((sum, { node, count }) => sum + Math.max(0, count - countOf(other, node)), 0);
}

const byNode = (a: Dot, b: Dot): number => (a.node < b.node ? -1 : a.node > b.node ? 1 : a.count - b.count);
const byTime = (a: Version, b: Version): number => a.time - b.time || byNode(a, b);

export function joined(clock: Clock, other: Clock): Clock {
  const more = other.filter((dot) => !knows(clock, dot));
  return more.length === 0
    ? clock
    : [...clock.filter(({ node }) => !more.some((dot) => dot.node === node)), ...more].sort(byNode);
}

/** Of versions that nothing has replaced: which of them stay. */
export function resolved(versions: readonly Version[], resolution: Resolution): readonly Version[] {
  const inOrder = versions.toSorted(byTime);
  return resolution === 'last-write-wins' ? inOrder.slice(-1) : inOrder;
}

const holds = (versions: readonly Version[], { node, count }: Dot): boolean =>
  versions.some((other) => other.node === node && other.count === count);

/** Both carts in one: a version that one side knows and does not have any more was replaced there. */
export function merged(own: Cart, other: Cart, resolution: Resolution): Cart {
  const kept = own.versions.filter((version) => holds(other.versions, version) || !knows(other.clock, version));
  const added = other.versions.filter((version) => !knows(own.clock, version));
  return { clock: joined(own.clock, other.clock), versions: resolved([...kept, ...added], resolution) };
}

/** What stands in the cart for whoever reads it: all that is in any of its versions. */
export function itemsOf({ versions }: Pick<Cart, 'versions'>): readonly string[] {
  return [...new Set(versions.flatMap(({ items }) => items))];
}

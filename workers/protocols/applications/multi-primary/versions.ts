/** Versions and their vector clocks: which supersedes which, and which are concurrent. */
import type { NodeId } from '../../../core/model/topology.ts';
import type { Cart, Clock, Dot, Resolution, Version } from './state.ts';

export const noCart: Cart = { clock: [], versions: [] };

export function countOf(clock: Clock, node: NodeId): number {
  return clock.find((dot) => dot.node === node)?.count ?? 0;
}

export function knows(clock: Clock, { node, count }: Dot): boolean {
  return countOf(clock, node) >= count;
}

/** Whether `clock` includes every change of `other`. */
export function covers(clock: Clock, other: Clock): boolean {
  return other.every((dot) => knows(clock, dot));
}

/** The number of changes that `clock` includes and `other` lacks. */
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

/** The concurrent versions that the conflict resolution keeps. */
export function resolved(versions: readonly Version[], resolution: Resolution): readonly Version[] {
  const inOrder = versions.toSorted(byTime);
  return resolution === 'last-write-wins' ? inOrder.slice(-1) : inOrder;
}

const holds = (versions: readonly Version[], { node, count }: Dot): boolean =>
  versions.some((other) => other.node === node && other.count === count);

/** Merges two carts. A version that one side's clock covers, but its cart lacks, was superseded there. */
export function merged(own: Cart, other: Cart, resolution: Resolution): Cart {
  const kept = own.versions.filter((version) => holds(other.versions, version) || !knows(other.clock, version));
  const added = other.versions.filter((version) => !knows(own.clock, version));
  return { clock: joined(own.clock, other.clock), versions: resolved([...kept, ...added], resolution) };
}

/** The items that a reader sees: the union of all versions. */
export function itemsOf({ versions }: Pick<Cart, 'versions'>): readonly string[] {
  return [...new Set(versions.flatMap(({ items }) => items))];
}

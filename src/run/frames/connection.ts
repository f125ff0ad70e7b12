/**
 * Finds cut links and connected components. Every view that shows partitions or orders nodes by them uses this file.
 */
import type { LinkState } from '../../../workers/core/model/event.ts';
import type { LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';

type Ends = Pick<LinkSpec, 'ends'>;

/**
 * Where a link is cut; null if it is intact. `at` is the fraction of its length from its first end. `oneWay` is the
 * index of the only direction that is cut, or null if both are.
 */
export function cutOf({ cut }: Pick<LinkState, 'cut'>): { readonly at: number; readonly oneWay: 0 | 1 | null } | null {
  const [there, back] = cut;
  if (there !== null) return { at: there, oneWay: back === null ? 0 : null };
  return back === null ? null : { at: 1 - back, oneWay: 1 };
}

/** Whether a link still connects its two nodes. A link that is cut in only one direction counts as connecting them. */
export function linkJoinsEnds({ cut }: Pick<LinkState, 'cut'>): boolean {
  return cut[0] === null || cut[1] === null;
}

/** For each node, the number of its connected component. Components are numbered from 0, in the order of `nodes`. */
export function connectedComponents(nodes: readonly NodeId[], links: Iterable<Ends>): readonly number[] {
  const indexOf = new Map(nodes.map((node, index) => [node, index]));
  const root = nodes.map((_, index) => index);
  const find = (index: number): number => {
    let at = index;
    while (root[at] !== at) at = root[at] = root[root[at]!]!;
    return at;
  };
  for (const { ends } of links) {
    const a = indexOf.get(ends[0]);
    const b = indexOf.get(ends[1]);
    if (a !== undefined && b !== undefined) root[Math.max(find(a), find(b))] = Math.min(find(a), find(b));
  }
  const numbers = new Map<number, number>();
  return nodes.map((_, index) => {
    const top = find(index);
    return getOrInsert(numbers, top, () => numbers.size);
  });
}

/**
 * Finds cut links and connected components. Every view that shows partitions or orders nodes by them uses this file.
 */
import type { LinkState } from '../../../workers/core/model/event.ts';
import type { Cut, Intervention } from '../../../workers/core/model/intervention.ts';
import type { LinkId, LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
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

/** Tracks which directions of which links are cut. */
export class CutLinks {
  private readonly ends: ReadonlyMap<LinkId, LinkSpec['ends']>;
  private readonly cut = new Set<string>();

  constructor(links: readonly Pick<LinkSpec, 'id' | 'ends'>[]) {
    this.ends = new Map(links.map(({ id, ends }) => [id, ends]));
  }

  /**
   * Applies an intervention.
   * @returns whether it is of a kind that cuts or restores links
   */
  do(action: Intervention): boolean {
    if (action.kind === 'cut') this.take(action);
    else if (action.kind === 'partition') for (const each of action.cuts) this.take(each);
    else if (action.kind === 'restore') this.mend(action.link);
    else if (action.kind === 'heal') for (const link of action.links) this.mend(link);
    else return false;
    return true;
  }

  /** Whether at least one direction of the link is not cut. */
  joins(link: LinkId): boolean {
    return !this.cut.has(`${link} 0`) || !this.cut.has(`${link} 1`);
  }

  private take({ link, from }: Cut): void {
    for (const side of [0, 1] as const) {
      if (from === undefined || this.ends.get(link)?.[side] === from) this.cut.add(`${link} ${side}`);
    }
  }

  private mend(link: LinkId): void {
    this.cut.delete(`${link} 0`);
    this.cut.delete(`${link} 1`);
  }
}

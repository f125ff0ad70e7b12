import type { LinkAt, NodeAt } from '../../run/state/types.ts';
import type { LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import type { ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import { kindOfNode, leads, termOf } from '../../base/protocols/appearance.ts';
import { linkJoinsEnds, connectedComponents } from '../../run/frames/connection.ts';

/** Voters that can reach each other. */
export type Island = {
  /** In the order of the network. */
  readonly voters: readonly NodeId[];
  /** The number of these voters that are running. */
  readonly up: number;
  /** For each group of `Voters`: how many of its members run here, and its size. */
  readonly shares: readonly { readonly has: number; readonly of: number }[];
  readonly majority: boolean;
};

/** The groups of voters that each need a majority: one, or two during a change of membership. */
export type Voters = readonly (readonly NodeId[])[];

/** The partitions of a cluster's voters. */
export type Islands = {
  /** The number of voters. */
  readonly voters: number;
  /** The size of a majority: ⌊n / 2⌋ + 1, of the larger group where there are two. */
  readonly majority: number;
  /** Ordered by first voter. Islands without a running voter are omitted. */
  readonly list: readonly Island[];
  readonly of: ReadonlyMap<NodeId, Island>;
};

/** The parts of the network that islands depend on. */
type Ground = {
  readonly nodes: readonly NodeId[];
  /** Whether the node forwards packets, as opposed to an end such as a client. */
  readonly carries: (node: NodeId) => boolean;
  readonly up: (node: NodeId) => boolean;
  /** A paused node still forwards packets, but does not vote. */
  readonly isPaused: (node: NodeId) => boolean;
  readonly whole: readonly LinkSpec[];
  readonly voters: Voters;
};

/**
 * The islands of a frame; null if no majority decides.
 * @param voters defaults to the voters known to the node that is furthest ahead
 */
export function islandsOf(
  nodes: readonly NodeAt[],
  links: readonly LinkAt[],
  voters = votersOf(nodes),
): Islands | null {
  if (new Set(voters.flat()).size < 2) return null;
  const at = new Map(nodes.map((node) => [node.spec.id, node]));
  return islandsOn({
    nodes: nodes.map(({ spec }) => spec.id),
    carries: carriesIn(at),
    up: (node) => at.get(node)?.up ?? false,
    isPaused: (node) => at.get(node)?.paused ?? false,
    whole: intactLinks(links),
    voters,
  });
}

export function intactLinks(links: readonly LinkAt[]): LinkSpec[] {
  return links.filter(({ state }) => linkJoinsEnds(state)).map(({ spec }) => spec);
}

/** An end node, such as a client, does not forward between servers. */
export function carriesIn(at: ReadonlyMap<NodeId, NodeAt>): (id: NodeId) => boolean {
  return (id) => {
    const node = at.get(id);
    return node === undefined || !kindOfNode(node.processes).end;
  };
}

/** The voters according to the node that is furthest ahead. */
export function votersOf(nodes: readonly NodeAt[]): Voters {
  let voters: Voters = [];
  let furthest = -Infinity;
  for (const { processes } of nodes) {
    for (const shown of processes) {
      const { view } = shown;
      const term = termOf(shown) ?? 0;
      if (!view.voters || term <= furthest) continue;
      furthest = term;
      voters = votersIn(view);
    }
  }
  return voters;
}

function votersIn({ voters = [], votersOld }: ProcessView): Voters {
  return votersOld ? [voters, votersOld] : [voters];
}

/** A majority is ⌊n / 2⌋ + 1, in each group by itself. */
function countVoters(running: readonly NodeId[], voters: Voters): Omit<Island, 'voters'> {
  const shares = voters.map((group) => ({
    has: group.filter((node) => running.includes(node)).length,
    of: group.length,
  }));
  return { up: running.length, shares, majority: shares.every(({ has, of }) => 2 * has > of) };
}

export function islandsOn({ nodes, carries, up, isPaused, whole, voters }: Ground): Islands {
  const deciding = new Set(voters.flat());
  const passing = nodes.filter((node) => up(node) && carries(node));
  const parts = connectedComponents(passing, whole);
  const partOf = new Map(passing.map((node, at) => [node, parts[at]!]));
  // A crashed node forwards nothing, and is assigned to an island that could reach it.
  const reach = (down: NodeId): number => {
    const beside = whole.flatMap(({ ends: [a, b] }) => partOf.get(a === down ? b : b === down ? a : '') ?? []);
    return Math.min(...beside);
  };
  const groups = new Map<number, NodeId[]>();
  for (const node of nodes) {
    if (!deciding.has(node) || !carries(node)) continue;
    const part = partOf.get(node) ?? reach(node);
    groups.set(part, [...(groups.get(part) ?? []), node]);
  }
  const list = [...groups.values()].flatMap((voting): Island[] => {
    const running = voting.filter((node) => up(node) && !isPaused(node));
    return running.length === 0 ? [] : [{ voters: voting, ...countVoters(running, voters) }];
  });
  const majority = Math.floor(Math.max(...voters.map((group) => group.length)) / 2) + 1;
  return {
    voters: deciding.size,
    majority,
    list,
    of: new Map(list.flatMap((island) => island.voters.map((node) => [node, island] as const))),
  };
}

/** Running leaders that cannot reach a majority of the voters that they know. */
export function powerless(nodes: readonly NodeAt[], links: readonly LinkAt[]): readonly NodeId[] {
  return nodes
    .filter((node) => {
      const voters = node.up && !node.paused ? votersKnownTo(node) : null;
      const islands = voters && islandsOf(nodes, links, voters);
      return islands?.of.get(node.spec.id)?.majority === false;
    })
    .map(({ spec }) => spec.id);
}

/** The voters that a leader knows; null if the node is no leader. */
export function votersKnownTo({ processes }: NodeAt): Voters | null {
  const view = processes.find(leads)?.view;
  return view?.voters ? votersIn(view) : null;
}

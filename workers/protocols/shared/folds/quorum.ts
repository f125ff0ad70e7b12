import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { reachableNodes } from './reach.ts';

export const isRunning = (worldView: WorldView, node: NodeId): boolean =>
  worldView.isUp(node) && !worldView.isPaused(node);

/** How many running voters a node reaches. */
function countQuorum(worldView: WorldView, voters: readonly NodeId[], reached: ReadonlySet<NodeId>) {
  const { length: count } = voters.filter((node) => reached.has(node) && isRunning(worldView, node));
  return { count, all: voters.length };
}

/** Why none of these nodes can gather `needed` voters, by default a majority; null if one can. */
export function findMissingQuorum(
  worldView: WorldView,
  voters: readonly NodeId[],
  askers: readonly NodeId[],
  needed = (voters.length >> 1) + 1,
) {
  const { length: running } = voters.filter((node) => isRunning(worldView, node));
  const reachedFrom = reachableNodes(worldView);
  const [best] = askers
    .map((node) => ({ ...countQuorum(worldView, voters, reachedFrom(node)), needed }))
    .sort((a, b) => b.count - a.count);
  if (!best || best.count >= best.needed) return null;
  if (running < best.needed) return { ...best, why: 'down', count: running } as const;
  return { ...best, why: 'apart' } as const;
}

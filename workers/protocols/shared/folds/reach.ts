import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { getOrInsert } from '../../../core/util/map.ts';

/** @returns a function that gives the nodes with which a node can exchange messages now, directly or by routers */
export function reachableNodes(worldView: WorldView): (start: NodeId) => ReadonlySet<NodeId> {
  const neighbours = new Map<NodeId, NodeId[]>(worldView.nodes.map((node) => [node, []]));
  for (const { id, ends } of worldView.links) {
    if (!ends.every((end) => worldView.isLinkUsable(id, end))) continue;
    neighbours.get(ends[0])!.push(ends[1]);
    neighbours.get(ends[1])!.push(ends[0]);
  }
  const search = (start: NodeId): ReadonlySet<NodeId> => {
    const reached = new Set([start]);
    for (const node of reached) {
      if (node === start || worldView.routes(node).size > 0) {
        for (const next of neighbours.get(node) ?? []) reached.add(next);
      }
    }
    return reached;
  };
  const known = new Map<NodeId, ReadonlySet<NodeId>>();
  return (start) => getOrInsert(known, start, () => search(start));
}

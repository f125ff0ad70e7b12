import type { WorldView } from '../../../core/model/invariant.ts';
import type { LinkSpec, NodeId } from '../../../core/model/topology.ts';
import { getOrInsert } from '../../../core/util/map.ts';

type Reach = (start: NodeId) => ReadonlySet<NodeId>;

function reachOver(links: readonly LinkSpec[], routers: readonly NodeId[]): Reach {
  const neighbours = new Map<NodeId, NodeId[]>();
  for (const { ends } of links) {
    getOrInsert(neighbours, ends[0], () => []).push(ends[1]);
    getOrInsert(neighbours, ends[1], () => []).push(ends[0]);
  }
  const forwards = new Set(routers);
  const search = (start: NodeId): ReadonlySet<NodeId> => {
    const reached = new Set([start]);
    for (const node of reached) {
      if (node === start || forwards.has(node)) for (const next of neighbours.get(node) ?? []) reached.add(next);
    }
    return reached;
  };
  const known = new Map<NodeId, ReadonlySet<NodeId>>();
  return (start) => getOrInsert(known, start, () => search(start));
}

const areSame = <Item>(a: readonly Item[], b: readonly Item[]): boolean =>
  a.length === b.length && a.every((item, at) => item === b[at]);

/** Conditions ask many times a simulated second, and the network seldom changes. */
const last = new WeakMap<WorldView, { links: LinkSpec[]; routers: NodeId[]; reach: Reach }>();

/** @returns a function that gives the nodes with which a node can exchange messages now, directly or by routers */
export function reachableNodes(worldView: WorldView): Reach {
  const links = worldView.links.filter(
    ({ id, ends }) => worldView.isLinkUsable(id, ends[0]) && worldView.isLinkUsable(id, ends[1]),
  );
  const routers = worldView.nodes.filter((node) => worldView.routes(node).size > 0);
  const before = last.get(worldView);
  if (before && areSame(before.links, links) && areSame(before.routers, routers)) return before.reach;
  const reach = reachOver(links, routers);
  last.set(worldView, { links, routers, reach });
  return reach;
}

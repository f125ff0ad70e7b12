import type { WorldView } from '../../core/model/invariant.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import type { Edge } from './route-oracle.ts';

/**
 * The running routers and the links between them: the true topology that a protocol should discover. A link counts only
 * if it works in both directions.
 */
export type RealNetwork = { readonly routers: readonly NodeId[]; readonly edges: readonly Edge[] };

export function realNetwork(worldView: WorldView, protocol: string): RealNetwork {
  const routers = worldView.nodes.filter(
    (node) => worldView.isUp(node) && worldView.state(node, protocol) !== undefined,
  );
  const working = worldView.links.filter(({ id, ends, directions }) =>
    ends.every((end, at) => worldView.isLinkUsable(id, end) && directions[at]!.loss < 1),
  );
  return { routers, edges: edgesBetween(routers, working) };
}

export function edgesBetween(routers: readonly NodeId[], links: readonly LinkSpec[]): Edge[] {
  const indexOf = new Map(routers.map((node, index) => [node, index]));
  return links.flatMap(({ id, ends, directions }) => {
    const [a, b] = ends.map((end) => indexOf.get(end));
    if (a === undefined || b === undefined || a === b) return [];
    return [
      { link: id, from: a, to: b, cost: directions[0].cost },
      { link: id, from: b, to: a, cost: directions[1].cost },
    ];
  });
}

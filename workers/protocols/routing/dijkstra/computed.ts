import type { Self } from '../../../core/model/protocol.ts';
import { emptyTable } from '../../../core/util/table.ts';
import { leadsFrom, type LinkId, type NodeId } from '../../../core/model/topology.ts';
import { routesFrom } from '../routes.ts';
import { costScale, unitsOf } from '../shortest-path/cost-unit.ts';
import { buildGraph } from '../shortest-path/graph.ts';
import { shortestPaths } from '../shortest-path/shortest-paths.ts';
import type { Config, State, Timer } from './state.ts';

/** Runs the whole search in one event with the fast implementation. The result equals that of the stepped search. */
export function searchAtOnce(self: Self<Config, never, Timer>, source: NodeId, before: State | null): State {
  const previous = before?.routes ?? emptyTable();
  const { nodes, links } = self.map();
  const ids = nodes.map((node) => node.id).sort((a, b) => (a < b ? -1 : 1));
  const indexOf = new Map(ids.map((id, index) => [id, index]));
  const scale = costScale(nodes.length, links);
  const edges: { from: number[]; to: number[]; cost: number[]; link: LinkId[] } = {
    from: [],
    to: [],
    cost: [],
    link: [],
  };
  for (const link of links) {
    const { id, ends, directions } = link;
    for (const side of [0, 1] as const) {
      if (!leadsFrom(link, ends[side]) || !self.isLinkUsable(id, ends[side])) continue;
      edges.from.push(indexOf.get(ends[side])!);
      edges.to.push(indexOf.get(ends[1 - side]!)!);
      edges.cost.push(unitsOf(directions[side].cost, scale));
      edges.link.push(id);
    }
  }
  const graph = buildGraph(ids.length, edges.from, edges.to, edges.cost, scale);
  const start = indexOf.get(source);
  const routes =
    start === undefined
      ? emptyTable<never>()
      : routesFrom(
          graph,
          shortestPaths(graph, start),
          ids,
          (edge) => ({ link: edges.link[graph.edges[edge]!]!, node: ids[graph.targets[edge]!]! }),
          previous,
        );
  self.note('dijkstra.computed', { source, reached: routes.size, nodes: ids.length });
  if (source === self.id) self.installRoutes(routes);
  return {
    source,
    run: (before?.run ?? 0) + 1,
    scale,
    phase: 'computed',
    labels: emptyTable(),
    queue: emptyTable(),
    settled: 0,
    current: null,
    edges: [],
    relaxed: 0,
    tried: null,
    routes,
    previous,
  };
}

import { eachTightEdge } from '../shortest-path/equal-cost.ts';
import type { Graph } from '../shortest-path/graph.ts';
import type { ShortestPaths } from '../shortest-path/shortest-paths.ts';

/** Lists by node as rows: those of node v are `nodes[offsets[v]]` to `nodes[offsets[v + 1] − 1]`. */
export type Predecessors = { readonly offsets: Int32Array; readonly nodes: Int32Array };

/**
 * All u with d(u) + w(u, v) = d(v), for every v: each once, however many parallel edges lead there, in the order of
 * settling. Between nodes that are joined by zero-cost edges the relation can go both ways.
 */
export function equalCostPredecessors(graph: Graph, paths: ShortestPaths): Predecessors {
  const offsets = new Int32Array(graph.size + 1);
  // The last predecessor recorded for each node. All edges of one u are visited together, so that is enough to
  // recognise parallel edges.
  const last = new Int32Array(graph.size).fill(-1);
  eachTightEdge(graph, paths, (node, target) => {
    if (last[target] === node) return;
    last[target] = node;
    offsets[target + 1]!++;
  });
  for (let node = 0; node < graph.size; node++) offsets[node + 1]! += offsets[node]!;
  const nodes = new Int32Array(offsets[graph.size]!);
  const next = offsets.slice(0, graph.size);
  last.fill(-1);
  eachTightEdge(graph, paths, (node, target) => {
    if (last[target] === node) return;
    last[target] = node;
    nodes[next[target]!++] = node;
  });
  return { offsets, nodes };
}

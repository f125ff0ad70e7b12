import type { GraphProtocol, GraphSummary } from '../../core/contract/types.ts';
import { divisorFor } from '../graphs/costs.ts';
import type { Graph } from '../graphs/graph.ts';

/** More costs than a person chooses from. */
const COSTS_MAX = 100;

/** What a person is told of a graph, and may choose, before anything runs on it. */
export function summaryOf(
  { nodes, links, costs: all, oneWay }: Graph,
  protocols: readonly GraphProtocol[],
): GraphSummary {
  const costs = all.slice(0, COSTS_MAX);
  const divisors = costs.flatMap((cost) => {
    const divisor = divisorFor(links, cost);
    return divisor === null ? [] : [[cost, divisor] as const];
  });
  return {
    kind: 'graph',
    nodes: nodes.map(({ id, label }) => ({ id, label })),
    links: links.length,
    costs,
    protocols,
    divisors: Object.fromEntries(divisors),
    places: nodes.some(({ position, drawn }) => position !== undefined || drawn !== undefined),
    oneWay,
  };
}

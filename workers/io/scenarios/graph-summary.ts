import type { GraphProtocol, GraphSummary } from '../../core/contract/types.ts';
import { divisorFor, likelyCost } from '../graphs/costs.ts';
import type { Graph } from '../graphs/graph.ts';

/** The most cost attributes that are offered. */
const COSTS_MAX = 100;

const SAMPLE_LINKS = 4;

/** The summary and the choices that the user sees before a graph is run. */
export function summaryOf(
  { nodes, links, costs: all, oneWay, notes }: Graph,
  protocols: readonly GraphProtocol[],
): GraphSummary {
  const costs = all.slice(0, COSTS_MAX);
  const divisors = costs.flatMap((cost) => {
    const divisor = divisorFor(links, cost);
    return divisor === null ? [] : [[cost, divisor] as const];
  });
  const labels = new Map(nodes.map(({ id, label }) => [id, label]));
  const sample = links.slice(0, SAMPLE_LINKS).map(({ ends, from, attributes, back }) => {
    const [a, b] = from === ends[1] ? ends.toReversed() : ends;
    const valuesOf = (cost: string) =>
      new Set([attributes, back?.attributes ?? attributes].map((way) => way.get(cost)));
    const values = costs.map((cost) => [...valuesOf(cost)].join(' / '));
    return { ends: [labels.get(a)!, labels.get(b)!] as const, hasDirection: from !== undefined, values };
  });
  const likely = likelyCost(costs);
  return {
    kind: 'graph',
    nodes: nodes.map(({ id, label }) => ({ id, label })),
    links: links.length,
    costs,
    protocols,
    divisors: Object.fromEntries(divisors),
    places: nodes.some(({ position, drawn }) => position !== undefined || drawn !== undefined),
    oneWay,
    directable: links.filter(({ from }) => from !== undefined).length,
    ...(likely !== undefined && { likelyCost: likely }),
    sample,
    notes,
  };
}

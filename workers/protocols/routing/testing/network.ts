import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { LinkDirection, LinkSpec } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Run } from '../../../dev/testing/run.ts';
import { link } from '../../shared/scenarios/topology.ts';
import type { State } from '../link-state/state.ts';
import { plainNode, routingScenario } from '../scenarios/build.ts';

type Edge = readonly [a: string, b: string, direction?: Partial<LinkDirection>, id?: string];

/** A network of Link-State routers, 1 ms between neighbours. */
export function network(edges: readonly Edge[], config: JsonObject = {}, more: Partial<Scenario> = {}): Scenario {
  const ids = [...new Set(edges.flatMap(([a, b]) => [a, b]))].sort();
  const links = edges.map(([a, b, direction, id]): LinkSpec => ({
    ...link(a, b, { latency: MILLISECOND, ...direction }),
    ...(id !== undefined && { id }),
  }));
  return routingScenario({
    id: 'routing-test',
    text: { en: { title: '', watch: '', try: '' }, zh: { title: '', watch: '', try: '' } },
    nodes: ids.map(plainNode),
    links,
    processes: [{ protocol: 'link-state', nodes: 'all', config }],
    ...more,
  });
}

export function ringOf(size: number, config: JsonObject = {}): Scenario {
  return network(
    Array.from({ length: size }, (_item, index) => [`r${index}`, `r${(index + 1) % size}`] as const),
    config,
  );
}

export function stateOf({ kernel }: Run, node: string): State {
  const state = kernel.worldView.state(node, 'link-state');
  if (state === undefined) throw new Error(`${node} is down`);
  return state as State;
}

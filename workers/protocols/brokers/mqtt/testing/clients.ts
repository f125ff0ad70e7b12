/** Clients of a broker that do what a test asks of them. */
import type { AddressedIntervention } from '../../../../core/model/intervention.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import type { ProcessSpec } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { received, run, type Run } from '../../../../dev/testing/run.ts';
import { scenarioOf } from '../../../../dev/testing/small.ts';
import { link, nodesOf } from '../../../shared/scenarios/topology.ts';
import type { Publish, Request } from '../state.ts';

type Ask = readonly [milliseconds: number, client: string, request: Request];
type Rest = {
  readonly broker?: JsonObject;
  readonly until?: Nanoseconds;
  readonly interventions?: readonly AddressedIntervention[];
  readonly tcp?: JsonObject;
};

/**
 * Runs clients that are linked to one broker, 1 ms away.
 * @param clients by their names: what is set of each
 */
export function converse(
  clients: { readonly [client: string]: JsonObject },
  asks: readonly Ask[],
  { broker = {}, until = 30 * SECOND, interventions = [], tcp = {} }: Rest = {},
): Run {
  const names = Object.keys(clients);
  const all = { broker: 'broker', handling: [0], ...broker };
  const processes: readonly ProcessSpec[] = [
    { protocol: 'tcp', nodes: 'all', config: { carries: ['mqtt'], nagle: false, ...tcp } },
    { protocol: 'mqtt', nodes: ['broker'], config: all },
    ...names.map((name) => ({ protocol: 'mqtt', nodes: [name], config: { ...all, ...clients[name] } })),
  ];
  const topology = {
    nodes: nodesOf(['broker', ...names]),
    links: names.map((name) => link('broker', name, { latency: MILLISECOND })),
  };
  const workload = asks.map(([milliseconds, node, request]) => ({
    time: milliseconds * MILLISECOND,
    node,
    process: 'mqtt',
    request,
  }));
  return run(scenarioOf(topology, processes, { workload, horizon: until }), until, interventions);
}

/** Messages that have reached a client since a time, as a program sees them. */
export function got(
  done: Run,
  client: string,
  since = 0,
): readonly {
  readonly topic: string;
  readonly payload: string;
  readonly qos: number;
  readonly retain: boolean;
  readonly dup: boolean;
}[] {
  return received(done, 'PUBLISH').flatMap(({ node, time, input }) => {
    const { topic, text = '', qos, retain, attempt } = input.message as Publish;
    return node === client && time >= since * MILLISECOND
      ? [{ topic, payload: text, qos, retain, dup: attempt > 1 }]
      : [];
  });
}

export function payloads(done: Run, client: string, since = 0): readonly string[] {
  return got(done, client, since).map(({ payload }) => payload);
}

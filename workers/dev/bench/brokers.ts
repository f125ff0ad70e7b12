/**
 * Messages through each broker, with all checks, metrics and keyframes as the page runs them: how many a second, and
 * what is kept of a million.
 */
import type { JsonObject } from '../../core/util/json.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { builtinScenarios } from '../../protocols/registry.ts';
import { manyColumns, rowsOfMany } from './support/endless.ts';
import { table } from './support/table.ts';

const MESSAGES = Number(process.env['NETSPLIT_BENCH_MESSAGES'] ?? 1_000_000);

/** A scenario of each broker, whose consumers keep up with its producers for as long as it takes. */
const brokerLoads: readonly { readonly broker: string; readonly id: string; readonly config: JsonObject }[] = [
  {
    broker: 'RabbitMQ',
    id: 'broker-work-queue',
    config: { messages: 0, publishRate: 1000, handling: [MILLISECOND], prefetch: 100, heartbeat: 60 * SECOND },
  },
  {
    broker: 'Kafka',
    id: 'broker-partitions',
    config: {
      publishRate: 1000,
      handling: [0],
      'auto.commit.interval.ms': 100,
      'log.segment.bytes': 1_000_000,
      'log.retention.bytes': 1_000_000,
      'log.retention.check.interval.ms': 1000,
    },
  },
  {
    broker: 'MQTT',
    id: 'broker-session',
    config: { messages: 0, publishRate: 1000, handling: [0], max_inflight_messages: 100 },
  },
  { broker: 'ZeroMQ', id: 'broker-slow-joiner', config: { messages: 0, publishRate: 1000, handling: [0] } },
];

function endless(found: Scenario, config: JsonObject): Scenario {
  const processes = found.processes.map((process) =>
    ['tcp', 'raft'].includes(process.protocol) ? process : { ...process, config: { ...process.config, ...config } },
  );
  return { ...found, processes, interventions: [], horizon: 9_000_000 * SECOND };
}

export function benchBrokers(): string {
  return table(
    ['broker', ...manyColumns],
    brokerLoads.flatMap(({ broker, id, config }) => {
      const scenario = builtinScenarios.find((each) => each.id === id)!;
      return rowsOfMany(broker, endless(scenario, config), 'messagesHandled', MESSAGES);
    }),
  );
}

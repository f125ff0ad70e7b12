/** A case is a scenario, which both the cluster and the model play. */
import { inOrder, type Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { kafkaScenarios } from '../../../protocols/brokers/scenarios/kafka.ts';
import { campaignAt } from '../../../protocols/consensus/public.ts';
import { registry } from '../../../protocols/registry.ts';
import { at } from '../../testing/run.ts';
import type { Random } from '../suite.ts';
import { configAt, votersOf } from './properties.ts';

/** Settings, events and links as in a scenario file. With an `output`, the consumer `audit` reads that. */
export type WrittenCase = {
  readonly name: string;
  readonly settings: JsonObject;
  readonly events?: readonly JsonObject[];
  readonly links?: JsonObject;
  readonly until: string;
};

/** A built-in scenario, as it opens or as its question changes it. */
export type BuiltInCase = { readonly id: string; readonly isChanged: boolean };

export type KafkaCase = WrittenCase | BuiltInCase;

const brokers = ['b1', 'b2', 'b3'];

const usual = {
  brokers,
  controllers: ['k1'],
  producers: 'shop',
  consumers: ['c1'],
  'default.replication.factor': 3,
  'min.insync.replicas': 2,
  'offsets.topic.num.partitions': 1,
  publishRate: '10/s',
  publishFrom: '3s',
  handling: '1ms',
};

function fromWritten({ name, settings, ...rest }: WrittenCase): Scenario {
  const { scenario } = expandShort({ title: name, run: { kafka: { ...usual, ...settings } }, ...rest }, registry);
  const { output } = configAt(scenario);
  const others = scenario.topology.nodes.map(({ id }) => id).filter((id) => id !== 'audit');
  const auditing = { topic: output, output: '', 'group.id': 'audit', 'isolation.level': 'read_committed' };
  const processes = scenario.processes.flatMap((process) => {
    if (process.protocol !== 'kafka' || output === '') return [process];
    return [
      { ...process, nodes: others },
      { ...process, nodes: ['audit'], config: { ...process.config, ...auditing } },
    ];
  });
  return { ...scenario, processes };
}

function fromBuiltIn({ id, isChanged }: BuiltInCase): Scenario {
  const scenario = kafkaScenarios.find((each) => each.id === id)!;
  if (!isChanged) return scenario;
  const { suggestion = {}, opening, interventions } = scenario;
  const actions = (suggestion.do ?? []).map((action, order) =>
    at(Number(suggestion.at), action as Intervention, order),
  );
  const changed = applySettings(scenario, { set: { ...opening.beside, ...suggestion.set } }, registry);
  return { ...changed, interventions: [...interventions, ...actions] };
}

/** All that happens in it is an intervention, and its first voter is the active controller. */
export function scenarioOf(given: KafkaCase): Scenario {
  const scenario = 'id' in given ? fromBuiltIn(given) : fromWritten(given);
  const requests = scenario.workload
    .filter(({ process }) => process === 'kafka')
    .map(({ time, node, process, request }) => at(time, { kind: 'request', node, process, request }));
  return {
    ...scenario,
    interventions: inOrder([...scenario.interventions, ...requests]),
    workload: [campaignAt(MILLISECOND, votersOf(configAt(scenario))[0]!)],
  };
}

// ── Generated cases. Their timeouts are shorter than Kafka's defaults, so that a case takes under a minute ──

const pick = <Item>(random: Random, items: readonly Item[]): Item => items[random(items.length)]!;

const producing: { readonly [name: string]: JsonObject } = {
  'acks=0': { acks: '0', 'enable.idempotence': false },
  'acks=1': { acks: '1', 'enable.idempotence': false },
  'acks=all': { 'enable.idempotence': false },
  idempotent: {},
  transactions: {
    consumers: ['c1', 'c2', 'audit'],
    // A transaction takes about ten round trips, which a busy machine cannot make more often.
    publishRate: '1/s',
    output: 'bills',
    'transactional.id': '${HOSTNAME}',
    'transaction.timeout.ms': 20_000,
  },
};

/** A short run with most kinds of requests. */
export const tour: WrittenCase = { name: 'transactions', settings: { ...producing['transactions'] }, until: '8s' };

function groupSettings(kind: string, session: number): JsonObject {
  if (kind !== 'KIP-848') {
    return { 'partition.assignment.strategy': kind, 'session.timeout.ms': session, 'heartbeat.interval.ms': 1000 };
  }
  return {
    'group.protocol': 'consumer',
    'group.consumer.session.timeout.ms': session,
    'group.consumer.min.session.timeout.ms': session,
    'group.consumer.heartbeat.interval.ms': 1000,
    'group.consumer.min.heartbeat.interval.ms': 1000,
  };
}

type Fault = { readonly name: string; readonly events: readonly JsonObject[]; readonly end: number };

/** A fault is shorter than all timeouts, longer than all, or stays. */
function faultOf(random: Random, node: string, isFirst: boolean): Fault {
  const from = (isFirst ? 6000 : 9000) + random(2000);
  // Two partitions would share a link, and the first repair would end both.
  const kinds = [
    'crash',
    'stop',
    'pause',
    ...(isFirst ? ['partition'] : []),
    ...(brokers.includes(node) ? ['cut'] : []),
  ];
  const kind = pick(random, kinds);
  const lasts = pick(random, [2000, 16_000, 0]);
  const during = { at: `${from}ms`, ...(lasts > 0 && { for: `${lasts}ms` }) };
  // After a `cut`, only the clients reach the broker.
  const peers = [...brokers, 'k1'].filter((other) => other !== node);
  const events =
    kind === 'cut' ? peers.map((peer) => ({ ...during, cut: [node, peer] })) : [{ ...during, [kind]: [node] }];
  return { name: `${kind} ${node}${lasts > 0 ? ` for ${lasts / 1000} s` : ''}`, events, end: from + (lasts || 12_000) };
}

export function generate(random: Random): WrittenCase {
  const mode = pick(random, Object.keys(producing));
  const group = pick(random, ['range', 'cooperative-sticky', 'KIP-848', 'KIP-848']);
  const isStatic = random(3) === 0;
  const minimum = pick(random, [1, 2, 2, 3]);
  // b1 is also the coordinator.
  const broker = pick(random, ['b1', ...brokers]);
  const consumer = pick(random, ['c1', 'c2']);
  const struck = pick(random, [[broker], [broker], [consumer], [broker, consumer]]);
  const faults = struck.map((node, turn) => faultOf(random, node, turn === 0));
  const traits = [mode, `minimum ISR ${minimum}`, group, ...(isStatic ? ['static'] : [])];
  return {
    name: `${faults.map(({ name }) => name).join(', ')} (${traits.join(', ')})`,
    settings: {
      consumers: ['c1', 'c2'],
      'num.partitions': 2,
      // One for each partition.
      messageKeys: ['ada', 'dee'],
      publishRate: '5/s',
      'min.insync.replicas': minimum,
      'request.timeout.ms': pick(random, [5000, 12_000]),
      'replica.lag.time.max.ms': 10_000,
      'auto.commit.interval.ms': pick(random, [1000, 5000]),
      ...(random(2) === 0 && { 'broker.session.timeout.ms': 6000, 'broker.heartbeat.interval.ms': 1000 }),
      ...producing[mode],
      ...groupSettings(group, pick(random, [6000, 10_000])),
      ...(isStatic && { 'group.instance.id': '${HOSTNAME}' }),
    },
    events: faults.flatMap(({ events }) => events),
    until: `${Math.max(...faults.map(({ end }) => end)) + 20_000}ms`,
  };
}

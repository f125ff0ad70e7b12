// The oracle knows only the actions and the raw states: it shares no code with the protocols' conditions or the account.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { kernelOf } from '../../../analysis/runs/run.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import { SECOND } from '../../../core/model/time.ts';
import { isSample } from '../../../dev/testing/scenarios.ts';
import { registry } from '../../../protocols/registry.ts';
import { readShort } from './yaml.ts';

const parts = {
  users: { is: 'clients', rate: '15/s', timeout: '1500ms', calls: 'lb' },
  lb: { is: 'balancer', calls: 'api' },
  api: { is: 'service', count: 2, workers: 2, work: '20ms', calls: ['db', 'kv'], publishes: 'mq/jobs' },
  db: { is: 'database', count: 2, failover: '2s' },
  kv: { is: 'raft', count: 3 },
  mq: { is: 'rabbitmq', brokers: 3, default_queue_type: 'quorum' },
  mail: { is: 'service', consumes: 'mq/jobs' },
};
const numbered = (name: string, count: number) => Array.from({ length: count }, (_, at) => `${name}-${at + 1}`);
const [apis, databases, stores, brokers] = [
  numbered('api', 2),
  numbered('db', 2),
  numbered('kv', 3),
  numbered('mq', 3),
];

type Action = { crash?: string[]; pause?: string[]; cut?: string[]; configure?: string; set?: object };
const targets = fc
  .constantFrom(apis, databases, stores, brokers, ['mail'])
  .chain((nodes) => fc.subarray(nodes, { minLength: 1 }));
const actions = fc.oneof(
  { weight: 3, arbitrary: targets.map((crash): Action => ({ crash })) },
  { weight: 2, arbitrary: targets.map((pause): Action => ({ pause })) },
  fc.constantFrom<Action>({ cut: ['lb', 'api-1'] }, { cut: ['kv-1', 'kv-2'] }, { cut: ['mq-1', 'mq-3'] }),
  fc.constant<Action>({ configure: 'api', set: { work: '400ms' } }),
);

/** An action every two seconds. Some are repaired after 1.5 s, and the others last. */
const sequences = fc.array(fc.tuple(actions, fc.boolean()), { minLength: 2, maxLength: 5, size: 'max' }).map((all) =>
  all.map(([action, isRepaired], at) => ({
    at: `${1 + 2 * at}s`,
    ...action,
    ...(isRepaired && !action.set && { for: '1500ms' }),
  })),
);

type RawState = { role?: string; open?: number[] };

function readState({ world }: Kernel) {
  const nodeOf = (id: string) => world.nodes.findIndex(({ spec }) => spec.id === id);
  const stateOf = (id: string, name: string) =>
    world.processes.find((each) => each.node === nodeOf(id) && each.name === name)!.state as RawState | undefined;
  const runs = (id: string) =>
    stateOf(id, stores.includes(id) || brokers.includes(id) ? 'raft' : 'service') !== undefined &&
    !world.nodes[nodeOf(id)]!.isPaused;
  return { stateOf, runs };
}

/** The conditions that the state calls for, as `part kind figures`. */
function expectedConditions(kernel: Kernel): string[] {
  const { stateOf, runs } = readState(kernel);
  const isLinked = (a: string, b: string) =>
    a === b ||
    kernel.worldView.isLinkUsable([a, b].sort().join('-'), a) ||
    kernel.worldView.isLinkUsable(`${a}-${b}`, a);
  const majority = (part: string, nodes: string[]) => {
    const up = nodes.filter(runs);
    if (part === 'mq' && up.length === 0) return ['mq down {}'];
    if (up.length < 2) return [`${part} no-majority {"count":${up.length},"all":3,"needed":2}`];
    const hasPair = up.some((a) => up.some((b) => a !== b && isLinked(a, b)));
    return hasPair ? [] : [`${part} no-majority {"reached":1,"all":3,"needed":2}`];
  };
  const used = stateOf('lb', 'service')!.open!.map((index) => apis[index]!);
  const dead = used.filter((id) => !runs(id) || !isLinked('lb', id));
  return [
    ...majority('kv', stores),
    ...majority('mq', brokers),
    ...Object.entries({ api: apis, db: databases, mail: ['mail'] }).flatMap(([part, nodes]) =>
      nodes.some(runs) ? [] : `${part} no-instance {}`,
    ),
    ...(databases.some((id) => runs(id) && stateOf(id, 'replication')?.role === 'primary')
      ? []
      : [`db no-primary ${JSON.stringify({ servers: databases })}`]),
    ...(apis.some(runs)
      ? dead.length > 0
        ? [`lb dead-server ${JSON.stringify({ servers: dead })}`]
        : []
      : ['lb no-server {"all":2}']),
  ].sort();
}

const EXACT = /^(\w+ (no-majority|down|no-instance|no-primary)|lb \w+-server) /;

test.each(fc.sample(sequences, { seed: 1, numRuns: isSample ? 12 : 80, unbiased: true }).map((events) => [events]))(
  'sequence %# has the conditions and the counts of its state',
  (events) => {
    const { scenario } = readShort(JSON.stringify({ parts, events, until: '12s' }), registry);
    const kernel = kernelOf({ scenario, registry });
    const notes = { 'service.request': 0, 'service.done': 0, 'service.fail': 0 };
    for (let time = 0.75 * SECOND; time < 12 * SECOND; time += SECOND / 2) {
      for (let event = kernel.step(time); event; event = kernel.step(time)) {
        for (const effect of event.effects) {
          if (effect.kind === 'note' && effect.key in notes) notes[effect.key as keyof typeof notes]++;
        }
      }
      const lasting = kernel.folds.conditions(kernel.world, time).filter(({ to }) => to === null);
      const stated = lasting.map(({ part, kind, args }) => `${part} ${kind} ${JSON.stringify(args)}`);
      expect({ time, stated: stated.filter((each) => EXACT.test(each)).sort() }).toEqual({
        time,
        stated: expectedConditions(kernel),
      });
      const { offered, done, failed, overdue, pending } = kernel.folds.headline(kernel.world, time)!;
      const [begun, ...ended] = Object.values(notes);
      expect([offered, done, failed, overdue + pending]).toEqual([begun, ...ended, begun! - ended[0]! - ended[1]!]);
    }
  },
);

const conditionsOf = (text: string) => {
  const kernel = kernelOf({ scenario: readShort(text, registry).scenario, registry });
  while (kernel.step(kernel.setup.scenario.horizon));
  return kernel.folds.conditions(kernel.world).map(({ part, text: words, from, to }) => {
    const span = [from, to].map((time) => (time === null ? 'the end' : (time / SECOND).toFixed(1))).join(' to ');
    return `${part}, ${span}: ${words.en} / ${words.zh}`;
  });
};

test('a system in which all is well has no condition', () => {
  expect(conditionsOf(JSON.stringify({ parts, until: '5s' }))).toEqual([]);
});

test.each(
  Object.entries({
    'too few partitions': `parts:
  users: { is: clients, rate: 2/s, publishes: bus/o }
  bus: { is: kafka, brokers: 1, partitions: 2 }
  worker: { is: service, count: 4, consumes: bus/o }
until: 3s`,
    'too few copies in sync': `parts:
  users: { is: clients, rate: 2/s, publishes: bus/e }
  bus: { is: kafka, default.replication.factor: 2, min.insync.replicas: 2 }
events: [{ at: 3s, stop: bus-2 }]
until: 5s`,
    'a dead member of a group, and a dead leader': `parts:
  users: { is: clients, rate: 2/s, publishes: bus/e }
  bus: { is: kafka, default.replication.factor: 1 }
  sink: { is: service, count: 2, consumes: bus/e }
events: [{ at: 3s, crash: sink-2 }, { at: 4s, crash: bus-3 }]
until: 5s`,
    'a late poll': `parts:
  shop: { is: clients, rate: 1000/s, requests: 4, publishes: bus }
  bus: { is: kafka, brokers: 1, partitions: 1, max.poll.interval.ms: 3000 }
  billing: { is: service, consumes: bus, errors: 100%, messageRetries: 2 }
until: 6s`,
    'a slow consumer with a large prefetch': `parts:
  pushes: { is: clients, rate: 9/s, publishes: mq/builds }
  mq: rabbitmq
  builder: { is: service, count: 3, workers: 1, consumes: mq/builds, work: 50ms }
events: [{ at: 1s, configure: builder-1, set: { work: 3s } }]
until: 10s`,
    'a database with too few connections': `parts:
  users: { is: clients, rate: 60/s, calls: db }
  db: { is: database, connections: 5, work: 200ms }
until: 3s`,
    'a full pool and a cut link': `parts:
  users: { is: clients, rate: 60/s, calls: api }
  api: { is: service, workers: 100, pool: 8, calls: db }
  db: { is: database, connections: 5, work: 200ms }
events: [{ at: 4s, cut: [users, api] }]
until: 5s`,
    'a database with fewer workers than connections': `parts:
  users: { is: clients, rate: 60/s, calls: db }
  db: { is: database, connections: 100, workers: 2, work: 100ms }
until: 3s`,
    'a synchronous shard that lacks one replica, and another without a primary': `parts:
  users: { is: clients, rate: 10/s, writes: 100%, calls: db }
  db: { is: database, shards: 2, count: 3, replication: synchronous, failover: 30s }
events: [{ at: 1s, crash: db-1-3 }, { at: 2s, crash: db-2-1 }]
until: 3s`,
    'a breaker that opens': `parts:
  users: { is: clients, rate: 10/s, calls: ads, timeout: 200ms, breaker: 1, breakerTime: 30s }
  ads: { is: service, count: 2 }
events: [{ at: 1s, pause: ads-1 }]
until: 3s`,
    'a route that is cut': `nodes: [A, B, C]
links: [[A, B], [B, C]]
run: { link-state: {}, probe: { from: A, to: C } }
events: [{ at: 12s, cut: [B, C], for: 2s }]
until: 30s`,
  }),
)('the conditions of %s', (_name, text) => {
  expect(conditionsOf(text)).toMatchSnapshot();
});

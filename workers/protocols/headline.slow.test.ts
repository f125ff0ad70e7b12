// Each headline against a count made from the tape, which shares no code with it.
import { expect, test } from 'vitest';
import type { NoteArgs, TapeEvent } from '../core/model/event.ts';
import type { HeadlineFigures } from '../core/model/headline.ts';
import type { JsonObject } from '../core/util/json.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { readShort } from '../io/scenarios/short/yaml.ts';
import { builtinScenarios, registry } from './registry.ts';
import { at, notes, run } from '../dev/testing/run.ts';

type Pair = {
  readonly begins: string;
  readonly ends: string;
  readonly fails?: string;
  /** Whether a failure is a timeout. */
  readonly timesOut?: (args: NoteArgs) => boolean;
  /** When the unit began, if before its note. */
  readonly since?: (args: NoteArgs) => number;
  readonly of: (args: NoteArgs, key: string) => string;
  readonly set?: JsonObject;
};

const by =
  (...slots: readonly string[]) =>
  (args: NoteArgs): string =>
    slots.map((slot) => args[slot]).join();
const ofOrigin = (args: NoteArgs): string => [args['origin'] ?? args['node'], args['topic'], args['number']].join();
const brokers: Pair = {
  begins: 'broker.publish',
  ends: 'broker.handle',
  of: (args) => [args['origin'] ?? args['node'], args['number']].join(),
};

const pairs: { readonly [scenario: string]: Pair } = {
  'routing-two-cuts': { begins: 'probe.sent', ends: 'probe.received probe.gap', of: by('number') },
  'balance-retry-storm': {
    begins: 'balance.arrive',
    ends: 'balance.done',
    fails: 'balance.fail',
    timesOut: ({ reason }) => reason === 'timeout',
    of: by('client', 'request'),
  },
  'system-metastable': {
    begins: 'service.request',
    ends: 'service.done',
    fails: 'service.fail',
    timesOut: ({ form }) => form === 'timeout',
    of: by('trace'),
  },
  'raft-wrong-side': { begins: 'raft.propose', ends: 'raft.apply', of: by('index', 'term') },
  'paxos-failover': {
    begins: 'client.invoke',
    ends: 'client.ok',
    fails: 'client.info',
    timesOut: () => true,
    of: by('client', 'request'),
  },
  'message-slow-subscriber': {
    begins: 'patterns.send',
    ends: 'patterns.handled',
    since: ({ number }) => (Number(number) - 1) * 20e6,
    of: ofOrigin,
  },
  'message-page-load': { begins: 'http.get', ends: 'http.done', of: by('path') },
  'application-file-sharing': { begins: 'bittorrent.ask', ends: 'bittorrent.piece', of: by('node', 'piece') },
  'message-stream': {
    // No note tells when a message begins to wait for the window, so none waits here.
    set: { window: 65_535, streams: 'both' },
    begins: 'grpc.send',
    ends: 'grpc.handled',
    of: (args, key) => [args[key === 'grpc.send' ? 'node' : 'peer'], args['number']].join(),
  },
  'application-lost-write': { begins: 'replication.ask', ends: 'replication.done', of: by('node', 'number') },
  'broker-dead-leader': brokers,
  'broker-work-queue': brokers,
  'broker-partitions': brokers,
  'broker-sensors': brokers,
  'broker-slow-subscriber': brokers,
};

/**
 * What has become of each unit by the last event, and the delays in milliseconds: from each beginning to its first end for
 * each receiver or group, to its timeout, or to now if it has waited longer than the limit.
 */
function countIn(events: readonly TapeEvent[], { begins, ends, fails, timesOut, since, of }: Pair, limit = Infinity) {
  const begun = new Map<string, number>();
  const open = new Set<string>();
  const done = new Map<string, number>();
  const waits: number[] = [];
  let failed = 0;
  for (const { time, effects } of events) {
    for (const note of effects.filter((effect) => effect.kind === 'note')) {
      const name = of(note.args, note.key);
      if (note.key === begins && !begun.has(name)) open.add(name);
      if (note.key === begins && !begun.has(name)) begun.set(name, since?.(note.args) ?? time);
      const waited = time - begun.get(name)!;
      if (note.key === fails && open.delete(name)) {
        failed++;
        begun.delete(name);
        if (timesOut?.(note.args) || waited > limit) waits.push(waited);
      }
      const copy = [name, note.args[note.key === 'patterns.handled' ? 'node' : 'group']].join();
      if (ends.split(' ').includes(note.key) && begun.has(name) && !done.has(copy)) {
        done.set(copy, waited);
        open.delete(name);
      }
    }
  }
  const overdue = [...open].map((name) => events.at(-1)!.time - begun.get(name)!).filter((waited) => waited > limit);
  const delays = [...done.values(), ...waits, ...overdue].map((delay) => delay / 1e6).sort((a, b) => a - b);
  return { done: done.size, failed, overdue: overdue.length, pending: open.size - overdue.length, delays };
}

/** @param overdueAfter default: never */
function runOf(id: string, until?: number, overdueAfter = 1e15) {
  const builtin = builtinScenarios.find((candidate) => candidate.id === id)!;
  const scenario = applySettings(builtin, { set: pairs[id]?.set ?? {} }, registry);
  const { kernel, events } = run({ ...scenario, overdueAfter }, until ?? scenario.horizon);
  return { events, headline: kernel.folds.headline(kernel.world)! };
}

function expectDelays(headline: HeadlineFigures, delays: readonly number[]): void {
  expect(delays.length).toBeGreaterThan(5);
  expect(headline.delayMeanMs).toBeCloseTo(delays.reduce((sum, delay) => sum + delay) / delays.length, 1);
  for (const [found, part] of [
    [headline.delayP50Ms!, 0.5],
    [headline.delayP99Ms!, 0.99],
  ] as const) {
    expect(Math.abs(found / delays[Math.ceil(part * delays.length) - 1]! - 1)).toBeLessThan(0.01);
  }
}

test.each(Object.entries(pairs))('%s: delay and throughput are those of its own messages', (id, pair) => {
  const { events, headline } = runOf(id, id === 'system-metastable' ? 6e9 : undefined);
  const { done, delays } = countIn(events, pair);
  expect(headline.done).toBe(done);
  expectDelays(headline, delays);
  expect(headline.throughputPerS).toBeCloseTo(done / (events.at(-1)!.time / 1e9), 6);
});

test.each([
  ['balance-retry-storm', 3e9, 100e6],
  ['system-metastable', 7e9, 500e6],
  ['broker-work-queue', 4e9, 300e6],
  ['broker-dead-consumer', 15e9, 1e9],
  ['message-stream', 0.3e9, 50e6],
])('%s: each unit is pending, overdue, done or failed, and reliability follows', (id, until, limit) => {
  const { events, headline } = runOf(id, until, limit);
  const { delays, ...counts } = countIn(events, pairs[id] ?? brokers, limit);
  const { done, failed, overdue, pending } = counts;
  expect(overdue).toBeGreaterThan(0);
  expect(headline).toMatchObject({
    ...counts,
    offered: done + failed + overdue + pending,
    reliability: done / (done + failed + overdue),
  });
  if (delays.length > 5) expectDelays(headline, delays);
});

type Sent = {
  readonly kind?: string;
  readonly xid?: number;
  readonly number?: number;
  readonly connection?: number;
  readonly client?: string;
  readonly status?: string;
  readonly operation?: { readonly type: string };
};

/** ZooKeeper and Consul write no note for a request, so their messages are paired. */
test.each<[string, string, (sent: Sent, node: string) => boolean, (sent: Sent, node: string) => boolean]>([
  [
    'coordination-lock',
    'zookeeper',
    ({ kind, operation }) => kind === 'Write' || (kind === 'Request' && operation?.type !== 'ping'),
    ({ kind }) => kind === 'Written' || kind === 'Response',
  ],
  [
    'coordination-split-registry',
    'consul',
    ({ kind = '', client }, node) => ['Read', 'Write', 'Renew'].includes(kind) && client === node,
    ({ kind, client, status }, node) => kind === 'Answer' && client === node && status !== 'NO_LEADER',
  ],
])('%s: the delay is that from a request to its answer', (id, protocol, asks, answers) => {
  const { events, headline } = runOf(id, protocol === 'consul' ? 4e9 : 20e9);
  const asked = new Map<string, number>();
  const delays: number[] = [];
  for (const { node, time, input, effects } of events.filter(({ process }) => process === protocol)) {
    const nameOf = ({ xid, number, connection }: Sent): string => `${node} ${xid ?? number ?? `on ${connection}`}`;
    const received = input.kind === 'receive' ? (input.message as Sent) : {};
    const since = answers(received, node!) ? asked.get(nameOf(received)) : undefined;
    if (since !== undefined) delays.push((time - since) / 1e6);
    const sent = effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message as Sent] : []));
    for (const request of sent.filter((message) => asks(message, node!))) asked.set(nameOf(request), time);
  }
  expect(delays.length).toBeGreaterThan(5);
  expect(headline.done).toBe(delays.length);
  expect(headline.delayMeanMs).toBeCloseTo(delays.reduce((sum, delay) => sum + delay) / delays.length, 1);
});

test('a run without user traffic counts the packets that arrive and that are dropped, and is idle', () => {
  const { events, headline } = runOf('routing-count-to-infinity');
  const arrived = events.filter(({ input, node }) => input.kind === 'receive' && input.from !== node).length;
  const dropped = events.filter(({ input }) => input.kind === 'drop').length;
  expect(arrived).toBeGreaterThan(0);
  expect(headline).toMatchObject({ reliability: arrived / (arrived + dropped), state: 'idle' });
});

test('a run without messages has no figures', () => {
  expect(runOf('routing-textbook').headline).toMatchObject({
    delayP50Ms: null,
    throughputPerS: null,
    reliability: null,
  });
});

function reportAt(id: string, seconds: number) {
  const { kernel } = run(
    builtinScenarios.find((candidate) => candidate.id === id)!,
    seconds * 1e9,
  );
  return kernel.folds.report(kernel.world, seconds * 1e9)!;
}

test.each([
  ['coordination-session', 5],
  ['coordination-leader', 6],
  ['coordination-fencing', 5],
])('%s: clients that wait for a crashed or paused holder have an outage', (id, fault) => {
  expect(reportAt(id, fault - 0.1).outages).toEqual([]);
  expect(reportAt(id, 10).headline).toMatchObject({ state: 'stalled', since: fault * 1e9 });
  const { headline, outages } = reportAt(id, 30);
  expect(headline.state).toBe('healthy');
  expect(outages[0]!.to! - outages[0]!.from).toBeGreaterThan(8e9);
});

test.each([
  ['coordination-lock-delay', 'Consul’s lock waits for gossip and the lock-delay', 8, 18],
  ['coordination-old-leader', 'one client cannot connect while the other is served', 6, 13],
  ['application-sensor-fleet', 'one gateway is cut off, until its next batch is in time', 10, 24.6],
  ['broker-restart', 'the crash destroys messages that are older than it', 1.75, 5],
])('%s has an outage while %s', (id, _reason, from, to) => {
  const outage = reportAt(id, to + 15).outages.at(-1)!;
  expect(outage.from / 1e9).toBeCloseTo(from, 0);
  expect(outage.to! / 1e9).toBeCloseTo(to, 0);
});

test('a lock that is passed on in turn has no outage', () => {
  expect(reportAt('coordination-herd', 40).outages).toEqual([]);
});

test('a refusal is a failure while no client has found the leader, and none beside a leader that is written to', () => {
  expect(reportAt('raft-disruptive', 6).headline.state).toBe('stalled');
  expect(reportAt('raft-wrong-side', 20)).toMatchObject({ headline: { state: 'healthy', failed: 0 }, outages: [] });
});

test('the throughput of a connection counts from the first byte sent: ten segments in slow start are no gigabit', () => {
  expect(reportAt('message-slow-start', 0.1).headline.metrics['throughputMbps']).toBeLessThan(10);
});

test('a broadcast storm loses the messages that come after it has filled the links', () => {
  expect(reportAt('message-storm', 0.25).headline.state).toBe('failing');
});

test('a cancelled call is no failure, and an expired stream fails at its deadline', () => {
  expect(reportAt('message-cancellation', 2)).toMatchObject({ headline: { offered: 0, state: 'idle' }, outages: [] });
  expect(reportAt('message-stream', 3).outages).toMatchObject([{ from: 0.6e9, failed: 14 }]);
});

test('a response with the status 400 is a failure', () => {
  const post = builtinScenarios.find(({ id }) => id === 'message-post')!;
  const { kernel } = run(applySettings(post, { set: post.opening.beside! }, registry), 1e9);
  expect(kernel.folds.report(kernel.world, 1e9)!.headline).toMatchObject({ done: 1, failed: 1 });
});

test('a database needs no time to start, so a failover before its first write is an outage', () => {
  const database = builtinScenarios.find(({ id }) => id === 'application-own-writes')!;
  const { kernel } = run(database, 5e9, [at(0.19e9, { kind: 'crash', node: 'db1' })]);
  expect(kernel.folds.report(kernel.world, 5e9)).toMatchObject({ headline: { late: 2 }, outages: [{ late: 2 }] });
});

test.each([0, 1])(
  'of a crashed caller’s async calls, only those fail that never reach the callee (pool %i)',
  (pool) => {
    const { scenario } = readShort(
      `parts:
  users: { is: clients, rate: 50/s, calls: shop }
  shop: { is: service, steps: [{ call: audit, async: true${pool > 0 ? `, pool: ${pool}` : ''} }] }
  audit: { is: service, workers: 50, work: 200ms }`,
      registry,
    );
    const done = run(scenario, 4e9, [at(0.9e9, { kind: 'crash', node: 'shop' })]);
    const countAt = (node: string) => notes(done, 'service.work').filter((note) => note.node === node).length;
    const { groups } = done.kernel.folds.report(done.kernel.world, 4e9)!;
    expect(groups.find(({ name }) => name === 'audit')!.failed).toBe(countAt('shop') - countAt('audit'));
  },
);

test('RabbitMQ needs no time to start, so a consumer that is down from the start has an outage', () => {
  const { scenario } = readShort(
    `parts:
  users: { is: clients, rate: 50/s, calls: api }
  api: { is: service, publishes: orders }
  orders: { is: rabbitmq }
  billing: { is: service, consumes: orders }
events: [{ at: 0s, crash: billing }, { at: 4s, restart: billing }]`,
    registry,
  );
  const { kernel } = run(scenario, 8e9);
  expect(kernel.folds.report(kernel.world, 8e9)!.outages).toMatchObject([{ groups: ['billing'] }]);
});

test('a consumer that connects at 0 s gets no time to start, also where the file says so', () => {
  const { scenario } = readShort(
    `nodes: [p, c]
run:
  zeromq: { producers: p, consumers: c, publishRate: 10/s, handling: 1ms, connectFrom: [0] }
events: [{ at: 0s, crash: c }, { at: 4s, restart: c }]`,
    registry,
  );
  const { kernel } = run(scenario, 7e9);
  expect(kernel.folds.report(kernel.world, 7e9)!.outages).toHaveLength(1);
});

test('HTTP needs no time to start, so a server that hangs from the start has an outage', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-post')!;
  const { kernel } = run({ ...scenario, interventions: [at(0, { kind: 'pause', node: 'S', for: 4e9 })] }, 8e9);
  expect(kernel.folds.report(kernel.world, 8e9)!.outages).toHaveLength(1);
});

test('a cluster counts the same scheduled writes with and without a leader', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'raft-wrong-side')!;
  const offeredWithout = (...servers: string[]) => {
    const crashes = servers.map((node, order) => at(6e9, { kind: 'crash', node }, order));
    const { kernel } = run(scenario, 30e9, crashes);
    return kernel.folds.report(kernel.world, 30e9)!.headline.offered;
  };
  expect(offeredWithout('S3', 'S4', 'S5')).toBe(offeredWithout());
});

test('an outage begins with its earliest failure, although an older entry is lost later', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'raft-wrong-side')!;
  const { kernel } = run(scenario, 9e9, [at(5e9 + 1, { kind: 'crash', node: 'S1' })]);
  expect(kernel.folds.report(kernel.world, 9e9)!.outages).toMatchObject([{ from: 5e9 + 1, to: null }]);
});

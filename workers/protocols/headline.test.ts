// Each headline against a count made from the tape, which shares no code with it.
import { expect, test } from 'vitest';
import type { NoteArgs, TapeEvent } from '../core/model/event.ts';
import { builtinScenarios } from './registry.ts';
import { run } from './routing/testing/run.ts';

type Pair = {
  readonly begins: string;
  readonly ends: string;
  readonly fails?: string;
  readonly of: (args: NoteArgs, key: string) => string;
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
  'balance-retry-storm': { begins: 'balance.arrive', ends: 'balance.done', of: by('client', 'request') },
  'raft-wrong-side': { begins: 'raft.propose', ends: 'raft.apply', of: by('index', 'term') },
  'paxos-failover': { begins: 'client.invoke', ends: 'client.ok', of: by('client', 'request') },
  'message-slow-subscriber': { begins: 'patterns.send', ends: 'patterns.handled', of: ofOrigin },
  'message-page-load': { begins: 'http.get', ends: 'http.done', of: by('path') },
  'application-file-sharing': { begins: 'bittorrent.ask', ends: 'bittorrent.piece', of: by('node', 'piece') },
  'message-stream': {
    begins: 'grpc.send',
    ends: 'grpc.handled',
    of: (args, key) => [args[key === 'grpc.send' ? 'node' : 'peer'], args['number']].join(),
  },
  'application-lost-write': {
    begins: 'replication.ask',
    ends: 'replication.done',
    fails: 'replication.give-up',
    of: by('node', 'number'),
  },
  'application-sensor-fleet': {
    begins: 'fleet.send',
    ends: 'fleet.store',
    of: (args) => [args['from'] ?? args['node'], args['number']].join(),
  },
  'broker-dead-leader': brokers,
  'broker-work-queue': brokers,
  'broker-partitions': brokers,
  'broker-sensors': brokers,
  'broker-slow-subscriber': brokers,
};

/** Milliseconds from each beginning to its first end for each receiver or group. */
function delaysIn(events: readonly TapeEvent[], { begins, ends, fails, of }: Pair): number[] {
  const begun = new Map<string, number>();
  const delays = new Map<string, number>();
  for (const { time, effects } of events) {
    for (const note of effects.filter((effect) => effect.kind === 'note')) {
      const name = of(note.args, note.key);
      if (note.key === begins && !begun.has(name)) begun.set(name, time);
      if (note.key === fails) begun.delete(name);
      const copy = [name, note.args[note.key === 'patterns.handled' ? 'node' : 'group']].join();
      if (ends.split(' ').includes(note.key) && begun.has(name) && !delays.has(copy)) {
        delays.set(copy, (time - begun.get(name)!) / 1e6);
      }
    }
  }
  return [...delays.values()].sort((a, b) => a - b);
}

function runOf(id: string, until?: number) {
  const scenario = builtinScenarios.find((candidate) => candidate.id === id)!;
  const { kernel, events } = run(scenario, until ?? scenario.horizon);
  return { events, headline: kernel.folds.headline(kernel.world)! };
}

test.each(Object.entries(pairs))('%s: delay and throughput are those of its own messages', (id, pair) => {
  const { events, headline } = runOf(id);
  const delays = delaysIn(events, pair);
  expect(delays.length).toBeGreaterThan(5);
  expect(headline.done).toBe(delays.length);
  expect(headline.delayMeanMs).toBeCloseTo(delays.reduce((sum, delay) => sum + delay) / delays.length, 1);
  for (const [found, part] of [
    [headline.delayP50Ms!, 0.5],
    [headline.delayP99Ms!, 0.99],
  ] as const) {
    expect(Math.abs(found / delays[Math.ceil(part * delays.length) - 1]! - 1)).toBeLessThan(0.01);
  }
  expect(headline.throughputPerS).toBeCloseTo(delays.length / (events.at(-1)!.time / 1e9), 6);
});

type Sent = {
  readonly kind?: string;
  readonly xid?: number;
  readonly number?: number;
  readonly client?: string;
  readonly status?: string;
  readonly operation?: { readonly type: string };
};

/** ZooKeeper and Consul write no note for a request, so their messages are paired. */
test.each<[string, string, (sent: Sent, node: string) => boolean, (sent: Sent, node: string) => boolean]>([
  [
    'coordination-lock',
    'zookeeper',
    ({ kind, operation }) => kind === 'Request' && operation?.type !== 'ping',
    ({ kind }) => kind === 'Response',
  ],
  [
    'coordination-split-registry',
    'consul',
    ({ kind = '', client }, node) => ['Read', 'Write', 'Renew'].includes(kind) && client === node,
    ({ kind, client, status }, node) => kind === 'Answer' && client === node && status !== 'NO_LEADER',
  ],
])('%s: the delay is that from a request to its answer', (id, protocol, asks, answers) => {
  const { events, headline } = runOf(id, 20e9);
  const asked = new Map<string, number>();
  const delays: number[] = [];
  for (const { node, time, input, effects } of events.filter(({ process }) => process === protocol)) {
    const nameOf = ({ xid, number }: Sent): string => `${node} ${xid ?? number}`;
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

test.each([
  ['broker-work-queue', 2e9],
  ['balance-retry-storm', 4e9],
  ['message-stream', 0.3e9],
])('%s: what has begun is delivered, lost or under way', (id, until) => {
  const { events, headline } = runOf(id, until);
  const { begins, of } = pairs[id]!;
  const notes = events.flatMap(({ effects }) => effects.filter((effect) => effect.kind === 'note'));
  const begun = new Set(notes.filter(({ key }) => key === begins).map(({ args }) => of(args, begins)));
  expect(headline.pending + headline.overdue).toBeGreaterThan(0);
  expect(headline.done + headline.failed + headline.overdue + headline.pending).toBe(begun.size);
});

test('reliability is delivered ÷ (delivered + lost): here, of the packets that arrive and that are dropped', () => {
  const { events, headline } = runOf('paxos-memory');
  const arrived = events.filter(({ input, node }) => input.kind === 'receive' && input.from !== node).length;
  const dropped = events.filter(({ input }) => input.kind === 'drop').length;
  expect(dropped).toBeGreaterThan(0);
  expect(headline.reliability).toBe(arrived / (arrived + dropped));
});

test('a run without messages has no figures', () => {
  expect(runOf('routing-textbook').headline).toMatchObject({
    delayP50Ms: null,
    throughputPerS: null,
    reliability: null,
  });
});

// What Kafka's documentation promises, at a cluster of three brokers.
import { describe, expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import { tableGet } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { crashAndRestart } from '../../shared/scenarios/builder.ts';
import { exactlyOnce } from '../scenarios/kafka/exactly-once.ts';
import { allBatches } from './log.ts';
import type { Message } from './messages.ts';
import type { BrokerState } from './state.ts';
import { clusterOf, numbersHandled, play, upTo, usual } from './testing/cluster.ts';

describe('a consumer dies (Design, "Consumer Position")', () => {
  const died = play(
    20,
    {
      'session.timeout.ms': 6000,
      'num.partitions': 2,
      handling: [50 * MILLISECOND],
      messages: 100,
      messageKeys: ['ada', 'ben', 'cho', 'dee'],
      'auto.commit.interval.ms': 5000,
    },
    [[4, { kind: 'crash', node: 'c1' }]],
  );

  test('nothing is lost: every message is handled by somebody', () => {
    expect(new Set(numbersHandled(died)).size).toBe(100);
    expect(metric(died, 'messagesLost')).toBe(0);
  });

  test('what it had handled and not committed is handled again, and nothing else', () => {
    const before = numbersHandled(died, 'c1');
    const again = numbersHandled(died, 'c2').filter((number) => before.includes(number));
    expect(notes(died, 'kafka.commit').filter(({ node }) => node === 'c1')).toEqual([]);
    expect(again.toSorted((a, b) => a - b)).toEqual(before);
    expect(before.length).toBeGreaterThan(3);
  });
});

describe('the leader dies', () => {
  test('with acks=all nothing is lost and nothing comes twice (KIP-98)', () => {
    const done = play(40, { messages: 120, 'num.partitions': 1 }, [[4, { kind: 'crash', node: 'b1' }]]);
    expect(numbersHandled(done)).toEqual(Array.from({ length: 120 }, (_item, index) => index + 1));
    expect(violations(done)).toEqual([]);
  });

  test('the next leader comes when its session has ended: broker.session.timeout.ms', () => {
    const done = play(20, {}, [[4, { kind: 'crash', node: 'b2' }]]);
    const [first] = notes(done, 'kafka.lead');
    expect(first!.time / SECOND).toBeGreaterThan(4 + 9 - 2);
    expect(first!.time / SECOND).toBeLessThan(4 + 9 + 2.1);
  });
});

describe('a machine is back before anybody has missed it', () => {
  test('the broker leads nothing until it has caught up: its log may have become shorter (KIP-966)', () => {
    const done = play(22, { messages: 80 }, [
      [4, { kind: 'crash', node: 'b1', disk: 'synced' }],
      [4.2, { kind: 'restart', node: 'b1' }],
    ]);
    expect(notes(done, 'kafka.truncate')).toEqual([]);
    expect(numbersHandled(done).toSorted((a, b) => a - b)).toEqual(
      Array.from({ length: 80 }, (_item, index) => index + 1),
    );
  });

  test('the producer goes on after its last number, so that nothing seems to come twice', () => {
    const done = play(8, { 'num.partitions': 1 }, [
      [3, { kind: 'crash', node: 'shop' }],
      [4, { kind: 'restart', node: 'shop' }],
    ]);
    const published = notes(done, 'broker.publish').map(({ args }) => Number(args['number']));
    expect(published).toEqual(published.map((_number, index) => index + 1));
    expect(metric(done, 'messagesHandledAgain')).toBe(0);
  });
});

test('min.insync.replicas: with fewer replicas in sync, acks=all is refused and acks=1 is not (Topic Configs)', () => {
  const refusals = (acks: string) =>
    notes(
      play(
        8,
        {
          acks,
          'num.partitions': 1,
          'min.insync.replicas': 3,
          'replica.lag.time.max.ms': 1000,
          'request.timeout.ms': 2000,
        },
        [[2, { kind: 'crash', node: 'b3' }]],
      ),
      'kafka.too-few',
    ).length;
  expect(refusals('all')).toBeGreaterThan(0);
  expect(refusals('1')).toBe(0);
});

test('messages without a key stay in one partition until batch.size is reached (KIP-794)', () => {
  const used = (size: number) =>
    new Set(notes(play(3, { messageKeys: [], 'batch.size': size }), 'broker.publish').map(({ args }) => args['to']))
      .size;
  expect(used(1_000_000)).toBe(1);
  expect(used(300)).toBeGreaterThan(1);
});

test('with two of three brokers down, nothing is confirmed', () => {
  const done = play(16, { 'num.partitions': 1 }, [
    [2, { kind: 'crash', node: 'b2' }],
    [2, { kind: 'crash', node: 'b3' }],
  ]);
  // Without a majority Raft decides nothing, so nobody is taken out of the in-sync replicas, and nothing is committed.
  expect(notes(done, 'broker.confirm').every(({ time }) => time < 2.1 * SECOND)).toBe(true);
});

test('a key stays in one partition, and each partition in the order in which it was written', () => {
  const done = play(10, { 'linger.ms': 500, messageKeys: ['ada', 'ben', 'cho', 'dee'] });
  const places = notes(done, 'broker.publish').map(({ args }) => [Number(args['number']) % 4, args['to']] as const);
  for (const key of [0, 1, 2, 3]) {
    expect(new Set(places.filter(([each]) => each === key).map(([, partition]) => partition)).size).toBe(1);
  }
  expect(new Set(places.map(([, partition]) => partition)).size).toBeGreaterThan(1);
  expect(violations(done)).toEqual([]);
});

test('linger.ms: a batch waits so long for more messages', () => {
  const waits = (linger: number) =>
    notes(play(5, { 'linger.ms': linger, publishRate: 100, messageKeys: ['ada'] }), 'kafka.send').map(({ args }) =>
      Number(args['records']),
    );
  // The first ones wait until it is known who leads.
  expect(new Set(waits(0).slice(5))).toEqual(new Set([1]));
  expect(new Set(waits(100).slice(2, -1))).toEqual(new Set([11]));
});

describe('a consumer joins', () => {
  const joins = (strategy: string) => {
    const scenario = clusterOf({ ...usual, 'num.partitions': 4, 'partition.assignment.strategy': strategy });
    return run(scenario, 16 * SECOND, [
      at(0, { kind: 'crash', node: 'c2' }),
      at(6 * SECOND, { kind: 'restart', node: 'c2' }),
    ]);
  };
  const revoked = (done: Run) => notes(done, 'kafka.revoke').map(({ node, args }) => [node, args['partitions']]);

  test('eager: the others let go of everything (KIP-429)', () => {
    expect(revoked(joins('range'))).toEqual([['c1', ['orders-0', 'orders-1', 'orders-2', 'orders-3']]]);
  });

  test('cooperative: only of what moves', () => {
    const done = joins('cooperative-sticky');
    expect(revoked(done)).toEqual([['c1', ['orders-2', 'orders-3']]]);
    expect(notes(done, 'kafka.assigned').at(-1)!.args['partitions']).toHaveLength(2);
  });
});

test('compaction keeps the newest message of each key at its offset (Design, "Log Compaction")', () => {
  const done = play(20, {
    'num.partitions': 1,
    'log.cleanup.policy': 'compact',
    'log.segment.bytes': 3000,
    'log.cleaner.backoff.ms': 2000,
    messageKeys: ['ada', 'ben', 'cho'],
    publishRate: 20,
  });
  const cleaned = notes(done, 'kafka.compact');
  expect(cleaned.length).toBeGreaterThan(3);
  expect(violations(done)).toEqual([]);
});

test('retention deletes whole old segments, read or not (log.retention.bytes)', () => {
  const done = play(10, {
    'num.partitions': 1,
    'log.segment.bytes': 2000,
    'log.retention.bytes': 4000,
    'log.retention.check.interval.ms': 1000,
    publishRate: 20,
    messageBytes: 200,
  });
  const last = notes(done, 'kafka.retention').at(-1)!;
  expect(Number(last.args['start'])).toBeGreaterThan(100);
  expect(Number(last.args['left'])).toBeLessThan(30);
});

test('log.retention.ms deletes the active segment as well, once nothing in it is new', () => {
  const done = play(6, {
    'num.partitions': 1,
    messages: 10,
    'log.retention.ms': 2000,
    'log.retention.check.interval.ms': 1000,
  });
  expect(notes(done, 'kafka.retention').map(({ args }) => [args['start'], args['left']])).toEqual([
    [10, 0],
    [10, 0],
    [10, 0],
  ]);
});

test('what retention deletes before it is read counts as lost', () => {
  const slow = {
    handling: [200 * MILLISECOND],
    'max.partition.fetch.bytes': 1,
    'log.segment.bytes': 1000,
    'log.retention.bytes': 1000,
    'log.retention.check.interval.ms': 500,
  };
  const done = play(12, { 'num.partitions': 1, messages: 60, publishRate: 20, ...slow });
  expect(notes(done, 'broker.skip').length).toBeGreaterThan(0);
  expect(metric(done, 'messagesLost')).toBe(60 - numbersHandled(done).length);
});

test('below min.insync.replicas consumers get nothing new, even of what acks=1 has confirmed (KIP-966)', () => {
  const done = play(8, { acks: '1', 'num.partitions': 1, 'min.insync.replicas': 3, 'replica.lag.time.max.ms': 1000 }, [
    [2, { kind: 'crash', node: 'b3' }],
  ]);
  expect(metric(done, 'messagesConfirmed')).toBeGreaterThan(70);
  expect(numbersHandled(done).length).toBeLessThan(22);
});

test('delivery.timeout.ms also ends the wait of a batch that finds no leader', () => {
  const done = play(8, { messages: 30, 'num.partitions': 1, 'delivery.timeout.ms': 2000 }, [
    [1.95, { kind: 'crash', node: 'b1' }],
  ]);
  expect([metric(done, 'messagesConfirmed'), metric(done, 'messagesRefused')]).toEqual([20, 10]);
});

test('delivery.timeout.ms fails a batch in flight when it passes, not when its request times out (KIP-91)', () => {
  const done = play(6, { messages: 21, 'num.partitions': 1, 'delivery.timeout.ms': 2000 }, [
    [1.95, { kind: 'partition', cuts: [{ link: 'shop-b1' }] }],
  ]);
  const published = notes(done, 'broker.publish').at(-1)!.time;
  expect(notes(done, 'kafka.give-up').map(({ time, args }) => [time - published, args['attempts']])).toEqual([
    [2 * SECOND, 1],
  ]);
  expect(notes(done, 'kafka.timeout')).toEqual([]);
});

test('with acks=0 every message is handled or counts as lost', () => {
  const cuts = [{ link: 'shop-b1' }];
  const done = play(20, { acks: '0', messages: 40, 'num.partitions': 1 }, [
    [1.95, { kind: 'partition', cuts }],
    [2.95, { kind: 'crash', node: 'shop' }],
    [3, { kind: 'heal', links: ['shop-b1'] }],
    [3.5, { kind: 'restart', node: 'shop' }],
  ]);
  expect([metric(done, 'messagesHandled'), metric(done, 'messagesLost')]).toEqual([30, 10]);
});

test('a transaction whose batch is given up is aborted, and its input read again', () => {
  const scenario = applySettings(
    exactlyOnce,
    { set: { 'transactional.id': 'billing', messages: 30, publishRate: 10, 'delivery.timeout.ms': 2 } },
    registry,
  );
  const patient = (node: string, time: number) =>
    at(time, { kind: 'configure', node, process: 'kafka', set: { 'delivery.timeout.ms': 120_000 } });
  const done = run({ ...scenario, interventions: [] }, 10 * SECOND, [
    patient('shop', 0),
    patient('billing', 2 * SECOND),
  ]);
  expect(notes(done, 'kafka.give-up').length).toBeGreaterThan(0);
  const bills = notes(done, 'broker.handle').filter(({ node }) => node === 'books');
  expect(bills.map(({ args }) => args['causeNumber'])).toEqual(upTo(30));
});

test('a compacted topic refuses messages without a key, and the producer does not try again', () => {
  const done = play(2, { messages: 3, 'log.cleanup.policy': 'compact' });
  expect(notes(done, 'kafka.give-up').map(({ args }) => [args['error'], args['attempts']])).toEqual(
    Array.from({ length: 3 }, () => ['INVALID_RECORD', 1]),
  );
});

test('a marker that waits for a dead follower times out like any other write', () => {
  const scenario = applySettings(
    { ...exactlyOnce, interventions: crashAndRestart('billing', 5700 * MILLISECOND, 7 * SECOND) },
    { set: { 'transactional.id': 'b', publishRate: 10, 'delivery.timeout.ms': 1500, 'request.timeout.ms': 1000 } },
    registry,
  );
  expect(huntSeed({ scenario, registry, faults: survivableFaults }, 5).outcome.result).toBe('fine');
});

test('read_committed skips the rest of an aborted transaction that begins before the fetch (CompletedFetch)', () => {
  const done = play(
    9,
    {
      topics: [{ name: 'orders' }, { name: 'bills' }],
      'num.partitions': 1,
      messages: 10,
      publishRate: 1000,
      'session.timeout.ms': 6000,
    },
    [
      [0.7, { kind: 'crash', node: 'c1' }],
      [1, { kind: 'restart', node: 'c1' }],
    ],
    {
      b1: { 'transactional.id': 't' },
      b2: { 'transactional.id': 't' },
      b3: { 'transactional.id': 't' },
      c1: { output: 'bills', 'transactional.id': 't', handling: [100 * MILLISECOND] },
      c2: { topic: 'bills', 'group.id': 'books', 'isolation.level': 'read_committed', 'max.partition.fetch.bytes': 1 },
    },
  );
  expect(metric(done, 'messagesRefused')).toBeGreaterThan(1);
  expect([numbersHandled(done, 'c2').length, violations(done)]).toEqual([10, []]);
});

test('a tombstone deletes the older messages of its key, and goes itself after log.cleaner.delete.retention.ms', () => {
  const compact = {
    'num.partitions': 1,
    messageKeys: ['kept'],
    'log.cleanup.policy': 'compact',
    'log.segment.bytes': 1000,
    'log.cleaner.backoff.ms': 1000,
    'log.cleaner.delete.retention.ms': 3000,
  };
  const asked = (kind: string): Intervention => ({
    kind: 'request',
    node: 'shop',
    process: 'kafka',
    request: { kind, key: 'gone' },
  });
  const leftAfter = (seconds: number) => {
    const { replicas } = play(seconds, compact, [
      [1.1, asked('send')],
      [1.2, asked('delete')],
    ]).kernel.worldView.state('b1', 'kafka') as BrokerState;
    return allBatches(tableGet(replicas, 'orders-0')!.log).flatMap(({ entries }) =>
      entries.flatMap(({ key, tombstone }) => (key === 'gone' ? [tombstone ?? false] : [])),
    );
  };
  expect([leftAfter(1.5), leftAfter(4), leftAfter(8)]).toEqual([[false, true], [true], []]);
});

test('transaction markers are not counted among the messages that retention takes from a reader', () => {
  const slow = {
    'num.partitions': 1,
    output: 'invoices',
    'transactional.id': 't',
    messages: 30,
    'log.segment.bytes': 1000,
    'log.retention.bytes': 1000,
    'log.retention.check.interval.ms': 500,
  };
  const reader = {
    topic: 'invoices',
    output: '',
    'group.id': 'readers',
    'transactional.id': '',
    handling: [400 * MILLISECOND],
    'max.partition.fetch.bytes': 1,
  };
  const scenario = clusterOf({ ...usual, ...slow, publishFrom: 2 * SECOND });
  const processes = scenario.processes.flatMap((spec) =>
    spec.protocol === 'kafka'
      ? [
          { ...spec, nodes: ['shop', 'b1', 'b2', 'b3', 'c1'] },
          { ...spec, nodes: ['c2'], config: { ...spec.config, ...reader } },
        ]
      : [spec],
  );
  const done = run({ ...scenario, processes }, 14 * SECOND);
  const skipped = notes(done, 'broker.skip').reduce((sum, { args }) => sum + Number(args['messages']), 0);
  expect(skipped).toBeGreaterThan(0);
  expect(skipped).toBe(30 - numbersHandled(done, 'c2').length);
});

test.each([
  ['1', 'all'],
  ['all', '1'],
  ['all', '0'],
])('acks changes from %s to %s and back while messages are under way', (first, second) => {
  const set = (acks: string): Intervention => ({ kind: 'configure', node: 'shop', process: 'kafka', set: { acks } });
  const done = play(5, { acks: first, messages: 40, 'num.partitions': 1 }, [
    [2.008, set(second)],
    [3.008, set(first)],
  ]);
  const sent = done.events
    .flatMap(({ effects }) => effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message as Message] : [])))
    .flatMap((message) => (message.kind === 'Produce' ? [message.acks] : []));
  expect(sent.filter((acks, place) => acks !== sent[place - 1])).toEqual([first, second, first]);
  expect([metric(done, 'messagesHandled'), violations(done)]).toEqual([40, []]);
});

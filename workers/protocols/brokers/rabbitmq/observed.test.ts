// What RabbitMQ 3.10.8 was observed to do, program by program: each test names the observation.
import { describe, expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { at } from '../../../dev/testing/run.ts';
import { matches } from '../../shared/streams/topics.ts';
import type { Message } from './state.ts';
import { play, published, timeOf, type Step } from './testing/by-hand.ts';

const queue = (name: string, says: JsonObject = {}, durable = true): JsonObject => ({ name, durable, arguments: says });
const one = (says: JsonObject = {}): Json => ({ queues: [queue('q', says)] });
const ack = (program: string, tag: number, multiple = false): Step => [program, { kind: 'ack', tag, multiple }];
const nack = (program: string, tag: number, requeue = true): Step => [program, { kind: 'nack', tag, requeue }];
const consume = (program: string, prefetch: number): Step => [program, { kind: 'consume', queue: 'q', prefetch }];
const get = (program: string, count = 1, from = 'q'): readonly Step[] =>
  Array.from({ length: count }, () => [program, { kind: 'get', queue: from }] as const);
const answers = (heard: readonly Message[]): readonly string[] =>
  heard.flatMap((message) =>
    message.kind === 'Ack' || message.kind === 'Nack' || message.kind === 'Return' ? [message.kind] : [],
  );

describe('a consumer dies', () => {
  test('round-robin, prefetch 1: its message is delivered before all that still wait, with redelivered set', () => {
    const done = play(one(), [
      consume('c1', 1),
      consume('c2', 1),
      ...published(8),
      ack('c1', 1),
      ack('c2', 1),
      ack('c2', 2),
      ['c1', { kind: 'abort' }],
      ack('c2', 3),
      ack('c2', 4),
      ack('c2', 5),
      ack('c2', 6),
      ack('c2', 7),
    ]);
    expect(done.got('c1')).toEqual(['1', '3']);
    expect(done.got('c2')).toEqual(['2', '4', '5', '3*', '6', '7', '8']);
  });

  test('requeue keeps original order, and everything that it had received is marked redelivered', () => {
    const done = play(one(), [
      ...published(6),
      consume('c1', 4),
      ack('c1', 2),
      ['c1', { kind: 'abort' }],
      ...get('c2', 5),
    ]);
    expect(done.got('c1')).toEqual(['1', '2', '3', '4', '5']);
    expect(done.got('c2')).toEqual(['1*', '3*', '4*', '5*', '6']);
  });

  test('a frozen consumer is noticed by heartbeats, after two to three intervals', () => {
    const frozen = timeOf(6);
    const done = play(one(), [consume('c1', 1), ...published(1), consume('c2', 1)], {
      until: 10 * SECOND,
      config: { heartbeat: 2 * SECOND },
      actions: [at(frozen, { kind: 'set-clock', node: 'c1', drift: -1_000_000 })],
    });
    expect(done.got('c2')).toEqual(['1*']);
    const moved =
      done.events.find(
        ({ node, input }) => node === 'c2' && input.kind === 'receive' && (input.message as Message).kind === 'Deliver',
      )!.time - frozen;
    expect(moved).toBeGreaterThan(3.9 * SECOND);
    expect(moved).toBeLessThan(6.1 * SECOND);
  });
});

test('basic.nack requeue=true goes back to its place: nothing behind it moves', () => {
  const done = play(one(), [
    ...published(4),
    consume('c1', 1),
    nack('c1', 1),
    nack('c1', 2),
    ack('c1', 3),
    ack('c1', 4),
    ack('c1', 5),
    ack('c1', 6),
  ]);
  expect(done.got('c1')).toEqual(['1', '1*', '1*', '2', '3', '4']);
});

describe('messages expire', () => {
  test('dead-letter cycle by expiry alone drops the message', () => {
    const done = play(
      one({ 'x-message-ttl': 50, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'q' }),
      published(1),
      { until: timeOf(0) + 300 * MILLISECOND },
    );
    expect(done.ready('q')).toEqual([]);
  });

  test('per-message TTL expires at the head only', () => {
    const both = {
      queues: [queue('q', { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'dead' }), queue('dead')],
    };
    const sent = [...published(1, { expiration: 1000 }), ...published(1, { expiration: 100 })];
    expect(play(both, sent, { until: timeOf(0) + 400 * MILLISECOND }).ready('q')).toEqual([1, 2]);
    const later = play(both, sent, { until: timeOf(0) + 1100 * MILLISECOND });
    expect([later.ready('q'), later.ready('dead')]).toEqual([[], [1, 2]]);
  });
});

test('mandatory and unroutable: acknowledged all the same, and with mandatory the return comes first', () => {
  const done = play(one(), [
    ...published(1, { key: 'none', mandatory: true }),
    ...published(1, { key: 'none' }),
    ...published(1, { mandatory: true }),
  ]);
  expect(answers(done.heard('p'))).toEqual(['Return', 'Ack', 'Ack', 'Ack']);
});

describe('topic exchange', () => {
  test.each([
    ['a.b.c', 'a.b.c', true],
    ['a.*.c', 'a.b.b.c', false],
    ['a.*', 'a', false],
    ['a.*', 'a.', true],
    ['*', 'a', true],
    ['*', '', false],
    ['#', '', true],
    ['a.#', 'a', true],
    ['a.#', 'ab', false],
    ['#.c', 'c', true],
    ['#.c', 'a.c.b', false],
    ['a.#.c', 'a.c', true],
    ['a.#.c', 'a.x.y.c', true],
    ['*.#', '', false],
    ['*.#', 'a', true],
    ['#.*', 'a.b', true],
    ['a.**', 'a.b', false],
    ['a*', 'ab', false],
    ['*.*', 'a.', true],
    ['A.b', 'a.b', false],
    ['#.#', 'a', true],
    ['', '', true],
    ['a..c', 'a..c', true],
    ['a.*.c', 'a..c', true],
  ])('%j matches %j: %j', (binding, key, fits) => expect(matches(binding, key)).toBe(fits));

  test('three bindings of one queue match: one copy', () => {
    const binding = (key: string): JsonObject => ({
      source: 'x',
      destination: 'q',
      destination_type: 'queue',
      routing_key: key,
      arguments: {},
    });
    const done = play(
      { queues: [queue('q')], exchanges: [{ name: 'x', type: 'topic' }], bindings: ['#', 'a.*', 'a.b'].map(binding) },
      published(1, { exchange: 'x', key: 'a.b' }),
    );
    expect(done.ready('q')).toEqual([1]);
  });
});

test('priority queue: above the maximum counts as the maximum, none as 0, equal ones keep their order', () => {
  const sent = [0, 3, 1, 5, 9, 3, undefined, 2].flatMap((priority) =>
    published(1, priority === undefined ? {} : { priority }),
  );
  expect(play(one({ 'x-max-priority': 5 }), [...sent, ...get('c1', 8)]).got('c1')).toEqual([
    '4',
    '5',
    '2',
    '6',
    '8',
    '3',
    '1',
    '7',
  ]);
});

describe('queue at max-length', () => {
  test('drop-head: the publisher gets an ack for messages that push others out', () => {
    const done = play(one({ 'x-max-length': 3 }), published(5));
    expect([answers(done.heard('p')), done.ready('q')]).toEqual([Array(5).fill('Ack'), [3, 4, 5]]);
  });

  test('reject-publish: it gets a nack', () => {
    const done = play(one({ 'x-max-length': 3, 'x-overflow': 'reject-publish' }), published(5));
    expect([answers(done.heard('p')), done.ready('q')]).toEqual([
      ['Ack', 'Ack', 'Ack', 'Nack', 'Nack'],
      [1, 2, 3],
    ]);
  });

  test('unacked messages do not count, but when they come back to a full queue, they are dropped first', () => {
    const before: readonly Step[] = [...published(2), ...get('c1', 2), ...published(3)];
    expect(play(one({ 'x-max-length': 2 }), before).ready('q')).toEqual([4, 5]);
    expect(play(one({ 'x-max-length': 2 }), [...before, ['c1', { kind: 'abort' }]]).ready('q')).toEqual([4, 5]);
  });
});

describe('errors close the channel', () => {
  const declare = (name: string, how: { readonly durable?: true; readonly passive?: true }): Step => [
    'c1',
    { kind: 'declare', queue: name, ...how },
  ];
  const closed = (steps: readonly Step[]): readonly string[] =>
    play(one(), steps)
      .heard('c1')
      .flatMap((message) => (message.kind === 'Close' ? [`${message.code} ${message.text}`] : []));
  test.each<[string, readonly Step[], string]>([
    ['ack of an unknown delivery tag', [ack('c1', 99)], '406 PRECONDITION_FAILED - unknown delivery tag 99'],
    [
      'ack twice',
      [...published(1), ...get('c1'), ack('c1', 1), ack('c1', 1)],
      '406 PRECONDITION_FAILED - unknown delivery tag 1',
    ],
    [
      'publish to a missing exchange',
      [['c1', { kind: 'publish', exchange: 'no-such', key: '' }]],
      "404 NOT_FOUND - no exchange 'no-such' in vhost '/'",
    ],
    [
      'redeclare with other arguments',
      [declare('e1', {}), declare('e1', { durable: true })],
      "406 PRECONDITION_FAILED - inequivalent arg 'durable' for queue 'e1' in vhost '/': received 'true' but current is 'false'",
    ],
    [
      'passive declare of a missing queue',
      [declare('zz', { passive: true })],
      "404 NOT_FOUND - no queue 'zz' in vhost '/'",
    ],
    [
      'consume a queue held exclusively by another consumer',
      [
        ['c2', { kind: 'consume', queue: 'q', exclusive: true }],
        ['c1', { kind: 'consume', queue: 'q' }],
      ],
      "403 ACCESS_REFUSED - queue 'q' in vhost '/' in exclusive use",
    ],
    [
      'consume a missing queue',
      [['c1', { kind: 'consume', queue: 'zz' }]],
      "404 NOT_FOUND - no queue 'zz' in vhost '/'",
    ],
  ])('%s', (_name, steps, says) => expect(closed(steps)).toEqual([says]));
});

describe('publisher confirm of a persistent message', () => {
  const both = { queues: [queue('q'), queue('tmp', {}, false)] };
  const took = (more: Parameters<typeof published>[1]): number => {
    const done = play(both, published(1, more));
    return (
      done.events.find(
        ({ node, input }) => node === 'p' && input.kind === 'receive' && (input.message as Message).kind === 'Ack',
      )!.time - timeOf(0)
    );
  };

  test('takes longer than the others, which wait for no disk', () => {
    const [persistent, transient, fleeting] = [
      took({ persistent: true }),
      took({ persistent: false }),
      took({ persistent: true, key: 'tmp' }),
    ];
    expect(Math.abs(persistent - transient - 8 * MILLISECOND)).toBeLessThan(MILLISECOND / 10);
    expect(Math.abs(fleeting - transient)).toBeLessThan(MILLISECOND / 10);
  });

  test('after a kill only these survive, and they come back with redelivered set though nobody ever received them', () => {
    const steps = [
      ...published(2, { persistent: true }),
      ...published(2, { persistent: false }),
      ...published(2, { persistent: true, key: 'tmp' }),
    ];
    const killed = timeOf(8);
    const done = play(both, [...steps, ...Array.from({ length: 20 }, () => get('c1', 3)).flat()], {
      config: { networkRecoveryInterval: 200 * MILLISECOND },
      actions: [
        at(killed, { kind: 'crash', node: 'b' }),
        at(killed + 50 * MILLISECOND, { kind: 'restart', node: 'b' }),
      ],
    });
    expect(done.got('c1').filter((each) => each.endsWith('*'))).toEqual(['1*', '2*']);
    expect(done.ready('tmp')).toEqual([]);
  });
});

test('quorum queue counts deliveries: a limit of 2 allows three, then the message is dead-lettered with reason delivery_limit', () => {
  const both = {
    queues: [
      queue('q', {
        'x-queue-type': 'quorum',
        'x-delivery-limit': 2,
        'x-dead-letter-exchange': '',
        'x-dead-letter-routing-key': 'dead',
      }),
      queue('dead'),
    ],
  };
  const rounds = Array.from({ length: 6 }, (_, round) => [...get('c1'), nack('c1', round + 1)]).flat();
  const done = play(both, [...published(2, { persistent: true }), ...rounds, ...get('c2', 2, 'dead')]);
  expect(done.got('c1')).toEqual(['1', '1*', '1*', '2', '2*', '2*']);
  expect(
    done.heard('c2').map((message) => message.kind === 'Deliver' && [message.number, message.deaths?.[0]?.reason]),
  ).toEqual([
    [1, 'delivery_limit'],
    [2, 'delivery_limit'],
  ]);
});

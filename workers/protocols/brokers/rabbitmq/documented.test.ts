// What the AMQP 0-9-1 specification and RabbitMQ's documentation say, beyond what was observed.
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../core/util/json.ts';
import { tableValues } from '../../../core/util/table.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { at } from '../../../dev/testing/run.ts';
import { noLedger, record } from '../delivery/ledger.ts';
import { binding, deadLettersTo, queue } from '../scenarios/rabbitmq/build.ts';
import { policiesOf } from './definitions/policies.ts';
import { route } from './routing.ts';
import { definitionsOf, play, published, timeOf, type Step } from './testing/by-hand.ts';

const withDead = (says: JsonObject): JsonObject => ({
  queues: [queue('q', { ...says, ...deadLettersTo('dead') }), queue('dead')],
});
const consume = (program: string): Step => [program, { kind: 'consume', queue: 'q', prefetch: 1 }];
const abort = (program: string): Step => [program, { kind: 'abort' }];
const get: Step = ['c1', { kind: 'get', queue: 'q' }];

test.each<[string, string, JsonObject, readonly string[]]>([
  ['direct', 'all', {}, ['all']],
  ['direct', 'other', {}, ['alternate']],
  ['fanout', 'other', {}, ['all', 'any']],
  ['headers', '', { a: 1, b: 2 }, ['all', 'any']],
  ['headers', 'all', { a: 1, b: 3 }, ['any']],
  ['headers', 'all', {}, ['alternate']],
])('section 3.1.3: a %s exchange routes the key "%s" with headers %j to %j', (type, key, headers, queues) => {
  const definitions = definitionsOf({
    queues: ['all', 'any', 'alternate'].map((name) => queue(name)),
    exchanges: [{ name: 'x', type, arguments: { 'alternate-exchange': 'amq.fanout' } }],
    bindings: [
      ...['all', 'any'].map((name) => ({ ...binding('x', name, name), arguments: { 'x-match': name, a: 1, b: 2 } })),
      binding('amq.fanout', 'alternate', ''),
    ],
  });
  expect(route(definitions, '/', { exchange: 'x', key, headers })).toEqual(queues);
});

test('headers that begin with x- count only with all-with-x and any-with-x', () => {
  const matches = ['all', 'all-with-x', 'any', 'any-with-x'];
  const definitions = definitionsOf({
    queues: matches.map((name) => queue(name)),
    bindings: matches.map((name) => ({
      ...binding('amq.headers', name, ''),
      arguments: { 'x-match': name, 'x-a': 1, b: 2 },
    })),
  });
  expect(route(definitions, '/', { exchange: 'amq.headers', key: '', headers: { 'x-a': 1 } })).toEqual(['any-with-x']);
  expect(route(definitions, '/', { exchange: 'amq.headers', key: '', headers: { b: 2 } })).toEqual([
    'all',
    'any',
    'any-with-x',
  ]);
});

describe('policies', () => {
  const policy = (pattern: string, definition: JsonObject, more: JsonObject = {}): JsonObject => ({
    name: pattern,
    pattern,
    definition,
    ...more,
  });

  test('one gives a queue its limit and its dead-letter exchange', () => {
    const done = play(
      {
        queues: [queue('q'), queue('dead')],
        policies: [policy('^q$', { 'max-length': 2, 'dead-letter-exchange': '', 'dead-letter-routing-key': 'dead' })],
      },
      published(3),
    );
    expect([done.ready('q'), done.ready('dead')]).toEqual([[2, 3], [1]]);
  });

  test('of those that apply only the one with the highest priority holds', () => {
    const policies = [
      policy('.*', { 'message-ttl': 5 }),
      policy('q', { 'max-length': 7 }, { priority: 1 }),
      policy('q', { 'max-length': 9 }, { priority: 2, 'apply-to': 'quorum_queues' }),
    ];
    expect(definitionsOf({ queues: [queue('q')], policies }).queues).toMatchObject([
      { messageTtl: null, maxLength: 7 },
    ]);
  });

  test('an argument goes before the policy, but of two numbers the lower one holds', () => {
    const file = {
      queues: [queue('q', { 'x-max-length': 9, 'x-dead-letter-exchange': 'own' })],
      policies: [policy('', { 'max-length': 3, 'dead-letter-exchange': 'other' })],
    };
    expect(definitionsOf(file).queues).toMatchObject([{ maxLength: 3, deadExchange: 'own' }]);
  });

  test('one gives an exchange its alternate exchange', () => {
    const file = {
      queues: [queue('q')],
      bindings: [binding('amq.fanout', 'q', '')],
      policies: [policy('direct', { 'alternate-exchange': 'amq.fanout' }, { 'apply-to': 'exchanges' })],
    };
    expect(route(definitionsOf(file), '/', { exchange: 'amq.direct', key: 'none' })).toEqual(['q']);
  });

  test.each(['^(?!amq\\.).*', '.*\\.dlq.*', '^(eu|us|asia)\\.[a-z]+\\.dlq$'])(
    'the usual pattern %s is matched',
    (pattern) => {
      expect(
        definitionsOf({ queues: [queue('eu.orders.dlq')], policies: [policy(pattern, { 'max-length': 2 })] }).queues,
      ).toMatchObject([{ maxLength: 2 }]);
    },
  );

  test.each(['(a|a)*b', '.*.*.*(|)(|)(|)(|)(|)(|)(|)(|)b', `${'a?'.repeat(40)}b`, `${'((a)|(a))'.repeat(25)}b`])(
    'the pattern %s, on which backtracking would not end, is tried',
    (pattern) => {
      const file = { queues: [queue('a'.repeat(255))], policies: [policy(pattern, { 'max-length': 2 })] };
      expect(policiesOf(file, ['a'.repeat(255)])[0]!.pattern).not.toBeNull();
      expect(definitionsOf(file).queues).not.toMatchObject([{ maxLength: 2 }]);
    },
  );

  test.each(['^(?!eu\\.).*', '^EU'])('the pattern %s does not match eu.orders', (pattern) => {
    expect(
      definitionsOf({ queues: [queue('eu.orders')], policies: [policy(pattern, { 'max-length': 2 })] }).queues,
    ).not.toMatchObject([{ maxLength: 2 }]);
  });

  test('many patterns share one limit', () => {
    const isLastUsable = (count: number) =>
      policiesOf({ policies: Array.from({ length: count }, () => policy('a*b', {})) }, ['a'.repeat(255)]).at(-1)!
        .pattern !== null;
    expect([isLastUsable(1), isLastUsable(5000)]).toEqual([true, false]);
  });

  test('a lower max-length drops at once what is too much', () => {
    expect(
      play({ queues: [queue('q')] }, published(4), {
        actions: [at(timeOf(6), { kind: 'configure', node: 'b', process: 'rabbitmq', set: { 'max-length': 2 } })],
      }).ready('q'),
    ).toEqual([3, 4]);
  });
});

test.each([
  ['classic', [1], 2],
  ['quorum', [1, 2, 3], 0],
])('a full %s dead-letter queue that rejects publishes holds %j', (type, held, lost) => {
  const done = play(
    {
      queues: [
        queue('q', { 'x-message-ttl': 0, ...deadLettersTo('dead') }),
        queue('dead', { 'x-queue-type': type, 'x-max-length': 1, 'x-overflow': 'reject-publish' }),
      ],
    },
    published(3),
  );
  expect([done.ready('dead'), done.events.reduce(record, noLedger).lost]).toEqual([held, lost]);
});

test('consumer_timeout: who lives and does not acknowledge loses its channel, and another consumer gets the message', () => {
  const done = play({ queues: [queue('q')] }, [...published(1), consume('c1'), consume('c2')], {
    config: { consumer_timeout: 400 * MILLISECOND },
    until: timeOf(35),
  });
  expect(done.heard('c1')).toMatchObject([{ kind: 'Deliver' }, { kind: 'Close', code: 406 }]);
  expect(done.got('c2')).toEqual(['1*']);
});

test('of the queues that programs have declared, only durable ones outlast a restart', () => {
  const declare = (name: string, how: { readonly durable?: true; readonly passive?: true }): Step => [
    'c1',
    { kind: 'declare', queue: name, ...how },
  ];
  const steps = [
    declare('dur', { durable: true }),
    declare('tmp', {}),
    ...published(30, { key: 'dur', persistent: true }),
    declare('dur', { passive: true }),
    declare('tmp', { passive: true }),
  ];
  const actions = [at(timeOf(4), { kind: 'crash', node: 'b' }), at(timeOf(5), { kind: 'restart', node: 'b' })];
  const heard = play({}, steps, { actions, config: { networkRecoveryInterval: 100 * MILLISECOND } }).heard('c1');
  expect(heard.slice(2)).toMatchObject([
    { kind: 'DeclareOk', queue: 'dur' },
    { kind: 'Close', code: 404 },
  ]);
});

test('reject-publish-dlx: what a full queue refuses is dead-lettered', () => {
  const done = play(withDead({ 'x-max-length': 2, 'x-overflow': 'reject-publish-dlx' }), published(3));
  expect([done.heard('p').map(({ kind }) => kind), done.ready('q'), done.ready('dead')]).toEqual([
    ['Ack', 'Ack', 'Nack'],
    [1, 2],
    [3],
  ]);
});

test('the delivery limit also stops a message whose consumers die', () => {
  const done = play(withDead({ 'x-queue-type': 'quorum', 'x-delivery-limit': 1 }), [
    ...published(1),
    consume('c1'),
    abort('c1'),
    consume('c2'),
    abort('c2'),
    consume('c3'),
  ]);
  expect([done.got('c2'), done.got('c3'), done.ready('dead')]).toEqual([['1*'], [], [1]]);
});

test('a message with a TTL of 0 expires unless it can be delivered at once', () => {
  const done = play(withDead({ 'x-message-ttl': 0 }), [consume('c1'), ...published(2)]);
  expect([done.got('c1'), done.ready('dead')]).toEqual([['1'], [2]]);
});

test('a dead letter that was never delivered no longer counts as waiting in its first queue', () => {
  const ledger = play(withDead({ 'x-message-ttl': 10 }), published(1)).events.reduce(record, noLedger);
  expect(tableValues(ledger.open).map(({ group }) => group)).toEqual(['dead']);
});

describe('queue TTL (x-expires)', () => {
  const expiring = withDead({ 'x-expires': 1100 });
  const deletedAt = (steps: readonly Step[]): number | undefined =>
    play(expiring, steps, { until: timeOf(200) }).events.find(({ effects }) =>
      effects.some((effect) => effect.kind === 'note' && effect.key === 'rabbitmq.unused'),
    )?.time;

  test('180 days, more than any run lasts, delete nothing', () => {
    expect(play(withDead({ 'x-expires': 15_552_000_000 }), [...published(1), get]).heard('c1')).toEqual([
      expect.not.objectContaining({ kind: 'Close' }),
    ]);
  });

  test('publishing is no use: the queue is deleted, and nothing is dead-lettered', () => {
    const done = play(expiring, [...published(8), get]);
    expect(done.heard('c1')).toMatchObject([{ kind: 'Close', code: 404 }]);
    expect(done.ready('dead')).toEqual([]);
  });

  test('a consumer keeps it; the time begins again when that has gone, and with each get', () => {
    expect(deletedAt([consume('c1')])).toBeUndefined();
    expect(deletedAt([consume('c1'), abort('c1')])).toBeGreaterThan(timeOf(56));
    expect(deletedAt([get])).toBeGreaterThan(timeOf(55));
  });

  test('a message of a deleted queue can still be acknowledged', () => {
    expect(
      play(expiring, [...published(1), get, ...published(60), ['c1', { kind: 'ack', tag: 1 }]])
        .heard('c1')
        .map(({ kind }) => kind),
    ).toEqual(['Deliver']);
  });
});

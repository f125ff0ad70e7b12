// What the AMQP 0-9-1 specification and RabbitMQ's documentation say, beyond what was observed.
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../model/json.ts';
import { tableValues } from '../../../model/table.ts';
import { noLedger, record } from '../delivery/ledger.ts';
import { binding, deadLettersTo, queue } from '../scenarios/rabbit.ts';
import { definitionsOf } from './definitions.ts';
import { route } from './routing.ts';
import { play, published, timeOf, type Step } from './testing/by-hand.ts';

const withDead = (says: JsonObject): JsonObject => ({ queues: [queue('q', { ...says, ...deadLettersTo('dead') }), queue('dead')] });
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
    bindings: [...['all', 'any'].map((name) => ({ ...binding('x', name, name), arguments: { 'x-match': name, a: 1, b: 2 } })), binding('amq.fanout', 'alternate', '')],
  });
  expect(route(definitions, { exchange: 'x', key, headers })).toEqual(queues);
});

test('reject-publish-dlx: what a full queue refuses is dead-lettered', () => {
  const done = play(withDead({ 'x-max-length': 2, 'x-overflow': 'reject-publish-dlx' }), published(3));
  expect([done.heard('p').map(({ kind }) => kind), done.ready('q'), done.ready('dead')]).toEqual([['Ack', 'Ack', 'Nack'], [1, 2], [3]]);
});

test('the delivery limit also stops a message whose consumers die', () => {
  const done = play(withDead({ 'x-queue-type': 'quorum', 'x-delivery-limit': 1 }), [...published(1), consume('c1'), abort('c1'), consume('c2'), abort('c2'), consume('c3')]);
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
    play(expiring, steps, { until: timeOf(200) }).events.find(({ effects }) => effects.some((effect) => effect.kind === 'note' && effect.key === 'rabbitmq.unused'))?.time;

  test('180 days, more than any run lasts, delete nothing', () => {
    expect(play(withDead({ 'x-expires': 15_552_000_000 }), [...published(1), get]).heard('c1')).toEqual([expect.not.objectContaining({ kind: 'Close' })]);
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
    expect(play(expiring, [...published(1), get, ...published(60), ['c1', { kind: 'ack', tag: 1 }]]).heard('c1').map(({ kind }) => kind)).toEqual(['Deliver']);
  });
});

test('what a definitions file says and is not simulated is named', () => {
  const file = { queues: [{ ...queue('q', { 'x-queue-type': 'stream' }), auto_delete: true }], exchanges: [{ name: 'x', type: 'x-consistent-hash' }], policies: [{ name: 'ha' }] };
  expect(definitionsOf(file).ignored).toEqual(['stream', 'auto_delete', 'x-consistent-hash', 'policies']);
});

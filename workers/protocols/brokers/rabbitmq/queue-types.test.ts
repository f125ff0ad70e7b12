// What RabbitMQ 4.2.5 was observed to do with quorum queues, vhosts and headers, and where 3.13 is documented to differ.
import { describe, expect, test } from 'vitest';
import { validateValue } from '../../../core/model/setting.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { binding, deadLettersTo, queue } from '../scenarios/rabbitmq/build.ts';
import { headersOf } from './headers.ts';
import { rabbitmqRequests } from './settings.ts';
import { definitionsOf, play, published, type Step } from './testing/by-hand.ts';
import { counts, deployment, numbersIn, quorum, runFor } from './testing/deployment.ts';

const quorumQueue = (says: JsonObject = {}): Json => ({ queues: [queue('q', { 'x-queue-type': 'quorum', ...says })] });
const gets = (count: number, from = 'q'): Step[] =>
  Array.from({ length: count }, () => ['c1', { kind: 'get', queue: from }]);

describe('quorum queues', () => {
  const poisoned = (config: JsonObject, says?: JsonObject) =>
    runFor(
      deployment({ definitions: quorum(says), messages: 4, publishRate: 1000, poison: [1], prefetch: 1, ...config }),
      5,
    );
  const deliveriesOfFirst = (config: JsonObject, says?: JsonObject): number =>
    numbersIn(poisoned(config, says), 'broker.deliver').filter((number) => number === 1).length;

  test('deliver a message 21 times by default, and then go on', () => {
    expect(deliveriesOfFirst({})).toBe(21);
    expect(numbersIn(poisoned({}), 'broker.handle')).toEqual([2, 3, 4]);
  });

  test.each<[JsonObject, JsonObject]>([
    [{}, { 'x-delivery-limit': -1 }],
    [{ 'delivery-limit': -1 }, {}],
    [{ version: '3.13' }, {}],
  ])('have no limit with %j and %j, and then requeue at the back', (config, says) => {
    expect(deliveriesOfFirst(config, says)).toBeGreaterThan(21);
    expect(numbersIn(poisoned(config, says), 'broker.handle')).toEqual([2, 3, 4]);
  });

  test.each(['kept', 'synced'] as const)('keep transient messages over a crash (disk: %s)', (disk) => {
    const scenario = deployment({ definitions: quorum(), messages: 6, persistent: [true, false] }, { consumers: [] });
    const done = runFor(
      scenario,
      5,
      [2, { kind: 'crash', node: 'broker', disk }],
      [3, { kind: 'restart', node: 'broker' }],
    );
    expect(counts(done, 'Stored', 'Lost')).toEqual([6, 0]);
  });

  test.each([
    ['4.2', '5 6 1 7 8 2 3 4'],
    ['3.13', '1 2 3 4 5 6 7 8'],
  ])('of version %s deliver four normal and four high priorities as %s', (version, order) => {
    const steps = [...published(4, { priority: 0 }), ...published(4, { priority: 9 }), ...gets(8)];
    expect(play(quorumQueue(), steps, { config: { version } }).got('c1').join(' ')).toBe(order);
  });

  test('take one message over their limit, and refuse until they have shrunk to 80%', () => {
    const steps = [...published(7), ...gets(1), ...published(1), ...gets(1), ...published(1)];
    const done = play(quorumQueue({ 'x-max-length': 5, 'x-overflow': 'reject-publish' }), steps);
    expect(done.ready('q')).toEqual([3, 4, 5, 6, 9]);
  });

  test('drop from the head with reject-publish-dlx', () => {
    expect(
      play(quorumQueue({ 'x-max-length': 2, 'x-overflow': 'reject-publish-dlx' }), published(4)).ready('q'),
    ).toEqual([3, 4]);
  });
});

describe('vhosts', () => {
  const limit = (length: number, more: JsonObject = {}) => ({
    pattern: '.*',
    definition: { 'max-length': length, ...more },
  });

  test('a policy holds in its own vhost, and an operator policy caps it', () => {
    const definitions = {
      queues: [{ name: 'work', vhost: 'prod' }],
      policies: [{ name: 'short', vhost: 'test', ...limit(2) }],
      parameters: [{ component: 'operator_policy', name: 'cap', vhost: 'prod', value: limit(5) }],
    };
    const done = runFor(deployment({ definitions, messages: 8 }, { consumers: [] }), 3);
    expect(counts(done, 'Stored', 'Lost')).toEqual([5, 3]);
  });

  test('a consumer gets nothing from the queue of that name in another vhost', () => {
    const definitions = { queues: ['a', 'b'].map((vhost) => ({ name: 'work', vhost })) };
    const done = runFor(deployment({ definitions, messages: 3, vhost: 'a' }, { own: [['c', { vhost: 'b' }]] }), 3);
    expect(counts(done, 'Stored', 'Handled')).toEqual([3, 0]);
  });

  test('default_queue_type holds for durable queues that name no type', () => {
    const queues = [{ name: 'a' }, { name: 'b', durable: false }, queue('c', { 'x-queue-type': 'classic' })];
    const file = { vhosts: [{ name: '/', metadata: { default_queue_type: 'quorum' } }], queues };
    expect(definitionsOf(file).queues.map((rules) => rules.quorum)).toEqual([true, false, false]);
  });

  test('a classic queue skips a whole policy that has a delivery limit', () => {
    const file = { queues: [queue('q')], policies: [{ name: 'all', ...limit(2, { 'delivery-limit': 3 }) }] };
    expect(definitionsOf(file).queues).toMatchObject([{ maxLength: null }]);
  });
});

describe('headers', () => {
  const headersAt = (definitions: Json, steps: readonly Step[]) =>
    play(definitions, steps)
      .heard('c1')
      .flatMap((message) => (message.kind === 'Deliver' ? [headersOf(message)] : []));

  test('CC and BCC add routing keys, and only CC is delivered', () => {
    const file = {
      queues: ['a', 'b', 'c'].map((name) => queue(name)),
      bindings: ['a', 'b', 'c'].map((name) => binding('amq.direct', name, name)),
    };
    const sent = published(1, { exchange: 'amq.direct', key: 'a', headers: { CC: ['b'], BCC: ['c'] } });
    expect(headersAt(file, [...sent, ...gets(1, 'a'), ...gets(1, 'b'), ...gets(1, 'c')])).toEqual(
      Array.from({ length: 3 }, () => ({ CC: ['b'] })),
    );
  });

  test('a dead letter names its first and last death, and its original expiration', () => {
    const file = {
      queues: [
        queue('q', deadLettersTo('r')),
        queue('r', { 'x-max-length': 0, ...deadLettersTo('dead') }),
        queue('dead'),
      ],
    };
    expect(headersAt(file, [...published(1, { expiration: 5 }), ...gets(1, 'dead')])).toMatchObject([
      {
        'x-death': [
          { queue: 'r', reason: 'maxlen' },
          { queue: 'q', 'routing-keys': ['q'], 'original-expiration': '5' },
        ],
        'x-first-death-reason': 'expired',
        'x-last-death-queue': 'r',
      },
    ]);
  });

  test.each<[Json, string | undefined]>([
    [{ a: [1.5, null, { b: true }] }, undefined],
    ['text', 'value.type'],
    [[{ a: 1 }], 'value.type'],
    [{ a: 1e300 }, 'settings.maximum'],
    [{ a: { ['中'.repeat(86)]: 1 } }, 'settings.maximum'],
  ])('case %# of a publish request is validated', (headers, key) => {
    expect(validateValue(rabbitmqRequests.publish.headers, headers, 'headers', null)?.key).toBe(key);
  });
});

test('a message above max_message_size is refused, and not sent again', () => {
  const done = runFor(deployment({ messages: 1, max_message_size: 199 }), 5);
  expect(counts(done, 'Confirmed', 'Refused')).toEqual([0, 1]);
  expect(numbersIn(done, 'broker.repeat')).toEqual([]);
});

test('a run is not at rest before heartbeats have revealed a consumer that lost its power', () => {
  const scenario = deployment({ messages: 10, publishRate: 100, handling: [SECOND] }, { consumers: ['c', 'd'] });
  const { kernel } = runFor(scenario, 2, [1.5, { kind: 'crash', node: 'c', disk: 'synced' }]);
  while (!kernel.settled) kernel.step();
  expect(counts({ kernel, events: [] }, 'Handled')).toEqual([10]);
});

// Clusters (rabbitmq.com/docs/clustering, quorum-queues), alarms, graceful stops, and programs that consume and publish.
import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { notes } from '../../../dev/testing/run.ts';
import { deadLettersTo, queue } from '../scenarios/rabbitmq/build.ts';
import { counts, deployment, numbersIn, quorum, runFor } from './testing/deployment.ts';

const work = { messages: 20, publishRate: 4, handling: [500 * MILLISECOND], prefetch: 1 };
const upTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);

/** The producer is connected to b2, and the consumer to b3. */
const spread = (config: JsonObject) =>
  deployment(
    { ...work, ...config },
    {
      isCluster: true,
      own: [
        ['p', { addresses: ['b2'] }],
        ['c', { addresses: ['b3', 'b2'] }],
      ],
    },
  );

describe('a classic queue in a cluster', () => {
  test('is unavailable while its node is down, also beside a quorum queue, and then has its messages', () => {
    const definitions = { queues: [queue('work'), queue('other', { 'x-queue-type': 'quorum' })] };
    const scenario = deployment(
      { ...work, definitions, networkRecoveryInterval: 200 * MILLISECOND },
      { isCluster: true },
    );
    const done = runFor(scenario, 20, [2.1, { kind: 'crash', node: 'b1' }], [8, { kind: 'restart', node: 'b1' }]);
    expect([...new Set(numbersIn(done, 'broker.handle'))]).toEqual(upTo(9));
    expect(counts(done, 'Confirmed', 'Refused', 'Lost')).toEqual([9, 11, 0]);
  });

  test('lives on the node that the definitions name', () => {
    const done = runFor(spread({ definitions: { queues: [{ name: 'work', node: 'b2' }] } }), 12, [
      1,
      { kind: 'crash', node: 'b1' },
    ]);
    expect(numbersIn(done, 'broker.handle')).toEqual(upTo(20));
  });

  test('learns of a power failure of another node after net_ticktime, and requeues what its consumers had', () => {
    const scenario = spread({ heartbeat: SECOND, net_ticktime: 8 * SECOND });
    const done = runFor(scenario, 25, [1.2, { kind: 'crash', node: 'b3', disk: 'synced' }]);
    expect(notes(done, 'broker.return')[0]!.time).toBeGreaterThan(8 * SECOND);
    expect(counts(done, 'Handled', 'Lost')).toEqual([20, 0]);
  });
});

describe('a quorum queue in a cluster', () => {
  test.each(['kept', 'synced'] as const)(
    'keeps its consumers on other nodes when its leader dies (disk: %s)',
    (disk) => {
      const done = runFor(spread({ definitions: quorum() }), 15, [2.005, { kind: 'crash', node: 'b1', disk }]);
      expect(numbersIn(done, 'broker.deliver')).toEqual(upTo(20));
    },
  );

  test('survives a power failure of all nodes', () => {
    const all = ['b1', 'b2', 'b3'];
    const down = all.map((node) => [3, { kind: 'crash', node, disk: 'synced' }] as const);
    const up = all.map((node) => [4, { kind: 'restart', node }] as const);
    const done = runFor(spread({ definitions: quorum(), heartbeat: SECOND }), 25, ...down, ...up);
    expect(counts(done, 'Handled', 'Lost', 'Stored')).toEqual([20, 0, 0]);
  });

  test('expires a message once, and not on every replica', () => {
    const says = { 'x-queue-type': 'quorum', 'x-message-ttl': 100, ...deadLettersTo('work') };
    const done = runFor(
      spread({ definitions: { queues: [queue('delay', says), queue('work')] }, messageKeys: ['delay'] }),
      12,
    );
    expect(numbersIn(done, 'broker.deliver')).toEqual(upTo(20));
  });

  test('serves a consumer again whose node was cut off for longer than net_ticktime', () => {
    const links = ['b1-b3', 'b2-b3'];
    const done = runFor(
      spread({ definitions: quorum(), net_ticktime: 2 * SECOND }),
      30,
      ...links.map((link) => [1.2, { kind: 'cut', link }] as const),
      ...links.map((link) => [8, { kind: 'restore', link }] as const),
    );
    expect(counts(done, 'Handled', 'Lost')).toEqual([20, 0]);
  });
});

test('a memory alarm on one node blocks a publisher on another, until the consumer has made room', () => {
  const done = runFor(spread({ publishRate: 10, messages: 40, 'vm_memory_high_watermark.absolute': 2000 }), 25);
  expect(notes(done, 'rabbitmq.alarm')[0]).toMatchObject({ node: 'b1' });
  expect(notes(done, 'rabbitmq.block')[0]).toMatchObject({ node: 'b2' });
  expect(numbersIn(done, 'broker.handle')).toEqual(upTo(40));
});

describe('a graceful stop', () => {
  test.each([
    ['stop', 20],
    ['crash', 21],
  ] as const)('after a %s of a consumer, work is begun %d times on 20 messages', (kind, begun) => {
    const done = runFor(deployment({ ...work, prefetch: 3 }, { consumers: ['c', 'd'] }), 15, [
      1.2,
      { kind, node: 'c' },
    ]);
    expect(numbersIn(done, 'broker.work')).toHaveLength(begun);
  });

  test('of the leader makes a confirm wait for less than an election timeout', () => {
    const done = runFor(spread({ definitions: quorum() }), 15, [1.99, { kind: 'stop', node: 'b1' }]);
    expect(Math.max(...notes(done, 'broker.confirm').map(({ args }) => Number(args['took'])))).toBeLessThan(200);
    expect(counts(done, 'Handled', 'HandledAgain')).toEqual([20, 0]);
  });
});

test('a program may be producer and consumer', () => {
  const done = runFor(deployment({ messages: 3, producers: ['p', 'c'] }), 5);
  expect(counts(done, 'Published', 'Handled')).toEqual([6, 6]);
});

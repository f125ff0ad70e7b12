import { expect, test } from 'vitest';
import { readShort } from '../../../../io/scenarios/short/yaml.ts';
import { registry } from '../../../registry.ts';
import { runOf } from '../../testing/system.ts';

const DUAL_WRITE = 'steps: [{ call: db, write: true }, { work: 200ms }, { publish: mq/o }]';
const CRASH = '{ at: 1s, crash: orders, for: 100ms }';
const ORDERS = 40;

type Design = { orders?: string; steps?: string; users?: string; db?: string; broker?: string; events: string };

// Ten orders a second. Each is stored at once, and published 200 ms later.
function run(
  { orders = '', steps = DUAL_WRITE, users = '', db = '', broker = 'rabbitmq', events }: Design,
  outbox: boolean,
) {
  const file = `parts:
  users: { is: clients, rate: 10/s, arrivals: constant, start: 50ms, requests: ${ORDERS}, calls: orders, ${users} }
  orders: { is: service, distribution: constant, outbox: ${outbox}, ${steps}, ${orders} }
  db: { is: database, work: 5ms, distribution: constant, ${db} }
  mq: ${broker}
  mailer: { is: service, consumes: mq/o, work: 1ms }
events: [${events}]
until: 20s`;
  const { metrics, notes } = runOf(readShort(file, registry).scenario, ['service.answer']);
  const stored = notes('service.answer').filter(({ node }) => node === 'db').length;
  return { metrics, stored, mailed: metrics['messagesHandled']! };
}

const faults: [string, Design][] = [
  ['a crash between the two', { events: CRASH }],
  ['a crash, with Kafka', { events: CRASH, broker: 'kafka' }],
  ['a crash, with MQTT', { events: CRASH, broker: 'mqtt' }],
  ['an instance that never returns', { orders: 'count: 2', events: '{ at: 1s, crash: orders-1 }' }],
  ['a broker that is down', { events: '{ at: 1s, crash: mq, for: 1s }' }],
  ['an awaited publish that fails', { orders: 'waitForPublish: true', events: '{ at: 1s, crash: mq, for: 1s }' }],
  ['an answer that comes too late', { orders: 'timeout: 50ms', events: '{ at: 1s, pause: db, for: 500ms }' }],
  [
    'an answer that is lost',
    { events: '{ at: 1s, cut: [db, orders], from: db, for: 3s }, { at: 2s, crash: orders, for: 10ms }' },
  ],
  ['a crash of the service and then of the database', { events: `${CRASH}, { at: 1050ms, crash: db, for: 1s }` }],
];

test.each(faults)('a dual write counts each order that the mailer misses: %s', (_name, design) => {
  const { metrics, stored, mailed } = run(design, false);
  expect(mailed).toBeLessThan(stored);
  expect(metrics['writesUnpublished']).toBe(stored - mailed);
});

test.each(faults)('an outbox publishes each stored order: %s', (_name, design) => {
  const { metrics, stored, mailed } = run(design, true);
  expect(metrics).toMatchObject({ writesUnpublished: 0, writesInOutbox: 0, messagesPublishedAgain: mailed - stored });
});

test.each([false, true])('without a fault each order is published once (outbox: %s)', (outbox) => {
  expect(run({ events: '' }, outbox)).toMatchObject({ mailed: ORDERS, metrics: { writesUnpublished: 0 } });
});

test('an outbox publishes again what the broker had taken but not confirmed', () => {
  const { metrics, stored, mailed } = run(
    { events: `{ at: 500ms, cut: [mq, orders], from: mq, for: 510ms }, ${CRASH}` },
    true,
  );
  expect(mailed).toBeGreaterThan(stored);
  expect(metrics['messagesPublishedAgain']).toBe(mailed - stored);
});

test('an outbox keeps its rows while the broker stays down', () => {
  const { metrics, stored, mailed } = run({ events: '{ at: 1s, crash: mq }' }, true);
  expect(metrics['writesUnpublished']).toBe(0);
  expect(metrics['writesInOutbox']).toBeGreaterThan(0);
  expect(metrics['writesInOutbox']).toBeLessThanOrEqual(stored - mailed);
});

test('an outbox publishes nothing for a write that has failed', () => {
  const { stored, mailed } = run({ db: 'errors: 50%', events: CRASH }, true);
  expect(stored).toBeLessThan(ORDERS);
  expect(mailed).toBe(stored);
});

test.each<[string, Partial<Design>]>([
  ['a read', { steps: 'steps: [db, { work: 200ms }, { publish: mq/o }]' }],
  ['a write after the publish', { steps: 'steps: [{ publish: mq/o }, { call: db, write: true }, { work: 200ms }]' }],
  ['a write that a retry publishes', { users: 'retries: 5, backOff: 500ms' }],
])('a crash leaves no write unpublished: %s', (_name, design) => {
  expect(run({ ...design, events: CRASH }, false).metrics['writesUnpublished']).toBe(0);
});

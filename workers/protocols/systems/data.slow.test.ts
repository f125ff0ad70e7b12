// Holds the counts of dual writes and sagas against what the parts themselves have noted on the tape.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import { isNote } from '../../core/model/note.ts';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { registry } from '../registry.ts';

/** By node: the requests that it has served. And the request of each message that a consumer was given. */
function readTape(file: string, seed: number) {
  const { scenario } = readShort(file, registry);
  const kernel = new Kernel({ scenario, registry, seed, interventions: scenario.interventions });
  const served = new Map<string, string[]>();
  const traces = new Map<string, string>();
  const delivered = new Set<string>();
  for (let event; (event = kernel.step(scenario.horizon));) {
    for (const effect of event.effects) {
      if (isNote(effect, 'service.answer')) {
        const part = event.node!.replace(/-\d+$/, '');
        served.set(part, [...(served.get(part) ?? []), effect.args.trace]);
      }
      if (isNote(effect, 'broker.publish') && event.input.kind === 'told') {
        traces.set(`${event.node} ${effect.args.number}`, (event.input.data as { trace: string }).trace);
      }
      if (isNote(effect, 'broker.deliver')) delivered.add(`${effect.args.origin} ${effect.args.number}`);
    }
  }
  expect(kernel.halt).toBeNull();
  return {
    servedBy: (part: string) => served.get(part) ?? [],
    delivered: [...delivered].map((message) => traces.get(message)!),
    metrics: kernel.folds.metricValues(kernel.world),
  };
}

/** Faults in the first three seconds, each of which is repaired. */
const faultsAmong = (...faults: string[]) =>
  fc
    .uniqueArray(fc.tuple(fc.constantFrom(...faults), fc.nat(2000), fc.integer({ min: 10, max: 1500 })), {
      maxLength: 3,
      selector: ([fault]) => fault.split(': ')[1],
    })
    .map((all) => all.map(([fault, at, length]) => `{ at: ${1000 + at}ms, ${fault}, for: ${length}ms }`).join(', '));

const ofOrders = ['crash: orders-1', 'crash: orders-2', 'pause: orders-1', 'stop: orders-2'];
const USERS = 'users: { is: clients, rate: 20/s, requests: 60, calls: orders, writes: 100% }';
const seeds = fc.integer({ min: 1, max: 1000 });

test('each stored write is delivered or counted, and an outbox delivers all of them and nothing else', () => {
  const design = fc.record({
    outbox: fc.boolean(),
    broker: fc.constantFrom('rabbitmq', '{ is: kafka, brokers: 1 }', '{ is: mqtt, qos: 1 }'),
    orders: fc.subarray(['waitForPublish: true', 'timeout: 40ms', 'retries: 1', 'workers: 2', 'blocking: true']),
    errors: fc.constantFrom(0, 0.1),
    events: faultsAmong(
      ...ofOrders,
      'crash: db',
      'pause: db',
      'pause: mq',
      'cut: [orders-1, mq]',
      'cut: [db, orders-2], from: db',
    ),
  });
  fc.assert(
    fc.property(design, seeds, ({ outbox, broker, orders, errors, events }, seed) => {
      const steps = `[db, { work: 80ms, errors: ${errors} }, { publish: mq/o }]`;
      const file = `parts:
  ${USERS}
  orders: { is: service, count: 2, outbox: ${outbox}, steps: ${steps}, ${orders.join(', ')} }
  db: { is: database, work: 15ms, errors: ${errors} }
  mq: ${broker}
  mailer: { is: service, consumes: mq/o, work: 1ms }
events: [${events}]
until: 20s`;
      const { servedBy, delivered, metrics } = readTape(file, seed);
      const stored = new Set(servedBy('db'));
      const missing = [...stored].filter((trace) => !delivered.includes(trace));
      expect(delivered.filter((trace) => !stored.has(trace))).toEqual([]);
      expect(metrics['writesUnpublished']).toBe(missing.length);
      if (!outbox) return;
      expect(missing).toEqual([]);
      expect(metrics).toMatchObject({ writesInOutbox: 0, messagesPublishedAgain: delivered.length - stored.size });
    }),
    { seed: 1, numRuns: 30, endOnFailure: true },
  );
});

test('each step of an order that has failed is undone or counted, and none of another order is undone', () => {
  const [pay, book] = ['{ call: pay, undo: refund }', '{ call: book, undo: cancel }'];
  const design = fc.record({
    steps: fc.constantFrom(
      `${pay}, ${book}, ship`,
      `{ parallel: [${pay}, ${book}] }, ship`,
      `{ parallel: [${pay}, ship] }, ${book}`,
    ),
    orders: fc.subarray(['timeout: 60ms', 'retries: 1', 'workers: 2', 'blocking: true', 'breaker: 3']),
    errors: fc.constantFrom(0, 0.3),
    events: faultsAmong(...ofOrders, 'crash: pay', 'pause: book', 'crash: refund', 'cut: [pay, orders-1], from: pay'),
  });
  fc.assert(
    fc.property(design, seeds, ({ steps, orders, errors, events }, seed) => {
      const file = `parts:
  ${USERS}
  orders: { is: service, count: 2, steps: [${steps}], ${orders.join(', ')} }
  ship: { is: service, work: 30ms, errors: 30% }
${['pay', 'refund', 'book', 'cancel'].map((name) => `  ${name}: { is: service, work: 20ms, errors: ${errors} }`).join('\n')}
events: [${events}]
until: 20s`;
      const { servedBy, metrics } = readTape(file, seed);
      const succeeded = servedBy('orders');
      const countLeft = (step: string, undo: string): number =>
        new Set(servedBy(step).filter((trace) => !succeeded.includes(trace) && !servedBy(undo).includes(trace))).size;
      expect(metrics['stepsNotUndone']).toBe(countLeft('pay', 'refund') + countLeft('book', 'cancel'));
      expect([...servedBy('refund'), ...servedBy('cancel')].filter((trace) => succeeded.includes(trace))).toEqual([]);
    }),
    { seed: 1, numRuns: 30, endOnFailure: true },
  );
});

import { expect, test } from 'vitest';
import type { SingleFault } from '../../../core/model/fault.ts';
import { listStated } from '../../../dev/testing/statements.ts';
import { readShort } from '../../../io/scenarios/short/yaml.ts';
import { registry } from '../../../protocols/registry.ts';
import { planWeakSpots } from '../plan.ts';
import { rankSpots } from '../report/ranking.ts';
import { listRows } from '../report/rows.ts';
import { tryFailure } from '../trial.ts';
import { findFixes } from './fixes.ts';

function search(parts: string, fault: SingleFault, target: string, seconds = 10) {
  const subject = { scenario: readShort(`parts:${parts}`, registry).scenario, registry };
  const method = { faults: [fault], duration: seconds * 1e9 };
  const { terms, trials } = planWeakSpots(subject, method);
  const trial = trials.find(({ failure }) => failure.target === target)!;
  const spot = tryFailure(subject, terms, trial);
  const fix = () => findFixes(subject, method, [spot])[0]!;
  return { spot, fix, listFixes: () => fix().fixes.map(({ set }) => set.join()) };
}

test('a partition between regions loses writes, at the failover that the reason names', () => {
  const parts = `
  users: { is: clients, rate: 20/s, calls: app, writes: 30%, region: east }
  app: { is: service, region: east, calls: db }
  db: { is: database, count: 2, failover: 3s, stepDown: false, region: [east, west] }`;
  const { spot } = search(parts, 'partition', 'east');
  expect(spot.loss).not.toBeNull();
  expect(listStated(spot)).toContain('failover db');
});

test('a probe may do without a part that nothing else calls', () => {
  const parts = `
  users: { is: clients, rate: 20/s, calls: store/get }
  store: { is: service, count: 2, probe: check, deregisterAfter: 3s, endpoints: { get: [{ work: 1ms }], check: [lock] } }
  lock: { is: service, work: 120ms, distribution: constant }`;
  expect(search(parts, 'slow', 'lock').listFixes()).toContain('store.probe=');
});

test('a timeout that saves the quick endpoint is a fix, although the slow one fails more', () => {
  const parts = `
  users: { is: clients, rate: 20/s, timeout: 60s, calls: { app/page: 90%, app/slow: 10% } }
  app: { is: service, workers: 8, blocking: true, endpoints: { page: [{ work: 5ms }], slow: [{ work: 600ms }, api] } }
  api: service`;
  const { fixes, rejected } = search(parts, 'pause', 'api').fix();
  expect(fixes.flatMap(({ set }) => set)).toContain('app.slow.2.timeout=200ms');
  expect(rejected.map(({ set }) => set.join())).not.toContain('app.slow.2.timeout=200ms');
});

test('a bulkhead leaves room for the usual overlap of calls whose failure is ignored', () => {
  const parts = `
  users: { is: clients, rate: 20/s, calls: app }
  app: { is: service, workers: 8, blocking: true, steps: [{ call: log, write: true, optional: true }] }
  log: { is: service, count: 4, work: 5ms }`;
  expect(search(parts, 'pause', 'log-1').listFixes().join()).toContain('pool=3');
});

test('a charge that is repeated after a later step fails needs a key where it is made', () => {
  const parts = `
  users: { is: clients, rate: 5/s, writes: 100%, calls: billing, retries: 3, backOff: 1s }
  billing: { is: service, steps: [card, db] }
  card: service
  db: database`;
  const { spot, listFixes } = search(parts, 'errors', 'db');
  expect(listStated(spot)).toContain('repeated card');
  expect(listFixes()).toContain('card.idempotent=true');
});

test('more consumers come with a warning that they give up on more messages', () => {
  const parts = `
  users: { is: clients, rate: 10/s, publishes: bus }
  bus: { is: kafka, partitions: 3 }
  jobs: { is: service, count: 2, consumes: bus, messageRetries: 3, calls: vision }
  vision: { is: service, workers: unlimited, work: 100ms, distribution: constant }`;
  const { fixes } = search(parts, 'slow', 'vision', 5).fix();
  expect(fixes.find(({ text }) => text.includes('instances of jobs'))!.note.en).toContain('give up on more messages');
});

test('a queue that grows counts before much is late, and its fix has to keep up', () => {
  const parts = `
  users: { is: clients, rate: 20/s, calls: restbase }
  restbase: { is: service, count: 3, steps: [{ work: 5ms }, { call: lb, share: 40% }] }
  lb: { is: balancer, count: 2, calls: mathoid, healthCheck: tcp }
  mathoid: { is: service, count: 4, workers: 1, work: 280ms }`;
  const { spot, listFixes } = search(parts, 'burst', 'users', 9);
  expect(spot.growingQueue).toBe('mathoid');
  expect(listFixes().join()).toMatch(/mathoid.count=([78]|16)/);
});

test('one row stands for a lone service and the link to it', () => {
  const parts = `
  users: { is: clients, rate: 20/s, calls: lb }
  lb: { is: balancer, calls: app }
  app: { is: service, count: 2, timeout: 1s, calls: score }
  score: service`;
  const spots = [search(parts, 'cut', 'app-1-score').spot, search(parts, 'pause', 'score').spot];
  expect(listRows(rankSpots(spots))).toMatchObject([{ worst: { target: 'score' }, others: [{ fault: 'cut' }] }]);
});

test('a primary that waits for its dead replica is not called slow', () => {
  const parts = `
  users: { is: clients, rate: 10/s, writes: 30%, calls: app }
  app: { is: service, calls: db }
  db: { is: database, count: 2, replication: semi-synchronous, failover: false, connections: 50 }`;
  expect(listStated(search(parts, 'crash', 'db-2').spot)).toContain('no-replica db');
});

test('a short timeout at a cut link is the reason, and not a queue that is there anyway', () => {
  const parts = `
  readers: { is: clients, rate: 30/s, calls: front }
  front: { is: service, count: 2, steps: [index, { call: covers, optional: true, timeout: 100ms }] }
  index: { is: service, workers: 1, work: 15ms }
  covers: { is: service, work: 5ms }`;
  expect(listStated(search(parts, 'cut', 'front-1-covers').spot)).toEqual(['timeout covers']);
});

test('a slow consumer that holds messages while others are idle gets a prefetch of 1', () => {
  const parts = `
  pushes: { is: clients, rate: 9/s, publishes: mq/builds }
  mq: { is: rabbitmq }
  builder: { is: service, count: 3, workers: 1, consumes: mq/builds, work: 200ms }`;
  const { spot, listFixes } = search(parts, 'slow', 'builder-1');
  expect([spot.cause!.kind, listFixes()[0]]).toEqual(['prefetch', 'mq.prefetch=1']);
});

test('a topic that needs both its copies gets a third', () => {
  const parts = `
  users: { is: clients, rate: 10/s, calls: intake, timeout: 2s }
  intake: { is: service, work: 2ms, publishes: bus/e, waitForPublish: true, timeout: 1s }
  bus: { is: kafka, partitions: 1, default.replication.factor: 2, min.insync.replicas: 2,
    broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500 }
  sink: { is: service, consumes: bus/e, work: 5ms }`;
  const { spot, listFixes } = search(parts, 'crash', 'bus-2');
  expect([spot.cause!.kind, listFixes()[0]]).toEqual(['in-sync', 'bus.default.replication.factor=3']);
});

test('consumers without a partition get one, although they are idle without any failure too', () => {
  const parts = `
  users: { is: clients, rate: 5/s, publishes: bus/o }
  bus: { is: kafka, brokers: 1, partitions: 1 }
  worker: { is: service, count: 4, consumes: bus/o, work: 120ms, distribution: constant }`;
  const { spot, listFixes } = search(parts, 'burst', 'users');
  expect(spot.cause!.statements!.map(({ kind }) => kind)).not.toContain('idle-consumers');
  expect(listFixes()).toContain('bus.partitions=4');
});

test('an update that stops all instances at once is first offered a surge, which takes longer than the trial', () => {
  const file = `parts:
  phones: { is: clients, rate: 15/s, calls: edge, timeout: 1s }
  edge: { is: balancer, calls: cart }
  cart: { is: service, count: 3, readyAfter: 12s, deregisterAfter: 5s, maxSurge: 0, maxUnavailable: 3 }`;
  const subject = { scenario: readShort(file, registry).scenario, registry };
  const method = { faults: ['deploy'] } as const;
  const { terms, trials } = planWeakSpots(subject, method);
  const [{ fixes } = { fixes: [] }] = findFixes(subject, method, [tryFailure(subject, terms, trials[0]!)]);
  expect(fixes[0]!.set).toEqual(['cart.maxUnavailable=0', 'cart.maxSurge=1']);
});

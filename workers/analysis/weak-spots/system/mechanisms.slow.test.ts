import { expect, test } from 'vitest';
import type { SingleFault } from '../../../core/model/fault.ts';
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

test('a hang that a check misses ranks above failures that cost an instance’s share', () => {
  const parts = `
  users: { is: clients, rate: 20/s, calls: lb }
  lb: { is: balancer, count: 2, healthCheck: tcp, calls: api }
  api: { is: service, count: 4 }`;
  const tried = [search(parts, 'pause', 'lb-1'), search(parts, 'deploy', 'api'), search(parts, 'pause', 'api-1')];
  expect(listRows(rankSpots(tried.map(({ spot }) => spot)))[0]!.worst.reason).toContain('api-1 still passes');
});

test('a partition between regions loses writes, and the reason says how', () => {
  const parts = `
  users: { is: clients, rate: 20/s, calls: app, writes: 30%, region: east }
  app: { is: service, region: east, calls: db }
  db: { is: database, count: 2, failover: 3s, stepDown: false, region: [east, west] }`;
  expect(search(parts, 'partition', 'east').spot.reason).toContain('a replica that lacks writes');
});

test('a client that crowds out another behind a balancer is named', () => {
  const parts = `
  users: { is: clients, rate: 16/s, calls: lb/query }
  bot: { is: clients, rate: 6/s, calls: lb/heavy }
  lb: { is: balancer, healthInterval: 0s, calls: api }
  api: { is: service, workers: 8, distribution: constant, endpoints: { query: [{ work: 20ms }], heavy: [{ work: 700ms }] } }`;
  const { spot } = search(parts, 'burst', 'bot');
  expect(spot.reason).toContain('calls from bot to api/heavy take workers');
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

test('a cache whose entries have expired keeps an outage going', () => {
  const parts = `
  users: { is: clients, rate: 40/s, keys: 40, calls: hot }
  hot: { is: cache, ttl: 5s, timeout: 1s, calls: db }
  db: { is: database, connections: 1, work: 40ms, distribution: constant }`;
  expect(search(parts, 'pause', 'db').spot.reason).toContain('hot is cold');
});

test('a charge that is repeated after a later step fails needs a key where it is made', () => {
  const parts = `
  users: { is: clients, rate: 5/s, writes: 100%, calls: billing, retries: 3, backOff: 1s }
  billing: { is: service, steps: [card, db] }
  card: service
  db: database`;
  const { spot, listFixes } = search(parts, 'errors', 'db');
  expect(spot.reason).toContain('repeats its writes at card.');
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
  expect(search(parts, 'crash', 'db-2').spot.reason).toContain('Writes at db-1 wait for a replica');
});

test('a short timeout at a cut link is the reason, and not a queue that is there anyway', () => {
  const parts = `
  readers: { is: clients, rate: 30/s, calls: front }
  front: { is: service, count: 2, steps: [index, { call: covers, optional: true, timeout: 100ms }] }
  index: { is: service, workers: 1, work: 15ms }
  covers: { is: service, work: 5ms }`;
  expect(search(parts, 'cut', 'front-1-covers').spot.reason).toBe('Calls from front wait up to 100 ms for covers.');
});

test('a message that a publisher takes with it is not explained by the calls to that publisher', () => {
  const parts = `
  users: { is: clients, rate: 50/s, calls: lb }
  lb: { is: balancer, like: nginx, calls: api }
  api: { is: service, count: 2, work: 1ms, publishes: bus/events }
  bus: { is: kafka }
  index: { is: service, work: 1ms, consumes: bus/events }
links: { latency: 40ms }`;
  const { spot } = search(parts, 'crash', 'api-1', 5);
  expect(spot.reason).toBe('Not all messages are kept until api-1 is back.');
});

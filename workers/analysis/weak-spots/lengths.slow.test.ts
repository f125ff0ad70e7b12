import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { SingleFault } from '../../core/model/fault.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { isSample } from '../../dev/testing/scenarios.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { listStated } from '../../dev/testing/statements.ts';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { registry } from '../../protocols/registry.ts';
import { planWeakSpots } from './plan.ts';
import { listChanges } from './report/changes.ts';
import { rankSpots, sortOut } from './report/ranking.ts';
import { listRows } from './report/rows.ts';
import { Sentences } from './report/sentences.ts';
import { listRemedies } from './system/remedies.ts';
import { tryFailure } from './trial.ts';

const design = (api: string, others = '', rate = 10) => `parts:
  users: { is: clients, rate: ${rate}/s, calls: api, timeout: 1s }
  api: { is: service, ${api} }
  ${others}
`;

function search(file: string, fault: SingleFault, target: string, duration?: number) {
  const subject = { scenario: readShort(file, registry).scenario, registry };
  const { terms, trials } = planWeakSpots(subject, { faults: [fault], ...(duration && { duration }) });
  const spot = tryFailure(
    subject,
    terms,
    trials.find(({ failure }) => failure.target === target)!,
  );
  return { ...spot, words: new Sentences(terms.baseline, 'en').effect(spot) };
}

function run(file: string, until: number) {
  const { scenario } = readShort(file, registry);
  const kernel = new Kernel({
    scenario,
    registry,
    seed: scenario.seed,
    interventions: scenario.interventions,
    folds: 'metrics',
  });
  while (kernel.step(until));
  return kernel.folds.report(kernel.world, until)!;
}

const STANDBY = design('calls: db', 'db: { is: database, count: 2, failover: 30s }');
const COLD = design(
  'count: 2, workers: 2, work: 40ms, readyAfter: 10s, warmUp: 20s, coldFactor: 10, restartBackOff: 10s',
  '',
  30,
);

test('a failover that ends just before the repair has mended the outage, and a dead instance of two has not', () => {
  const quick = design('count: 2, calls: db', 'db: { is: database, count: 2, failover: 4s }');
  expect(search(quick, 'crash', 'db-1', 5 * SECOND).words).toContain('recovers by itself');
  expect(search(quick, 'crash', 'api-1', 5 * SECOND).mendsItself).toBe(false);
});

test('an outage that a failover ends too late for a sparse group to prove it is not said to last until the repair', () => {
  const sparse = design('calls: db', 'db: { is: database, count: 2, failover: 4s }', 4);
  const { words, outageMs, mendsItself } = search(sparse, 'crash', 'db-1', 5 * SECOND);
  expect([outageMs > 0, outageMs < 4500, mendsItself]).toEqual([true, true, false]);
  expect(words).not.toContain('repair');
});

test('a failure outlasts the failover that it sets off, and one that sets none off keeps its 5 s', () => {
  expect(search(STANDBY, 'crash', 'db-1')).toMatchObject({ forMs: 45_000, mendsItself: true });
  expect(search(STANDBY, 'crash', 'api')).toMatchObject({ forMs: 5000, mendsItself: false });
  expect(search(STANDBY, 'crash', 'db-1', 5 * SECOND)).toMatchObject({ forMs: 5000, mendsItself: false });
});

test('an outage that a failover ends ranks by its depth, and not by its share of the longer trial', () => {
  const file = design(
    'calls: [db, pay], callShares: [1, 0.85]',
    'db: { is: database, count: 2, failover: 8.5s }\n  pay: service',
    20,
  );
  const ranked = rankSpots([search(file, 'crash', 'pay'), search(file, 'crash', 'db-1')]);
  expect(ranked.map(({ target }) => target)).toEqual(['db-1', 'pay']);
});

test('a consumer’s slow callee is tried until a batch overruns max.poll.interval.ms, and a smaller poll is a remedy', () => {
  const file = `parts:
  users: { is: clients, rate: 10/s, publishes: bus }
  bus: { is: kafka, brokers: 1, partitions: 1, max.poll.interval.ms: 6000 }
  job: { is: service, consumes: bus, work: 1ms, calls: db }
  db: { is: database, work: 50ms, distribution: constant }`;
  const spot = search(file, 'slow', 'db');
  expect(spot).toMatchObject({ forMs: 15_000, reason: expect.stringContaining('max.poll') });
  const { parts } = expansionOf(readShort(file, registry).scenario, registry)!;
  const healthy = { p99Of: () => SECOND, instancesOf: () => 1, rateOf: () => 1 };
  const remedies = listRemedies({ parts, written: {}, healthy, regions: [], lateAfter: SECOND }, spot);
  expect(remedies.flat().map(({ set }) => set)).toContainEqual({ 'bus.max.poll.records': 10 });
});

test('a stated poll interval of five minutes is outlasted by a slow callee, but not by a dead one', () => {
  const file = `parts:
  users: { is: clients, rate: 5/s, publishes: bus }
  bus: { is: kafka, brokers: 1, partitions: 1, max.poll.interval.ms: 300000 }
  job: { is: service, consumes: bus, work: 1ms, calls: db }
  db: { is: database, work: 150ms, distribution: constant }`;
  expect(search(file, 'slow', 'db')).toMatchObject({ forMs: 750_000, reason: expect.stringContaining('max.poll') });
  expect(search(file, 'crash', 'db').forMs).toBeLessThan(60_000);
});

const queued = (bus: string, job: string) =>
  design('publishes: bus', `bus: { ${bus} }\n  job: { is: service, consumes: bus, calls: db, ${job} }\n  db: database`);

test('a failure outlasts a consumer’s retries, after which it drops messages', () => {
  const { findings } = search(queued('is: mqtt, qos: 1', 'messageRetries: 7'), 'crash', 'db');
  expect(findings[0]!.with.failed).toBeGreaterThan(0);
});

test('a broker’s hang outlasts its heartbeats, after which publishers lose messages', () => {
  const { findings } = search(queued('is: rabbitmq, heartbeat: 3s', ''), 'pause', 'bus');
  expect(findings[0]!.kind).toBe('lost');
});

test('a hang outlasts a long timeout, whose retry then writes twice', () => {
  const file = design('steps: [{ call: pay, write: true, timeout: 20s, retries: 1 }]', 'pay: service');
  expect(search(file, 'pause', 'pay')).toMatchObject({ forMs: 30_000, repeatedAt: ['pay'] });
  expect(search(file, 'crash', 'pay').forMs).toBe(5000);
});

test('a hang lasts until waiting calls have taken all workers', () => {
  const file = design('blocking: true, workers: 40, steps: [{ call: geo, share: 30% }]', 'geo: service');
  expect(listStated(search(file, 'pause', 'geo'))).toContain('all-busy api');
});

test('a burst lasts until probes have given up on the busy instances', () => {
  const file = design(
    'count: 2, workers: 1, work: 100ms, probe: /, killAfter: 8s, restartBackOff: 10s, gracePeriod: 1s',
  );
  expect(listStated(search(file, 'burst', 'users'))).toContain('probes api');
});

test('a burst lasts until an autoscaler has decided twice, and its pools exceed the database’s connections', () => {
  const file = design(
    'count: { min: 2, max: 8, target: 10/s, period: 5s, startup: 2s, scaleUp: [{ percent: 100, period: 10s }] }, pool: 5, calls: db',
    'db: { is: database, connections: 20 }',
    20,
  );
  expect(listStated(search(file, 'burst', 'users'))).toContain('connections db');
});

test('a deploy is followed to its end, and its line repeats its count', () => {
  const spot = search(COLD, 'deploy', 'api');
  const { harmed, events, untilMs } = spot;
  const { failed, late } = run(COLD + events, untilMs * MILLISECOND).headline;
  expect([harmed, failed + late]).toEqual([630, 630]);
  expect(listStated(spot)).toContain('warm-up api');
});

test('a trial that is too short says so, and does not blame the traffic', () => {
  expect(search(COLD, 'deploy', 'api', 5 * SECOND)).toMatchObject({
    tested: false,
    words: expect.stringMatching(/before the design has reacted/),
  });
});

test('a failure that saturates a part is not called harmless, although no request is late yet', () => {
  const file = design('workers: 30, work: 1s, distribution: constant').replace('timeout: 1s', 'arrivals: constant');
  expect(search(file, 'burst', 'users', 5 * SECOND)).toMatchObject({ tested: false, saturated: 'api' });
});

test('a part that is rarely called is tried until enough calls have reached it', () => {
  const { harmed, forMs } = search(design('steps: [{ call: rare, share: 2% }]', 'rare: service'), 'crash', 'rare');
  expect(forMs).toBeGreaterThan(60_000);
  expect(harmed).toBeGreaterThan(10);
});

const seconds = fc.integer({ min: 1, max: 60 });
const systems = fc.record({
  count: fc.integer({ min: 1, max: 3 }),
  ready: seconds,
  warm: seconds,
  cold: fc.integer({ min: 1, max: 12 }),
  ttl: seconds,
  failover: seconds,
});

test.each(fc.sample(systems, { seed: 1, numRuns: isSample ? 1 : 3 }))(
  '%j: a failure that is called harmless has no outage in five minutes',
  ({ count, ready, warm, cold, ttl, failover }) => {
    const file = design(
      `count: ${count}, workers: 1, work: 30ms, calls: hot, restartBackOff: 10s, readyAfter: ${ready}s, warmUp: ${warm}s, coldFactor: ${cold}`,
      `hot: { is: cache, keys: 3, ttl: ${ttl}s, calls: db }\n  db: { is: database, count: 2, failover: ${failover}s }`,
    );
    const failures = [
      ['deploy', 'api'],
      ['crash', count > 1 ? 'api-1' : 'api'],
      ['crash', 'db-1'],
      ['crash', 'db-2'],
    ] as const;
    const { harmless } = sortOut(failures.map(([fault, target]) => search(file, fault, target)));
    expect(harmless).not.toEqual([]);
    for (const { fault, target } of harmless) {
      const events = `events: [{ at: 3s, ${fault === 'deploy' ? 'rolling-update' : fault}: ${target} }]`;
      expect(run(file + events, 300 * SECOND).outages).toEqual([]);
    }
  },
);

test('a lull in a crash loop is no recovery', () => {
  const file = `parts:
  sdk: {is: clients, rate: 15/s, calls: envoy/eval, timeout: 10s}
  envoy: {is: balancer, count: 2, calls: flags, timeout: 3s, retries: 10, retryBudget: 0, healthInterval: 0s}
  flags: {is: service, count: 4, workers: 16, cores: 1, distribution: constant, pool: 5, warmUp: 30s, coldFactor: 4, readyAfter: 10s, killAfter: 20s, restartBackOff: 10s, maxSurge: 1, maxUnavailable: 1, probe: health, endpoints: {eval: [{work: 190ms}, {call: redis, otherwise: db}], health: [{work: 2ms}, {call: db}]}}
  redis: {is: cache, keys: 200}
  db: {is: database, connections: 50, workers: 2, work: 50ms}
`;
  expect(search(file, 'deploy', 'flags').recoversAfterMs).toBeNull();
});

test('a failure outlasts a probe, although the restart would come too late for any trial', () => {
  const probes = 'probe: /, killAfter: 30s, deregisterAfter: 30s, restartBackOff: 10s, gracePeriod: 3600s';
  expect(search(design(`count: 2, calls: db, ${probes}`, 'db: { is: database }'), 'crash', 'db').forMs).toBe(45_000);
});

test('a burst outlasts the health checks that it may make fail', () => {
  const file = design(
    'calls: lb',
    'lb: { is: balancer, calls: app, healthInterval: 10s, unhealthyAfter: 2 }\n  app: { is: service }',
  );
  expect(search(file, 'burst', 'users').forMs).toBe(30_000);
});

test('a burst lasts until its queue makes work late, and keeps its 5 s where no queue grows', () => {
  const burst = (workers: number) =>
    search(design(`workers: ${workers}, work: 38ms, distribution: constant`), 'burst', 'users');
  expect(burst(1).failedShare).toBeGreaterThan(0.3);
  expect(burst(4).forMs).toBe(5000);
});

test('a backlog lasts until the broker’s memory alarm, which the reason names', () => {
  const file = queued('is: rabbitmq, vm_memory_high_watermark.absolute: 16000', 'messageRetries: 9999');
  expect(listStated(search(file, 'crash', 'db'))).toContain('memory-alarm bus');
});

test('a large loss heads its row, and not a small one among more late messages', () => {
  const file = queued('is: rabbitmq, heartbeat: 10s, confirms: false', '');
  const spots = [search(file, 'pause', 'bus'), { ...search(file, 'crash', 'bus'), failedShare: 0.8, earlyShare: 0.8 }];
  expect(listRows(rankSpots(spots))[0]!.worst.fault).toBe('crash');
});

test('a design that saves a few lost messages is better', () => {
  const file = queued('is: mqtt, qos: 1', 'messageRetries: 9999');
  const { baseline } = planWeakSpots({ ...readShort(file, registry), registry }, { faults: ['crash'] }).terms;
  const saved = search(file, 'crash', 'db');
  const lossy = { ...saved, findings: saved.findings.map((each) => ({ ...each, with: { ...each.with, failed: 1 } })) };
  const [first] = listChanges({ baseline, total: 1, spots: [lossy] }, { baseline, total: 1, spots: [saved] });
  expect(first!.change).toBe('better');
});

test('an overloaded design without slow reactions keeps its 5 s', () => {
  const file = design('workers: 1, work: 45ms, distribution: constant');
  expect(search(file, 'burst', 'users').forMs).toBe(5000);
});

test('a burst lasts until a bounded queue is full', () => {
  const file = queued('is: rabbitmq, max-length: 100, prefetch: 1', 'workers: 1, work: 40ms, distribution: constant');
  expect(search(file, 'burst', 'users').findings[0]!.kind).toBe('lost');
});

test('a crash lasts until its retries overload the part in between', () => {
  const file = design(
    'calls: mid, retries: 10, timeout: 5s',
    'mid: { is: service, workers: 1, steps: [{ work: 20ms }, vm] }\n  vm: service',
  ).replace('timeout: 1s', 'timeout: 10s');
  expect(search(file, 'crash', 'vm').forMs).toBeGreaterThan(5000);
});

test('a hang outlasts checks that time out, and the reason says what they depend on', () => {
  const file = design(
    'calls: lb',
    `lb: { is: balancer, like: haproxy, healthCheck: http, calls: app }
  app: { is: service, count: 2, probe: /, calls: db }\n  db: database`,
  );
  expect(listStated(search(file, 'pause', 'db'))).toContain('probes app');
});

const cached = (db: string) =>
  design(
    'steps: [{ call: redis, timeout: 50ms, otherwise: db }]',
    `redis: { is: cache, keys: 20, ttl: 40s }\n  db: { is: database, ${db} }`,
  );

test('a failure outlasts the cached entries that hide it, but a cache hides nothing of its own failure', () => {
  expect(search(cached('work: 2ms'), 'crash', 'db').forMs).toBe(60_000);
  expect(search(cached('work: 2ms'), 'crash', 'redis').forMs).toBe(5000);
});

test('a dead cache is tried until the database behind it is overloaded', () => {
  const spot = search(cached('workers: 1, work: 105ms, distribution: constant'), 'crash', 'redis');
  expect(spot.forMs).toBeGreaterThan(5000);
  expect(spot.failedShare).toBeGreaterThan(0);
});

test('a link that carries nothing gets no long trial, and is not called harmless', () => {
  expect(search(STANDBY, 'cut', 'api-db-2')).toMatchObject({ forMs: 5000, tested: false });
  expect(search(STANDBY, 'cut', 'api-db-1').forMs).toBe(45_000);
});

test('a cut between two brokers lasts until they give each other up', () => {
  const file = queued('is: rabbitmq, brokers: 2, net_ticktime: 8s', '');
  expect(search(file, 'cut', 'bus-1-bus-2').forMs).toBe(15_000);
});

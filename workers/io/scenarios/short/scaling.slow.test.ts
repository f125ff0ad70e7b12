import { describe, expect, test } from 'vitest';
import { runYaml } from '../../testing/system-yaml.ts';

const IDEAL = 'links: { latency: 0, bandwidth: 0 }';
/** By what share a figure misses its expected value. */
const error = (found: number | null, expected: number) => Math.abs(found! / expected - 1);

describe('load', () => {
  const arrivals = (clients: string, set = {}) =>
    runYaml(
      `parts: { users: { is: clients, calls: api, ${clients} }, api: { is: service, work: 0 } }\nuntil: 30s`,
      ['service.request'],
      set,
    )
      .notes('service.request')
      .map(({ second }) => second);

  test.each(['poisson', 'constant'])('%s arrivals follow the area under a curve, and end where it does', (kind) => {
    const curve = '[{ at: 5s, rate: 0 }, { at: 15s, rate: 400/s }, { at: 20s, rate: 400/s }, { at: 20s, rate: 0 }]';
    const times = arrivals(`arrivals: ${kind}, rate: ${curve}`);
    const between = (from: number, to: number) => times.filter((time) => time >= from && time < to).length;
    expect([between(0, 5), between(20.001, 30)]).toEqual([0, 0]);
    expect(error(between(5, 10), 500)).toBeLessThan(0.1);
    expect(error(between(10, 15), 1500)).toBeLessThan(0.06);
    expect(error(between(15, 20), 2000)).toBeLessThan(0.06);
  });

  test('a log is played again by all instances together, and `scale` plays it faster', () => {
    const trace = [1e9, { time: 3e9, key: 'a' }, 4e9];
    expect(arrivals('count: 2', { 'users.trace': trace })).toEqual([1, 3, 4]);
    expect(arrivals('count: 2', { 'users.trace': trace, scale: 2 })).toEqual([0.5, 1.5, 2]);
  });

  test('users who think have the throughput of mean value analysis, over the steps of an endpoint', () => {
    const demands = [0.008, 0.012];
    let [queues, throughput] = [[0, 0], 0];
    for (let users = 1; users <= 20; users++) {
      const times = demands.map((demand, at) => demand * (1 + queues[at]!));
      throughput = users / (0.2 + times[0]! + times[1]!);
      queues = times.map((time) => time * throughput);
    }
    const { headline } = runYaml(`
parts:
  users: { is: clients, users: 20, think: 200ms, calls: api }
  api: { is: service, workers: 1, steps: [{ work: 4ms }, db, { work: 4ms }] }
  db: { is: database, connections: 1, work: 12ms }
${IDEAL}
until: 200s`);
    expect(error(headline.throughputPerS, throughput)).toBeLessThan(0.02);
  });
});

describe('an autoscaler', () => {
  const system = (rate: string, entry = 'api', more = '') => `
parts:
  users: { is: clients, rate: ${rate}, calls: ${entry} }
  ${entry === 'lb' ? 'lb: { is: balancer, calls: api }' : ''}
  api: { is: service, workers: 4, work: 50ms, count: { min: 2, max: 8, target: 50%, startup: 10s, stabilisation: 40s } }
until: 120s
${more}`;
  const changes = ({ notes }: ReturnType<typeof runYaml>) =>
    notes('service.scale').map(({ second, to }) => [second, to]);

  test('changes nothing at its target, and instances that have not started get nothing', () => {
    const run = runYaml(system('80/s'), ['service.scale']);
    expect([changes(run), run.part('api').instances, run.report.outages]).toEqual([[], 2, []]);
    expect(error(run.part('api').utilisation, 0.5)).toBeLessThan(0.06);
  });

  test.each(['api', 'lb'])(
    'adds instances that %s uses after their start-up, and removes them after the window',
    (entry) => {
      const rate = '[{ at: 45s, rate: 140/s }, { at: 45s, rate: 60/s }]';
      const run = runYaml(system(rate, entry), ['service.scale', 'service.work']);
      expect(changes(run)).toEqual([
        [15, 4],
        [90, 2],
      ]);
      const third = run.notes('service.work').filter(({ node }) => node === 'api-3');
      expect([Math.floor(third[0]!.second), Math.round(third.at(-1)!.second) <= 90]).toEqual([25, true]);
      expect(run.headline.failed).toBe(0);
    },
  );

  const workers = (count: string, events: string, rate = '10/s') =>
    runYaml(
      `parts: { users: { is: clients, rate: ${rate}, calls: api }, api: { is: service, count: ${count} } }
events: [${events}]
until: 25s`,
      ['service.work'],
    ).notes('service.work');

  test('has nobody to answer while its only running instance is dead', () => {
    const work = workers('{ max: 10, startup: 5min }', '{ at: 5s, crash: api-1 }');
    expect([new Set(work.map(({ node }) => node)), Math.ceil(work.at(-1)!.second)]).toEqual([new Set(['api-1']), 5]);
  });

  test('that restarts does not shorten a start-up', () => {
    const events = '{ at: 3s, crash: api-control }, { at: 4s, restart: api-control }';
    const work = workers('{ max: 2, target: 1%, period: 2s, startup: 10s }', events);
    expect(Math.floor(work.find(({ node }) => node === 'api-2')!.second)).toBe(12);
  });

  test('shuts an instance down, also for a caller that has not heard of it', () => {
    const events = '{ at: 1s, cut: [users, api-control] }, { at: 1s, configure: api, set: { count: { min: 1 } } }';
    const work = workers('{ min: 2, max: 2, period: 2s, stabilisation: 0s }', events);
    expect(Math.ceil(work.findLast(({ node }) => node === 'api-2')!.second)).toBeLessThanOrEqual(4);
  });

  test('that is dead changes nothing, and requests go on', () => {
    const run = runYaml(system('140/s', 'api', 'events: [{ at: 5s, crash: api-control }]'), ['service.scale']);
    expect([changes(run), run.headline.failed]).toEqual([[], 0]);
  });
});

describe('instances that go away', () => {
  const system = (api: string, event: string, entry = 'api') => `
parts:
  users: { is: clients, rate: 100/s, calls: ${entry} }
  ${entry === 'lb' ? 'lb: { is: balancer, calls: api }' : ''}
  api: { is: service, count: 3, ${api} }
events: [${event}]
until: 30s`;

  test('callers stop choosing a dead instance after the delay that is set', () => {
    const { notes } = runYaml(system('deregisterAfter: 5s', '{ at: 4.5s, crash: api-1 }'), ['service.fail']);
    expect(notes('service.fail').at(-1)!.second).toBeCloseTo(10, 0);
  });

  test.each(['api', 'lb'])('a rolling restart behind %s fails requests, unless it drains', (entry) => {
    const failed = (drain: string) =>
      runYaml(system('', `{ at: 2s, rolling-restart: api, drain: ${drain} }`, entry)).headline.failed;
    expect(failed('0s')).toBeGreaterThan(50);
    expect(failed('1s')).toBe(0);
  });

  test('one instance can be made slow, and a later setting for the part reaches it too', () => {
    const events =
      '{ at: 0s, configure: api-1, set: { work: 40ms } }, { at: 15s, configure: api, set: { work: 10ms } }';
    const { notes } = runYaml(system('distribution: constant', events), ['service.work']);
    const slow = notes('service.work').filter(({ takes }) => takes === 40);
    expect([new Set(slow.map(({ node }) => node)), Math.round(slow.at(-1)!.second)]).toEqual([new Set(['api-1']), 15]);
  });
});

describe('pools', () => {
  const system = (count: number, pool: number, rate = '100/s') => `
parts:
  users: { is: clients, rate: ${rate}, calls: api }
  api: { is: service, count: ${count}, work: 0, pool: ${pool}, calls: db }
  db: { is: database, connections: 20, work: 10ms }
${IDEAL}
until: 60s`;

  test('a pool of two is a queue with two servers (Erlang C), and is named as the bottleneck', () => {
    const { headline, limit } = runYaml(system(1, 2, '140/s'));
    expect(error(headline.delayMeanMs, 10 / (1 - 0.7 ** 2))).toBeLessThan(0.07);
    expect(limit).toMatchObject({ name: 'api', reason: 'pool' });
  });

  test('idle pools use up a database: the fifth instance gets no connection', () => {
    expect(runYaml(system(4, 5))).toMatchObject({ headline: { failed: 0 }, limit: null });
    const { headline, limit } = runYaml(system(5, 5));
    expect(error(headline.reliability, 0.8)).toBeLessThan(0.02);
    expect(limit).toMatchObject({ name: 'db', reason: 'connections' });
  });
});

test('a balancer before balancers stops using one that is dead', () => {
  const { notes, headline } = runYaml(
    `
parts:
  users: { is: clients, rate: 100/s, calls: cloud }
  cloud: { is: balancer, calls: ingress }
  ingress: { is: balancer, count: 3, calls: api }
  api: { is: service, count: 2 }
events: [{ at: 5s, crash: ingress-1 }]
until: 20s`,
    ['service.fail'],
  );
  expect(notes('service.fail').filter(({ second }) => second < 5 || second > 10)).toEqual([]);
  expect(headline.done).toBeGreaterThan(1700);
});

test('a caller prefers its own region, and retries in another', () => {
  const run = (events: string) =>
    runYaml(`
parts:
  users: { is: clients, region: eu, preferLocal: true, retries: 1, calls: api }
  api: { is: service, count: 2, region: [eu, us], work: 0 }
links: { within: { latency: 1ms }, between: { latency: 50ms } }
events: [${events}]`).headline;
  expect(run('').delayP99Ms).toBeLessThan(5);
  expect(run('{ at: 0s, crash: api-1 }')).toMatchObject({
    failed: 0,
    delayP50Ms: expect.toSatisfy((delay: number) => delay > 100),
  });
});

test('a run without an end lasts as long as its curve', () => {
  const { kernel } = runYaml(
    'parts: { users: { is: clients, rate: [{ at: 0s, rate: 1/s }, { at: 40s, rate: 2/s }], calls: api }, api: service }',
  );
  expect(kernel.setup.scenario.horizon).toBe(45e9);
});

test.each(['pause: db-1', 'partition: db-1', 'configure: db, set: { errors: 50% }'])(
  'after “%s” most requests fail at the database, not at the pool that waits for it',
  (event) => {
    const { places } = runYaml(`
parts:
  users: { is: clients, rate: 20/s, timeout: 1s, calls: api }
  api: { is: service, pool: 2, blocking: true, calls: db }
  db: { is: database, count: 2 }
events: [{ at: 1s, ${event} }]
until: 6s`);
    expect(places.toSorted((a, b) => b.failed - a.failed)[0]!.name).toContain('db');
  },
);

test.each([
  ['service', 'bottleneckPercent'],
  ['raft', 'operationGapMaxMs'],
])('clients that call a %s have the key metric %s', (kind, metric) => {
  const { kernel } = runYaml(`parts: { users: { is: clients, requests: 1, calls: store }, store: ${kind} }`);
  expect(kernel.folds.subject.keyMetric).toBe(metric);
});

test('two rolling restarts behind one caller both drain', () => {
  const { headline } = runYaml(`
parts: { users: { is: clients, rate: 40/s, calls: [a, b] }, a: { is: service, count: 2 }, b: { is: service, count: 2 } }
events: [{ at: 1s, rolling-restart: a, drain: 1s }, { at: 1s, rolling-restart: b, drain: 1s }]`);
  expect(headline.failed).toBe(0);
});

test('a higher minimum scales a part by hand, with the period and the start-up that it had', () => {
  const { part } = runYaml(`
parts: { users: { is: clients, calls: api }, api: { is: service, count: { min: 1, max: 4, period: 1s, startup: 1s } } }
events: [{ at: 1s, configure: api, set: { count: { min: 3 } } }]
until: 6s`);
  expect(part('api').instances).toBe(3);
});

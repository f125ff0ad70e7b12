// Parts fail as the real programs do, and a redundant design survives.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { registry } from '../../../protocols/registry.ts';
import { runYaml } from '../../testing/system-yaml.ts';
import { expansionOf } from './source.ts';

const keys = ['fail', 'back-off', 'breaker-opens', 'cache', 'register', 'deregister', 'scale', 'work'];

/** Ten requests a second, evenly spaced. */
function run(users: string, parts: string, events: string, until: number, set = {}) {
  const text = `parts: { users: { is: clients, rate: 10/s, arrivals: constant, ${users} }, ${parts} }
events: [${events}]
until: ${until}s`;
  const ran = runYaml(text, [...keys.map((key) => `service.${key}`), 'balance.down'], set);
  expect(ran.violations).toEqual([]);
  const seconds = (key: string) => ran.notes(key).map(({ second }) => Math.floor(second));
  return { ...ran, seconds, failed: ran.headline.failed };
}

describe('calls', () => {
  test('a service waits for a hung cache twice: to get the key, and to set it', () => {
    const parts = `api: { is: service, steps: [{ call: redis, timeout: 300ms, otherwise: db }] },
      redis: cache, db: { is: database, work: 0s }`;
    const { headline } = run('calls: api', parts, '{ at: 0s, pause: redis }', 3);
    expect(headline.failed).toBe(0);
    expect(headline.delayP50Ms).toBeCloseTo(605, -1);
  });

  test('a user’s request that times out in a cut never arrives, and the first after the cut is served at once', () => {
    const ran = run('timeout: 500ms, calls: api', 'api: service', '{ at: 1.05s, cut: [users, api], for: 4s }', 7);
    expect([ran.failed, ran.notes('service.work').length]).toEqual([40, 30]);
  });

  test.each([
    ['a caller', 'retries: 1, calls: api', ''],
    ['a balancer', 'calls: lb', 'lb: { is: balancer, policy: least-connections, retries: 1, calls: api },'],
  ])('the retry of %s goes to another instance', (_who, users, balancer) => {
    expect(run(users, `${balancer} api: { is: service, count: 2 }`, '{ at: 1s, crash: api-1 }', 5).failed).toBe(0);
  });

  test.each(['crash: lb-1', 'cut: [users, lb-1]'])('users reach the other balancer after “%s”', (fault) => {
    const parts = 'lb: { is: balancer, count: 2, calls: api }, api: service';
    expect(run('timeout: 1s, calls: lb', parts, `{ at: 1.09s, ${fault} }`, 5).failed).toBe(0);
  });

  test('a breaker opens at 70% errors by their rate, but not by failures in a row', () => {
    const opens = (rate: string) =>
      run(`breaker: 50, breakerRate: ${rate}, calls: api`, 'api: { is: service, errors: 70% }', '', 8).seconds(
        'service.breaker-opens',
      );
    expect([opens('50%'), opens('100%')]).toEqual([[4], []]);
  });

  test('when one of ten caches leaves, consistent hashing moves about a tenth of the keys, and modulo most', () => {
    const moved = (hashing: string) => {
      const parts = `redis: { is: cache, count: 10, keys: 100, deregisterAfter: 1s, hashing: ${hashing} }`;
      const { notes } = run('scale: 20, calls: redis', parts, '{ at: 4s, stop: redis-1 }', 7);
      return notes('service.cache').filter(({ second, form }) => second > 4 && form === 'miss').length;
    };
    expect(moved('consistent')).toBeLessThan(20);
    expect(moved('modulo')).toBeGreaterThan(80);
  });
});

describe('a pool with `poolWaits`', () => {
  const failed = (api: string, db: string, fault: string) =>
    run(
      'writes: 100%, calls: api',
      `api: { is: service, pool: 5, calls: db, ${api} }, db: { is: database, ${db} }`,
      `{ at: 1.09s, ${fault} }`,
      8,
    ).failed;

  test('waits for a database that restarts, where another pool fails', () =>
    expect(['poolWaits: true', ''].map((api) => failed(api, '', 'crash: db, for: 3s'))).toEqual([0, 30]));

  test('gives up at its timeout', () =>
    expect(failed('poolWaits: true, poolTimeout: 2s', '', 'crash: db, for: 3s')).toBeCloseTo(10, -0.5));

  test('finds the new primary', () =>
    expect(failed('poolWaits: true, poolTimeout: 4s', 'count: 2', 'crash: db-1')).toBe(0));
});

describe('a database’s failover', () => {
  const failed = (db: string, fault: string, set = {}) =>
    run('writes: 100%, timeout: 500ms, calls: db', `db: { is: database, ${db} }`, `{ at: 1s, ${fault} }`, 10, set)
      .failed;

  test('takes the time that is given', () =>
    expect(failed('count: 2, failover: 5s', 'crash: db-1')).toBeCloseTo(52, -1));

  test('is switched by `true` and `false`, in the file and as a setting', () => {
    expect(failed('count: 2, failover: false', 'crash: db-1')).toBe(90);
    expect(failed('count: 2', 'crash: db-1', { 'db.failover': false })).toBe(90);
    expect(failed('count: 2, failover: false', 'crash: db-1', { 'db.failover': true })).toBeLessThan(15);
  });

  test.each(['count: 2, region: [a, b]', 'count: 3, region: [a, b, c]'])(
    'survives the loss of any zone with “%s”',
    (db) => {
      for (const fault of ['crash: a', 'partition: a', 'crash: b']) expect(failed(db, fault)).toBeLessThan(20);
    },
  );
});

describe('health checks and probes', () => {
  const behind = (check: string, api: string) =>
    `lb: { is: balancer, like: haproxy, healthCheck: ${check}, calls: api }, api: { is: service, count: 2, ${api} }, db: database`;

  test('an instance whose workers are all stuck fails an HTTP check, and passes a TCP check', () => {
    const downs = (check: string) =>
      run('calls: lb', behind(check, 'blocking: true, calls: db'), '{ at: 3s, cut: [api-1, db] }', 20).seconds(
        'balance.down',
      );
    expect([downs('http'), downs('tcp')]).toEqual([[14], []]);
  });

  test('a check that runs an endpoint fails at once with that endpoint’s dependency', () => {
    const parts = behind('http', 'probe: health, endpoints: { home: [], health: [db] }');
    expect(run('calls: lb/home', parts, '{ at: 2.5s, crash: db }', 10).seconds('balance.down')).toEqual([7, 8]);
  });

  test('a probe of a dead dependency takes all instances out, and fails requests that do not need it', () => {
    const parts =
      'api: { is: service, count: 2, deregisterAfter: 2s, probe: health, endpoints: { home: [], health: [db] } }, db: database';
    const { seconds } = run('calls: api/home', parts, '{ at: 1.5s, crash: db, for: 6s }', 12);
    expect(new Set(seconds('service.fail'))).toEqual(new Set([5, 6, 7, 8, 9, 10]));
  });

  test('overload kills an instance only if its probe runs a request', () => {
    const killed = (probe: string) =>
      run(
        'calls: api',
        `api: { is: service, workers: 1, work: 200ms, killAfter: 3s, restartBackOff: 10s, ${probe} }`,
        '',
        9,
      ).seconds('service.deregister').length;
    expect([killed('probe: /'), killed('')]).toEqual([1, 0]);
  });

  test('a probe of an unknown endpoint is refused', () =>
    expect(() => run('calls: api', 'api: { is: service, probe: ready }', '', 1)).toThrow('ready'));

  test('without probes a hung instance stays in service, and one on a lost machine leaves after 50 s', () => {
    const left = (fault: string) =>
      run(
        'scale: 0.1, calls: api',
        'api: { is: service, count: 2, restartBackOff: 10s, deregisterAfter: 0s }',
        `{ at: 1.5s, ${fault} }`,
        60,
      ).seconds('service.deregister');
    expect([left('pause: api-1'), left('crash: api-1, disk: synced')]).toEqual([[], [52]]);
  });
});

describe('restarts and updates', () => {
  const waits = (api: string, fault: string, seconds: number[]) =>
    run(
      'scale: 0.1, calls: api',
      `api: { is: service, ${api} }`,
      seconds.map((at) => `{ at: ${at}.5s, ${fault}: api }`).join(),
      45,
    )
      .notes('service.back-off')
      .map(({ wait }) => wait);

  test('Kubernetes backs off after a failed liveness probe as after a crash', () =>
    expect(waits('restartBackOff: 10s, killAfter: 3s, gracePeriod: 1s', 'pause', [1, 10, 30])).toEqual([
      10_000, 20_000,
    ]));

  test('a control plane that has hung takes out no healthy instance', () => {
    const api = 'api: { is: service, count: 2, deregisterAfter: 2s, killAfter: 3s, restartBackOff: 10s }';
    const { seconds } = run('scale: 0.1, calls: api', api, '{ at: 1.5s, pause: api-control, for: 5s }', 10);
    expect(seconds('service.deregister')).toEqual([]);
  });

  test('Docker resets its back-off after ten seconds of running', () =>
    expect(waits('restartBackOff: 100ms, restartedBy: docker', 'crash', [1, 5, 20])).toEqual([100, 200, 100]));

  test('an update does not wait for terminating instances', () => {
    const api = 'api: { is: service, count: 4, workers: 64, work: 8s, distribution: constant, readyAfter: 2s }';
    expect(run('calls: api', api, '{ at: 1.5s, rolling-update: api }', 12).seconds('service.register')).toEqual([
      4, 6, 8, 10,
    ]);
  });

  test('an autoscaler scales during an update', () => {
    const api =
      'api: { is: service, workers: 1, work: 190ms, distribution: constant, count: { min: 2, max: 6, target: 50%, period: 5s } }';
    const { seconds, part } = run('calls: api', api, '{ at: 1.5s, rolling-update: api }', 40);
    expect([seconds('service.scale'), part('api').instances]).toEqual([[5], 4]);
  });
});

describe('a gRPC channel', () => {
  test('stays with a pod that has turned unready', () => {
    const api = 'api: { is: service, count: 2, perConnection: true, deregisterAfter: 2s }';
    const failed = ['api-1', 'api-2'].map(
      (pod) => run('timeout: 1s, calls: api', api, `{ at: 1.09s, pause: ${pod} }`, 10).failed,
    );
    expect(new Set(failed)).toEqual(new Set([0, 80]));
  });

  test('goes on failing after an outage, until its back-off is over', () => {
    const { seconds } = run(
      'calls: api',
      'api: { is: service, perConnection: true }',
      '{ at: 1s, crash: api, for: 12s }',
      25,
    );
    // The fifth wait ends after 1 + 1.6 + 2.6 + 4.1 + 6.6 s, give or take a fifth.
    expect(seconds('service.fail').at(-1)).toBeGreaterThanOrEqual(14);
    expect(seconds('service.fail').at(-1)).toBeLessThan(21);
  });
});

describe.each(['is: rabbitmq', 'is: kafka, brokers: 1', 'is: mqtt, qos: 1'])('with a broker that %s', (bus) => {
  const system = (web: string, worker: string) =>
    `web: { is: service, publishes: bus/tasks, ${web} }, bus: { ${bus} }, db: database,
     worker: { is: service, consumes: bus/tasks, calls: db, ${worker} }`;

  test.each(['pause', 'crash'])('a request that waits for its publish fails after a %s of the broker', (fault) => {
    const [waiting, other] = ['waitForPublish: true, timeout: 500ms', ''].map((web) =>
      run('start: 1s, calls: web', system(web, ''), `{ at: 2.09s, ${fault}: bus }`, 6),
    );
    expect([waiting!.headline.done, waiting!.conditions[0]?.part, other!.failed]).toEqual([11, 'bus', 0]);
  });

  test('a consumer’s retries outlast a short outage of its database', () => {
    const skipped = (worker: string) =>
      run('start: 1s, calls: web', system('', worker), '{ at: 2s, crash: db, for: 2s }', 6).metrics['messagesSkipped'];
    expect([skipped('messageRetries: 3'), skipped('')]).toEqual([0, 20]);
  });

  test('a message that fails every attempt reaches the consumer of the dead letters', () => {
    const parts = `${system('', 'errors: 100%, messageRetries: 2, messageBackOff: 10ms, deadLetter: dead')}, audit: { is: service, consumes: bus/dead }`;
    const { metrics, part, notes } = run('start: 1s, requests: 5, calls: web', parts, '', 4);
    const attempts = notes('service.work').filter(({ node }) => node === 'worker').length;
    expect([attempts, metrics['deadLetters'], metrics['messagesSkipped'], part('audit').done]).toEqual([15, 5, 0, 5]);
  });
});

test('a system that release 1.0.0 has saved still follows its source', () => {
  const saved = JSON.parse(
    readFileSync(new URL('../../fixtures/release-1.0/regions.scenario.json', import.meta.url), 'utf8'),
  );
  expect(expansionOf(saved, registry)?.scenario.processes).toEqual(saved.processes);
});

// The rules of Kubernetes and Envoy in a system of parts.
import { describe, expect, test } from 'vitest';
import { runYaml } from '../../testing/system-yaml.ts';

const keys = ['work', 'fail', 'scale', 'register', 'deregister', 'back-off'].map((key) => `service.${key}`);

function run(api: string, events = '', until = 20, users = 'rate: 20/s') {
  const text = `parts: { users: { is: clients, ${users}, calls: api }, api: { is: service, ${api} } }
events: [${events}]
until: ${until}s`;
  const ran = runYaml(text, keys);
  const seconds = (key: string) => ran.notes(`service.${key}`).map(({ second }) => Math.floor(second));
  const workers = (from = 0) =>
    new Set(ran.notes('service.work').flatMap(({ node, second }) => (second >= from ? [node] : [])));
  return { ...ran, seconds, workers, counts: ran.notes('service.scale').map(({ to }) => to) };
}

describe('a Service chooses a pod for each connection', () => {
  test('so one caller loads one instance', () => expect(run('count: 4, perConnection: true').workers().size).toBe(1));

  test('and chooses again when that connection is reset', () => {
    const [first] = run('count: 4, perConnection: true', '', 1).workers();
    const after = run('count: 4, perConnection: true', `{ at: 2s, crash: ${String(first)} }`, 6);
    expect([after.workers(3).size, after.workers(3).has(first)]).toEqual([1, false]);
  });

  test('unless the call says otherwise', () => {
    const { notes } = runYaml(
      `parts:
  users: { is: clients, calls: web }
  web: { is: service, steps: [{ call: api, perConnection: false }] }
  api: { is: service, count: 3, perConnection: true }
until: 1s`,
      ['service.work'],
    );
    expect(new Set(notes('service.work').map(({ node }) => node)).size).toBe(4);
  });
});

describe('the kubelet', () => {
  const pods = 'count: 3, deregisterAfter: 6s, restartBackOff: 10s';

  test('takes a dead container out at once, and restarts it', () => {
    const { seconds, headline } = run(`${pods}, readyAfter: 4s`, '{ at: 2.5s, crash: api-1 }');
    expect([seconds('deregister'), seconds('register'), headline.failed < 2]).toEqual([[2], [8], true]);
  });

  test('waits 10 s before the second restart, and twice as long before each further one', () => {
    const crashes = [1, 5, 20, 45].map((second) => `{ at: ${second}.5s, crash: api-1 }`).join();
    const { notes, seconds } = run(pods, crashes, 50, 'rate: 1/s');
    expect(notes('service.back-off').map(({ wait }) => wait)).toEqual([10_000, 20_000, 40_000]);
    expect(seconds('register')).toEqual([3, 17, 42]);
  });

  test('lets a hung container wait for its probes, and kills it after the grace period', () => {
    const { seconds } = run(`${pods}, killAfter: 9s, gracePeriod: 3s`, '{ at: 2.5s, pause: api-1 }');
    expect([seconds('deregister'), seconds('register')]).toEqual([[9], [17]]);
  });

  test('cannot restart what is on a machine without power', () => {
    const { seconds } = run(pods, '{ at: 2.5s, crash: api-1, disk: synced }');
    expect([seconds('deregister'), seconds('register')]).toEqual([[9], []]);
  });

  test('gives the only instance no request before it is ready', () => {
    const { seconds } = run('restartBackOff: 10s, readyAfter: 5s', '{ at: 2.5s, crash: api }');
    expect(seconds('fail').at(-1)).toBeGreaterThanOrEqual(8);
  });
});

describe('a rolling update', () => {
  const update = '{ at: 1.5s, rolling-update: api }';

  test.each([
    [4, 1, 0],
    [4, 0, 1],
    [4, 2, 2],
    [1, 1, 0],
  ])('of %i with maxSurge %i and maxUnavailable %i keeps within both, and fails nothing', (count, surge, missing) => {
    const ran = run(`count: ${count}, maxSurge: ${surge}, maxUnavailable: ${missing}, readyAfter: 2s`, update, 30);
    const changes = [
      ...ran.notes('service.register').map(({ second }) => [second, 1] as const),
      ...ran.notes('service.deregister').map(({ second }) => [second, -1] as const),
    ];
    const ready = changes.map(([time]) => changes.reduce((sum, [at, by]) => sum + (at <= time ? by : 0), count));
    expect(Math.min(...ready)).toBe(count - missing);
    expect(Math.max(...ready)).toBeLessThanOrEqual(count + surge);
    expect([ran.seconds('deregister').length, ran.workers(25).size, ran.headline.failed]).toEqual([count, count, 0]);
  });

  test('keeps to maxUnavailable with instances that the control plane has lost sight of', () => {
    const events = '{ at: 1s, partition: api-control }, { at: 9s, rolling-update: api }, { at: 15s, heal: all }';
    const { headline, workers } = run('count: 3, deregisterAfter: 5s, readyAfter: 2s', events, 50, 'rate: 4/s');
    expect([headline.failed, workers(42).has('api-4'), workers(42).size]).toEqual([0, true, 3]);
  });

  test('fails the requests that outlast the grace period', () => {
    const failed = (grace: string) =>
      run(`count: 2, workers: 100, work: 4s, distribution: constant, gracePeriod: ${grace}`, update).headline.failed;
    expect([failed('1s') > 0, failed('5s')]).toEqual([true, 0]);
  });

  test('is only for services and caches', () =>
    expect(() => run('count: 2', update.replace('api', 'users'))).toThrow('api'));
});

describe('an autoscaler', () => {
  const scaled = (count: string, until = 16) =>
    run(`work: 100ms, count: { max: 12, period: 5s, startup: 1s, ${count} }`, '', until).counts;

  test('begins with `initial`, and keeps it for the stabilisation window', () => {
    expect([scaled('initial: 6'), scaled('initial: 6, stabilisation: 12s')]).toEqual([[], [1]]);
  });

  test('without policies at most doubles, or grows to four', () => expect(scaled('target: 1%')).toEqual([4, 8, 12]));

  test('follows its policies up and down', () => {
    expect(scaled('target: 1%, scaleUp: [{ instances: 2, period: 10s }]')).toEqual([3, 5]);
    expect(scaled('initial: 8, stabilisation: 0s, scaleDown: [{ percent: 50, period: 5s }]')).toEqual([4, 2, 1]);
  });

  test('waits for its window before it grows', () => expect(scaled('target: 1%, upStabilisation: 12s')).toEqual([4]));

  test.each(['kafka', 'rabbitmq'])('adds consumers of %s while messages pile up, and removes them', (broker) => {
    const { notes, headline } = runYaml(
      `parts:
  users: { is: clients, rate: 20/s, requests: 300, publishes: bus }
  bus: { is: ${broker}, brokers: 1, ${broker === 'kafka' ? 'max.poll.records: 5' : 'prefetch: 1'} }
  worker:
    { is: service, workers: 1, work: 100ms, consumes: bus, count: { max: 3, backlog: 20, period: 5s, startup: 2s, stabilisation: 10s } }
until: 45s`,
      keys,
    );
    const others = notes('service.work').filter(({ node }) => node === 'worker-2' || node === 'worker-3');
    expect([others[0]!.second > 7, notes('service.scale').at(-1)!['to'], headline.done]).toEqual([true, 1, 300]);
  });

  test('needs a queue for a backlog', () => expect(() => scaled('backlog: 5')).toThrow('must consume'));
});

describe('like Envoy', () => {
  const envoy = (lb: string, others: string, rest: string, users = 'rate: 100/s') => {
    const text = `parts:
  users: { is: clients, arrivals: constant, timeout: 60s, ${users}, calls: lb }
  lb: { is: balancer, like: envoy, ${lb} }
  ${others.replaceAll('; ', '\n  ')}
${rest}`;
    const ran = runYaml(text, ['balance.pick', 'balance.reply']);
    const picks = ran.notes('balance.pick').filter(({ second }) => second > 5);
    const share = (node: string) => picks.filter(({ target }) => target === node).length / picks.length;
    return { ...ran, share };
  };
  const withBackups = (dead: string) =>
    envoy(
      'healthInterval: 500ms, backups: spare, calls: [api, spare]',
      'api: { is: service, count: 4 }; spare: { is: service, count: 4 }',
      `events: [{ at: 1s, crash: [${dead}] }]\nuntil: 15s`,
    ).share;

  test('backups get what the primaries lack of 100% at 1.4 times their health, and nobody panics', () => {
    const share = withBackups('api-1, api-2');
    expect([share('api-1'), share('api-3'), share('api-4')]).toEqual([
      0,
      expect.closeTo(0.35, 1),
      expect.closeTo(0.35, 1),
    ]);
    expect(share('spare-4')).toBeCloseTo(0.075, 1);
  });

  test('both levels panic if each has a quarter of its servers', () => {
    const share = withBackups('api-1, api-2, api-3, spare-1, spare-2, spare-3');
    expect([share('api-1'), share('spare-1')]).toEqual([expect.closeTo(0.125, 1), expect.closeTo(0.125, 1)]);
  });

  test('no health check ends an ejection unless one is set', () => {
    const others = 'good: { is: service, count: 3 }; bad: { is: service, errors: 100% }';
    const { headline } = envoy('ejectAfter: 5, ejectMost: 50%, calls: [good, bad]', others, 'until: 5s', 'rate: 40/s');
    expect(headline.failed).toBe(5);
  });

  test('the timeout of 15 s covers the retries', () => {
    const api = 'api: { is: service, count: 2, work: 12s, distribution: constant, errors: 100% }';
    const { notes } = envoy('retries: 1, calls: api', api, 'until: 20s', 'requests: 1');
    expect(notes('balance.reply')).toMatchObject([{ status: 504, second: expect.closeTo(15, 1) }]);
  });

  test('least request divides unequal weights by the active requests, so 3 and 1 give √3 and 1', () => {
    const api = 'api: { is: service, count: 2, workers: 1000, work: 1s, distribution: constant }';
    const { share } = envoy('policy: power-of-two, weights: [3, 1], calls: api', api, 'until: 10s');
    expect(Math.abs(share('api-1') - Math.sqrt(3) / (Math.sqrt(3) + 1))).toBeLessThan(0.015);
  });
});

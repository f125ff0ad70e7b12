// The oracle is arithmetic on the generated numbers: a part serves its slots ÷ the time for which a request holds one.
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';
import { Kernel } from '../../../core/kernel/kernel.ts';
import { isSample } from '../../../dev/testing/scenarios.ts';
import shop from '../../../dev/bench/peers/shop.yaml?raw';
import tickets from '../../../dev/bench/peers/tickets.yaml?raw';
import { runYaml } from '../../../io/testing/system-yaml.ts';

async function findLimit(system: string, ...args: string[]) {
  return JSON.parse((await say(['sweep', temporaryFile('system.yaml', system), '--limit', '--json', ...args])).out);
}

/** A step of `front`, and the parts behind it. The one called `name` has `slots`, and serves `rate` requests a second. */
type Branch = (name: string, slots: number, rate: number) => readonly [step: object, parts: object];

const workFor = (slots: number, rate: number): string => `${Math.round((1e6 * slots) / rate)}us`;
const service = (workers: number, rate: number) => ({ is: 'service', workers, work: workFor(workers, rate) });
const slowCallee = (slots: number, rate: number) => ({ ...service(slots, rate), workers: 1000 });

const branches: Record<string, Branch> = {
  // A cache that holds two of five equally likely keys misses the other three.
  cache: (name, slots, rate) => [
    { call: `${name}cache`, otherwise: name },
    { [`${name}cache`]: { is: 'cache', size: 400 }, [name]: service(slots, 0.6 * rate) },
  ],
  autoscaler: (name, slots, rate) => [
    { call: name },
    { [name]: { ...service(2, rate / slots), count: { min: 1, max: slots } } },
  ],
  consumer: (name, slots, rate) => [
    { publish: `bus/${name}` },
    {
      bus: { is: 'rabbitmq' },
      [name]: { is: 'service', workers: slots, work: '0s', consumes: `bus/${name}`, calls: `${name}store` },
      [`${name}store`]: slowCallee(slots, rate),
    },
  ],
  pool: (name, slots, rate) => [
    { call: name },
    {
      [name]: { is: 'service', steps: [{ call: `${name}store`, pool: slots }] },
      [`${name}store`]: slowCallee(slots, rate),
    },
  ],
  'async callee': (name, slots, rate) => [
    { call: name, async: true },
    { [name]: { ...service(slots, rate), queueLimit: 50 } },
  ],
};

const systems = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  capacity: fc.integer({ min: 30, max: 400 }),
  slots: fc.integer({ min: 2, max: 8 }),
  other: fc.constantFrom(...Object.keys(branches)),
  otherIsLarger: fc.constantFrom(1.2, 3),
  load: fc.constantFrom(0.2, 0.7, 2),
  hasCurve: fc.boolean(),
});

const cases = Object.keys(branches).flatMap((kind, seed) =>
  fc.sample(systems, { seed, numRuns: isSample ? 1 : 3, unbiased: true }).map((system) => ({ kind, ...system })),
);

test.each(cases)(
  'a $kind that serves $capacity a second, beside a larger $other, is the limit at 80 to 100% of that',
  async (system) => {
    const { kind, seed, capacity, slots, other, otherIsLarger, load, hasCurve } = system;
    const [narrow, narrowParts] = branches[kind]!('narrow', slots, capacity);
    const [wide, wideParts] = branches[other]!('wide', 4, otherIsLarger * capacity);
    const peak = `${Math.round(load * capacity)}/s`;
    const curve = ['1/s', peak, '1/s'].map((rate, at) => ({ at: `${30 * at}s`, rate }));
    const users = { is: 'clients', rate: hasCurve ? curve : peak, keys: 1000, calls: 'front' };
    const parts = { users, front: { is: 'service', steps: [wide, narrow] }, ...wideParts, ...narrowParts };
    const { limit } = await findLimit(JSON.stringify({ parts, links: { latency: 0 } }), '--seeds', `${seed}..${seed}`);
    expect(limit.requestsPerS / capacity).toSatisfy((share: number) => share >= 0.8 && share <= 1);
    expect(limit.beyond.bottleneck).toBe('narrow');
  },
);

const NAMES = ['a', 'b', 'c'];

const chains = fc.record({
  rates: fc.shuffledSubarray([100, 170, 2000], { minLength: 3 }),
  workers: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 3, maxLength: 3 }),
  /** The workers of a `front` that holds one during its calls. */
  threads: fc.constantFrom(2, 30, 1000),
  erring: fc.constantFrom(...NAMES),
  expected: fc.constantFrom('delayP99Ms < 300', 'reliability > 90%'),
});

test.each(fc.sample(chains, { seed: 1, numRuns: 5, unbiased: true }))(
  'doubling the limit raises the capacity most: rates $rates behind $threads threads, with errors at $erring',
  async ({ rates, workers, threads, erring, expected }) => {
    const callees = NAMES.map((name, at) => [
      name,
      { ...service(workers[at]!, rates[at]!), errors: name === erring ? '2%' : 0 },
    ]);
    const front = { is: 'service', workers: threads, blocking: true, steps: NAMES };
    const services: Record<string, { workers: number }> = { front, ...Object.fromEntries(callees) };
    const system = (rate: string) => ({
      parts: { users: { is: 'clients', rate, calls: 'front' }, ...services },
      links: { latency: 0 },
    });
    // The oracle counts what is done under overload.
    const capacityWithTwice = (name: string): number =>
      runYaml(JSON.stringify({ ...system('220/s'), until: '3s' }), [], {
        [`${name}.workers`]: 2 * services[name]!.workers,
      }).headline.done;
    const { limit } = await findLimit(
      JSON.stringify(system('50/s')),
      '--seeds',
      '1..1',
      '--until',
      '10s',
      '--expect',
      expected,
    );
    const others = Object.keys(services).filter((name) => name !== limit.beyond.bottleneck);
    expect(capacityWithTwice(limit.beyond.bottleneck)).toBeGreaterThan(Math.max(...others.map(capacityWithTwice)));
  },
);

test.each([
  [6, '3.3ms', 2, '15.4ms', '130/s'],
  [6, '18.2ms', 1, '15.8ms', '70/s'],
  [11, '20.3ms', 2, '11.5ms', '190/s'],
])(
  '%d threads (%s) that fill up in the queue of %d workers (%s) are not the limit',
  (threads, own, workers, work, rate) => {
    const parts = {
      users: { is: 'clients', rate, calls: 'front' },
      front: { is: 'service', workers: threads, work: own, calls: 'back', blocking: true },
      back: { is: 'service', workers, work, calls: 'store' },
      store: { is: 'service', workers: 1, work: '4.5ms' },
    };
    expect(runYaml(JSON.stringify({ parts, links: { latency: 0 }, until: '10s' })).limit?.name).toBe('back');
  },
);

test.each([
  ['a part that other clients saturate', 'db'],
  ['itself', 'api/quick'],
])('threads that are busy with their own work are the limit, although they sometimes wait for %s', (_what, call) => {
  const endpoints = { slow: [{ work: '40ms' }, { call, share: '5%' }], quick: [{ work: '1ms' }] };
  const parts = {
    users: { is: 'clients', users: 20, think: '10ms', calls: 'api/slow' },
    api: { is: 'service', count: 2, workers: 4, blocking: true, endpoints },
    batch: { is: 'clients', rate: '85/s', calls: 'db' },
    db: { is: 'service', workers: 1, work: '9.9ms', distribution: 'constant' },
  };
  expect(runYaml(JSON.stringify({ parts, links: { latency: 0 }, until: '10s' })).limit?.name).toBe('api');
});

test('where no load holds there is a cause, and no limit', async () => {
  const system = `
parts:
  users: { is: clients, rate: 15/s, calls: api }
  api: { is: service, count: { min: 2, max: 8 }, workers: 2, work: 100ms, pool: 10, calls: db }
  db: { is: database, connections: 30 }`;
  const { out } = await say([
    'sweep',
    temporaryFile('system.yaml', system),
    '--limit',
    '--until',
    '12s',
    '--seeds',
    '1..1',
  ]);
  expect(out).toMatch(/^Failures in one run: \d+ at db\. .* autoscalers at their maximum/);
});

const cached = (connections: number) => `
parts:
  users: { is: clients, rate: 50/s, calls: api, keys: 500, timeout: 1s }
  api: { is: service, steps: [{ work: 40ms }, { call: redis, otherwise: db }] }
  redis: { is: cache }
  db: { is: database, connections: ${connections}, work: 50ms }`;

test('a second sentence says if the database would not survive an empty cache', async () => {
  const { out } = await say(['sweep', temporaryFile('system.yaml', cached(1)), '--limit']);
  expect(out).toMatch(/^It handles about [89]\d requests a second\. The limit is api\. It could not start cold/);
  expect((await findLimit(cached(20))).limit.startsCold).toBe(true);
});

const CLIENTS = 'is: clients, keys: 10000, skew: 0';
const READ = '{ call: redis, otherwise: db }';

// A fifth of the requests write, so a fifth of the reads miss: db gets 36% of them, and serves 10 a second.
test.each([
  [
    'other clients',
    `users: { ${CLIENTS}, rate: 8/s, calls: api/read }, editors: { ${CLIENTS}, rate: 2/s, calls: api/read, writes: 100% }`,
  ],
  ['another endpoint', `users: { ${CLIENTS}, rate: 10/s, calls: { api/read: 80%, api/write: 20% } }`],
  [
    'a consumer',
    `users: { ${CLIENTS}, rate: 8/s, calls: api/read }, editors: { ${CLIENTS}, rate: 2/s, publishes: bus/edits }, bus: { is: rabbitmq }, worker: { is: service, consumes: bus/edits, steps: [${READ}] }`,
  ],
])('a warm cache lacks the keys that are written by %s', async (_writer, parts) => {
  const { limit } = await findLimit(`
parts: { ${parts},
  api: { is: service, endpoints: { read: [${READ}], write: [{ call: redis, otherwise: db, write: true }] } },
  redis: { is: cache }, db: { is: database, connections: 1, work: 100ms } }`);
  expect(limit.value * 0.36).toSatisfy((share: number) => share >= 0.8 && share <= 1);
});

test('a warm cache has the keys of all its clients', async () => {
  const { limit } = await findLimit(
    `${cached(1)}\n  staff: { is: clients, rate: 40/s, calls: api, keys: 3000, skew: 0 }`,
  );
  expect(limit).toMatchObject({ requestsPerS: expect.closeTo(90, -1), beyond: { bottleneck: 'api' } });
});

test('an async callee that refuses calls sets the limit long before it is busy', async () => {
  const { limit } = await findLimit(`
parts:
  users: { is: clients, rate: 100/s, calls: api }
  api: { is: service, work: 1ms, calls: mail, async: true }
  mail: { is: service, workers: 20, work: 100ms, queueLimit: 0 }`);
  // By Erlang B, 20 workers lose 1% of 12 erlangs.
  expect(limit.requestsPerS).toSatisfy((rate: number) => rate >= 110 && rate <= 130);
  expect(limit.beyond).toMatchObject({ missed: ['mail.reliability >= 99%'], bottleneck: 'mail' });
});

const withAds = (ads = '') => `
parts:
  users: { is: clients, rate: 50/s, calls: lb, timeout: 1s }
  lb: { is: balancer, like: nginx, calls: api }
  api: { is: service, count: 3, steps: [{ work: 10ms }, db, { call: ads, optional: true${ads} }] }
  db: { is: database, connections: 10, work: 20ms }
  ads: { is: service, work: 5ms }
`;

/** Collects every kernel that runs from now on. */
function watchKernels(): () => readonly Kernel[] {
  const spy = vi.spyOn(Kernel.prototype, 'halt', 'get');
  onTestFinished(() => spy.mockRestore());
  return () => [...new Set(spy.mock.contexts as Kernel[])];
}

test.each([
  ['five parts', withAds(), 'db'],
  ['a model of traces', shop, 'orders'],
])('the limit of %s takes at most three runs and 250,000 events', async (_name, system, part) => {
  const listKernels = watchKernels();
  const { limit } = await findLimit(system);
  expect(limit.beyond.bottleneck).toBe(part);
  expect(listKernels().length).toBeOneOf([2, 3]);
  expect(listKernels().reduce((sum, { world }) => sum + world.event, 0)).toBeLessThanOrEqual(250_000);
});

test('the limit of eleven parts with their own expectations takes at most a million events', async () => {
  const listKernels = watchKernels();
  const { limit } = await findLimit(tickets);
  // In six plain runs of 200 s, 0.03% of the requests fail at 3.55 and 0.07% at 3.7. At 3.75 stripe is 90% full.
  expect(limit.value / 3.72).toSatisfy((share: number) => share >= 0.95 && share <= 1.02);
  expect(listKernels().reduce((sum, { world }) => sum + world.event, 0)).toBeLessThanOrEqual(1_000_000);
});

test('compare stops after six runs when they decide it, unless the seeds are given', async () => {
  const files = ['', ', timeout: 100ms'].map((ads) =>
    temporaryFile('system.yaml', `${withAds(ads)}events: [{ at: 3s, pause: ads, for: 5s }]`),
  );
  const listKernels = watchKernels();
  expect((await say(['compare', ...files])).out).toMatch(
    / 0% of requests fail, instead of 4\d[^]*mean of seeds 1\.\.3/,
  );
  expect(listKernels()).toHaveLength(6);
  await say(['compare', ...files, '--seeds', '1..4']);
  expect(listKernels()).toHaveLength(6 + 8);
});

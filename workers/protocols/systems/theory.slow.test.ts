// Parts against the formulas of queueing theory, each within 2%.
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../core/model/time.ts';
import { bottleneckLoad } from './parts/capacity.ts';
import { partsOf, runOf, systemOf, type Options, type Written } from './testing/system.ts';

const ms = MILLISECOND;
const run = (parts: Written, options: Options = {}) =>
  runOf(systemOf(parts, { seconds: 10_000, ideal: true, ...options }));
const sum = (count: number, term: (n: number) => number) =>
  Array.from({ length: count }, (_, n) => term(n + 1)).reduce((a, b) => a + b, 0);
const errorOf = (measured: number | null | undefined, theory: number) => Math.abs(measured! / theory - 1);

/** The mean time in an M/M/c queue (ms), by Erlang's recursion. */
function erlang(rate: number, work: number, servers: number): number {
  const offered = (rate * work) / 1000;
  let blocked = 1;
  for (let n = 1; n <= servers; n++) blocked = (offered * blocked) / (n + offered * blocked);
  const waits = blocked / (1 - (offered / servers) * (1 - blocked));
  return work + (waits * work) / (servers - offered);
}

test('a pool of connections is an M/M/c queue (Erlang C)', () => {
  const { headline } = run({
    users: { is: 'clients', rate: 300, requests: 40_000, calls: ['db'] },
    db: { is: 'database', connections: 10, work: 20 * ms },
  });
  expect(errorOf(headline.delayMeanMs, erlang(300, 20, 10))).toBeLessThan(0.02);
});

test('a connection is busy for the round trip as well as for the work', () => {
  const { parts } = run(
    {
      users: { is: 'clients', rate: 50, arrivals: 'constant', calls: ['db'] },
      db: { is: 'database', connections: 10, work: 20 * ms },
    },
    { seconds: 60, links: { latency: 40 * ms } },
  );
  expect(errorOf(parts[0]!.utilisation, (50 * (0.08 + 0.02)) / 10)).toBeLessThan(0.02);
});

test('in a network of services each is a queue of its own, and the times add up (Jackson 1957)', () => {
  const { headline } = run({
    users: { is: 'clients', rate: 100, requests: 40_000, calls: ['web'] },
    web: { is: 'service', count: 2, workers: 1, work: 8 * ms, calls: ['auth', 'stock'] },
    auth: { is: 'service', workers: 1, work: 4 * ms },
    stock: { is: 'service', workers: 3, work: 15 * ms },
  });
  expect(errorOf(headline.delayMeanMs, erlang(50, 8, 1) + erlang(100, 4, 1) + erlang(100, 15, 3))).toBeLessThan(0.02);
});

test('the slowest of n exponential calls takes 1 + 1/2 + … + 1/n times their mean', () => {
  const { headline } = run({
    users: { is: 'clients', rate: 10, requests: 6000, fanOut: 8, calls: ['leaf'] },
    leaf: { is: 'service', count: 8, workers: 100, work: 10 * ms },
  });
  expect(errorOf(headline.delayMeanMs, 10 * sum(8, (n) => 1 / n))).toBeLessThan(0.02);
});

test.each([0.8, 1])('an LRU cache hits as Che, Tung and Wang (2002) say, with a skew of %d', (skew) => {
  const [keys, size] = [1000, 100];
  const total = sum(keys, (rank) => rank ** -skew);
  const share = (rank: number) => rank ** -skew / total;
  let [low, high] = [0, 1e6];
  while (high - low > 1e-3) {
    const time = (low + high) / 2;
    if (sum(keys, (rank) => 1 - Math.exp(-share(rank) * time)) < size) low = time;
    else high = time;
  }
  const { metrics } = run({
    users: { is: 'clients', rate: 1000, requests: 30_000, calls: ['cache'] },
    cache: { is: 'cache', keys, size, skew },
  });
  expect(
    errorOf(
      metrics['cacheHitRatio'],
      sum(keys, (rank) => share(rank) * (1 - Math.exp(-share(rank) * low))),
    ),
  ).toBeLessThan(0.02);
});

test('a key that is asked for λ times a second and kept for T hits λT ÷ (1 + λT) of the time (Jung, Berger, Balakrishnan 2003)', () => {
  const { metrics } = run({
    users: { is: 'clients', rate: 100, requests: 20_000, calls: ['cache'] },
    cache: { is: 'cache', keys: 50, ttl: 1000 * ms },
  });
  expect(errorOf(metrics['cacheHitRatio'], 2 / 3)).toBeLessThan(0.02);
});

test('the load that is computed from the settings is the utilisation that a run measures', () => {
  const parts: Written = {
    users: { is: 'clients', rate: 40, arrivals: 'constant', calls: ['api'] },
    api: { is: 'service', count: 2, calls: ['db', 'db'] },
    db: { is: 'database', work: 20 * ms, distribution: 'constant' },
  };
  const system = systemOf(parts, { seconds: 60, ideal: true, links: { latency: 15 * ms } });
  expect(
    errorOf(runOf(system).parts[0]!.utilisation, bottleneckLoad(partsOf(parts), system.topology.links)!),
  ).toBeLessThan(0.02);
});

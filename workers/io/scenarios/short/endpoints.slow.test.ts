import { describe, expect, test } from 'vitest';
import { warningsIn } from '../../../dev/testing/short-run.ts';
import { runYaml } from '../../testing/system-yaml.ts';

const IDEAL = 'links: { latency: 0, bandwidth: 0 }';
/** By what share a figure misses its expected value. */
const error = (found: number | null, expected: number) => Math.abs(found! / expected - 1);

describe('steps', () => {
  const shop = (more = '', steps = '[{ work: 8ms }, auth, { parallel: [stock, price] }, { work: 1ms }]') => `
parts:
  users: { is: clients, rate: 100/s, calls: { lb/browse: 75%, lb/buy: 25% } }
  lb: { is: balancer, calls: shop }
  shop: { is: service, count: 2, workers: 50, distribution: constant, endpoints: { browse: [{ work: 3ms }], buy: ${steps} } }
  auth: { is: service, workers: 50, work: 2ms, distribution: constant }
  stock: { is: service, workers: 50, work: 20ms, distribution: constant }
  price: { is: service, workers: 50, work: 30ms, distribution: constant }
${IDEAL}
until: 20s
${more}`;

  test('follow each other, parallel calls take the longest, and each endpoint has its own figures', () => {
    const { group, headline } = runYaml(shop());
    expect([group('shop/browse').delayMeanMs, group('shop/buy').delayMeanMs]).toEqual([3, 41]);
    expect(error(group('shop/buy').offered / headline.offered, 0.25)).toBeLessThan(0.1);
    expect(group('shop/browse').offered + group('shop/buy').offered).toBe(headline.offered);
    expect(headline.state).toBe('healthy');
  });

  test('a dead dependency fails only the endpoint that needs it', () => {
    const { group } = runYaml(shop('events: [{ at: 0s, crash: auth }]'));
    expect([group('shop/browse').reliability, group('shop/buy').reliability]).toEqual([1, 0]);
  });

  test('an optional call that is cut off costs its timeout, and raises no alarm', () => {
    const steps = '[{ call: auth, timeout: 5ms, optional: true }, stock, price]';
    const { group, report } = runYaml(shop('events: [{ at: 0s, partition: auth }]', steps));
    expect([group('shop/buy').delayMeanMs, group('shop/buy').reliability, report.outages]).toEqual([55, 1, []]);
  });

  test('a failed call falls back to another part, after its own retries', () => {
    const steps = '[{ call: auth, retries: 2, otherwise: stock }, { call: price, share: 0 }]';
    const { group, metrics, part } = runYaml(shop('events: [{ at: 0s, crash: auth }]', steps));
    expect([group('shop/buy').reliability, part('price').done]).toEqual([1, 0]);
    expect(error(metrics['requestRetries']!, 2 * group('shop/buy').offered)).toBeLessThan(0.01);
  });

  test('a value inside a step can be set by name', () => {
    expect(
      runYaml(shop(), [], { 'shop.buy.1.work': 18e6, 'shop.buy.3.2.share': 0 }).group('shop/buy').delayMeanMs,
    ).toBe(41);
  });

  test('a service may call back into another endpoint of its caller', () => {
    const { headline } = runYaml(`
parts:
  users: { is: clients, calls: a/outer }
  a: { is: service, endpoints: { outer: [b], inner: [{ work: 1ms }] } }
  b: { is: service, calls: a/inner }`);
    expect(headline.reliability).toBe(1);
  });
});

describe('keys', () => {
  /** Two LRU lists in a row, which share nothing with the simulator. */
  function missesOfTwoCaches(size: number, keys: number) {
    const weights = Array.from({ length: keys }, (_, rank) => 1 / (rank + 1));
    const total = weights.reduce((sum, weight) => sum + weight);
    const caches = [new Set<number>(), new Set<number>()];
    const hits = (cache: Set<number>, key: number) => {
      const isHit = cache.delete(key);
      cache.add(key);
      if (cache.size > size) cache.delete(cache.values().next().value!);
      return isHit;
    };
    let [misses, seed] = [0, 1];
    for (let request = 0; request < 50_000; request++) {
      let left = (total * (seed = (seed * 48_271) % 2_147_483_647)) / 2_147_483_647;
      const key = weights.findIndex((weight) => (left -= weight) < 0);
      if (!caches.some((cache) => hits(cache, key))) misses++;
    }
    return misses / 50_000;
  }

  test('two caches in a row see the same key', () => {
    const { part, headline } = runYaml(`
parts:
  users: { is: clients, rate: 200/s, calls: near }
  near: { is: cache, size: 50, keys: 500, skew: 1, calls: far }
  far: { is: cache, size: 50, keys: 500, skew: 1, calls: db }
  db: { is: database, work: 1ms }
until: 30s`);
    expect(error(part('db').done / headline.done, missesOfTwoCaches(50, 500))).toBeLessThan(0.05);
  });

  const aside = (more = '', writes = 0) => `
parts:
  users: { is: clients, rate: 100/s, keys: 10, writes: ${writes}, calls: api }
  api: { is: service, steps: [{ call: cache, otherwise: db }] }
  cache: { is: cache }
  db: { is: database, work: 1ms }
until: 10s
${more}`;

  test('a cache that stands aside is filled after a miss, and its death means load on the database, not errors', () => {
    expect(runYaml(aside()).part('db').done).toBeLessThan(15);
    const { part, headline } = runYaml(aside('events: [{ at: 5s, crash: cache }]'));
    expect(headline.failed).toBe(0);
    expect(error(part('db').done, headline.done / 2)).toBeLessThan(0.1);
  });

  const hotKey = (coalescing: boolean, more = '') => `
parts:
  users: { is: clients, rate: 100/s, arrivals: constant, requests: 100, keys: 1, calls: api }
  api: { is: service, steps: [{ call: cache, otherwise: db }] }
  cache: { is: cache, coalescing: ${coalescing} }
  db: { is: database, connections: 100, work: 195ms, distribution: constant${more} }
${IDEAL}
until: 15s`;

  test('with coalescing, one miss of a hot key goes to the database, and not the twenty of its 195 ms', () => {
    const [plain, leased] = [runYaml(hotKey(false)), runYaml(hotKey(true))];
    expect([plain.part('db').done, leased.part('db').done]).toEqual([20, 1]);
    expect([leased.headline.done, leased.headline.state]).toEqual([100, 'healthy']);
    expect(warningsIn(hotKey(true))).toEqual([]);
  });

  test('if that query fails, the others wait for the lease to expire and then ask the database', () => {
    const { headline } = runYaml(hotKey(true, ', errors: 100%'));
    expect([headline.done, headline.failed, headline.pending]).toEqual([0, 100, 0]);
  });

  test('a write goes to the database and removes its key, so the next read misses', () => {
    const { part, headline } = runYaml(aside('', 0.2));
    expect(error(part('db').done / headline.done, 0.2 + 0.8 * 0.2)).toBeLessThan(0.12);
  });

  test('a hot key makes a hot shard', () => {
    const spread = (skew: number) => {
      const { utilisation, utilisationMax } = runYaml(`
parts:
  users: { is: clients, rate: 200/s, keys: 10000, skew: ${skew}, calls: db }
  db: { is: database, shards: 4 }`).part('db');
      return utilisationMax / utilisation;
    };
    expect(spread(0)).toBeLessThan(1.25);
    // The first key has 1 / ζ(2) = 61% of the requests.
    expect(spread(2)).toBeGreaterThan(4 * 0.57);
  });
});

describe('times', () => {
  const figures = (work: string, clients = '', count = 1) =>
    runYaml(`
parts:
  users: { is: clients, rate: 1000/s, calls: api, ${clients} }
  api: { is: service, count: ${count}, workers: 1000, work: ${work} }
${IDEAL}
until: 20s`).headline;

  test('two percentiles are those of a log-normal distribution', () => {
    const { delayP50Ms, delayP99Ms, delayMeanMs } = figures('{ p50: 20ms, p99: 400ms }');
    expect(error(delayP50Ms, 20)).toBeLessThan(0.03);
    expect(error(delayP99Ms, 400)).toBeLessThan(0.1);
    expect(error(delayMeanMs, 20 * Math.exp((Math.log(20) / 2.326) ** 2 / 2))).toBeLessThan(0.06);
  });

  test.each([
    '{ histogram: { 10ms: 50, 100ms: 49, 200ms: 1 } }',
    '{ cumulative: { 10ms: 50, 100ms: 99, 200ms: 100, +Inf: 100 } }',
  ])('%s keeps the shares of its buckets', (work) => {
    const { delayP50Ms, delayP99Ms } = figures(work);
    expect(error(delayP50Ms, 10)).toBeLessThan(0.03);
    expect(error(delayP99Ms, 100)).toBeLessThan(0.08);
  });

  test('a call that is hedged after d takes the quicker of two draws: 1 − e^−d / 2 times the mean', () => {
    expect(error(figures('10ms', 'hedge: 10ms', 2).delayMeanMs, 10 * (1 - Math.exp(-1) / 2))).toBeLessThan(0.02);
  });
});

test('a step that a kind of part cannot take is refused in plain words', () => {
  const file = 'parts: { db: { is: database, steps: [{ call: chat }] }, chat: service }';
  expect(() => runYaml(file)).toThrow('a database calls nothing');
});

import { expect, test } from 'vitest';
import type { Parameter, Scenario } from '../../../../core/model/scenario.ts';
import { LimitSearch } from './search.ts';
import { KEEPS_UP } from './verdict.ts';

const scale: Parameter = { name: 'scale', type: 'number', default: 1, sets: [] };

/** Searches a system that keeps up to a load of each seed's own, and meets its expectations up to `fastUpTo`. */
async function search(capacities: readonly number[], fastUpTo = Infinity) {
  const limitSearch = new LimitSearch(scale, {} as Scenario);
  await limitSearch.run([...capacities.keys()], async (set, seeds) =>
    seeds.map((seed) => {
      const value = Number(set['scale']);
      return {
        seed,
        metrics: { throughputPerS: 10 * value },
        steady: value <= capacities[seed]!,
        missed: value <= fastUpTo ? [] : ['delayP99Ms < 100'],
        capacity: { load: value / capacities[seed]!, until: 1, unit: 'requests' },
        violation: null,
        halted: null,
      };
    }),
  );
  return limitSearch.summarise();
}

test('a load counts if every seed keeps up with 10% more', async () => {
  const { limit } = await search([55, 44, 50]);
  expect(limit.requestsPerS).toSatisfy((rate: number) => rate > 390 && rate <= 400);
  expect(limit.beyond!.missed).toEqual([KEEPS_UP]);
});

test('expectations get no margin', async () => {
  const { limit } = await search([50, 50], 20);
  expect(limit.value).toSatisfy((value: number) => value > 19.6 && value <= 20);
  expect(limit.beyond!.missed).toEqual(['delayP99Ms < 100']);
});

test('a further seed costs two runs, however far the limit is from the present value', async () => {
  const [one, five] = [await search([300]), await search([300, 300, 300, 300, 300])];
  expect(one.runs.length).toBeLessThan(8);
  expect(five.runs.length - one.runs.length).toBe(8);
});

test('there is no limit where nothing holds, and no answer where everything does', async () => {
  expect((await search([50], 0)).limit).toMatchObject({ value: null, beyond: { missed: ['delayP99Ms < 100'] } });
  const { limit } = await search([Infinity]);
  expect([limit.value, limit.beyond, limit.requestsPerS]).toEqual([expect.any(Number), null, undefined]);
});

/** Searches for the lowest number of instances of `api` at which p99 is below 100 ms. */
async function searchCount(runWith: (count: number) => { p99: number; behindAt?: string }) {
  const limitSearch = new LimitSearch({ name: 'api.count', type: 'integer', default: 1, sets: [] }, {} as Scenario);
  await limitSearch.run([1], async (set) => {
    const { p99, behindAt } = runWith(Number(set['api.count']));
    const capacity = {
      load: 0.5,
      until: 1,
      unit: 'requests',
      ...(behindAt && { isBehind: true, limit: behindAt, limitParts: [behindAt] }),
    } as const;
    const missed = p99 < 100 ? [] : ['delayP99Ms < 100'];
    const metrics = { throughputPerS: 10, delayP99Ms: p99 };
    return [{ seed: 1, metrics, steady: !behindAt, missed, capacity, violation: null, halted: null }];
  });
  const { axes, limit } = limitSearch.summarise();
  return { limit, tried: axes[0]!.values.map(({ value }) => value) };
}

test('a count that stops helping ends the search', async () => {
  const slowCallee = await searchCount((count) => ({ p99: count < 2 ? 900 : 200 }));
  expect(slowCallee).toMatchObject({ tried: [1, 2, 4, 8], limit: { value: null, helpsUpTo: 2 } });
  const fullDatabase = await searchCount(() => ({ p99: 5000, behindAt: 'api-db' }));
  expect(fullDatabase.tried).toEqual([1, 2, 4]);
});

test('a count goes on rising while its own part is overloaded, although every request times out', async () => {
  const { limit } = await searchCount((count) => (count < 40 ? { p99: 5000, behindAt: 'api' } : { p99: 50 }));
  expect([limit.value, limit.helpsUpTo]).toEqual([40, undefined]);
});

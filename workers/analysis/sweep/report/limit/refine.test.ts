// The runs are those of small models whose limit has a formula, so that each search can be repeated many times.
import { expect, test } from 'vitest';
import type { ErrorBudget } from '../../../../core/contract/sweep.ts';
import type { Parameter, Scenario } from '../../../../core/model/scenario.ts';
import { LimitSearch } from './search.ts';

const EXPECTED = 'reliability >= 99%';
const scenario: Partial<Scenario> = {
  expect: [EXPECTED],
  interventions: [],
  source: { document: { parts: { users: { is: 'clients' } } } },
};

/** Exponential draws with a mean of 1, by Lehmer's generator. */
function drawsOf(seed: number): () => number {
  let state = 1 + Math.floor(2_147_483_646 * Math.abs(Math.sin(seed)));
  return () => -Math.log((state = (state * 48_271) % 2_147_483_647) / 2_147_483_647);
}

type Model = (value: number, requests: number, draw: () => number) => ErrorBudget & { readonly load?: number };

function countOf(requests: number, isBad: () => boolean): number {
  let count = 0;
  for (let at = 0; at < requests; at++) if (isBad()) count++;
  return count;
}

/** M/M/1 that is full at `scale=10`. At a load of ρ, the p99 of its delay is ln 100 ÷ (1 − ρ). */
const queue =
  (limitLoad: number): Model =>
  (scale, requests, draw) => {
    let [delay, busy, time] = [0, 0, 0];
    const isSlow = (): boolean => {
      const [gap, work] = [(10 * draw()) / scale, draw()];
      delay = Math.max(0, delay - gap) + work;
      busy += work;
      time += gap;
      return delay > Math.log(100) / (1 - limitLoad);
    };
    countOf(Math.round(requests / 10), isSlow);
    const used = countOf(requests, isSlow);
    return { used, allowed: requests / 100, load: busy / time };
  };

/** Exponential work of 1 s outlasts a timeout of ln 100 s in 1% of the requests. */
const timeout: Model = (seconds, _requests, draw) => ({ used: countOf(300, () => draw() > seconds), allowed: 3 });

async function search(name: string, model: Model, firstSeed = 1) {
  const parameter: Parameter = { name, type: 'number', default: 1, sets: [] };
  const limitSearch = new LimitSearch(parameter, scenario as Scenario);
  const seeds = [0, 1, 2, 3, 4].map((at) => firstSeed + at);
  await limitSearch.run(
    seeds,
    async (set, chosen, { length }) =>
      chosen.map((seed) => {
        const [value, requests] = [Number(set[name]), { pilot: 900, short: 1500, full: 4500 }[length ?? 'full']];
        const { load, ...budget } = model(value, requests, drawsOf(seed));
        return {
          seed,
          metrics: { throughputPerS: value },
          steady: !load || load < 1,
          missed: budget.used > budget.allowed ? [EXPECTED] : [],
          ...(load && { capacity: { load, until: 1, unit: 'requests', busiest: 'api', isBehind: load >= 1 } }),
          sample: { budgets: { [EXPECTED]: budget }, seeds: 1, events: 10 * requests },
          violation: null,
          halted: null,
        };
      }),
    false,
  );
  return limitSearch.summarise();
}

test.each([
  ['a queue at half its load', 'scale', queue(0.5), 5],
  ['a queue whose slow requests come in long bursts', 'scale', queue(0.8), 8],
  ['a timeout', 'timeout', timeout, Math.log(100)],
])('the limit of %s is mostly within 5% of its formula, and within its interval', async (_what, name, model, truth) => {
  const searches = await Promise.all(Array.from({ length: 20 }, async (_, at) => search(name, model, 1000 * at + 1)));
  const limits = searches.map(({ limit }) => limit);
  const isCovered = limits.map(({ interval }) => interval && interval.low <= truth && truth <= interval.high);
  expect(limits.filter(({ value }) => Math.abs(value! / truth - 1) <= 0.05).length).toBeGreaterThanOrEqual(14);
  const overstated = limits.map(({ value, isHighest }) => (isHighest ? value! / truth : truth / value!));
  expect(Math.max(...overstated)).toBeLessThan(1.1);
  expect(isCovered.filter(Boolean).length).toBeGreaterThanOrEqual(16);
});

test.each([
  ['all', 1000],
  ['5%', 50],
  ['2%', 20],
])('where %s of the requests fail at once beyond a value, the limit is just before it', async (_share, failed) => {
  const { limit } = await search('scale', (scale) => ({
    used: scale > 4 ? failed : 0,
    allowed: 10,
    load: scale / 10,
  }));
  expect(limit.value).toSatisfy((value: number) => value >= 3.9 && value <= 4);
});

test('a budget that is overspent at every load gives no limit, and the search ends early', async () => {
  const { limit, runs } = await search('scale', (scale) => ({ used: 40, allowed: 10, load: scale / 10 }));
  expect(limit).toMatchObject({ value: null, beyond: { missed: [EXPECTED] } });
  expect(runs.length).toBeLessThan(10);
});

test('a budget that is hardly used leaves the limit to the busiest part', async () => {
  const { limit } = await search('scale', (scale) => ({ used: 1, allowed: 10, load: scale / 10 }));
  expect([limit.value, limit.interval]).toEqual([9, undefined]);
});

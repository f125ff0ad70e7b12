// Queues whose answers are known, over the pooled requests of seeds 1 to 4, none of them picked. The loads are
// moderate: the error of a mean grows with 1 / (1 − ρ). High loads are compared request by request in queues.test.ts,
// and with theory in `npm run bench -- balance`.
import { expect, test } from 'vitest';
import { estimate, md1, meanOfChoices, measure, mm1, mm2, randomSplit, supermarket } from './testing/queues.ts';

const SEEDS = [1, 2, 3, 4];
const REQUESTS = 6000;

test.each([mm1(0.5), md1(0.5), mm2(0.5), randomSplit(0.5), supermarket(0.7, 2), supermarket(0.7, 3)])(
  '$name: the mean time in the system is within 5 % of theory',
  (queue) => {
    const runs = SEEDS.map((seed) => measure(queue, REQUESTS, seed));
    const pooled = (figure: keyof (typeof runs)[number]): number => estimate(runs.map((run) => run[figure])).mean;
    // A service takes 1 s on average.
    const { wait = Number.NaN, mean = wait + 1, p99 = null } = queue.theory;
    expect(Math.abs(pooled('mean') / mean - 1)).toBeLessThan(0.05);
    // A percentile rests on one request in a hundred, and theory gives it for M/M/1 only.
    expect(p99 === null || Math.abs(pooled('p99') / p99 - 1) < 0.1, `p99 is ${pooled('p99')}`).toBe(true);
    // Little's law: L = λW, but for the requests that were under way where the window begins and ends.
    expect(Math.abs(pooled('little') - 1)).toBeLessThan(0.02);
  },
);

test('the mean time in the system with two and three choices among many servers', () => {
  const rounded = (rate: number, choices: number): number => Math.round(1000 * meanOfChoices(rate, choices)) / 1000;
  expect([rounded(0.8, 2), rounded(0.8, 3), rounded(0.9, 2), rounded(0.9, 3)]).toEqual([1.947, 1.581, 2.614, 2.028]);
});

import { expect, test } from 'vitest';
import { listSums, noSums, withAmount } from './time-sums.ts';

const sumUp = (times: readonly number[]) => times.reduce((sums, time) => withAmount(sums, time, 2), noSums);

test('a few amounts keep their own times', () => {
  expect(listSums(sumUp([3, 3, 1_000_007]))).toEqual([
    [3, 4],
    [1_000_007, 2],
  ]);
});

test('many amounts are summed by longer periods, and none is dropped', () => {
  const sums = sumUp(Array.from({ length: 50_000 }, (_time, at) => 10 * at));
  expect(sums.period).toBe(1000);
  expect(listSums(sums)).toEqual(Array.from({ length: 500 }, (_sum, at) => [1000 * at, 200]));
});

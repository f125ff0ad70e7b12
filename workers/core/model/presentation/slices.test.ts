import fc from 'fast-check';
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../time.ts';
import { latestSlices, noSums, slicesAt, slicesOf, withAmount, type Slices } from './slices.ts';

const slicing = {
  fresh: (): readonly number[] => [],
  merged: (a: readonly number[], b: readonly number[]) => [...a, ...b],
};

function noted(times: readonly number[], most: number): Slices<readonly number[]> {
  return times.reduce<Slices<readonly number[]>>((slices, time) => {
    const { step, past, current } = slicesAt(slices, time, most, slicing);
    return { step, past, current: [...current, time] };
  }, slicesOf([]));
}

test('each instant stands in the slice that holds it, and there are never more slices than may be', () => {
  fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 0, max: 3600 * SECOND }), { maxLength: 60 }),
      fc.integer({ min: 2, max: 20 }),
      (times, half) => {
        const most = 2 * half;
        const sorted = times.toSorted((a, b) => a - b);
        const { step, past, current } = noted(sorted, most);
        const slices = [...past, current];
        expect(slices.length).toBeLessThanOrEqual(most);
        expect(slices.flat()).toEqual(sorted);
        for (const [index, slice] of slices.entries()) {
          for (const time of slice) expect(Math.floor(time / step)).toBe(index);
        }
      },
    ),
  );
});

test('slices are no longer than they have to be: half as long, and there would be too many', () => {
  const { step } = noted([0, 1000 * MILLISECOND], 64);
  expect(step).toBe(16 * MILLISECOND);
});

test('the latest slices hold the whole span, and begin at most one slice before it', () => {
  const slices = noted(
    Array.from({ length: 1000 }, (_item, index) => index * MILLISECOND),
    64,
  );
  const { from, slices: some } = latestSlices(slices, 999 * MILLISECOND, 100 * MILLISECOND);
  expect(from).toBe(896 * MILLISECOND);
  expect(some.flat()[0]).toBe(896 * MILLISECOND);
  expect(latestSlices(slices, 999 * MILLISECOND, SECOND).from).toBe(0);
  expect(latestSlices(slices, 3 * SECOND, SECOND).slices).toEqual([]);
});

test('no amount is dropped from the sums of a long run, and whole seconds fall on their edges', () => {
  const times = Array.from({ length: 1200 }, (_time, at) => (at * SECOND) / 2);
  const { step, past, current } = times.reduce((sums, time) => withAmount(sums, time, 3), noSums);
  expect(step).toBe(SECOND);
  expect([...past, current]).toEqual(Array.from({ length: 600 }, () => 6));
});

import { expect, test } from 'vitest';
import { listMarks, listTimes, noMarks, withMark } from './marks.ts';

const kept = (times: readonly number[]) => listTimes(times.reduce((marks, time) => withMark(marks, time), noMarks));
const upTo = (length: number) => Array.from({ length }, (_time, at) => at);

test('a few marks are all kept', () => {
  expect(kept(upTo(700))).toEqual(upTo(700));
});

test('many marks are thinned, with no gap above 1% of a window that reaches the newest', () => {
  const times = kept(upTo(50_000));
  expect(times.length).toBeLessThan(2000);
  expect(times.filter((time, at) => time - (times[at - 1] ?? 0) > 1 + (50_000 - time) / 100)).toEqual([]);
});

test('a single early mark outlasts a later burst', () => {
  expect(kept([5, ...upTo(5000).map((at) => 1e6 + at)])[0]).toBe(5);
});

test('a spike outlasts the thinning', () => {
  const marks = upTo(50_000).reduce((all, time) => withMark(all, time, time === 1234 ? 90 : 10), noMarks);
  expect(listMarks(marks)).toContainEqual([1234, 90]);
});

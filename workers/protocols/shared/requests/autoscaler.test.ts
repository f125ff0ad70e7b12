import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { countReplicas, desiredReplicas, firstReplicas, rescale, usualScaleUp } from './autoscaler.ts';

const four = firstReplicas(4, 0);
const rules = { min: 1, max: 100, stabilisation: 300 * SECOND, startup: 0, scaleUp: usualScaleUp };

test('twice the target doubles the count, half of it halves the count, and a tenth is tolerated', () => {
  expect([2, 0.5, 1.09, 0.91].map((ratio) => desiredReplicas(four, 4, 4 * ratio, 0.1))).toEqual([8, 2, 4, 4]);
});

test('an instance without metrics counts as at the target on the way down, and as idle on the way up', () => {
  expect([0.3, 1.2, 2].map((ratio) => desiredReplicas(four, 3, 3 * ratio, 0.1))).toEqual([2, 4, 6]);
});

test('with the usual policies, within 15 s the count doubles or grows by four, whichever is more', () => {
  const grown = (from: number) => countReplicas(rescale(firstReplicas(from, 0), 100, rules, SECOND).replicas);
  expect([grown(2), grown(10)]).toEqual([6, 20]);
});

test('the count falls only to the highest proposal of the stabilisation window', () => {
  const after = (seconds: number) => countReplicas(rescale(four, 1, rules, seconds * SECOND).replicas);
  expect([after(299), after(301)]).toEqual([4, 1]);
});

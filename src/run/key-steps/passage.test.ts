import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../workers/core/model/time.ts';
import { placeAt, type Passage } from './passage.ts';

const afterTimeout: Passage = {
  from: { event: 0, time: 0 },
  to: { event: 10, time: 40 * SECOND + 10 * MILLISECOND },
  departure: 40 * SECOND,
  speed: 0.1,
  longestWait: 500,
};

test('a message of 10 ms gets more of the passage than the wait of 40 s before it', () => {
  const times = [500, 1100, 1700].map((elapsed) => placeAt(afterTimeout, elapsed)?.time);
  expect(times).toEqual([40 * SECOND, 40 * SECOND + 5 * MILLISECOND, undefined]);
});

test('the way back is played in reverse', () => {
  const back = { ...afterTimeout, from: afterTimeout.to, to: afterTimeout.from, departure: 0 };
  expect(placeAt(back, 300)?.time).toBe(afterTimeout.to.time / 2);
});

test('within one instant the passage goes by events', () => {
  expect(placeAt({ ...afterTimeout, to: { event: 10, time: 0 } }, 600)).toEqual({ event: 5, time: 0 });
});

import { expect, test } from 'vitest';
import { holdsUntil } from './window-end-measures.ts';

/** Events 5 and 6, at 50 and 60 ns. */
const chunk = (nextTime: number | null) => ({ opening: { event: 4 }, events: [{ time: 50 }, { time: 60 }], nextTime });

test('measures hold until the next event, and for ever after the last', () => {
  expect(holdsUntil({ event: 5, time: 50 }, chunk(70))).toBe(60);
  expect(holdsUntil({ event: 6, time: 60 }, chunk(70))).toBe(70);
  expect(holdsUntil({ event: 6, time: 60 }, chunk(null))).toBe(Infinity);
});

test('measures whose next event is not loaded hold only at their own time', () => {
  expect(holdsUntil({ event: 2, time: 20 }, chunk(null))).toBe(20);
  expect(holdsUntil({ event: 9, time: 90 }, chunk(null))).toBe(90);
});

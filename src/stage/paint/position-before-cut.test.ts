import { expect, test } from 'vitest';
import { positionBeforeCut } from './position-before-cut.ts';

/** Sending takes 100 ns, and so does crossing the link. */
const long = { link: 'a-b', from: 'a', to: 'b', queuedAt: 0, transmitStart: 0, transmitEnd: 100, arrive: 200 };
const cutAt = (cut: readonly (number | null)[]) => [{ spec: { id: 'a-b', ends: ['a', 'b'] }, state: { cut } }] as never;

test('the head of a long packet stops at a cut', () => {
  expect(positionBeforeCut(long, 120, cutAt([0.5, 0.5]))).toEqual({ head: 0.5, tail: 0.2 });
});

test('a packet goes on if it has wholly passed the cut, or only the other direction is cut', () => {
  expect(positionBeforeCut(long, 160, cutAt([0.5, 0.5])).head).toBe(1);
  expect(positionBeforeCut(long, 120, cutAt([null, 0.5])).head).toBe(1);
});

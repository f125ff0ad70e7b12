import { expect, test } from 'vitest';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { isSameAttempt } from './branches.ts';

const doneAt = (time: number, action: Intervention) => ({
  interventions: [{ id: 'attempt', at: { time, done: 0, order: 0 }, do: action }],
});

test('dropping the same packet later is the same attempt, and crashing the same node later is another', () => {
  const drop = { kind: 'drop', packet: 'Ann.3' } as const;
  const crash = { kind: 'crash', node: 'Ann' } as const;
  expect(isSameAttempt(doneAt(1, drop), doneAt(2, drop))).toBe(true);
  expect(isSameAttempt(doneAt(1, drop), doneAt(1, { ...drop, packet: 'Ben.3' }))).toBe(false);
  expect(isSameAttempt(doneAt(1, crash), doneAt(2, crash))).toBe(false);
});

import { expect, test } from 'vitest';
import type { TapeIndex } from '../../../workers/service/contract.ts';
import { countsAsRested } from './violations.ts';

const cut = { kind: 'intervention', event: 100, time: 100, id: 'cut', applied: true } as const;
const rest = { kind: 'settled', event: 200, time: 200, id: 'settled' } as const;

test.each<[string, TapeIndex['marks'], number, boolean]>([
  ['apply before any fault', [cut, rest], 50, true],
  ['do not apply while the run recovers from a fault', [cut, rest], 150, false],
  ['apply again at rest', [cut, rest], 200, true],
  ['do not outlast a later fault', [rest, { ...cut, event: 300 }], 350, false],
  ['do not exist in a run that never rests', [], 50, false],
])('verdicts at rest %s', (_what, marks, event, applies) => {
  expect(countsAsRested(marks, event)).toBe(applies);
});

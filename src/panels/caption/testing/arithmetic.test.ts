import { expect, test } from 'vitest';
import { claimsOf } from './arithmetic.ts';

test.each([
  ['in flight = 8 ≤ window 6', [false]],
  ['window 2 / 2 = 2 segments; bytes 2 × 1448 = 2896', [false, true]],
  ['ballot = 3 > promised = 2', [true]],
  ['commitIndex = min(leaderCommit 7, last new entry 5) = 7, was 4', [false]],
  ['1 ÷ 3 = 33.3%', [true]],
  ['timeout = random(150, 300) = 212 ms', []],
])('the judge reads "%s" as %j', (line, verdicts) => {
  expect(claimsOf(line).map(({ isTrue }) => isTrue)).toEqual(verdicts);
});

// Replays what the real systems did. `npx vitest run workers/dev/conformance -u` writes docs/fidelity.md again.
import { expect, test } from 'vitest';
import { fidelityPage } from './fidelity-page.ts';
import { readFixture } from './fixtures.ts';
import { judge } from './suite.ts';
import { suites } from './suites.ts';

const results = suites.map((suite) => {
  const { system, observations } = readFixture(suite.name);
  return { suite, system, verdicts: observations.map((observation) => judge(suite, observation)) };
});

// The misses of the others are in the page, which the last test compares.
const exact = results.filter(({ suite }) => !suite.listsMisses);

test.each(exact)('every case agrees with $system, or its run warns of a known departure', ({ verdicts }) => {
  expect(verdicts).not.toEqual([]);
  expect(
    verdicts.flatMap(({ seed, differences, isUnexplained }) => (isUnexplained ? [{ seed, differences }] : [])),
  ).toEqual([]);
});

test('docs/fidelity.md has these results', async () => {
  await expect(fidelityPage(results)).toMatchFileSnapshot('../../../docs/fidelity.md');
});

// Replays what the real systems did. `npx vitest run workers/dev/conformance -u` writes docs/fidelity.md again.
import { expect, test } from 'vitest';
import { fidelityPage } from './fidelity-page.ts';
import { readFixture } from './fixtures.ts';
import { judge } from './suite.ts';
import { suites } from './suites.ts';

// The suites that list their misses simulate whole systems for minutes, so the sample leaves them to a job of their own.
const isSample = process.env['NETSPLIT_SCENARIOS'] === 'sample';
const chosen = suites.filter(({ listsMisses }) => !isSample || !listsMisses);

const results = chosen.map((suite) => {
  const { system, observations } = readFixture(suite.name);
  // That job replays every case. The sample has all listed cases, and every fourth of those that were drawn.
  const replayed = observations.filter((_each, at) => !isSample || 'countCases' in suite || at % 4 === 0);
  return { suite, system, verdicts: replayed.map((observation) => judge(suite, observation)) };
});

// The misses of the others are in the page, which the last test compares.
const exact = results.filter(({ suite }) => !suite.listsMisses);

test.each(exact)('every case agrees with $system, or its run warns of a known departure', ({ verdicts }) => {
  expect(verdicts).not.toEqual([]);
  expect(
    verdicts.flatMap(({ seed, differences, isUnexplained }) => (isUnexplained ? [{ seed, differences }] : [])),
  ).toEqual([]);
});

test.skipIf(isSample)('docs/fidelity.md has these results (needs NETSPLIT_SCENARIOS=all)', async () => {
  await expect(fidelityPage(results)).toMatchFileSnapshot('../../../docs/fidelity.md');
});

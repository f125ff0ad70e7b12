import { expect, test } from 'vitest';
import { compareWithPlainRuns } from './compare.ts';

test.each([1, 7])(
  'system %i: where zones share trials, no failure that harms in a long run is called harmless',
  (seed) => {
    const { failures, trials, quiet, dropped } = compareWithPlainRuns(seed);
    expect([trials < failures, quiet > 0, dropped]).toEqual([true, true, []]);
  },
);

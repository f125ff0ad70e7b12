import { expect, test } from 'vitest';
import { compareWithLongRun } from './compare.ts';

test.each([
  ['a cut, after which TCP waits', 8],
  ['an instance that its control plane takes out', 11],
])('availability agrees with a long run: %s', async (_title, seed) => {
  expect(await compareWithLongRun(seed)).toMatchObject([{ agrees: true, isInInterval: true }]);
});

import { expect, test } from 'vitest';
import { failedLines } from './failed.js';

test('a failed test and a file that does not load get a line each', () => {
  const assertionResults = [
    { fullName: 'adds', failureMessages: [] },
    { fullName: 'divides', failureMessages: ['expected 2\n  at sum.ts'] },
  ];
  const testResults = [
    { name: 'sum.ts', message: '', assertionResults },
    { name: 'broken.ts', message: 'no such module', assertionResults: [] },
  ];
  expect(failedLines({ testResults })).toEqual(['sum.ts: divides: expected 2', 'broken.ts: no such module']);
});

import { expect, test } from 'vitest';
import { skippedLines } from './skipped.js';

test('skipped tests are counted by reason and file', () => {
  const skipped = (fullName: string) => ({ status: 'skipped', fullName });
  const testResults = [
    { name: 'a.ts', assertionResults: [skipped('x (needs tshark) 1'), skipped('x (needs tshark) 2'), skipped('y')] },
    { name: 'b.ts', assertionResults: [{ status: 'passed', fullName: 'z (needs tshark)' }] },
  ];
  expect(skippedLines({ testResults })).toEqual([
    'Skipped, needs tshark:',
    '  2 in a.ts',
    'Skipped, no reason given:',
    '  1 in a.ts',
  ]);
});

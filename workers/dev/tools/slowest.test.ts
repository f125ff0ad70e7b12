import { expect, test } from 'vitest';
import { slowestLines } from './slowest.js';

test('the files of both runners are listed by their time, with nested browser tests added up', () => {
  const testResults = [
    { name: 'quick.ts', duration: 500 },
    { name: 'slow.ts', duration: 60_000 },
  ];
  const suite = { file: 'draw.spec.ts', specs: [{ tests: [{ results: [{ duration: 2000 }] }] }] };
  expect(slowestLines({ testResults }, { suites: [{ ...suite, suites: [suite] }] })).toEqual([
    'Slowest files:',
    '   60.0 s  slow.ts',
    '    4.0 s  e2e/draw.spec.ts',
    '    0.5 s  quick.ts',
  ]);
});

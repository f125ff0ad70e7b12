import { expect, test } from 'vitest';
import { commandsOnDisk } from '../../shared/layers/replicated-log.ts';
import { appendToLog, emptyLog } from './log.ts';

test.each([0, 5, 32, 63, 64, 69, 70, 80])('the process above reads the commands behind index %i', (after) => {
  const numbers = Array.from({ length: 70 }, (_item, at) => at + 1);
  const entries = numbers.map((data) => ({ kind: 'command', term: 1, data }) as const);
  expect(commandsOnDisk({ log: appendToLog(emptyLog, entries) }, after)).toEqual(numbers.slice(after));
});

import { expect, test } from 'vitest';
import { markedParts, withFigures } from './figures.ts';
import { goal, table } from './support/table.ts';

const document = 'Before\n<!-- bench:start -->\nold\n<!-- /bench -->\nAfter\n';

test('a marked table is replaced without its goals, and the text around it stays', () => {
  const measured = table(['work', 'goal'], [['list', goal('at most 2', true)]]);
  expect(markedParts(document)).toEqual(['start']);
  expect(withFigures(document, new Map([['start', measured]]))).toBe(
    'Before\n<!-- bench:start -->\n\n| work |\n|------|\n| list |\n\n<!-- /bench -->\nAfter\n',
  );
});

test('a marked table that was not measured is an error', () => {
  expect(() => withFigures(document, new Map())).toThrow('Nothing was measured for start');
});

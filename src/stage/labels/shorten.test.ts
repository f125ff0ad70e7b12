import { expect, test } from 'vitest';
import { shortenToFit } from './shorten.ts';

test.each([
  ['Write (number 2)', 16, 'Write (number 2)'],
  ['Write (number 2)', 12, 'Write'],
  ['a: 1, b: 2, c: 3', 12, 'a: 1, b: 2'],
  ['worker12', 5, 'w12'],
  ['1000–1200', 6, ''],
])('“%s” in %i letters is “%s”', (text, room, shown) => {
  expect(shortenToFit(text, ({ length }) => length <= room)).toBe(shown);
});

import { expect, test } from 'vitest';
import { shownIndexes } from './columns.ts';

test.each([
  [[14, 14, 13], undefined, [11, 12, 13, 14]],
  [[14, 14, 7, 7, 7], undefined, [6, 7, 13, 14]],
  [[14, 14, 7], 2, [2, 7, 13, 14]],
  [[2, 0], undefined, [1, 2, 3, 4]],
  [[9, 0], 20, [6, 7, 8, 9]],
])('logs that end at %j, with the mark %s, show %j', (ends, marked, indexes) => {
  expect(
    shownIndexes(
      ends.map((lastIndex) => ({ lastIndex })),
      marked,
      4,
    ),
  ).toEqual(indexes);
});

import { expect, test } from 'vitest';
import { lastAtMost, lastIndexWhere, partitionPoint } from './binary-search.ts';

const lists = [[], [1], [1, 1], [1, 3], [0, 1, 1, 1, 4], [0, 2, 2, 3, 3, 3, 4, 4]];

test.each(lists.map((list) => [list]))('a binary search of %j finds what a linear search finds', (list) => {
  for (let value = -1; value <= 5; value++) {
    const below = (item: number) => item < value;
    expect(partitionPoint(list, below)).toBe(list.filter(below).length);
    expect(lastIndexWhere(list, below)).toBe(list.findLastIndex(below));
    expect(lastAtMost(list, value)).toBe(list.findLastIndex((item) => item <= value));
  }
});

test('a search that begins at an index never answers an earlier one', () => {
  expect(partitionPoint([1, 2, 3, 4], (item) => item < 2, 3)).toBe(3);
  expect(partitionPoint([1, 2, 3, 4], (item) => item < 4, 1)).toBe(3);
});

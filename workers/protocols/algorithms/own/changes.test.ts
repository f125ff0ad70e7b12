import { expect, test } from 'vitest';
import { changesOf, describeChanges } from './changes.ts';

test('a short value is shown whole, before and after', () => {
  expect(changesOf({ seen: [1], term: 1 }, { seen: [1, 2], term: 1 })).toEqual([
    { field: 'seen', was: '[1]', now: '[1,2]' },
  ]);
});

test('a long list that grows is shown from just before its new item', () => {
  const seen = Array.from({ length: 50 }, (_item, at) => 100 + at);
  expect(changesOf({ seen }, { seen: [...seen, 7] })).toEqual([
    { field: 'seen', was: '…,145,146,147,148,149]', now: '…,145,146,147,148,149,7]' },
  ]);
});

test('a caption names the innermost values that have changed, without the quotation marks of JSON', () => {
  const before = { distance: { x: 4, y: 0 }, heard: {}, path: ['a'], gone: 1 };
  const after = { distance: { x: 6, y: 0 }, heard: { z: { x: 5 } }, path: ['a', 'b'] };
  expect(describeChanges(before, after)).toBe(
    'distance.x: 4 → 6; heard.z: – → {x: 5}; path: [a] → [a, b]; gone: 1 → –',
  );
  expect(describeChanges(1, 2)).toBe('state: 1 → 2');
});

test('a caption shows that it leaves changes out', () => {
  expect(describeChanges({}, { a: 1, b: 1, c: 1, d: 1, e: 1 })).toMatch(/d: – → 1; …$/);
});

test('of a long list that has only grown, a caption names the new items', () => {
  const seen = Array.from({ length: 50 }, (_, at) => 2 * at);
  expect(describeChanges({ seen }, { seen: [...seen.toSpliced(4, 0, 7), 99] })).toBe('seen: + [7, 99]');
  expect(describeChanges({ seen }, { seen: seen.with(4, 7) })).toContain('→');
});

import { expect, test } from 'vitest';
import { changesOf } from './changes.ts';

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

import { expect, test } from 'vitest';
import { changedBy, leavesOf } from './leaves.ts';

const message = { kind: 'AppendEntries', term: 2, entries: [{ term: 1, data: { key: 'x' } }], last: true, none: null };

test('every value of a message can be written anew, but not what kind it is', () => {
  expect(leavesOf(message)).toEqual([
    { path: 'term', value: '2' },
    { path: 'entries[0].term', value: '1' },
    { path: 'entries[0].data.key', value: 'x' },
    { path: 'last', value: 'true' },
  ]);
});

test('what was typed has the type of what stood there; what cannot have it stays as it was typed', () => {
  const typed = { term: '7', 'entries[0].data.key': '12', last: 'false' };
  expect(changedBy(message, typed)).toEqual({
    ...message,
    term: 7,
    last: false,
    entries: [{ term: 1, data: { key: '12' } }],
  });
  expect(changedBy(message, { term: 'seven' })).toEqual({ ...message, term: 'seven' });
});

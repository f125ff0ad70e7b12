import { expect, test } from 'vitest';
import { layOutStrip } from './strip.ts';

const logOf = (length: number, committed: number) =>
  layOutStrip({ length, committed, terms: Array<number>(Math.min(8, length)).fill(1) });

test('a leader that is cut off shows its folded entries as committed only up to its commit index', () => {
  const folded = logOf(29, 5).filter(({ term }) => term === null);
  expect(folded.map(({ text, isCommitted }) => [text, isCommitted])).toEqual([
    ['1–5', true],
    ['6–25', false],
  ]);
});

test('every entry is shown once, and as committed exactly if it is', () => {
  for (let length = 0; length <= 20; length++) {
    for (let committed = 0; committed <= length; committed++) {
      const shown = logOf(length, committed).flatMap(({ first, last, isCommitted }) =>
        Array<boolean>(last - first + 1).fill(isCommitted),
      );
      expect(shown).toEqual(Array.from({ length }, (_entry, at) => at < committed));
    }
  }
});

test('a snapshot is a range of its own, apart from the entries that are only folded', () => {
  const parts = layOutStrip({ length: 59, committed: 59, terms: [1, 1, 1, 1, 1, 1], snapshot: { index: 40, term: 1 } });
  expect(parts.filter(({ term }) => term === null).map(({ text }) => text)).toEqual(['1–40', '41–55']);
});

test('a single entry before the cells is a cell too, and no range', () => {
  expect(logOf(7, 7).map(({ text }) => text)).toEqual(Array<string>(7).fill('1'));
  const parts = layOutStrip({ length: 45, committed: 45, terms: [1, 2, 2, 2, 2], snapshot: { index: 40, term: 1 } });
  expect(parts.map(({ text }) => text)).toEqual(['1–40', '1', '2', '2', '2', '2']);
});

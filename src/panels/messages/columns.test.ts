import { expect, test } from 'vitest';
import type { MessageRow } from '../../../workers/core/model/presentation/messages.ts';
import { chooseColumns, slotAt } from './columns.ts';

const row: MessageRow = {
  origin: 'shop',
  topic: '',
  holder: 'bank',
  role: 'receives',
  ranges: [
    { from: 1, to: 499, cell: { state: 'done' } },
    { from: 500, to: 502, cell: { state: 'lost' } },
    { from: 503, to: 5000, cell: { state: 'done' } },
  ],
};

test('the marked message, an old gap and the newest message have columns of their own', () => {
  expect(chooseColumns([row], [3], 6).map(({ from }) => from)).toEqual([1, 3, 4, 500, 503, 5000]);
});

test('a column of various messages claims no state, and counts its losses', () => {
  expect(slotAt(row, { from: 1, to: 501 })).toMatchObject({ cell: { state: 'folded' }, counts: { lost: 2 } });
});

test('a gap keeps its column when another row has folded those messages', () => {
  const sender: MessageRow = { ...row, role: 'sends', ranges: [{ from: 1, to: 5000, cell: { state: 'folded' } }] };
  expect(chooseColumns([sender, row], [], 4)).toContainEqual({ from: 500, to: 502 });
});

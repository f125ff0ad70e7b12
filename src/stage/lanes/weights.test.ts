import { expect, test } from 'vitest';
import { blocksOf } from './weights.ts';

test('a whole weight is that many blocks', () => {
  expect([6, 1, 0].map((weight) => blocksOf(weight, [6, 1, 0]).length)).toEqual([6, 1, 0]);
});

test.each([[[100, 25]], [[2, 0.5]]])('the weights %j are bars in proportion', (all) => {
  expect(all.map((weight) => blocksOf(weight, all))).toEqual([[{ x: 0, width: 30 }], [{ x: 0, width: 7.5 }]]);
});

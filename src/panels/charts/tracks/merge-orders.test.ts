import { expect, test } from 'vitest';
import { mergeOrders } from './merge-orders.ts';

test('a figure that only the second run has keeps its place among the rows that explain it', () => {
  const first = ['lost', 'counted from', 'messages'];
  const second = ['lost', 'time', 'counted from', 'detection', 'flooding', 'messages', 'bytes'];
  expect(mergeOrders([first, second])).toEqual(second);
  expect(mergeOrders([second, first])).toEqual(second);
});

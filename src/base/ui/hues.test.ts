import { expect, test } from 'vitest';
import { huesOf } from './hues.ts';

test('a partition has one hue on the stage and in a chart that leaves other partitions out', () => {
  expect(huesOf(['orders-1', 'orders-2']).get('orders-2')).toBe(huesOf(['P0', 'P1', 'P2']).get('P2'));
});

test('up to four names get different hues, and more get none', () => {
  expect(new Set(huesOf(['a1', 'b1', 'stock', 'mail']).values()).size).toBe(4);
  expect(huesOf(['a', 'b', 'c', 'd', 'e']).size).toBe(0);
});

import { expect, test } from 'vitest';
import { formatReliability, formatShare } from './share.ts';

test.each([
  [0, '0%'],
  [1 / 3000, '0.03%'],
  [2 / 3, '67%'],
  [1062 / 1063, '99.9%'],
  [0.9997, '99.97%'],
  [0.1 + 0.2 + 0.7 - 1e-12, '100%'],
])('a share of %f is %s', (share, text) => {
  expect(formatShare(share)).toBe(text);
});

test('reliability is rounded down, but not to 0%', () => {
  expect([0.9899, 1 / 3000, 0.29].map((share) => formatReliability(share))).toEqual(['98.9%', '0.03%', '29%']);
});

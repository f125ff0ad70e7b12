import { expect, test } from 'vitest';
import { delayTerms, expectedShare } from './formulas.ts';

const delay = { to: 'B', bytes: 25_000, packets: 5, packetBytes: 5000, links: 3, bandwidth: 10e6 };
const times = { queueing: 0, transmission: 28e6, propagation: 30e6 };

test('the terms are sizes and distances where the links are alike', () => {
  expect(delayTerms({ ...delay, ...times })).toEqual({
    queueing: null,
    transmission: '(25 kB + 2 × 5 kB) × 8 b/B ÷ 10 Mb/s',
    propagation: '3 × 2,000 km ÷ 200 km/ms',
    sum: '58 ms',
  });
});

test('the terms are times where the links differ', () => {
  const terms = delayTerms({ ...delay, ...times, bandwidth: null, queueing: 2e6 });
  expect(terms).toEqual({ queueing: '2 ms', transmission: '28 ms', propagation: '30 ms', sum: '60 ms' });
});

test.each([
  [0.2, 1, '1 − 0.2 = 80%'],
  [0.2, 3, '1 − 0.2³ = 99.2%'],
  [0.05, 12, '1 − 0.05¹² ≥ 99.9%'],
])('at a loss of %f, %i attempts deliver %s', (loss, attempts, sum) => {
  expect(expectedShare(loss, attempts)).toBe(sum);
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasAmbiguousComma, readBareNumber, readQuantity, splitNumbers } from './quantity.ts';

test.each([
  ['1,5 ms', 'duration', 1_500_000],
  ['0,125s', 'duration', 125_000_000],
  ['1,234.5 ms', 'duration', 1_234_500_000],
  ['１。５　ｍｓ', 'duration', 1_500_000],
  ['−2 s', 'duration', -2_000_000_000],
  ['１２，５％', 'share', 0.125],
  ['1 MB/s', 'bandwidth', 8_000_000],
  ['1 Mb/s', 'bandwidth', 1_000_000],
  ['1 mbps', 'bandwidth', 1_000_000],
  ['10kbit', 'bandwidth', 10_000],
  ['1,000,000 bit/s', 'bandwidth', 1_000_000],
  ['1,046 B', 'bytes', 1046],
  ['8 kbit', 'bytes', 1000],
] as const)('%s is read as a %s', (text, quantity, value) => {
  expect(readQuantity(text, quantity)).toBe(value);
});

test.each([
  ['1,500 ms', 'duration'],
  ['1 500 ms', 'duration'],
  ['1.500,5 ms', 'duration'],
  ['1,5,5 ms', 'duration'],
  ['10² ms', 'duration'],
  ['ms', 'duration'],
  ['10 MB', 'bandwidth'],
  ['64 kb', 'bytes'],
] as const)('%s is no %s', (text, quantity) => {
  expect(readQuantity(text, quantity)).toBeNull();
});

test('a decimal comma means what a point means, or the number is refused as ambiguous', () => {
  const property = fc.property(fc.nat(2000), fc.stringMatching(/^\d{1,4}$/), (whole, decimals) => {
    const text = `${whole},${decimals}`;
    expect(readBareNumber(text)).toBe(hasAmbiguousComma(text) ? null : Number(`${whole}.${decimals}`));
  });
  fc.assert(property);
});

test('where no fraction can be meant, a comma separates thousands', () => {
  expect(readBareNumber('1,500', true)).toBe(1500);
});

test('a number with a decimal comma and a unit is one item of a list', () => {
  expect([splitNumbers('1,5s'), splitNumbers('1s,5s')]).toEqual([['1,5s'], ['1s', '5s']]);
});

test.each([
  ['5,1,1', [5, 1, 1]],
  ['５，１', [5, 1]],
  ['0.5, 1', [0.5, 1]],
  ['0,5; 1', [0.5, 1]],
  ['0,5, 1', [null]],
])('the list %s is %j', (text, numbers) => {
  expect(splitNumbers(text).map((item) => readBareNumber(item))).toEqual(numbers);
});

import { expect, test } from 'vitest';
import { csvOf } from './csv.ts';

test.each(['=1+1', '+1', '-1+2', '@SUM(1,2)', '\t=1', '\r=1', ' =1', '＝1', "'=1"])(
  '%j is a text to a spreadsheet',
  (text) => {
    expect(csvOf([[text]])).toBe(`"'${text}"\r\n`);
  },
);

test('numbers stay numbers, and other texts stay as they are', () => {
  expect(
    csvOf([
      [-1.5, 0, 'a=1', "'s-Hertogenbosch"],
      ['say "a, b"', ''],
    ]),
  ).toBe('-1.5,0,"a=1","\'s-Hertogenbosch"\r\n"say ""a, b""",""\r\n');
});

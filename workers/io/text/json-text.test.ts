// JSON as other programs write it.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseJson } from './json-text.ts';
import { complaint } from '../testing/read.ts';

describe('whole numbers that a number cannot hold', () => {
  test('are what the caller makes of them; the others stay numbers', () => {
    const text =
      '{"a": [1700000000000000001, -9007199254740993, 9007199254740991, 0.30000000000000004], "1700000000000000001": "1700000000000000001"}';
    expect(parseJson(text, BigInt)).toEqual({
      a: [1700000000000000001n, -9007199254740993n, 9007199254740991, 0.30000000000000004],
      '1700000000000000001': '1700000000000000001',
    });
  });
  test('what JavaScript has written comes back as the number that it was', () => {
    expect(parseJson(JSON.stringify([2 ** 60, 1e20, 1e21]), BigInt)).toEqual([2 ** 60, 1e20, 1e21]);
  });
});

test('NaN and Infinity, as Python writes them, are numbers that no reader takes for one', () => {
  expect(parseJson('{"a": NaN, "b": [Infinity, -Infinity], "c": "NaN"}')).toEqual({
    a: Number.NaN,
    b: [Infinity, -Infinity],
    c: 'NaN',
  });
});

test('whoever reads it, the engine or our own reader, the result is the same', () => {
  fc.assert(
    fc.property(
      fc.jsonValue().map((value) => JSON.stringify(value)),
      (json) => {
        // The long number in front keeps the engine out.
        expect(parseJson(`[12345678901234567890, ${json}]`, String)).toEqual([
          '12345678901234567890',
          JSON.parse(json),
        ]);
      },
    ),
  );
});

test('a name that reaches into JavaScript is a name like any other', () => {
  const read = parseJson('{"__proto__": 12345678901234567890}', String);
  expect([Object.keys(read as object), Object.getPrototypeOf(read)]).toEqual([['__proto__'], Object.prototype]);
});

test('a backslash that stands for itself is named', () => {
  expect(complaint(() => parseJson('{"a": "C:\\Users"}'))).toBe(
    'Line 1, column 10: found "\\\\Users\\"}" inside a string, where a line break is written \\n, a tab \\t, a backslash \\\\.',
  );
});

describe('a mistake is named in one short line, however long the text is', () => {
  const long = 'x'.repeat(12_000_000);
  test.each([
    [
      'a comma too many',
      `{"a": "${long}",}`,
      'Line 1, column 12000010: found "}"; a name in double quotes is expected.',
    ],
    ['a word too long', `[${long}]`, `Line 1, column 2: found "${'x'.repeat(20)}"; a value is expected.`],
    ['no end', `["${long}`, 'Line 1, column 12000003: the JSON ends too early.'],
  ])('%s', (_, text, sentence) => expect(complaint(() => parseJson(text))).toBe(sentence));
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { JsonLines } from './json-bytes.ts';

function written(values: readonly unknown[]): string {
  const lines = new JsonLines();
  for (const value of values) lines.add(value);
  return Buffer.from(lines.bytes).toString();
}

const stringified = (values: readonly unknown[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('');

const anyJson = fc.oneof(fc.jsonValue({ stringUnit: 'binary' }), fc.jsonValue(), fc.maxSafeNat());
const edges = [...Array.from({ length: 22 }, (_item, power) => 10 ** power), 9_007_199e9, 2 ** 31, 2 ** 53];

test.each<[string, readonly unknown[]]>([
  ['any JSON', fc.sample(anyJson, { numRuns: 1000, seed: 1 })],
  ['whole numbers where a digit is added', edges.flatMap((edge) => [edge - 1, edge, edge + 1, -edge])],
  ['what is no JSON', [-0, NaN, Infinity, [undefined], { a: undefined, b: 1 }, '\ud800']],
  ['special keys', [{ b: 1, 2: 0, '"': 3 }, JSON.parse('{"__proto__":1}')]],
  ['lines that outgrow the buffer', ['a', 'b'.repeat(1 << 20), '网'.repeat(1 << 20), 'c']],
])('%s: the bytes are those of JSON.stringify', (_what, values) => {
  expect(written(values)).toBe(stringified(values));
});

test('a key at the very end of the buffer is written whole', () => {
  for (let room = 4; room < 20; room++) {
    const values = ['a'.repeat((1 << 20) - room), { ab: 1 }];
    expect(written(values).slice(-20)).toBe(stringified(values).slice(-20));
  }
});

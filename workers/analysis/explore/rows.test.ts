import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Rows } from './rows.ts';

test('rows are told apart and kept in order, as a set of their texts does it, however often the arrays grow', () => {
  const given = fc.sample(fc.array(fc.oneof(fc.nat(3), fc.nat(0x7fffffff)), { maxLength: 6 }), {
    seed: 1,
    numRuns: 20_000,
  });
  const rows = new Rows();
  const texts = new Set<string>();
  for (const row of given) {
    expect(rows.add(row)).toBe(!texts.has(row.join()));
    texts.add(row.join());
  }
  expect(rows.size).toBeGreaterThan(5000);
  expect(rows.size).toBeLessThan(given.length);
  expect(Array.from({ length: rows.size }, (_row, index) => rows.at(index).join())).toEqual([...texts]);
});

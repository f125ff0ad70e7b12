// What common writers produce comes back whole.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { MILLISECOND } from '../core/model/time.ts';
import { readTrace } from './scenarios/trace.ts';

const requests = fc.array(
  fc.record({
    time: fc.nat(10_000_000),
    key: fc
      .string({
        unit: fc.constantFrom('a', 'é', '京', '"', ',', ';', '\t', '\n', ' ', '#', "'"),
        minLength: 1,
        maxLength: 6,
      })
      .map((key) => `k${key}k`),
    work: fc.nat(5_000),
  }),
  { minLength: 1, maxLength: 8 },
);

type Writer = {
  readonly separator: string;
  readonly point: string;
  readonly lineEnd: string;
  readonly quotesAll: boolean;
};
/** Python's csv module and R, spreadsheets in English and in German, and their "Unicode Text". */
const writers: fc.Arbitrary<Writer> = fc.record({
  separator: fc.constantFrom(',', ';', '\t'),
  point: fc.constantFrom('.', ','),
  lineEnd: fc.constantFrom('\n', '\r\n'),
  quotesAll: fc.boolean(),
});

function written(rows: readonly (readonly string[])[], { separator, lineEnd, quotesAll }: Writer): string {
  const field = (text: string): string =>
    quotesAll || /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  return rows.map((row) => row.map(field).join(separator) + lineEnd).join('');
}

test('a table of requests, however it is written', () => {
  fc.assert(
    fc.property(requests, writers, (given, writer) => {
      // Four decimals: three behind a comma may as well be thousands.
      const seconds = (milliseconds: number): string => (milliseconds / 1000).toFixed(4).replace('.', writer.point);
      const rows = given.map(({ time, key, work }) => [key, seconds(time), seconds(work)]);
      const expected = given
        .map(({ time, key, work }) => ({ time: time * MILLISECOND, key, work: work * MILLISECOND }))
        .sort((a, b) => a.time - b.time);
      expect(readTrace(written([['key', 'time', 'work'], ...rows], writer))).toEqual(expected);
    }),
  );
});

// docs/limits.md names, for each limit, the constant that holds it.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const root = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');

const ROW =
  /^\| (?<limit>.+?) \| (?<value>[\d,]+)(?: (?<unit>MB|million))?[^|]*\| .+ \| `(?<name>\w+)` in `(?<file>[\w./-]+)` \|$/;
const tables = read('docs/limits.md')
  .split('\n\n')
  .filter((block) => block.startsWith('| limit |'));
const rows = tables.flatMap((table) => table.trim().split('\n').slice(2));

/** The product that stands behind a constant's name. */
function constantIn(file: string, name: string): number {
  const written = new RegExp(`const ${name}(?:: \\w+)? = ([\\d_ *]+);`).exec(read(file))?.[1];
  if (written === undefined) throw new Error(`${file} has no ${name} that is a number`);
  return written.split('*').reduce((product, factor) => product * Number(factor.replaceAll('_', '')), 1);
}

/** A megabyte is a million bytes where files are measured, and 2^20 where memory is. */
const units: { readonly [unit: string]: readonly number[] } = {
  MB: [1_000_000, 1024 * 1024],
  million: [1_000_000],
  '': [1],
};

test.each(rows)('%s', (row) => {
  const { value = '', unit = '', name = '', file = '' } = ROW.exec(row)?.groups ?? {};
  expect(units[unit]?.map((size) => Number(value.replaceAll(',', '')) * size)).toContain(constantIn(file, name));
});

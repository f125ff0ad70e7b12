/** Fits sentences, and tables of them, into the width of a terminal. */
import { oneLine, table, width } from './terminal.ts';

export const COLUMNS = 120;
/** Between two columns of a table. */
const GAP = 2;

/** Breaks at spaces, but not before the unit of a time, and inside a word that is longer than a line. */
export function wrap(text: string, columns: number): string[] {
  const lines = [''];
  const fits = (addition: string): boolean => width(lines.at(-1) + addition) <= columns;
  for (const word of oneLine(text).split(/ (?!m?s\b)/)) {
    if (lines.at(-1) !== '' && fits(` ${word}`)) lines.push(`${lines.pop()} `);
    else if (lines.at(-1) !== '') lines.push('');
    for (const character of word) lines.push(fits(character) ? lines.pop() + character : character);
  }
  return lines;
}

/** A cell has one or more entries. The first entries of a row begin on one line, and so do the second ones. */
export type WrappedRow = readonly (readonly string[])[];

/** Narrows the widest column until all fit. The last holds sentences, and so may stay twice as wide as the others. */
function fitColumns(rows: readonly WrappedRow[]): number[] {
  const widths = rows[0]!.map((_cell, column) => Math.max(...rows.flatMap((row) => row[column]!.map(width))));
  const room = COLUMNS - GAP * (widths.length - 1);
  while (widths.reduce((sum, each) => sum + each) > room) {
    const weights = widths.with(widths.length - 1, widths.at(-1)! / 2);
    widths[weights.indexOf(Math.max(...weights))]!--;
  }
  return widths;
}

/** Entries that belong together stay side by side. The last column runs on by itself. */
function wrapRow(row: WrappedRow, widths: readonly number[]): string[][] {
  const cells = row.map((entries, column) => entries.map((entry) => wrap(entry, widths[column]!)));
  const aligned = cells.slice(0, -1).filter(({ length }) => length > 1);
  const heightOf = (entry: number): number => Math.max(...aligned.map((cell) => cell[entry]?.length ?? 0));
  const padded = (lines: string[], entry: number) =>
    Array.from({ length: heightOf(entry) }, (_, at) => lines[at] ?? '');
  const columns = cells.map((cell) => (aligned.includes(cell) ? cell.flatMap(padded) : cell.flat()));
  const height = Math.max(...columns.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) => columns.map((lines) => lines[line] ?? ''));
}

export function wrappedTable(heading: readonly string[], rows: readonly WrappedRow[]): string {
  const all = [heading.map((title) => [title]), ...rows];
  const widths = fitColumns(all.map((row) => row.map((entries) => entries.map(oneLine))));
  const [first, ...others] = all.flatMap((row) => wrapRow(row, widths));
  return table(first!, others);
}

/** An adjacency matrix: the cost from the node of a row to the node of a column. */
import { fileError } from '../text/file-error.ts';
import { type InputError, shown } from '../text/input-error.ts';
import type { Row } from '../text/table.ts';
import { numberOf } from './attributes.ts';
import type { Graph, Note } from './graph.ts';
import { LINKS_MAX } from './limits.ts';
import { Mentions } from './mentions.ts';
import { cellReader, isNumeral, leftOutNotes, trimmed } from './rows.ts';

const INFINITE = /^(\+?∞|oo|\\infty|([a-z]+\.)?(inf|infty|infinity|max|maxsize|max_value|int_max)|无穷大?)$/i;
const NOTHING = /^([-–—.x×*/_]|--|nan?|n\/a|none|null|nil)?$/i;

/** Numbers that programs use for infinity. */
const LARGE = /^(9{2,}|10{3,}|32767|65535|1061109567|2147483647)$/;

const isEntry = (field: string): boolean => isNumeral(field) || INFINITE.test(field) || NOTHING.test(field);
export const isNoCost = (field: string): boolean =>
  isEntry(field) && (!isNumeral(field) || Number(field.normalize('NFKC')) === 0 || field === '-1' || LARGE.test(field));

/** The most rows before a matrix: a title, the number of nodes and the like. */
const ROWS_BEFORE_MAX = 6;

type Matrix = {
  readonly names: readonly string[] | null;
  /** The rows with only their entries, without names. */
  readonly rows: readonly Row[];
  /** The range of the file's rows that the matrix occupies. */
  readonly range: readonly [number, number];
};

/** A large matrix has millions of entries, and few different ones. */
function distinct(rows: readonly (readonly string[])[]): readonly string[] {
  const found = new Set<string>();
  for (const fields of rows) for (const field of fields) found.add(field);
  return [...found];
}

const entriesOf = ({ fields, line }: Row, from: number, size: number): Row => ({
  fields: fields
    .slice(from, from + size)
    .concat(Array<string>(Math.max(0, from + size - Math.max(from, fields.length))).fill('')),
  line,
});

const rise = (names: readonly string[]): boolean =>
  names.every((name, at) => at === 0 || Number(name) > Number(names[at - 1]));

/** Names above the columns, and the same beside the rows, in any order. */
function namedTwice(rows: readonly Row[], at: number): Matrix | null {
  const { fields } = rows[at]!;
  for (const names of [fields.slice(1), fields]) {
    const body = new Map(rows.slice(at + 1, at + 1 + names.length).map((row) => [row.fields[0], row]));
    if (names.length < 2 || body.size !== names.length || new Set(names).size !== names.length) continue;
    if (!names.every((name) => name !== '' && body.has(name))) continue;
    // A symmetric matrix without names starts alike. Numbers are names if they rise, and the corner is no entry.
    const isLonger = [...body.values()].every((row) => row.fields.length > fields.length);
    const isCorner = rise(names) && (fields[0] === '' ? names.length > 2 : !isEntry(fields[0]!));
    if (names.every(isEntry) && !isLonger && !(isCorner && names.every(isNumeral))) continue;
    // Three edges can look so: `1 2 3`, `2 3 4`, `3 1 5`.
    const isEmpty = (name: string, column: number): boolean => isNoCost(body.get(name)!.fields[column + 1] ?? '');
    if (fields[0] !== '' && names.length <= 3 && !names.every(isEmpty)) continue;
    const long = [...body.values()].find((row) => row.fields.length > names.length + 1);
    if (long && fields[0] !== '') continue;
    if (long) throw rowError(long, long.fields.length - 1, names.length);
    const ordered = names.map((name) => entriesOf(body.get(name)!, 1, names.length));
    return { names, rows: ordered, range: [at, at + 1 + names.length] };
  }
  return null;
}

function rowError({ line }: Row, found: number, expected: number): InputError {
  return fileError('matrix.row', { line, found, expected });
}

/** The entries of as many rows as there are columns. @param from 1 where the rows begin with names */
function squareFrom(all: readonly Row[], from: number): readonly Row[] | null {
  const width = all[0]!.fields.length - from;
  const isRow = ({ fields }: Row): boolean =>
    distinct([fields.slice(from)]).every(isEntry) && (fields.length >= 3 || width <= 3);
  const end = all.findIndex((row) => !isRow(row));
  const count = end < 0 ? all.length : end;
  // Shorter rows after the matrix are route queries.
  const size = count > width && all.slice(width, count).every(({ fields }) => fields.length < width) ? width : count;
  const body = all.slice(0, size);
  if (size < 2 || width < size || body.some((row) => trimmed(row).fields.length - from > size)) return null;
  const entries = body.map((row) => entriesOf(row, from, size));
  if (size <= 4 && !entries.every(({ fields }, row) => isNoCost(fields[row]!)) && !isSymmetric(entries)) return null;
  const short = body.find(({ fields }) => fields.length - from < size);
  if (short && size > 3) throw rowError(short, short.fields.length - from, size);
  return short ? null : entries;
}

/** A matrix with names above it, beside it, or none. */
function square(rows: readonly Row[], at: number): Matrix | null {
  const from = isEntry(rows[at]!.fields[0] ?? '') ? 0 : 1;
  const entries = squareFrom(rows.slice(at), from);
  if (!entries) return null;
  const size = entries.length;
  const above = at > 0 ? trimmed(rows[at - 1]!).fields.filter((field, column) => column > 0 || field !== '') : [];
  // Under a count of nodes and edges, three rows are three edges.
  if (size <= 3 && above.length > 1 && above.some(isNumeral) && !isSymmetric(entries)) return null;
  const hasNames = above.length === size && new Set(above).size === size;
  const beside = rows.slice(at, at + size).map(({ fields }) => fields[0]!.replace(/:$/, ''));
  if (from === 1 && new Set(beside).size < size) return null;
  const names = from === 1 ? beside : hasNames ? above : null;
  return { names, rows: entries, range: [hasNames ? at - 1 : at, at + size] };
}

/** Also requires a constant diagonal. */
function isSymmetric(rows: readonly Row[]): boolean {
  const isMirrored = ({ fields }: Row, row: number): boolean =>
    fields[row] === rows[0]!.fields[0] && fields.every((field, column) => field === rows[column]!.fields[row]);
  return rows.length > 2 && rows.every(isMirrored);
}

/**
 * Counts the costs in the lines that have about as many fields as the text has lines, and stops at the limit.
 * Reading the millions of entries of a large matrix first would take many seconds.
 * @throws InputError
 */
export function refuseDenseMatrix(text: string): void {
  const lines = text.split(/[\r\n]+/);
  let costs = 0;
  for (const line of lines) {
    const fields = line.match(/[^\s,;|"[\]{}]+/g) ?? [];
    if (Math.abs(fields.length - lines.length) > ROWS_BEFORE_MAX) continue;
    costs += fields.filter((field) => field !== '0' && isNumeral(field) && !isNoCost(field)).length;
    // Names above and beside the matrix may be numbers, and so may its diagonal.
    if (costs > 2 * LINKS_MAX + 3 * lines.length) throw fileError('graph.many-edges', { maximum: LINKS_MAX });
  }
}

/** @returns null where the rows are no matrix */
export function findMatrix(rows: readonly Row[]): Matrix | null {
  const filled = rows.map(trimmed);
  const widest = filled.reduce((most, { fields }) => Math.max(most, fields.length), 0);
  for (let at = 0; at < Math.min(ROWS_BEFORE_MAX, rows.length); at++) {
    const found = namedTwice(filled, at) ?? square(rows, at);
    if (found) return found;
    // The last rows of a list are not a matrix of their own.
    const { fields } = filled[at]!;
    if (fields.length === widest && isNumeral(fields.at(-1) ?? '') && (widest <= 3 || at > 0 || !rise(fields))) {
      return null;
    }
  }
  return null;
}

/** The numbers that mean "no link", inferred from the entries off the diagonal. */
function absentNumbers(entries: readonly string[]): readonly number[] {
  const numbers = entries.flatMap((entry) => numberOf(entry) ?? []);
  const hasMinusOne = numbers.includes(-1) && numbers.every((number) => number >= 0 || number === -1);
  if (entries.some((entry) => INFINITE.test(entry))) return [];
  if (hasMinusOne) return [-1];
  const [largest = 0, next = 0] = [...new Set(numbers)].toSorted((a, b) => b - a);
  const isLarge = LARGE.test(String(largest)) && largest > 2 * next && next > 0;
  if (numbers.includes(0)) return isLarge && /^9{3}|^\d{5}/.test(String(largest)) ? [0, largest] : [0];
  return isLarge ? [largest] : [];
}

function readCells(rows: readonly Row[]): readonly (readonly string[])[] {
  const written = distinct(rows.map(({ fields }) => fields));
  const read = cellReader(written);
  const cells = new Map(written.map((cell) => [cell, read(cell)]));
  return rows.map(({ fields }) => fields.map((field) => cells.get(field)!));
}

/** Whether one triangle is empty, as in a table of distances. */
const hasEmptyHalf = (cells: readonly (readonly string[])[]): boolean =>
  [1, -1].some((side) =>
    cells.every((fields, row) => fields.every((cell, column) => side * (row - column) <= 0 || cell === '')),
  );

/** @returns null for a symbol that means "no link" */
function weightOf(cell: string, line: number): number | null {
  const weight = numberOf(cell);
  if (weight === null && (isNumeral(cell) || !isEntry(cell))) {
    throw fileError('matrix.entry', { line, found: shown(cell) });
  }
  return weight;
}

/** @throws InputError that names the line of an invalid entry */
export function readMatrix({ names, rows, range }: Matrix, all: readonly Row[], name: string): Graph {
  const ids = names ?? rows.map((_, at) => String(at));
  const cells = readCells(rows);
  const outside = distinct(cells.map((fields, row) => fields.toSpliced(row, 1)));
  const absent = absentNumbers(outside);
  const mentions = new Mentions();
  ids.forEach((id, at) => mentions.node(id, { line: rows[at]!.line, column: 1 }));
  const isHalf = hasEmptyHalf(cells);
  for (const [row, { line }] of rows.entries()) {
    for (const [column, cell] of cells[row]!.entries()) {
      if (cell === '0' && absent.includes(0)) continue;
      const weight = weightOf(cell, line);
      if (weight === null || row === column || absent.includes(weight)) continue;
      const edge = { source: ids[row]!, target: ids[column]!, directed: true, unstated: isHalf };
      mentions.link({ ...edge, attributes: new Map([['weight', weight]]), place: { line, column: 1 } });
    }
  }
  const graph = mentions.graph(name);
  const others = all.filter(
    ({ fields }, at) => (at < range[0] || at >= range[1]) && fields.join('') !== String(ids.length),
  );
  const notes: Note[] = leftOutNotes(others);
  if (names?.every(isNumeral) && cells[0]![0] === '') notes.push({ key: 'warning.matrix-numbered', args: {} });
  if (!names) notes.push({ key: ids.length === 3 ? 'warning.matrix-or-list' : 'warning.matrix-unnamed', args: {} });
  for (const value of absent) if (value > 0) notes.push({ key: 'warning.matrix-large', args: { value } });
  if (absent[0] !== 0 && outside.some((cell) => numberOf(cell) === 0)) {
    notes.push({ key: 'warning.matrix-zero', args: {} });
  }
  const stated = { ...(graph.links.length > 0 && { cost: 'weight' }), directed: graph.oneWay > 0 };
  return { ...graph, stated, notes: [...notes, ...graph.notes] };
}

/** A table with an edge in each row: its two ends, and attributes. */
import { fileError } from '../text/file-error.ts';
import { InputError, shown } from '../text/input-error.ts';
import { tableIn, type Row } from '../text/table.ts';
import { plainName } from './attributes.ts';
import { isCostName } from './costs.ts';
import { endColumns, NESTED_START } from './detect.ts';
import { NODES_MAX, type Graph, type Note } from './graph.ts';
import { findMatrix, isNoCost, readMatrix, refuseDenseMatrix } from './matrix.ts';
import { Mentions } from './mentions.ts';
import { cellReader, graphRows, isNumeral, leftOutNotes, trimmed, type GraphRow } from './rows.ts';

type EdgeTable = {
  readonly names: readonly string[];
  readonly ends: readonly [number, number];
  readonly rows: readonly GraphRow[];
  readonly notes?: readonly Note[];
  /** The number of nodes, where the file begins with it. */
  readonly size?: number;
};

const isFilled = ({ fields }: Row): boolean =>
  fields.some((field) => field !== '') && !/^[#%](\s|$)|^```/.test(fields[0]!);
const isWhole = (field: string): boolean => /^\d+$/.test(field);
const columnIn = (rows: readonly Row[], at: number): string[] => rows.map(({ fields }) => fields[at] ?? '');
const endsIn = (rows: readonly Row[]): ReadonlySet<string> => new Set(rows.flatMap(({ fields }) => fields.slice(0, 2)));

function headerError({ fields, line }: Row): InputError {
  return fileError('edge-list.header', { line, found: shown(fields.join(',')) });
}

/** `a 1 2 7` of DIMACS, and `A -> B: 7`, as rows of two ends and a weight. */
function withoutMarks(rows: readonly GraphRow[]): readonly GraphRow[] {
  const isDimacs = rows.some(({ fields }) => /^p [a-z]+ \d+ \d+$/.test(fields.join(' ')));
  return rows.flatMap((row): GraphRow[] => {
    const [first = '', ...rest] = row.fields;
    const marked = (fields: readonly string[], type: string): GraphRow[] => [
      { ...row, fields, attributes: [['type', type]] },
    ];
    if (isDimacs && first === 'p') return [{ ...row, fields: rest.slice(1) }];
    if (isDimacs) return first === 'c' ? [] : marked(rest, first === 'a' ? 'directed' : 'undirected');
    const [, from, mark, to, weight] =
      /^([^\s<>-]+) ?(-+>|→|<-+>|--|[-–—](?= |\D))\s?([^\s:=：＝]+)(?:[ :=：＝]+([\d.-]+))?$/.exec(
        row.fields.join(' '),
      ) ?? [];
    if (from === undefined || (mark === '-' && row.fields.length > 1 && !isNumeral(rest[0]!) && rest[0] !== '-')) {
      return [row];
    }
    if (mark === '-' && first.includes('-') && (weight === undefined || isWhole(from))) return [row];
    return marked(
      [from, to!, ...(weight === undefined ? [] : [weight])],
      /^-+>|→/.test(mark!) ? 'directed' : 'undirected',
    );
  });
}

/** The number of fields that most rows have; of two such numbers, the larger. */
function usualWidth(rows: readonly Row[]): number {
  const counts = new Map<number, number>();
  for (const { fields } of rows) if (fields.length > 1) counts.set(fields.length, (counts.get(fields.length) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1] || b[0] - a[0])[0]?.[0] ?? 0;
}

/** The number of leading rows with node and edge counts, as in programming contests: `n m`, or `n` and then `m`. */
function countingRows(rows: readonly Row[], width: number): number {
  const short = rows.findIndex(({ fields }) => fields.length >= width || !fields.every(isWhole));
  if (short !== 0) return Math.max(0, short);
  const [first, ...others] = rows;
  const [nodes = 0, edges] = first!.fields.map(Number);
  const ends = [...endsIn(others)];
  const fits = ends.length <= nodes && ends.every((end) => !isWhole(end) || Number(end) <= nodes);
  return first!.fields.every(isWhole) && edges === others.length && edges > 0 && fits ? 1 : 0;
}

/** Whether a column and the next one have a value in common. */
function shareValue(rows: readonly Row[], at: number): boolean {
  const sources = new Set(columnIn(rows, at));
  return columnIn(rows, at + 1).some((end) => end !== '' && sources.has(end));
}

/** Under names that are not known, the ends are the first two columns that have a value in common. */
function withUnknownNames(header: Row, rows: readonly GraphRow[]): EdgeTable {
  const names = header.fields;
  const table = (ends: readonly [number, number]): EdgeTable => ({
    names,
    ends,
    rows,
    notes: [{ key: 'warning.edge-list-ends', args: { source: shown(names[ends[0]]), target: shown(names[ends[1]]) } }],
  });
  if (names.length === 3 && isCostName(names[2]!)) return table([0, 1]);
  const isKey = (at: number): boolean =>
    names.length > 3 && at === 0 && /^(|#|id|no\.?|index|序号|编号)$/i.test(names[0]!);
  for (let at = 0; at + 1 < names.length; at++) {
    if (!isKey(at) && shareValue(rows, at)) return table([at, at + 1]);
  }
  throw headerError(header);
}

/** `P Q 5 R 8`, `1 2,5 3,8`: a node, and its neighbours with their costs. @returns its edges; null for other rows */
function fromNeighbours(rows: readonly GraphRow[]): GraphRow[] | null {
  const lists = rows.map(({ fields, line }) => ({
    fields: fields.flatMap((field) => field.match(/[^\s,:]+/g) ?? []),
    line,
  }));
  const isList = ({ fields }: Row): boolean =>
    fields.length % 2 === 1 && fields.every((field, at) => at === 0 || at % 2 === 1 || isNumeral(field));
  const widths = new Set(lists.map(({ fields }) => fields.length));
  const isOnce = new Set(columnIn(lists, 0)).size === lists.length;
  if (widths.size < 2 || Math.max(...widths) < 5 || !isOnce || !lists.every(isList)) return null;
  return lists.flatMap(({ fields: [source, ...rest], line }) =>
    rest.flatMap((target, at): GraphRow[] =>
      at % 2 === 0 ? [{ fields: [source!, target, rest[at + 1]!], line, attributes: [['type', 'directed']] }] : [],
    ),
  );
}

/** Separates the edges from other lines: titles, counts, a list of the nodes, a contest's questions. */
function partsOf(all: readonly GraphRow[], width: number) {
  const ends = endsIn(all.filter(({ fields }) => fields.length === width));
  const isEdge = ({ fields }: Row): boolean =>
    fields.length > 1 && fields.slice(2).every(isNumeral) && (fields.length > 2 || fields.some((end) => ends.has(end)));
  const isTitle = (row: Row): boolean => row.fields.length !== width && !row.fields.every(isWhole) && !isEdge(row);
  const start = all.findIndex((row) => !isTitle(row));
  const counting = all.slice(start, start + countingRows(all.slice(start), width));
  const after = all.slice(start + counting.length);
  const namesNodes =
    counting.length > 0 && !isEdge(after[0]!) && after[0]!.fields.length === Number(counting[0]!.fields[0]);
  const body = after.slice(namesNodes ? 1 : 0);
  const hasNumberedEnds = [...ends].some(isNumeral);
  const isLast = ({ fields }: Row): boolean =>
    fields.length >= width ||
    (counting.length === 0 && fields.length > 1 && (hasNumberedEnds || !isNumeral(fields[1]!)));
  const end = body.findLastIndex(isLast) + 1;
  const others = [...all.slice(0, start), ...after.slice(0, namesNodes ? 1 : 0), ...body.slice(end)];
  return { counting, rows: body.slice(0, end), others };
}

/** A header row is recognised by a non-numeric weight, or by ends that no other row has. */
function isHeader({ fields, attributes = [] }: GraphRow, others: readonly Row[]): boolean {
  if (attributes.length > 0) return false;
  if (fields.length > 2) return !fields.slice(2).some(isNumeral);
  const known = endsIn(others);
  return fields.every((field) => !isNumeral(field) && !known.has(field) && field.length > 1);
}

/** An end with a bracket that it does not close, or with `=`, is a piece of a notation that was not understood. */
function assertPlainEnds(rows: readonly Row[]): void {
  const isPiece = (end: string): boolean =>
    end.includes('=') || end.split(/[([{<（]/).length !== end.split(/[)\]}>）]/).length;
  const wrong = rows.find(({ fields }) => fields.slice(0, 2).some(isPiece));
  if (wrong) throw fileError('edge-list.notation', { line: wrong.line, found: shown(wrong.fields.join(',')) });
}

/** Rows without known names of columns: two ends, and perhaps numbers. */
function tableByShape(written: readonly GraphRow[]): EdgeTable {
  const all = fromNeighbours(written.map(trimmed)) ?? withoutMarks(written.map(trimmed));
  const width = usualWidth(all);
  if (width === 0) throw all[0] ? headerError(all[0]) : fileError('graph.empty');
  const { counting, rows, others } = partsOf(all, width);
  const [first, ...rest] = rows;
  if (!first) throw headerError(all[0]!);
  const notes = leftOutNotes(others);
  const shapeError = fileError('matrix.shape', { line: first.line, columns: width, rows: rows.length });
  // A matrix with a wrong entry or a column too many is no list of edges.
  const isNearlySquare = width > 3 && Math.abs(rows.length - width) <= 2;
  if (isNearlySquare && rest.filter(({ fields }) => fields.some(isNoCost)).length >= Math.max(3, rest.length - 1)) {
    throw shapeError;
  }
  if (isHeader(first, rest)) {
    assertPlainEnds(rest);
    const table = withUnknownNames(first, rest);
    return { ...table, notes: [...notes, ...table.notes!] };
  }
  if (width > 5 || (width > 3 && !shareValue(rows, 0))) throw shapeError;
  assertPlainEnds(rows);
  const names = ['source', 'target', 'weight', 'column4', 'column5'].slice(0, Math.max(3, width));
  if (width > 3) notes.push({ key: 'warning.edge-list-wide', args: { count: width } });
  const counts = counting.flatMap(({ fields }) => fields.map(Number));
  if (!counting[0]) return { names, ends: [0, 1], rows, notes };
  const found = endsIn(rows).size;
  if (counts.length > 1 && found > Math.max(...counts)) {
    throw fileError('edge-list.counts', { line: counting[0].line, counts: counts.join(' '), found });
  }
  notes.push({
    key: 'warning.edge-list-counts',
    args: { line: counting[0].line, counts: counts.join(' '), edges: rows.length },
  });
  return { names, ends: [0, 1], rows, notes, size: counts[0]! };
}

/** The nodes of a file that counts them, from 0 or from 1: some may have no edge. */
function numberedNodes({ rows, size = 0 }: EdgeTable): readonly string[] {
  const ends = [...endsIn(rows)];
  const first = ends.includes('0') ? 0 : 1;
  if (size === rows.length && size > ends.length) return [];
  if (!ends.every((end) => String(Number(end)) === end && isWhole(end) && Number(end) < first + size)) return [];
  if (size > NODES_MAX) throw fileError('graph.too-many-nodes', { count: size, maximum: NODES_MAX });
  return Array.from({ length: size }, (_, at) => String(first + at));
}

function readEdges(table: EdgeTable, name: string): Graph {
  const { names, ends, rows, notes = [], size } = table;
  const columns = names.flatMap((column, at) =>
    ends.includes(at) || column === '' ? [] : [{ column, at, read: cellReader(columnIn(rows, at)) }],
  );
  const mentions = new Mentions();
  for (const id of numberedNodes(table)) mentions.node(id, { line: 1, column: 1 });
  for (const { fields, line, attributes: more = [] } of rows) {
    const [source = '', target = ''] = ends.map((at) => fields[at] ?? '');
    if (source === '' || target === '') throw fileError('edge-list.end', { line, found: shown(fields.join(',')) });
    if (fields.slice(names.length).some((field) => field !== '')) {
      throw new InputError('trace.fields', { line, found: fields.length, expected: names.length });
    }
    const own = columns.flatMap(({ column, at, read }) => (fields[at] ? [[column, read(fields[at])] as const] : []));
    const attributes = new Map([...own, ...more]);
    const type = [...attributes].find(([column]) => plainName(column) === 'type')?.[1].toLowerCase();
    // A row and its opposite are the two directions of one link, whatever the other rows are.
    const direction = { directed: type !== 'undirected', unstated: type !== 'directed' && type !== 'undirected' };
    mentions.link({ source, target, ...direction, attributes, place: { line, column: 1 } });
  }
  const graph = mentions.graph(name);
  const stated = size !== undefined && names.length === 3 && rows[0]!.fields.length === 3 ? { cost: 'weight' } : {};
  return { ...graph, stated, notes: [...notes, ...graph.notes] };
}

/**
 * A list of edges or an adjacency matrix: only the shape tells which.
 * @throws InputError that names the line
 */
export function readGraphTable(text: string, name: string): Graph {
  refuseDenseMatrix(text);
  const rows = graphRows(text);
  // Nodes may be called u and v, or start and end: then a number follows them, or they recur in other rows.
  const isNames = (fields: readonly string[]): boolean =>
    endColumns(fields) !== null &&
    (fields.length > 2
      ? !fields.slice(2).every(isNumeral)
      : !rows.some((row) => row.fields.join() !== fields.join() && row.fields.some((end) => fields.includes(end))));
  const spaced = rows.slice(0, 3).findIndex(({ fields }) => isNames(fields));
  const [header, ...body] = tableIn(text, isNames) ?? (spaced < 0 ? [] : rows.slice(spaced));
  const matrix = findMatrix(rows);
  // `u v w` above three rows of three numbers is the header of a list.
  const isList =
    header && (!matrix?.names || (matrix.names.length <= 3 && body[0]?.fields.length === matrix.names.length));
  if (matrix && !isList) return readMatrix(matrix, rows, name);
  if (!header) {
    const graph = readEdges(tableByShape(rows), name);
    // In a program, a tuple is as often an arc as an edge, so the choice is stated, and the user is told.
    return NESTED_START.test(text.slice(0, 10_000))
      ? { ...graph, stated: { ...graph.stated, directed: false } }
      : graph;
  }
  const names = header.fields;
  const edges = body.filter((row) => isFilled(row) && row.fields.join() !== names.join());
  return readEdges({ names, ends: endColumns(names)!, rows: edges }, name);
}

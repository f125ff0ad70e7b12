/** A table with an edge in each row: its two ends, and attributes. */
import { InputError, shown } from '../text/input-error.ts';
import { hasDecimalComma, isAmbiguous, plainCharacters, withPoint } from '../text/numeral.ts';
import { tableIn, type Row } from '../text/table.ts';
import { numberOf, plainName } from './attributes.ts';
import { endColumns } from './detect.ts';
import type { Graph } from './graph.ts';
import { Mentions } from './mentions.ts';

const isFilled = ({ fields }: Row): boolean => fields.some((field) => field !== '') && !/^[#%](\s|$)/.test(fields[0]!);

/**
 * Rows without names of columns: two ends, and perhaps a weight. A first row of unknown names is no edge, and shows by
 * a weight that is no number, or by ends that no other row has.
 */
function withHeader(text: string): readonly Row[] {
  const rows = text
    .split(/\r\n?|\n/)
    .map((row, at) => ({ fields: row.trim().split(/[,;|\t]/.test(row) ? /[,;|\t]/ : / +/), line: at + 1 }))
    .map(({ fields, line }) => ({ fields: fields.map((field) => field.trim().replace(/^"(.*)"$/, '$1')), line }))
    .filter((row) => isFilled(row) && !/^[#%]/.test(row.fields[0]!));
  const [first = { fields: [], line: 1 }, ...others] = rows;
  const [source, target, weight, ...more] = first.fields;
  const recurs = others.some(({ fields }) => fields.slice(0, 2).some((end) => end === source || end === target));
  const isEdge = weight === undefined ? recurs : numberOf(weight) !== null && more.length === 0;
  if (!isEdge) throw new InputError('edge-list.header', { line: first.line, found: shown(first.fields.join(',')) });
  return [{ fields: ['source', 'target', 'weight'], line: 0 }, ...rows];
}

/** Numbers with a decimal comma get a point. `1,234` stays a text unless another number tells what the comma is. */
function cellReader(rows: readonly Row[], at: number): (cell: string) => string {
  const decimalComma = rows.some(({ fields }) => hasDecimalComma(plainCharacters(fields[at] ?? '')));
  return (cell) => {
    const plain = plainCharacters(cell);
    const number = !decimalComma && isAmbiguous(plain) ? cell : withPoint(plain, decimalComma);
    return numberOf(number) === null ? cell : number;
  };
}

/** @throws InputError that names the line */
export function readEdgeList(text: string, name: string): Graph {
  const [header, ...all] = tableIn(text, (fields) => endColumns(fields) !== null) ?? withHeader(text);
  const names = header!.fields;
  const ends = endColumns(names)!;
  const rows = all.filter((row) => isFilled(row) && row.fields.join() !== names.join());
  const columns = names.flatMap((column, at) =>
    ends.includes(at) || column === '' ? [] : [{ column, at, read: cellReader(rows, at) }],
  );
  const endsOf = ({ fields }: Row): readonly string[] => ends.map((at) => fields[at] ?? '');
  const pairs = new Set(rows.map((row) => endsOf(row).join('\n')));
  // A list that has every edge in both directions means one link by each two.
  const isSymmetric = rows.every((row) => pairs.has(endsOf(row).toReversed().join('\n')));
  const type = names.findIndex((column) => plainName(column) === 'type');
  const mentions = new Mentions();
  for (const row of rows) {
    const { fields, line } = row;
    const [source = '', target = ''] = endsOf(row);
    if (source === '' || target === '') throw new InputError('edge-list.end', { line, found: shown(fields.join(',')) });
    if (fields.slice(names.length).some((field) => field !== '')) {
      throw new InputError('trace.fields', { line, found: fields.length, expected: names.length });
    }
    mentions.link({
      source,
      target,
      directed: isSymmetric || /^directed$/i.test(fields[type] ?? ''),
      attributes: new Map(columns.flatMap(({ column, at, read }) => (fields[at] ? [[column, read(fields[at])]] : []))),
      place: { line, column: 1 },
    });
  }
  return mentions.graph(name);
}

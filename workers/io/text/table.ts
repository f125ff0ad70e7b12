/** Tables as text: CSV (RFC 4180), with whatever separates their fields. */
import Papa from 'papaparse';
import { fileError } from './file-error.ts';

/** Fields without spaces around them, and the line of the text in which they begin, from 1. */
export type Row = { readonly fields: readonly string[]; readonly line: number };

/** The most rows before the header, such as titles and details of an export. */
const HEADER_ROWS = 50;

const separators = ['\t', ';', '|', ','] as const;

/** @param rowsMax 0: all */
function rowsOf(text: string, separator: string, rowsMax: number): readonly Row[] {
  const { data, errors } = Papa.parse(text, { delimiter: separator, newline: '\n', preview: rowsMax });
  let line = 1;
  const rows = data.map((fields) => {
    const row = { fields: fields.map((field) => field.trim()), line };
    for (const field of fields) line += field.split('\n').length - 1;
    line += 1;
    return row;
  });
  const broken = rowsMax === 0 ? errors.find(({ type }) => type === 'Quotes') : undefined;
  if (broken) throw fileError('table.quote', { line: rows[broken.row ?? 0]?.line ?? 1 });
  return rows;
}

/**
 * The rows of a table from its header on: the separator is the one that splits the header into the most names.
 * @param isHeader whether these fields are the names of the columns
 * @returns null where there is no header
 * @throws InputError where quotation marks do not close
 */
export function tableIn(text: string, isHeader: (fields: readonly string[]) => boolean): readonly Row[] | null {
  const plain = text.replace(/\r\n?/g, '\n');
  let best: { readonly separator: string; readonly at: number; readonly width: number } | null = null;
  for (const separator of separators) {
    const rows = rowsOf(plain, separator, HEADER_ROWS);
    const at = rows.findIndex(({ fields }) => isHeader(fields));
    const width = rows[at]?.fields.length ?? 0;
    if (width > (best?.width ?? 0)) best = { separator, at, width };
  }
  return best === null ? null : rowsOf(plain, best.separator, 0).slice(best.at);
}

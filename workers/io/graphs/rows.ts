/** The rows of a graph that is written as a table without known names of columns, or as nested brackets. */
import Papa from 'papaparse';
import { hasDecimalComma, isAmbiguous, plainCharacters, withPoint } from '../text/numeral.ts';
import type { Row } from '../text/table.ts';
import type { Note } from './graph.ts';
import { numberOf } from './attributes.ts';
import { placesIn } from '../text/decode.ts';
import { fileError } from '../text/file-error.ts';
import { NESTED_START } from './detect.ts';
import { LINKS_MAX } from './limits.ts';

/** `attributes` are those that NetworkX writes after an edge: `{'weight': 5}`. */
export type GraphRow = Row & { readonly attributes?: readonly (readonly [string, string])[] };

/** Room for both directions of every link, and for the nodes. A longer table is refused before its fields are read. */
const ROWS_MAX = 100_000;

function unquoted(text: string): string {
  const plain = text.trim();
  return plain.length > 1 ? plain.replace(/^(["'])(.*)\1$/, '$2') : plain;
}

/** A comment fills its line, or follows a space. */
const REMARK = /^\s*(?:[#%](?![A-Z]+[!?/]|[,;\t])|\/\/).*|\s(?:#\s|\/\/).*/;

/** The rule under a Markdown table's header, or a spreadsheet's empty row. */
const RULE = /^[\s,;"]*$|^[\s|:+=-]*(?:---|===)[\s|:+=-]*$|^sep=.$|^```/;

function wordsIn(line: string): string[] {
  return (line.match(/"[^"]*"|\S+/g) ?? []).map(unquoted);
}

function fieldsIn(line: string, separator: string | undefined): string[] {
  if (separator === undefined || !line.includes(separator)) return wordsIn(line);
  const inner = separator === '|' ? line.replace(/^\s*\|(.*)\|\s*$/, '$1') : line;
  const [fields = []] = Papa.parse(inner, { delimiter: separator, newline: '\n', preview: 1 }).data;
  return fields.map((field) => unquoted(separator === '\t' ? field.replace(/,\s*$/, '') : field));
}

/** The innermost brackets of a list of lists, as programs write them. */
function nestedRows(text: string, start: number): GraphRow[] {
  const placeOf = placesIn(text);
  const blanked = text
    .replace(/(?:#|\/\/).*/g, (remark) => ' '.repeat(remark.length))
    .replace(/float\(.inf.\)/gi, (call) => 'inf'.padEnd(call.length));
  const rows: GraphRow[] = [];
  let [depth, from] = [0, -1];
  for (const { 0: bracket, index } of blanked.slice(start).matchAll(/[[\](){}]/g)) {
    const opens = '[({'.includes(bracket);
    depth += opens ? 1 : -1;
    if (!opens && from >= 0) {
      const inner = blanked.slice(from, start + index).replace(/,\s*$/, '');
      rows.push({ fields: inner.includes(',') ? inner.split(',').map(unquoted) : wordsIn(inner), ...placeOf(from) });
    }
    from = opens ? start + index + 1 : -1;
    if (depth === 0) break;
  }
  return rows;
}

/** The separator is the one that most lines have, or else spaces. */
export function graphRows(text: string): readonly GraphRow[] {
  const nested = NESTED_START.exec(text.slice(0, 10_000));
  if (nested) return nestedRows(text, nested[0].length);
  const lines = text.split(/\r\n?|\n/).flatMap((written, at) => {
    const whole = written.replace(REMARK, '');
    const brace = whole.trimEnd().endsWith('}') ? whole.indexOf('{') : -1;
    const [line, braced] = brace > 0 ? [whole.slice(0, brace), whole.slice(brace)] : [whole, ''];
    return RULE.test(line) ? [] : [{ line, braced, number: at + 1 }];
  });
  if (lines.length > ROWS_MAX) throw fileError('graph.many-edges', { maximum: LINKS_MAX });
  const separator = ['\t', ';', '|', ',', '，'].find(
    (mark) => 2 * lines.filter(({ line }) => line.trim().slice(0, -1).includes(mark)).length >= lines.length,
  );
  return lines.map(({ line, braced, number }) => ({
    fields: fieldsIn(line, separator),
    line: number,
    attributes: [...braced.matchAll(/['"]([^'"]+)['"]\s*:\s*(?:np\.\w+\()?('[^']*'|"[^"]*"|[^,})]+)/g)].map(
      ([, name, value]) => [name!, unquoted(value!)] as const,
    ),
  }));
}

/** Without the empty fields at its end. */
export function trimmed<Some extends Row>(row: Some): Some {
  return { ...row, fields: row.fields.slice(0, row.fields.findLastIndex((field) => field !== '') + 1) };
}

/** Converts decimal commas to points. `1,234` stays text unless another number shows what the comma means. */
export function cellReader(cells: readonly string[]): (cell: string) => string {
  const decimalComma = cells.some((cell) => hasDecimalComma(plainCharacters(cell)));
  return (cell) => {
    const plain = plainCharacters(cell).replace(/^−/, '-');
    const number = !decimalComma && isAmbiguous(plain) ? cell : withPoint(plain, decimalComma);
    return numberOf(number) === null ? cell : number;
  };
}

export const isNumeral = (field: string): boolean =>
  numberOf(field) !== null || /^[-−]?\d[\d.,]*( \d{3}[\d.,]*)*$/.test(plainCharacters(field));

export function leftOutNotes(rows: readonly Row[]): Note[] {
  const [first] = rows;
  return first ? [{ key: 'warning.graph-lines', args: { count: rows.length, line: first.line } }] : [];
}

/** Writes a result as plain text or as Markdown. Both take text of unknown origin. */
import { markdownText, tableFormats } from '../../core/util/table-text.ts';
import { shown } from '../../io/text/input-error.ts';
import { CommandError, oneLine, table } from './terminal.ts';
import { COLUMNS, wrap, wrappedTable } from './wrap.ts';

export type FormatOptions = { readonly format?: string; readonly json?: true };

const indented = (text: string, depth: number): string => `${'  '.repeat(depth)}${oneLine(text).trimEnd()}\n`;

/** At the start of a line, further signs begin a heading, a quote or a list. */
const escaped = (text: string): string =>
  markdownText(text)
    .trim()
    .replace(/^[#>+-]|(?<=^\d+)[.)]/, '\\$&');

const plain = {
  line: (text: string) => indented(text, 0),
  item: indented,
  code: (lines: readonly string[], _language: string, depth: number) =>
    lines.map((line) => indented(line, depth)).join(''),
  table: (heading: readonly string[], rows: readonly (readonly string[])[]) => table(heading, rows),
  wrappedTable,
  /** A table of sentences is too wide for a terminal. There, a row's first two cells have the others below. */
  sentenceTable: (heading: readonly string[], rows: readonly (readonly string[])[]) =>
    rows
      .flatMap(([kind, subject, ...sentences]) => [
        indented(`${kind}: ${subject}`, 0),
        ...sentences.map((sentence, at) => indented(`${heading[at + 2]}: ${sentence}`, 1)),
      ])
      .join(''),
};

export type Layout = typeof plain;

function wrapped(text: string, depth: number): string {
  return wrap(text, COLUMNS - 2 * depth)
    .map((line) => indented(line, depth))
    .join('');
}

/** Plain text whose sentences fit a terminal. */
export const narrow: Layout = { ...plain, line: (text) => wrapped(text, 0), item: wrapped };

const markdown: Layout = {
  line: (text) => `${escaped(text)}\n\n`,
  item: (text, depth) => indented(`- ${escaped(text)}`, depth),
  code(lines, language, depth) {
    const fence = (lines.join().match(/`+/g) ?? []).reduce((a, b) => (a.length > b.length ? a : `${b}\``), '```');
    return plain.code([fence + language, ...lines, fence], language, depth);
  },
  table: (heading, rows) => tableFormats.markdown.write([heading, ...rows]),
  wrappedTable: (heading, rows) =>
    markdown.table(
      heading,
      rows.map((row) => row.map((entries) => entries.map((entry) => entry || '–').join('; '))),
    ),
  sentenceTable: (heading, rows) => markdown.table(heading, rows),
};

export function readLayout({ format, json }: FormatOptions, usual = plain): Layout {
  if (format === undefined) return usual;
  if (json) throw new CommandError('--format does not go with --json');
  if (format === 'markdown') return markdown;
  throw new CommandError('--format is {text}; markdown is expected', { text: shown(format) });
}

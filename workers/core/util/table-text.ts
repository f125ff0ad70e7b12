/** The cells of a table to export as Markdown, CSV or LaTeX. The first row is the header. */
import { csvOf } from './csv.ts';

type Rows = readonly (readonly string[])[];

/** Neither Markdown nor LaTeX has a line break or a control character in a cell. */
const oneLine = (cell: string): string => cell.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]+/gu, ' ');

function markdown([heading = [], ...rows]: Rows): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => oneLine(cell).replace(/[\\|*_`<[&~$]/g, '\\$&')).join(' | ')} |\n`;
  return [heading, heading.map(() => '---'), ...rows].map(line).join('');
}

const latexSigns = new Map([
  ['\\', String.raw`\textbackslash{}`],
  ['~', String.raw`\textasciitilde{}`],
  ['^', String.raw`\textasciicircum{}`],
  ['|', String.raw`\textbar{}`],
  ['<', '$<$'],
  ['>', '$>$'],
  ['∞', String.raw`$\infty$`],
  ['′', "$'$"],
]);

function latex([heading = [], ...rows]: Rows): string {
  const line = (cells: readonly string[]): string =>
    `${cells.map((cell) => oneLine(cell).replace(/[\\~^|<>∞′&%$#_{}]/g, (sign) => latexSigns.get(sign) ?? `\\${sign}`)).join(' & ')} \\\\\n`;
  const body = `\\hline\n${line(heading)}\\hline\n${rows.map(line).join('')}\\hline\n`;
  return `\\begin{tabular}{${'l'.repeat(heading.length)}}\n${body}\\end{tabular}\n`;
}

export const tableFormats = {
  markdown: { name: 'Markdown', write: markdown },
  csv: { name: 'CSV', write: csvOf },
  latex: { name: 'LaTeX', write: latex },
} as const;

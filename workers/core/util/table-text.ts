/** The cells of a table to export as Markdown, CSV or LaTeX. The first row is the header. */
import { csvOf } from './csv.ts';

type Rows = readonly (readonly string[])[];

/** Neither Markdown nor LaTeX allows a line break or a control character in a cell. */
const oneLine = (cell: string): string => cell.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]+/gu, ' ');

/** GitHub and GitLab turn `@name` and `#12` into mentions and links even after a backslash, but not in a code span. */
const MARKUP = /((?:@[\p{L}\w/-]+|#\d+|\bGH-\d+)+)|[\\|*_`<[&~$]/giu;

export const markdownText = (cell: string): string =>
  oneLine(cell).replace(MARKUP, (sign, reference?: string) => (reference ? `\`${reference}\`` : `\\${sign}`));

function markdown([heading = [], ...rows]: Rows): string {
  const line = (cells: readonly string[]): string => `| ${cells.map(markdownText).join(' | ')} |\n`;
  return [heading, heading.map(() => '---'), ...rows].map(line).join('');
}

const latexSigns = new Map([
  ['\\', String.raw`\textbackslash{}`],
  ['~', String.raw`\textasciitilde{}`],
  ['^', String.raw`\textasciicircum{}`],
  ['|', String.raw`\textbar{}`],
  ['<', '$<$'],
  ['>', '$>$'],
  ['→', String.raw`$\rightarrow$`],
  ['∞', String.raw`$\infty$`],
  ['′', "$'$"],
]);

/** At the start of a row, `[` and `*` would be arguments of the `\\` before them. */
const latexText = (cell: string): string =>
  oneLine(cell)
    .replace(/[\\~^|<>→∞′&%$#_{}]/g, (sign) => latexSigns.get(sign) ?? `\\${sign}`)
    .replace(/^(\s*)([[*])/, '$1{$2}');

function latex([heading = [], ...rows]: Rows): string {
  const line = (cells: readonly string[]): string => `${cells.map(latexText).join(' & ')} \\\\\n`;
  const body = `\\hline\n${line(heading)}\\hline\n${rows.map(line).join('')}\\hline\n`;
  return `\\begin{tabular}{${'l'.repeat(heading.length)}}\n${body}\\end{tabular}\n`;
}

export const tableFormats = {
  markdown: { name: 'Markdown', write: markdown, heading: (title: string) => `${markdownText(title)}\n\n` },
  csv: { name: 'CSV', write: csvOf, heading: (title: string) => csvOf([[title]]) },
  latex: { name: 'LaTeX', write: latex, heading: (title: string) => `${latexText(title)}\n\n` },
} as const;

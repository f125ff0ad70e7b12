/** Tables for spreadsheets (RFC 4180). */

export type CsvCell = string | number;

/**
 * What a spreadsheet computes (OWASP, "CSV Injection"). A text with apostrophes before it gets one more, so that no two
 * texts become one.
 */
const formula = /^'*(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/;

function written(cell: CsvCell): string {
  if (typeof cell === 'number') return String(cell);
  return `"${formula.test(cell) ? "'" : ''}${cell.replaceAll('"', '""')}"`;
}

/** Numbers stay numbers, and no text is a formula: an apostrophe stands before one that looks like it. */
export function csvOf(rows: readonly (readonly CsvCell[])[]): string {
  return rows.map((row) => `${row.map(written).join(',')}\r\n`).join('');
}

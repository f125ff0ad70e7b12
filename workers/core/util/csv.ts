/** Tables for spreadsheets (RFC 4180). */

export type CsvCell = string | number;

/**
 * Matches text that a spreadsheet would evaluate as a formula (OWASP, "CSV Injection"). Also matches such text if it
 * already has leading apostrophes; otherwise `=1` and `'=1` would be escaped to the same text.
 */
const formula = /^'*(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/;

function written(cell: CsvCell): string {
  if (typeof cell === 'number') return String(cell);
  return `"${formula.test(cell) ? "'" : ''}${cell.replaceAll('"', '""')}"`;
}

/** Writes rows as CSV. Numbers stay numbers, and text that looks like a formula gets a leading apostrophe. */
export function csvOf(rows: readonly (readonly CsvCell[])[]): string {
  return rows.map((row) => `${row.map(written).join(',')}\r\n`).join('');
}

/** Tables for spreadsheets (RFC 4180). */

export type CsvCell = string | number;

/**
 * Text that a spreadsheet would evaluate (OWASP, "CSV Injection"). Such text after leading apostrophes matches too, so
 * that escaping never makes two texts equal.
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

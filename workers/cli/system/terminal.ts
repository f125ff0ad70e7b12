import { filled, shown } from '../../io/text/input-error.ts';
import { nearest } from '../../io/text/nearest.ts';

/** Where a command writes. The real one is in `main.ts`, tests have their own. */
export type Terminal = {
  /** The width of standard output, where that is a terminal. */
  readonly columns?: number;
  /** Writes to standard output. Resolves when more may be written (backpressure). */
  write(text: string): void | Promise<void>;
  /** One line on standard error. */
  fail(line: string): void;
  /** Shows progress on an interactive terminal, below any `rows`. The next output replaces it. */
  progress?(text: string, rows?: readonly string[]): void;
  /** Whether the reader of standard output has closed it, as `head` does. */
  isClosed?(): boolean;
  /** From this call on, Ctrl+C aborts the signal, and leaves it to the command to end. */
  catchInterrupt?(): AbortSignal;
};

/** An error in a typed command. It needs no texts for the page: only the terminal has commands. */
export class CommandError extends Error {
  /** The lines below the message. */
  readonly details: readonly string[];

  constructor(
    sentence: string,
    args: { readonly [slot: string]: string | number | readonly string[] } = {},
    details: readonly string[] = [],
  ) {
    super(filled(sentence, args));
    this.details = details;
    this.name = 'CommandError';
  }
}

/** The error for a name that is not among the known ones. @param sentence has the slots `unknown` and `known` */
export function unknownNameError(sentence: string, unknown: string, known: readonly string[]): CommandError {
  const near = nearest(unknown, known);
  const meant = near === null ? '' : ` (did you mean ${near}?)`;
  return new CommandError(`${sentence}{meant}`, { unknown: shown(unknown), known, meant });
}

/** Control and direction characters, but for the tab and the end of a line, which is CRLF in CSV. */
// oxlint-disable-next-line no-control-regex -- these are what is looked for
const STEERING = /(?!\r\n)[\0-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;

/** Escapes terminal control characters as JSON does, so a JSON document keeps its value. */
export function printable(text: string): string {
  return text.replace(STEERING, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Text of unknown origin as one printable line. */
export const oneLine = (text: string): string => printable(text.replace(/[\t-\r\u2028\u2029]+/g, ' '));

/** The terminal that commands get: no text from a file reaches the real one unescaped. */
export function escaping(terminal: Terminal): Terminal {
  return {
    ...terminal,
    write: (text) => terminal.write(printable(text)),
    fail: (line) => terminal.fail(oneLine(line)),
  };
}

/** A text's width in a terminal: East Asian characters take two columns (UAX 11), combining marks none. */
export function width(text: string): number {
  // Nearly every text is plain, and a large network has millions of them.
  if (/^[ -~]*$/.test(text)) return text.length;
  let columns = 0;
  for (const character of text) {
    if (/\p{Mn}|\p{Me}|\p{Cf}/u.test(character)) continue;
    columns +=
      /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/u.test(
        character,
      )
        ? 2
        : 1;
  }
  return columns;
}

/** A table with a heading, columns two spaces apart. Numbers are right-aligned. */
export function table(heading: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  const lines = [heading, ...rows].map((row) => row.map((cell) => oneLine(String(cell))));
  const numeric = heading.map((_, column) => rows.length > 0 && rows.every((row) => typeof row[column] === 'number'));
  const widths = heading.map((_, column) => Math.max(...lines.map((line) => width(line[column] ?? ''))));
  return lines
    .map((line) =>
      line
        .map((cell, column) => {
          const padding = ' '.repeat(Math.max(0, (widths[column] ?? 0) - width(cell)));
          return numeric[column] ? padding + cell : cell + padding;
        })
        .join('  ')
        .trimEnd(),
    )
    .map((line) => `${line}\n`)
    .join('');
}

export const linesText = (lines: readonly string[]): string => lines.map((line) => table([line], [])).join('');

/** Marks a quoted string as a number. It is a Unicode noncharacter, so no text contains it. */
const LONG = '\uFFFF';

/** One JSON document, with all digits of its whole numbers. */
export function jsonText(value: unknown): string {
  const text = JSON.stringify(value, (_key, item: unknown) => (typeof item === 'bigint' ? `${LONG}${item}` : item), 2);
  return `${text.replace(/"\uFFFF(-?\d+)"/g, '$1')}\n`;
}

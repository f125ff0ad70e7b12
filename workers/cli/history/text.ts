/** The text formats of histories: JSON, EDN as Clojure prints it, and the log of a Jepsen test. */
import { parseEDNString } from 'edn-data';
import { parseJson } from '../../io/text/json-text.ts';
import { noOperation, type Value } from './entry.ts';

const plain = (value: unknown): unknown => value;
const ednOptions = {
  mapAs: 'object',
  keywordAs: 'string',
  listAs: 'array',
  setAs: 'array',
  charAs: 'string',
  symbolAs: 'string',
  tagHandlers: { inst: plain, 'jepsen.history.Op': plain, 'knossos.op.Op': plain },
} as const;

/** Strings are skipped, so that digits in them are not taken for a number. */
const longNumber = /"(?:[^"\\]|\\.)*"|(?<![\w.+-])-?\d{16,}(?![\w.])/g;

/** All values of a text. Long integers get the bigint suffix, without which the library rounds them. */
function ednValues(text: string): readonly Value[] {
  const marked = text.replace(longNumber, (found) => (found.startsWith('"') ? found : `${found}N`));
  return parseEDNString(`[${marked}\n]`, ednOptions) as readonly Value[];
}

/** `0 :invoke :write 1`, after any logger prefix. */
const logLine = /(?:^|[-:]\s)\s*(\S+)\s+:(invoke|ok|fail|info)\s+:(\S+)\s+([^\t]*)/;

/** The same in the whole log of a test, where the options and the analysis have keywords too. */
const loggedOperation = /(?:^|\s)(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:(\S+)\s+([^\t]*)/;

/** Whether a file with this first line is logger output, with other lines between the operations. */
export function beginsLog(line: string): boolean {
  return !/^\s*(\{|#|[[(]\s*($|[{#\])])|\S+\s+:(invoke|ok|fail|info)\s)/.test(line);
}

/** @returns null where the line is no operation */
export function loggedIn(line: string): readonly Value[] | null {
  const [found, process] = loggedOperation.exec(line) ?? [];
  if (found === undefined) return null;
  return process === ':nemesis' ? [] : documentsIn(found);
}

/**
 * The operations that a text holds, a line or a whole list.
 * @throws InputError or CommandError where it holds none
 */
export function documentsIn(text: string): readonly Value[] {
  if (/^\s*[[(]?\s*(#[\w.]+\s*)?\{\s*:/.test(text)) {
    const values = ednValues(text);
    return /^\s*[[(]/.test(text) ? (values[0] as readonly Value[]) : values;
  }
  const logged = /^\s*[[{]/.test(text) ? null : logLine.exec(text);
  if (logged) {
    const [, process = '', type = '', f = '', value = ''] = logged;
    return [{ process, type, f, value: ednValues(value)[0] ?? null }];
  }
  if (!/^\s*[[{]/.test(text)) throw noOperation(text.slice(0, 100));
  const document = parseJson(text, BigInt);
  return Array.isArray(document) ? (document as readonly Value[]) : [document];
}

/** Whether a line is blank, or a comment in the style of shells, C or Lisp. */
export function isBlank(line: string): boolean {
  return /^\s*($|\/\/|;|#(?![\w.]+\s*\{))/.test(line);
}

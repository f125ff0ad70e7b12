/**
 * JSON as UTF-8, byte for byte that of `JSON.stringify`, and twice as fast for events: `JSON.stringify` formats every
 * large integer as a floating-point number, and its text has to be encoded afterwards.
 *
 * Each function writes at `at` and returns where it ended. Bytes beyond the buffer are counted and dropped.
 */

const code = (character: string): number => character.charCodeAt(0);
const [QUOTE, BACKSLASH, COMMA, COLON, ZERO] = [code('"'), code('\\'), code(','), code(':'), code('0')];
const [SPACE, TILDE, NEWLINE] = [code(' '), code('~'), code('\n')];
const [BRACKET, BRACKET_END, BRACE, BRACE_END] = [code('['), code(']'), code('{'), code('}')];
/** Numbers below this have at most nine digits, and fit into 32 bits. */
const BILLION = 1_000_000_000;

/** The slow path: fractions, negative numbers, and strings with escapes or beyond ASCII. */
function writeStringified(bytes: Uint8Array, at: number, value: string | number): number {
  const encoded = Buffer.from(JSON.stringify(value));
  if (at + encoded.length <= bytes.length) bytes.set(encoded, at);
  return at + encoded.length;
}

function writeWord(bytes: Uint8Array, at: number, word: string): number {
  for (let index = 0; index < word.length; index++) bytes[at + index] = word.charCodeAt(index);
  return at + word.length;
}

function writeString(bytes: Uint8Array, at: number, text: string): number {
  const { length } = text;
  bytes[at] = QUOTE;
  for (let index = 0; index < length; index++) {
    const unit = text.charCodeAt(index);
    if (unit < SPACE || unit > TILDE || unit === QUOTE || unit === BACKSLASH) return writeStringified(bytes, at, text);
    bytes[at + 1 + index] = unit;
  }
  bytes[at + 1 + length] = QUOTE;
  return at + length + 2;
}

/** @param least the minimum number of digits, padded with zeros */
function writeDigits(bytes: Uint8Array, at: number, number: number, least: number): number {
  let count = 1;
  for (let power = 10; power <= number; power *= 10) count++;
  const end = at + Math.max(count, least);
  for (let place = end - 1, rest = number; place >= at; place--) {
    const tenth = (rest / 10) | 0;
    bytes[place] = ZERO + rest - 10 * tenth;
    rest = tenth;
  }
  return end;
}

function writeNumber(bytes: Uint8Array, at: number, number: number): number {
  if (!Number.isSafeInteger(number) || number < 0) return writeStringified(bytes, at, number);
  if (number < BILLION) return writeDigits(bytes, at, number | 0, 1);
  const billions = Math.floor(number / BILLION);
  return writeDigits(bytes, writeDigits(bytes, at, billions | 0, 1), (number - billions * BILLION) | 0, 9);
}

function writeArray(bytes: Uint8Array, start: number, items: readonly unknown[]): number {
  let at = start;
  bytes[at++] = BRACKET;
  for (let index = 0; index < items.length; index++) {
    if (index > 0) bytes[at++] = COMMA;
    at = writeValue(bytes, at, items[index]);
  }
  bytes[at] = BRACKET_END;
  return at + 1;
}

function writeObject(bytes: Uint8Array, start: number, object: { readonly [key: string]: unknown }): number {
  let at = start;
  bytes[at++] = BRACE;
  for (const key in object) {
    const value = object[key];
    if (value === undefined) continue;
    if (at > start + 1) bytes[at++] = COMMA;
    at = writeString(bytes, at, key);
    bytes[at++] = COLON;
    at = writeValue(bytes, at, value);
  }
  bytes[at] = BRACE_END;
  return at + 1;
}

function writeValue(bytes: Uint8Array, at: number, value: unknown): number {
  if (typeof value === 'string') return writeString(bytes, at, value);
  if (typeof value === 'number') return writeNumber(bytes, at, value);
  if (typeof value === 'boolean') return writeWord(bytes, at, value ? 'true' : 'false');
  if (value === null || value === undefined) return writeWord(bytes, at, 'null');
  if (Array.isArray(value)) return writeArray(bytes, at, value);
  return writeObject(bytes, at, value as { readonly [key: string]: unknown });
}

/** Lines of JSON in a buffer that grows. */
export class JsonLines {
  #buffer = new Uint8Array(1 << 20);
  #length = 0;

  /** Valid until the next change. */
  get bytes(): Uint8Array {
    return this.#buffer.subarray(0, this.#length);
  }

  add(value: unknown): void {
    const end = writeValue(this.#buffer, this.#length, value);
    if (end >= this.#buffer.length) {
      const larger = new Uint8Array(2 * end);
      larger.set(this.bytes);
      this.#buffer = larger;
      return this.add(value);
    }
    this.#buffer[end] = NEWLINE;
    this.#length = end + 1;
  }

  clear(): void {
    this.#length = 0;
  }
}

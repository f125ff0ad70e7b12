/**
 * JSON as UTF-8, byte for byte that of `JSON.stringify`, and twice as fast for events: `JSON.stringify` formats every
 * large integer as a floating-point number, and its text has to be encoded afterwards.
 *
 * Each function writes at `at` and returns where it ended. Bytes beyond the buffer are counted and dropped.
 */

const code = (character: string): number => character.charCodeAt(0);
const [QUOTE, BACKSLASH, COMMA, ZERO] = [code('"'), code('\\'), code(','), code('0')];
const [SPACE, TILDE, NEWLINE] = [code(' '), code('~'), code('\n')];
const [BRACKET, BRACKET_END, BRACE, BRACE_END] = [code('['), code(']'), code('{'), code('}')];
/** Numbers below this have at most nine digits, and fit into 32 bits. */
const BILLION = 1_000_000_000;

/** Two views of one buffer. */
type Output = { readonly bytes: Uint8Array; readonly view: DataView };

const outputOf = (bytes: Uint8Array): Output => ({ bytes, view: new DataView(bytes.buffer) });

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

/** A key with its quotes and colon, padded to words of four bytes. */
type EncodedKey = { readonly length: number; readonly words: Int32Array };

/** Keys are half of an event's text, and few. The limit is for a user's algorithm, whose keys may be data. */
const encodedKeys = new Map<string, EncodedKey>();
const KEYS_MAX = 1000;

function encodeKey(key: string): EncodedKey {
  const text = Buffer.from(`${JSON.stringify(key)}:`);
  const padded = Buffer.concat([text], 4 * Math.ceil(text.length / 4));
  const words = Int32Array.from({ length: padded.length / 4 }, (_word, index) => padded.readInt32LE(4 * index));
  const encoded = { length: text.length, words };
  if (encodedKeys.size < KEYS_MAX) encodedKeys.set(key, encoded);
  return encoded;
}

function writeKey({ bytes, view }: Output, at: number, key: string): number {
  const { length, words } = encodedKeys.get(key) ?? encodeKey(key);
  if (at + 4 * words.length <= bytes.length) {
    for (let index = 0; index < words.length; index++) view.setInt32(at + 4 * index, words[index]!, true);
  }
  return at + length;
}

function writeArray(output: Output, start: number, items: readonly unknown[]): number {
  const { bytes } = output;
  let at = start;
  bytes[at++] = BRACKET;
  for (let index = 0; index < items.length; index++) {
    if (index > 0) bytes[at++] = COMMA;
    at = writeValue(output, at, items[index]);
  }
  bytes[at] = BRACKET_END;
  return at + 1;
}

function writeObject(output: Output, start: number, object: { readonly [key: string]: unknown }): number {
  const { bytes } = output;
  let at = start;
  bytes[at++] = BRACE;
  for (const key in object) {
    const value = object[key];
    if (value === undefined) continue;
    if (at > start + 1) bytes[at++] = COMMA;
    at = writeKey(output, at, key);
    at = writeValue(output, at, value);
  }
  bytes[at] = BRACE_END;
  return at + 1;
}

function writeValue(output: Output, at: number, value: unknown): number {
  const { bytes } = output;
  if (typeof value === 'string') return writeString(bytes, at, value);
  if (typeof value === 'number') return writeNumber(bytes, at, value);
  if (typeof value === 'boolean') return writeWord(bytes, at, value ? 'true' : 'false');
  if (value === null || value === undefined) return writeWord(bytes, at, 'null');
  if (Array.isArray(value)) return writeArray(output, at, value);
  return writeObject(output, at, value as { readonly [key: string]: unknown });
}

/** Lines of JSON in a buffer that grows. */
export class JsonLines {
  #output = outputOf(new Uint8Array(1 << 20));
  #length = 0;

  /** Valid until the next change. */
  get bytes(): Uint8Array {
    return this.#output.bytes.subarray(0, this.#length);
  }

  add(value: unknown): void {
    const end = writeValue(this.#output, this.#length, value);
    if (end >= this.#output.bytes.length) {
      const larger = new Uint8Array(2 * end);
      larger.set(this.bytes);
      this.#output = outputOf(larger);
      return this.add(value);
    }
    this.#output.bytes[end] = NEWLINE;
    this.#length = end + 1;
  }

  clear(): void {
    this.#length = 0;
  }
}

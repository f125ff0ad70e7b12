/** How a value is encoded in bytes. */
import type { Json } from '../../core/util/json.ts';

/** Names of numbers, such as `{ 3: 'Publish Message' }`. */
export type ValueNames = { readonly [value: number | string]: string };

/** The source from which a kind reads. Reading past the end throws an error with the position. */
export interface Input {
  /** The next `count` bytes. */
  take(count: number): Uint8Array;
  /** Marks the start of the value: earlier bytes, such as its length, are not part of its byte range. */
  begin(): void;
  /** Skips terminator bytes, such as a line end, which are not part of the value's byte range. */
  skip(count: number): void;
  /** Reads a big-endian unsigned integer of up to 6 bytes. */
  unsigned(size: number): number;
  /** All remaining bytes of the current range, without consuming them. */
  readonly ahead: Uint8Array;
  /** One byte of `ahead`, counted from 0; much cheaper than `ahead` itself. */
  peek(at?: number): number | undefined;
  /** Aborts decoding with an error that names the found and the expected value. */
  refuse(found: Json, expected: string): never;
}

/** Where a kind writes to. */
export interface Output {
  put(bytes: ArrayLike<number>): void;
}

export interface Kind<Value extends Json> {
  /** The number of bytes that a kind looks ahead without consuming them. */
  readonly looksAt?: number;
  /** The allowed values, in a notation that fits into a sentence of any language. */
  readonly expected: string;
  read(input: Input): Value;
  /** Converts a given JSON value to this kind's form; undefined if it is invalid. */
  accept(given: Json): Value | undefined;
  write(output: Output, value: Value): void;
}

/** A shared instance: capturing an error's stack trace costs more than all the rest. */
const NOTHING = new Error('these bytes are none');

/** An input for lookahead. */
class Ahead implements Input {
  readonly #bytes: Uint8Array;
  #position = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get ahead(): Uint8Array {
    return this.#bytes.subarray(this.#position);
  }

  peek(at = 0): number | undefined {
    return this.#bytes[this.#position + at];
  }

  take(count: number): Uint8Array {
    this.skip(count);
    return this.#bytes.subarray(this.#position - count, this.#position);
  }

  unsigned(size: number): number {
    let value = 0;
    for (let left = size; left > 0; left--) value = value * 256 + (this.#bytes[this.#position++] ?? this.refuse());
    return value;
  }

  skip(count: number): void {
    this.#position += count;
    if (this.#position > this.#bytes.length) this.refuse();
  }

  begin(): void {
    // Lookahead does not track positions.
  }

  refuse(): never {
    throw NOTHING;
  }
}

/** Decodes a value at the start of some bytes, for lookahead; undefined if they are invalid. */
export function readFrom<Value extends Json>(kind: Kind<Value>, bytes: Uint8Array): Value | undefined {
  try {
    return kind.read(new Ahead(bytes));
  } catch (error) {
    if (error === NOTHING) return undefined;
    throw error;
  }
}

/** The bytes that a kind writes for a value. */
export function bytesBy<Value extends Json>(kind: Kind<Value>, value: Value): number[] {
  const bytes: number[] = [];
  const put = (some: ArrayLike<number>): void => {
    for (let at = 0; at < some.length; at++) bytes.push(some[at]!);
  };
  kind.write({ put }, value);
  return bytes;
}

/** How a value is encoded in bytes. */
import type { Json } from '../../core/util/json.ts';

/** Names of numbers, such as `{ 3: 'Publish Message' }`. */
export type ValueNames = { readonly [value: number | string]: string };

/** Where a kind reads from. Both methods refuse, with the place, what the message does not hold. */
export interface Input {
  /** The next so many bytes. */
  take(count: number): Uint8Array;
  /** The value begins here: what was read before it, such as its length, is not part of its place. */
  begin(): void;
  /** Passes bytes that only end a value, such as the end of a line: they are not part of its place. */
  skip(count: number): void;
  /** The whole number in the next bytes, up to 6, highest byte first. */
  unsigned(size: number): number;
  /** All bytes up to the end of what is being read, which stay where they are. */
  readonly ahead: Uint8Array;
  /** One of those bytes, counted from 0: much cheaper than all of them. */
  peek(at?: number): number | undefined;
  /** Ends the decoding: these bytes cannot be that. */
  refuse(found: Json, expected: string): never;
}

/** Where a kind writes to. */
export interface Output {
  put(bytes: ArrayLike<number>): void;
}

export interface Kind<Value extends Json> {
  /** How many bytes a kind looks at that it leaves to the next one. */
  readonly looksAt?: number;
  /** The allowed values, in a notation that fits into a sentence of any language. */
  readonly expected: string;
  read(input: Input): Value;
  /** A value that somebody gave, in the form of this kind; undefined where it is none. */
  accept(given: Json): Value | undefined;
  write(output: Output, value: Value): void;
}

/** Made once: an error that knows where it was made costs more than all the rest. */
const NOTHING = new Error('these bytes are none');

/** Bytes that are looked at before they are read. */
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
    // A place is nobody's concern here.
  }

  refuse(): never {
    throw NOTHING;
  }
}

/** What a kind finds at the start of some bytes, or undefined: to know what comes before it is read. */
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

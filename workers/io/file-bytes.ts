/** The bytes of a file that need not be in memory as a whole. */
import { joined } from '../wire/joined.ts';

/** A `Uint8Array` implements this. */
export interface FileBytes {
  readonly length: number;
  /** Fewer bytes where the file ends before `end`. */
  subarray(start: number, end: number): Uint8Array;
}

export const BLOCK_BYTES = 262_144;

/** Enough for a reader that alternates between many offsets, as in concatenated captures. */
const BLOCKS_MAX = 128;

/** Blocks read at once during sequential access: in a browser, each read waits for another process. */
const READ_AHEAD = 16;

/** A file that is read on demand, in blocks, of which the last ones are cached. */
export class BlockCache implements FileBytes {
  readonly length: number;
  readonly #read: (start: number, end: number) => Uint8Array;
  readonly #blocks = new Map<number, Uint8Array>();

  /** @param read returns a new array each time: callers keep parts of a block */
  constructor(length: number, read: (start: number, end: number) => Uint8Array) {
    this.length = length;
    this.#read = read;
  }

  subarray(start: number, wanted: number): Uint8Array {
    const end = Math.min(wanted, this.length);
    if (start >= end) return new Uint8Array();
    const first = start - (start % BLOCK_BYTES);
    if (end <= first + BLOCK_BYTES) return this.#blockAt(first).subarray(start - first, end - first);
    if (end > first + 2 * BLOCK_BYTES) return this.#read(start, end);
    const bytes = new Uint8Array(end - start);
    bytes.set(this.subarray(start, first + BLOCK_BYTES));
    bytes.set(this.subarray(first + BLOCK_BYTES, end), first + BLOCK_BYTES - start);
    return bytes;
  }

  #blockAt(start: number): Uint8Array {
    const cached = this.#blocks.get(start);
    if (cached) return cached;
    const count = this.#blocks.has(start - BLOCK_BYTES) ? READ_AHEAD : 1;
    const bytes = this.#read(start, Math.min(this.length, start + count * BLOCK_BYTES));
    for (let at = 0; at < bytes.length; at += BLOCK_BYTES) {
      this.#blocks.delete(start + at);
      if (this.#blocks.size === BLOCKS_MAX) this.#blocks.delete(this.#blocks.keys().next().value!);
      this.#blocks.set(start + at, bytes.subarray(at, at + BLOCK_BYTES));
    }
    return this.#blocks.get(start)!;
  }
}

/** A file from an offset on. */
export function bytesFrom(file: FileBytes, offset: number): FileBytes {
  return { length: file.length - offset, subarray: (start, end) => file.subarray(offset + start, offset + end) };
}

/** Concatenates files. */
export function joinBytes(files: readonly FileBytes[]): FileBytes {
  const starts = [0];
  for (const { length } of files) starts.push(starts.at(-1)! + length);
  const cut = (start: number, end: number): readonly Uint8Array[] =>
    files.map((file, at) => file.subarray(Math.max(0, start - starts[at]!), Math.max(0, end - starts[at]!)));
  return { length: starts.at(-1)!, subarray: (start, end) => joined(cut(start, end)) };
}

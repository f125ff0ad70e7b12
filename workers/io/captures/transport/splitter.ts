/** Splits one direction of a connection into messages, and resynchronises after missing or invalid bytes. */
import { joined } from '../../../wire/joined.ts';
import { nothing } from '../bytes.ts';
import type { Part } from '../framing/framer.ts';
import { MORE, NONE } from '../framing/framing.ts';

/** A message in a stream, not decoded. */
export type Span = {
  /** Where it begins in its stream. */
  readonly position: number;
  /** Its bytes, up to the first one that is missing. */
  readonly pieces: Uint8Array[];
  length: number;
  isWhole: boolean;
  readonly first: Part | null;
};

/** The connection, as one of its directions sees it. */
export interface Listener {
  next(bytes: Uint8Array, at: number): Part | typeof MORE | typeof NONE;
  isStart(bytes: Uint8Array, at: number): boolean;
  /** The stream is out of sync. @param begun leftover bytes, too few to contain a length */
  lost(begun: Uint8Array): void;
  message(span: Span): void;
  /** Bytes that belong to no message. */
  data(bytes: Uint8Array): void;
}

export class Splitter {
  /** The offset of the next byte, counted from the first one that was seen. */
  position = 0;
  /** Whether the next byte is known to begin or continue a message. */
  isInStep = false;
  readonly #listener: Listener;
  /** Leftover bytes, too few to contain a length. */
  #begun = nothing;
  #span: Span | null = null;
  #part: Part | null = null;
  /** The remaining bytes of `#part`. */
  #left = 0;

  constructor(listener: Listener) {
    this.#listener = listener;
  }

  /** Whether a message has begun and not ended. */
  get isWaiting(): boolean {
    return this.#span !== null || this.#begun.length > 0;
  }

  take(segment: Uint8Array): void {
    const bytes = this.#begun.length === 0 ? segment : joined([this.#begun, segment]);
    const start = this.position - this.#begun.length;
    this.position += segment.length;
    this.#begun = nothing;
    let at = this.isInStep ? 0 : this.#seek(bytes, 0, 0);
    while (at < bytes.length) {
      if (this.#left > 0) {
        const count = Math.min(this.#left, bytes.length - at);
        if (this.#span?.isWhole) this.#span.pieces.push(bytes.subarray(at, at + count));
        at += count;
        this.#advance(count);
        continue;
      }
      const part = this.#listener.next(bytes, at);
      if (part === MORE) return void (this.#begun = bytes.subarray(at));
      if (part === NONE) {
        this.end();
        at = this.#seek(bytes, at, at + 1);
      } else this.#begin(part, start + at);
    }
  }

  /** Skips `count` bytes that were not captured. Within a part of known length, the stream stays in sync. */
  miss(count: number): void {
    if (this.#span) this.#span.isWhole = false;
    if (count <= this.#left) this.#advance(count);
    else this.end();
    this.position += count;
  }

  /** Reports the unfinished message as it is, and gives up the position in the stream. */
  end(): void {
    const [span, begun] = [this.#span, this.#begun];
    if (span) this.#listener.message({ ...span, isWhole: false });
    else if (begun.length > 0) {
      const { length } = begun;
      this.#listener.message({
        position: this.position - length,
        pieces: [begun],
        length,
        isWhole: false,
        first: null,
      });
    }
    if (this.isInStep) this.#listener.lost(begun);
    [this.#span, this.#part, this.#left, this.#begun, this.isInStep] = [null, null, 0, nothing, false];
  }

  #begin(part: Part, position: number): void {
    [this.#part, this.#left] = [part, part.length];
    if (!part.isTail) this.#span ??= { position, pieces: [], length: 0, isWhole: true, first: part };
  }

  #advance(count: number): void {
    const span = this.#span;
    this.#left -= count;
    if (!span) return;
    span.length += count;
    if (this.#left > 0 || !this.#part?.isLast) return;
    this.#span = null;
    this.#listener.message(span);
  }

  /** @returns the offset of the next message; the bytes from `start` up to there are data */
  #seek(bytes: Uint8Array, start: number, first: number): number {
    let at = first;
    while (at < bytes.length && !this.#listener.isStart(bytes, at)) at += 1;
    this.isInStep = at < bytes.length;
    if (at > start) this.#listener.data(bytes.subarray(start, at));
    return at;
  }
}

/** Puts the segments of one direction of a TCP connection in their order. */
import { ahead, SEQUENCES } from './sequence.ts';

/** `length` is that on the wire: `payload` is shorter where only the beginning of the packet was captured. */
export type Segment = { readonly seq: number; readonly payload: Uint8Array; readonly length: number };

/** Bytes of the stream, or the number of bytes that were not captured. */
export type Piece = Uint8Array | number;

/** A segment with the gap before it, where `start` begins. */
type Waiting = Segment & { readonly start: number };

export class Reassembly {
  /** The sequence number of the next expected byte. */
  #next: number | null = null;
  /** Out-of-order segments, in descending stream order. */
  readonly #waiting: Waiting[] = [];

  get hasBegun(): boolean {
    return this.#next !== null;
  }

  get isWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  distanceTo(seq: number): number {
    return ahead(seq, this.#next ?? seq);
  }

  /**
   * @param missed the number of bytes before the segment that will never arrive
   * @returns the pieces that are now in order
   */
  take({ seq, payload, length }: Segment, missed: number, isSyn: boolean): readonly Piece[] {
    if (length === 0 && missed === 0 && !isSyn) return [];
    this.#next ??= seq;
    const start = seq - missed;
    const place = this.#waiting.findLastIndex((other) => ahead(other.start, start) > 0) + 1;
    this.#waiting.splice(place, 0, { seq, payload, length, start });
    const pieces: Piece[] = [];
    while (this.isWaiting && this.distanceTo(this.#waiting.at(-1)!.start) <= 0) {
      this.#deliver(this.#waiting.pop()!, pieces);
    }
    return pieces;
  }

  #deliver({ seq, payload, length }: Segment, pieces: Piece[]): void {
    const distance = this.distanceTo(seq);
    if (distance + length <= 0) return;
    const known = Math.max(0, -distance);
    const cut = length - Math.max(known, payload.length);
    if (distance > 0) pieces.push(distance);
    if (known < Math.min(length, payload.length)) pieces.push(known === 0 ? payload : payload.subarray(known));
    if (cut > 0) pieces.push(cut);
    this.#next = (seq + length) % SEQUENCES;
  }
}

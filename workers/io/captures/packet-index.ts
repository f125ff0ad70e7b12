/** The file offsets of a capture's packets, in typed arrays: an object each would take four times the memory. */
import { DAY, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { FileBytes } from '../file-bytes.ts';
import type { CapturedPacket } from './file.ts';
import type { Report } from './report.ts';
import { DAYS_MAX } from './scenario.ts';

/** A packet without its time. */
export type IndexedPacket = Omit<CapturedPacket, 'at' | 'offset'>;

/** The fields of a packet's entry, in this order. */
const [OFFSET, CAPTURED, LENGTH, LINK, PLACE, FIELDS] = [0, 1, 2, 3, 4, 5] as const;

const FIRST_CAPACITY = 256;
const SHORTENED_PAUSE = 60 * SECOND;

/** Packets are identified by their index in file order. */
export class PacketIndex {
  count = 0;
  readonly #file: FileBytes;
  #fields = new Uint32Array(FIRST_CAPACITY * FIELDS);
  #times = new BigInt64Array(FIRST_CAPACITY);
  #isOrdered = true;
  #last = 0n;

  constructor(file: FileBytes) {
    this.#file = file;
  }

  add({ at, link, place, bytes, length, offset }: CapturedPacket): void {
    if (this.count === this.#times.length) this.#grow();
    const start = this.count * FIELDS;
    this.#fields[start + OFFSET] = offset;
    this.#fields[start + CAPTURED] = bytes.length;
    this.#fields[start + LENGTH] = length;
    this.#fields[start + LINK] = link;
    this.#fields[start + PLACE] = place;
    this.#times[this.count++] = at;
    this.#isOrdered &&= at >= this.#last && at === this.#times[this.count - 1];
    this.#last = at;
  }

  #grow(): void {
    const [fields, times] = [new Uint32Array(2 * this.#fields.length), new BigInt64Array(2 * this.#times.length)];
    fields.set(this.#fields);
    times.set(this.#times);
    [this.#fields, this.#times] = [fields, times];
  }

  /** Reads a packet from the file. */
  at(index: number): IndexedPacket {
    const [fields, start] = [this.#fields, index * FIELDS];
    const offset = fields[start + OFFSET]!;
    return {
      link: fields[start + LINK]!,
      place: fields[start + PLACE]!,
      bytes: this.#file.subarray(offset, offset + fields[start + CAPTURED]!),
      length: fields[start + LENGTH]!,
    };
  }

  /**
   * The packets in the order of their times, and the time of each since the first. Merged files and clock steps make
   * captures that span years, which virtual time cannot hold: their long pauses are shortened.
   */
  inOrder(report: Report): { readonly order: Uint32Array; readonly times: Float64Array } {
    const at = this.#times;
    const order = new Uint32Array(this.count).map((_, index) => index);
    if (!this.#isOrdered) order.sort((a, b) => (at[a]! < at[b]! ? -1 : at[a]! > at[b]! ? 1 : a - b));
    const isTooLong = order.length > 0 && at[order.at(-1)!]! - at[order[0]!]! > DAYS_MAX * DAY;
    const times = new Float64Array(order.length);
    for (let place = 1; place < order.length; place++) {
      const pause: Nanoseconds = Number(at[order[place]!]! - at[order[place - 1]!]!);
      const isShortened = isTooLong && pause > DAY;
      if (isShortened) report.count('pauses');
      times[place] = times[place - 1]! + (isShortened ? SHORTENED_PAUSE : pause);
    }
    return { order, times };
  }
}

/** Event and packet counts over time, for the timeline: running totals at the start of each time bucket. */
import type { TapeIndex } from '../contract/types.ts';
import { MILLISECOND, type Nanoseconds } from '../model/time.ts';
import type { World } from '../kernel/world.ts';

const BUCKETS_MAX = 1024;

type Totals = { readonly events: number; readonly sent: number; readonly dropped: number };

function totalsOf(world: World): Totals {
  return { events: world.event, sent: world.sent, dropped: world.dropped };
}

/** Counts events and packets in at most 1,024 time buckets, which widen as the run grows. */
export class TapeRates {
  #bucket: Nanoseconds;
  /** For each time bucket, the running totals at its start. */
  #before: Totals[];
  /** The running totals of events and packets, after the last event that was added. */
  #now: Totals = { events: 0, sent: 0, dropped: 0 };

  /** @param horizon The expected length of the run, which sets the initial bucket width. */
  constructor(horizon: Nanoseconds) {
    this.#bucket = Math.max(MILLISECOND, Math.ceil(horizon / (BUCKETS_MAX / 2)));
    this.#before = [];
  }

  /**
   * Counts an event that happened at `time`.
   * @param world the simulation state after the event
   */
  add(time: Nanoseconds, world: World): void {
    while (this.#before.length * this.#bucket <= time) {
      if (this.#before.length === BUCKETS_MAX) this.#widen();
      else this.#before.push(this.#now);
    }
    this.#now = totalsOf(world);
  }

  /** Doubles the bucket width. */
  #widen(): void {
    this.#bucket *= 2;
    this.#before = this.#before.filter((_, index) => index % 2 === 0);
  }

  /** A copy of the counts up to the given simulation state, for a branch that forks there. */
  copyTo(world: World): TapeRates {
    const copy = new TapeRates(0);
    copy.#bucket = this.#bucket;
    if (world.event > 0) copy.#before = this.#before.slice(0, Math.floor(world.time / this.#bucket) + 1);
    copy.#now = totalsOf(world);
    return copy;
  }

  read(): Pick<TapeIndex, 'bucket' | 'sent' | 'dropped' | 'eventsBefore'> {
    const ends = [...this.#before.slice(1), this.#now];
    return {
      bucket: this.#bucket,
      sent: this.#before.map((before, index) => ends[index]!.sent - before.sent),
      dropped: this.#before.map((before, index) => ends[index]!.dropped - before.dropped),
      eventsBefore: this.#before.map((before) => before.events),
    };
  }
}

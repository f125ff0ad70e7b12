/** The counts and delays of one group of clients or consumers, and the history by which it is judged. */
import type { Mutable } from '../../util/json.ts';
import type { Nanoseconds } from '../time.ts';
import { copyDelays, noDelays, withDelay, type DelaySamples } from './delays.ts';
import {
  advance,
  copyHistory,
  countOverdue,
  emptyHistory,
  isOverdue,
  recordEnd,
  recordOffer,
  recount,
  type History,
  type Terms,
  type Units,
} from './judge.ts';

/**
 * Running totals of requests or messages. `delays` covers those that completed, and those that failed by a timeout or
 * while overdue.
 */
export type Totals = {
  readonly offered: number;
  readonly done: number;
  readonly late: number;
  readonly failed: number;
  readonly delays: DelaySamples;
};

export const noTotals: Totals = { offered: 0, done: 0, late: 0, failed: 0, delays: noDelays };

/** The totals before a period, and the units that were overdue then. */
export type TotalsBefore = Totals & { readonly overdue: number };

/** `delayMax` is the longest delay since the slot began. */
type Slot = TotalsBefore & { readonly slot: number; readonly delayMax: Nanoseconds };

/** A unit that has ended. A failure has a delay only if it was a timeout, or came after the deadline. */
export type EndedUnit = { readonly time: Nanoseconds; readonly isDone: boolean; readonly delay: Nanoseconds | null };

/** A window with fewer ended units than this is too small a sample for a delay or a share. */
export const SAMPLE_MIN = 20;

export type Tally = Totals & {
  /** The last `SAMPLE_MIN` units that have ended, the oldest first. */
  readonly lastEnded: EndedUnit[];
  /** How long the errors took that `delays` leaves out. */
  readonly errorDelays: DelaySamples;
  readonly history: Readonly<History>;
  /** The longest time between two units that were done. */
  readonly pauseMax: Nanoseconds;
  /** For the sliding window: the running totals at the start of each recent time slot in which something happened. */
  readonly slots: readonly Slot[];
  /** The number of requests or messages submitted in each time window. `failedIn` counts how many of them failed. */
  readonly offeredIn: number[];
  readonly failedIn: number[];
};

/** The sliding window is divided into this many time slots, and advances one slot at a time. */
export const SLOTS = 10;

/**
 * The start of the sliding window that ends at `time`. The start moves in steps, so the window has 90% to 100% of its
 * nominal length.
 */
export function windowStart(time: Nanoseconds, window: Nanoseconds): Nanoseconds {
  return (Math.max(0, Math.ceil((time * SLOTS) / window) - SLOTS) * window) / SLOTS;
}

export function emptyTally(terms: Terms, now: Nanoseconds): Tally {
  const history = emptyHistory(terms, now);
  return copyTally({
    ...noTotals,
    lastEnded: [],
    errorDelays: noDelays,
    history,
    pauseMax: 0,
    slots: [],
    offeredIn: [],
    failedIn: [],
  });
}

/** Copies field by field, so that all tallies have one hidden class. */
export function copyTally(tally: Tally): Tally {
  const { offered, done, late, failed, errorDelays, pauseMax, slots } = tally;
  const delays = copyDelays(tally.delays, slots.at(-1)?.delays);
  const offeredIn = tally.offeredIn.slice();
  const failedIn = tally.failedIn.slice();
  const history = copyHistory(tally.history);
  const lastEnded = tally.lastEnded.slice();
  return { offered, done, late, failed, delays, lastEnded, errorDelays, history, pauseMax, slots, offeredIn, failedIn };
}

/**
 * Requests are counted per time window, in at most this many windows. If a run goes far beyond its planned end, all
 * later requests are counted in the last window.
 */
const WINDOWS_MAX = 4096;

export function windowIndex(time: Nanoseconds, window: Nanoseconds): number {
  return Math.min(WINDOWS_MAX - 1, Math.floor(time / window));
}

export type Failure = 'error' | 'timeout' | 'loss';

/** Changes the statistics of one group of clients or consumers in place, for one event or one reading. */
export class TallyDraft {
  readonly tally: Mutable<Tally> & { history: History };
  readonly #now: Nanoseconds;
  readonly #window: Nanoseconds;

  /**
   * Takes a tally to change in place, and advances it to `now`.
   * @param faults the run's faults and repairs so far, by which the history dates and divides outages
   */
  constructor(tally: Tally, now: Nanoseconds, window: Nanoseconds, faults: History['faults']) {
    this.tally = tally;
    this.tally.history.faults = faults;
    this.#now = now;
    this.#window = window;
    this.#beginSlot();
    advance(this.tally.history, now);
  }

  isOverdue(units: Units): boolean {
    return isOverdue(this.tally.history, units, this.#now);
  }

  /** @returns the `place` of the new units */
  offer(since: Nanoseconds, count: number): string {
    this.#countOffered(since, count);
    return recordOffer(this.tally.history, since, count);
  }

  /**
   * Records the completion of one request or message out of `units`, such as the delivery to one of several receivers.
   */
  complete(units: Units, planned: Nanoseconds): void {
    const { tally } = this;
    tally.pauseMax = Math.max(tally.pauseMax, this.#now - (tally.history.lastDoneAt ?? this.#now));
    this.#countDone(units.since - planned, this.isOverdue(units));
    recordEnd(tally.history, units, 1, 'done', this.#now);
  }

  /**
   * Moves unfinished messages out of this group's counts, because other groups track them from now on. For this group's
   * health they count as done. Overdue ones leave its outage's count too, or the merged outage would have them twice.
   */
  passOn(units: Units): void {
    if (this.isOverdue(units)) recount(this.tally.history, units.since, 0, -units.count);
    this.#countOffered(units.since, -units.count);
    recordEnd(this.tally.history, units, units.count, 'done', this.#now);
  }

  /** Removes unfinished requests or messages from the counts, as if they had never been submitted. */
  withdraw(units: Units): void {
    this.#countOffered(units.since, -units.count);
    recordEnd(this.tally.history, units, units.count, 'gone', this.#now);
  }

  /** Records that `count` of these unfinished requests or messages have failed. */
  fail(units: Units, count: number, how: Failure): void {
    const { tally } = this;
    const { since } = units;
    this.#countFailed(since, count);
    const delay = how === 'timeout' || this.isOverdue(units) ? this.#now - since : null;
    if (delay !== null) this.#countDelay(delay, count);
    else if (how === 'error') tally.errorDelays = withDelay(tally.errorDelays, this.#now - since, count);
    this.#remember(false, delay, count);
    recordEnd(tally.history, units, count, how === 'loss' ? 'lost' : 'failed', this.#now);
  }

  /**
   * Undoes the failure of `count` messages that were counted as lost but have turned up. If `isDone` they count as
   * completed; otherwise they are removed from this group's counts, because other groups track them from now on.
   */
  revive(units: Units, count: number, isDone: boolean): void {
    const { since } = units;
    const isLate = isDone && this.isOverdue(units);
    this.#countFailed(since, -count);
    const { lastEnded } = this.tally;
    for (let at = lastEnded.length - 1, left = count; at >= 0 && left > 0; at--) {
      if (!lastEnded[at]!.isDone) left -= lastEnded.splice(at, 1).length;
    }
    recount(this.tally.history, since, -count, isLate ? count : 0);
    if (!isDone) return this.#countOffered(since, -count);
    this.#countDone(since, isLate);
    this.tally.history.lastDoneAt = this.#now;
    this.tally.history.lastEndAt = this.#now;
  }

  /**
   * Counts a packet, for protocols that are measured by packets instead of requests or messages. Packets do not affect
   * the health state.
   * @param delay null if the packet was dropped
   */
  countPacket(delay: Nanoseconds | null): void {
    const { tally } = this;
    tally.offered++;
    if (delay === null) {
      tally.failed++;
      this.#remember(false, null, 1);
    } else {
      this.#countDone(this.#now - delay, false);
      tally.history.lastDoneAt = this.#now;
    }
  }

  #beginSlot(): void {
    const { slots, offered, done, late, failed, delays, history } = this.tally;
    // A slot holds its last instant and not its first: a window with both ends would count periodic work once too often.
    const slot = Math.ceil((this.#now * SLOTS) / this.#window) - 1;
    if (slots.at(-1)?.slot === slot) return;
    const overdue = countOverdue(history, Math.max(history.lastOfferedAt, history.lastEndAt));
    this.tally.slots = [
      ...slots.filter((each) => each.slot >= slot - SLOTS),
      { slot, offered, done, late, failed, overdue, delays, delayMax: 0 },
    ];
  }

  #countOffered(since: Nanoseconds, count: number): void {
    this.tally.offered += count;
    this.#addTo(this.tally.offeredIn, since, count);
  }

  #countFailed(since: Nanoseconds, count: number): void {
    this.tally.failed += count;
    this.#addTo(this.tally.failedIn, since, count);
  }

  #countDone(since: Nanoseconds, isLate: boolean): void {
    this.tally.done++;
    if (isLate) this.tally.late++;
    this.#countDelay(this.#now - since, 1);
    this.#remember(true, this.#now - since, 1);
  }

  #remember(isDone: boolean, delay: Nanoseconds | null, count: number): void {
    const { lastEnded } = this.tally;
    for (let unit = 0; unit < count && unit < SAMPLE_MIN; unit++) {
      if (lastEnded.push({ time: this.#now, isDone, delay }) > SAMPLE_MIN) lastEnded.shift();
    }
  }

  #countDelay(delay: Nanoseconds, count: number): void {
    const { tally } = this;
    const latest = tally.slots.at(-1)!;
    tally.delays = withDelay(tally.delays, delay, count, latest.delays);
    if (delay <= latest.delayMax) return;
    tally.slots = tally.slots.map((slot) => (slot.delayMax < delay ? { ...slot, delayMax: delay } : slot));
  }

  #addTo(counts: number[], since: Nanoseconds, count: number): void {
    const index = windowIndex(since, this.#window);
    while (counts.length <= index) counts.push(0);
    counts[index]! += count;
  }
}

/**
 * Detects overload: whether pending requests or messages pile up by more than chance would explain at a load of up to
 * 85%.
 */
import type { Nanoseconds } from '../time.ts';
import type { UsualDelay } from './usual-delay.ts';

/** A baseline for measuring growth: the backlog when it was last not growing, and the normal delays as known then. */
type Calm = {
  readonly time: Nanoseconds;
  readonly size: number;
  readonly variance: number;
  readonly usual: UsualDelay | null;
};

export type Backlog = {
  /**
   * The number of pending requests or messages. `sinceSum` is the sum of their start times, which gives their mean age.
   */
  readonly size: number;
  readonly sinceSum: number;
  /** The variance that the backlog's size would have if arrivals and completions came at random. */
  readonly variance: number;
  /** How many requests or messages arrived together, at the instant of the latest arrival. */
  readonly burst: number;
  readonly calm: Calm;
};

export type BacklogDraft = { -readonly [Field in keyof Backlog]: Backlog[Field] };

/** A backlog that grows by more than this many standard deviations counts as overload, not as chance. */
const DEVIATIONS = 4.7;
/**
 * A healthy backlog tends to shrink: at 85% load, by this many requests on average with each arrival or completion. So
 * the longer a backlog keeps growing, the fewer standard deviations are needed to call it overload.
 */
const SPARE_DRIFT = 0.08;
const DEVIATIONS_MIN = 2;
/**
 * If the mean age of pending requests is at most this multiple of the service time, nothing is queueing, however many
 * requests are pending.
 */
const AGE_WITHOUT_QUEUE = 1.1;
/**
 * A threshold on the mean age of pending requests, in service times. A healthy system of many separate queues at 85%
 * load builds up a backlog slowly, but stays below this age. Below it, therefore, only steep growth counts as overload.
 */
const AGE_AT_HIGH_LOAD = 16;
const STEEP_GROWTH = 0.25;

export function emptyBacklog(time: Nanoseconds): Backlog {
  return { size: 0, sinceSum: 0, variance: 0, burst: 0, calm: { time, size: 0, variance: 0, usual: null } };
}

/** Adds `count` requests or messages that started at `since` to the backlog; a negative `count` removes them. */
export function resizeBacklog(backlog: BacklogDraft, since: Nanoseconds, count: number): void {
  backlog.size += count;
  // Reset the sum when the backlog is empty, so that rounding errors from adding large times do not accumulate.
  backlog.sinceSum = backlog.size === 0 ? 0 : backlog.sinceSum + since * count;
}

/**
 * Adds arrivals to the variance of the backlog's size. n simultaneous arrivals add n², as one large step of a random
 * walk, not n.
 */
export function countArrival(backlog: BacklogDraft, count: number, isSameInstant: boolean): void {
  const together = isSameInstant ? backlog.burst : 0;
  backlog.burst = together + count;
  backlog.variance += backlog.burst * backlog.burst - together * together;
}

/** The mean age of the pending requests or messages, as a multiple of the service time `needs`. */
export function relativeAge({ size, sinceSum }: Backlog, now: Nanoseconds, needs: Nanoseconds): number {
  return size > 0 ? (now - sinceSum / size) / needs : 0;
}

export function isCalm({ size, calm }: Backlog, age: number): boolean {
  return size <= calm.size || age <= AGE_WITHOUT_QUEUE;
}

export function isGrowing({ size, variance, calm }: Backlog, age: number): boolean {
  const [growth, steps] = [size - calm.size, variance - calm.variance];
  const deviation = Math.sqrt(steps);
  const byChance = deviation * Math.max(DEVIATIONS_MIN, DEVIATIONS - SPARE_DRIFT * deviation);
  return growth > byChance && (growth >= STEEP_GROWTH * steps || age > AGE_AT_HIGH_LOAD);
}

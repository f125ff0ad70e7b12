/**
 * Detects overload: the backlog of pending requests or messages grows more than random fluctuation could explain in a
 * healthy system, meaning one at up to 85% load.
 */
import type { Nanoseconds } from '../time.ts';
import type { UsualDelay } from './usual-delay.ts';

/**
 * The baseline from which the backlog's growth is measured: a snapshot of the backlog and of the normal delays, taken
 * when the backlog was last not growing.
 */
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
 * The expected decrease of the backlog per arrival or completion in a healthy system at 85% load. Because of this
 * drift, the longer a backlog keeps growing, the fewer standard deviations are needed to call it overload.
 */
const SPARE_DRIFT = 0.08;
const DEVIATIONS_MIN = 2;
/**
 * If the mean age of pending requests is at most this multiple of the service time, nothing is queueing, however many
 * requests are pending.
 */
const AGE_WITHOUT_QUEUE = 1.1;
/**
 * While the wait of pending requests is below this multiple of the service time, only steep growth of the backlog
 * counts as overload. A healthy system of many separate queues at 85% load also builds up a backlog, but slowly, and
 * stays below this wait.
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
 * Updates the variance of the backlog's size for `count` arrivals. The size is modelled as a random walk, in which n
 * simultaneous arrivals are one step of length n, and so add n² to the variance.
 */
export function countArrival(backlog: BacklogDraft, count: number, isSameInstant: boolean): void {
  const together = isSameInstant ? backlog.burst : 0;
  backlog.burst = together + count;
  backlog.variance += backlog.burst * backlog.burst - together * together;
}

/** The mean age of the pending requests or messages, as a multiple of the service time `needs`. */
function relativeAge({ size, sinceSum }: Backlog, now: Nanoseconds, needs: Nanoseconds): number {
  return size > 0 ? (now - sinceSum / size) / needs : 0;
}

export function isCalm(backlog: Backlog, now: Nanoseconds, needs: Nanoseconds): boolean {
  return backlog.size <= backlog.calm.size || relativeAge(backlog, now, needs) <= AGE_WITHOUT_QUEUE;
}

export function isGrowing(backlog: Backlog, now: Nanoseconds, needs: Nanoseconds): boolean {
  const { size, variance, calm } = backlog;
  const [growth, steps] = [size - calm.size, variance - calm.variance];
  const deviation = Math.sqrt(steps);
  const byChance = deviation * Math.max(DEVIATIONS_MIN, DEVIATIONS - SPARE_DRIFT * deviation);
  if (growth <= byChance) return false;
  // Little's law gives the wait of a newcomer. In a growing queue that is twice the mean age, and so shows sooner.
  const done = (steps - growth) / 2;
  const wait = ((growth / done) * (now - calm.time)) / needs;
  return growth >= STEEP_GROWTH * steps || Math.max(wait, relativeAge(backlog, now, needs)) > AGE_AT_HIGH_LOAD;
}

/** Detects overload: whether a group's pending units pile up by more than chance explains at a load of up to 85%. */
import type { Nanoseconds } from '../time.ts';
import type { UsualDelay } from './usual-delay.ts';

/** The last moment at which the backlog did not grow, and the usual delay as it was known then. */
type Calm = {
  readonly time: Nanoseconds;
  readonly size: number;
  readonly variance: number;
  readonly usual: UsualDelay | null;
};

export type Backlog = {
  /** The number of pending units, and the sum of the times at which they were offered. */
  readonly size: number;
  readonly sinceSum: number;
  /** The variance that the size would have if arrivals and ends came at random. */
  readonly variance: number;
  /** The units that were offered together at the last instant of an offer. */
  readonly burst: number;
  readonly calm: Calm;
};

export type BacklogDraft = { -readonly [Field in keyof Backlog]: Backlog[Field] };

/** The backlog's growth, in standard deviations, beyond which it is not put down to chance. */
const DEVIATIONS = 4.7;
/** At 85% load a backlog shrinks by this much with each arrival or end, so a long growth needs less evidence. */
const SPARE_DRIFT = 0.08;
const DEVIATIONS_MIN = 2;
/** Where nothing queues, the pending units are on average no older than the time of work, however many there are. */
const AGE_WITHOUT_QUEUE = 1.1;
/** Many separate queues fill slowly at 85% load, but stay below this age. Before it, only steep growth is an overload. */
const AGE_AT_HIGH_LOAD = 16;
const STEEP_GROWTH = 0.25;

export function emptyBacklog(time: Nanoseconds): Backlog {
  return { size: 0, sinceSum: 0, variance: 0, burst: 0, calm: { time, size: 0, variance: 0, usual: null } };
}

/** @param count negative for units that leave */
export function resizeBacklog(backlog: BacklogDraft, since: Nanoseconds, count: number): void {
  backlog.size += count;
  // Sums of large times are rounded, and the error must not outlast the units.
  backlog.sinceSum = backlog.size === 0 ? 0 : backlog.sinceSum + since * count;
}

/** Units that come at one instant are one large step of the backlog, and not several small ones. */
export function countArrival(backlog: BacklogDraft, count: number, isSameInstant: boolean): void {
  const together = isSameInstant ? backlog.burst : 0;
  backlog.burst = together + count;
  backlog.variance += backlog.burst * backlog.burst - together * together;
}

/** The mean age of the pending units, as a multiple of the time that one unit needs. */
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

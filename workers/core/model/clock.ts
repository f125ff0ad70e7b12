/**
 * A node's own clock. It has an oscillator, which may run fast, slow or not at all, and a wall-clock time, which an
 * intervention may set. Timers use the oscillator, so setting the wall clock moves no timer (as with CLOCK_MONOTONIC
 * and CLOCK_REALTIME of POSIX).
 */
import { TIME_MAX, type Nanoseconds } from './time.ts';

/** A clock's offset and drift relative to virtual time, as scenarios and interventions specify them. */
export type ClockError = {
  /** How far the clock's reading is ahead of virtual time (ns); negative if behind. */
  readonly offset: Nanoseconds;
  /**
   * The clock's gain on virtual time in parts per million: 200 is 200 µs a second, and −1,000,000 is a stopped clock.
   */
  readonly drift: number;
};

/** The range of a clock's drift in parts per million: from standing still to running at twice the true speed. */
export const DRIFT_MIN = -1_000_000;
export const DRIFT_MAX = 1_000_000;

const PARTS = 1_000_000;

/** A node's clock since the clock was last set. `drift` is in parts per million. */
export type Clock = {
  /** The virtual time at which the clock was last set. */
  readonly at: Nanoseconds;
  /** The node's monotonic time when the clock was last set. */
  readonly elapsed: Nanoseconds;
  /** How far the node's wall clock was ahead of virtual time when the clock was last set. */
  readonly offset: Nanoseconds;
  readonly drift: number;
};

/** A clock that shows virtual time exactly. */
export const trueClock: Clock = { at: 0, elapsed: 0, offset: 0, drift: 0 };

/** The clock of a node that is created at `now`. */
export function clockOf(error: ClockError | undefined, now: Nanoseconds): Clock {
  return error === undefined ? trueClock : { at: now, elapsed: now, offset: error.offset, drift: error.drift };
}

/**
 * The time that a clock with this drift gains during `time`. Exact in doubles: the product is split so that no step
 * exceeds 2^53.
 */
function gained(time: Nanoseconds, drift: number): Nanoseconds {
  if (drift === 0) return 0;
  const whole = Math.floor(time / PARTS);
  return whole * drift + Math.floor(((time - whole * PARTS) * drift) / PARTS);
}

/** The node's monotonic time: the oscillator's count. Timers use this time. */
export function ownTime(clock: Clock, now: Nanoseconds): Nanoseconds {
  const passed = now - clock.at;
  return clock.elapsed + passed + gained(passed, clock.drift);
}

/** How far the node's wall clock is ahead of virtual time. */
export function clockOffset(clock: Clock, now: Nanoseconds): Nanoseconds {
  return clock.offset + gained(now - clock.at, clock.drift);
}

/** The time that the node's wall clock shows, which is never negative. */
export function clockReading(clock: Clock, now: Nanoseconds): Nanoseconds {
  return Math.max(0, now + clockOffset(clock, now));
}

/**
 * The first virtual time, `now` or later, at which the node's monotonic time reaches `own`; null if that never happens,
 * as with a stopped clock.
 */
export function whenOwnTime(clock: Clock, own: Nanoseconds, now: Nanoseconds): Nanoseconds | null {
  if (own <= ownTime(clock, now)) return now;
  if (clock === trueClock) return own <= TIME_MAX ? own : null;
  const rate = PARTS + clock.drift;
  if (rate <= 0) return null;
  const left = own - clock.elapsed;
  const whole = Math.floor(left / rate);
  const when = clock.at + whole * PARTS + Math.ceil(((left - whole * rate) * PARTS) / rate);
  return when <= TIME_MAX ? when : null;
}

/** The clock after an intervention at `now` has set its offset, its drift or both. */
export function setClock(clock: Clock, now: Nanoseconds, set: Partial<ClockError>): Clock {
  return {
    at: now,
    elapsed: ownTime(clock, now),
    offset: set.offset ?? clockOffset(clock, now),
    drift: set.drift ?? clock.drift,
  };
}

/** Whether the clock shows virtual time exactly. */
export function isTrue(clock: Clock): boolean {
  return clock.offset === 0 && clock.drift === 0 && clock.elapsed === clock.at;
}

/** Whether the clock stands still. */
export function isStopped(clock: Clock): boolean {
  return clock.drift <= DRIFT_MIN;
}

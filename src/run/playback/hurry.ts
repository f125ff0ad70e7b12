/** Plans how the simulated time from a fault to its outcome is compressed into a few seconds of playback. Pure. */
import type { Consequence } from '../../../workers/core/model/consequence.ts';
import { MILLISECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';

/** A period of simulated time, and how long it takes to play (wall-clock ms). */
export type Stretch = {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
  readonly duration: number;
  readonly isWait: boolean;
};

/**
 * When fast-forwarding from a fault to its outcome, this fraction of the playback time is spent on periods in which the
 * run only waits for a timer, so that the user can follow the timer's countdown.
 */
const WAITS_SHARE = 0.55;

const lengthOfAll = (periods: readonly Pick<Stretch, 'from' | 'to'>[]): Nanoseconds =>
  periods.reduce((sum, { from, to }) => sum + to - from, 0);

/**
 * Splits the time from a fault to its outcome into waits for a timer and busy periods, and gives each a playback
 * duration. No period plays more slowly than the scenario's speed.
 * @param speed the scenario's speed; 0 if the scenario plays event by event
 * @param duration the total playback time (ms)
 * @param onlyWaits speed up only the waits; busy periods keep the scenario's speed
 */
export function planHurry(
  { fault, end, waits }: Pick<Consequence, 'fault' | 'end' | 'waits'>,
  speed: number,
  duration: number,
  onlyWaits: boolean,
): readonly Stretch[] {
  const edges = [fault.time, ...waits.flatMap(({ from, until }) => [from, until.time]), end.time];
  const periods = edges.slice(1).map((to, at) => ({ from: edges[at]!, to, isWait: at % 2 === 1 }));
  const waited = lengthOfAll(periods.filter(({ isWait }) => isWait));
  const busy = periods.filter(({ from, to, isWait }) => !isWait && to > from);
  const forWaits = waited === 0 ? 0 : duration * (busy.length === 0 ? 1 : WAITS_SHARE);
  return periods
    .filter(({ from, to }) => to > from)
    .map((period) => {
      const length = period.to - period.from;
      // Periods of waiting for a timer get playback time in proportion to their length. Busy periods all get the same
      // playback time, whether they last milliseconds (a flood of updates) or a second (a recovery).
      const hurried = period.isWait ? (forWaits * length) / waited : (duration - forWaits) / busy.length;
      const own = length / MILLISECOND / speed;
      return { ...period, duration: onlyWaits && !period.isWait ? own : Math.min(own, hurried) };
    });
}

/** Converts a simulated time to the playback time since the fault (ms), according to `plan`. */
export function wallTimeAt(plan: readonly Stretch[], time: Nanoseconds): number {
  const passed = ({ from, to }: Stretch): number => Math.min(1, Math.max(0, (time - from) / (to - from)));
  return plan.reduce((sum, stretch) => sum + stretch.duration * passed(stretch), 0);
}

/** Converts playback time since the fault (ms) to simulated time; null if that is beyond the end of `plan`. */
export function runTimeAt(plan: readonly Stretch[], wallTime: number): Nanoseconds | null {
  let left = wallTime;
  for (const { from, to, duration } of plan) {
    if (left < duration) return from + ((to - from) * left) / duration;
    left -= duration;
  }
  return null;
}

/** Spreads the virtual time from a fault to its result over a few seconds of wall-clock time. Pure. */
import type { Consequence } from '../../../workers/core/model/consequence.ts';
import { MILLISECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';

/** A period of the run, and for how long it is shown (ms). */
export type Stretch = {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
  readonly duration: number;
  readonly isWait: boolean;
};

/** The share of the playing time that waits get, if there are any, so that their countdown can be read. */
const WAITS_SHARE = 0.55;

const lengthOfAll = (periods: readonly Pick<Stretch, 'from' | 'to'>[]): Nanoseconds =>
  periods.reduce((sum, { from, to }) => sum + to - from, 0);

/**
 * Plans the playing time of each stretch. None plays more slowly than the scenario's own speed.
 * @param speed that speed; 0 if it is not based on time
 * @param duration the total playing time (ms)
 * @param onlyWaits whether all but the waits keep the scenario's speed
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
      // Each busy period gets the same playing time, whether it is a flood of milliseconds or a second of recovery.
      const hurried = period.isWait ? (forWaits * length) / waited : (duration - forWaits) / busy.length;
      const own = length / MILLISECOND / speed;
      return { ...period, duration: onlyWaits && !period.isWait ? own : Math.min(own, hurried) };
    });
}

/** When a time of the run is shown, counted from the fault (ms). */
export function wallTimeAt(plan: readonly Stretch[], time: Nanoseconds): number {
  const passed = ({ from, to }: Stretch): number => Math.min(1, Math.max(0, (time - from) / (to - from)));
  return plan.reduce((sum, stretch) => sum + stretch.duration * passed(stretch), 0);
}

/** The reverse of `wallTimeAt`; null after the last stretch. */
export function runTimeAt(plan: readonly Stretch[], wallTime: number): Nanoseconds | null {
  let left = wallTime;
  for (const { from, to, duration } of plan) {
    if (left < duration) return from + ((to - from) * left) / duration;
    left -= duration;
  }
  return null;
}

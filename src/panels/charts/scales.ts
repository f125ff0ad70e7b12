/**
 * Stable axes: an axis ends at the first of a few round values that holds all data. A run's data only grows with time,
 * so its axes only grow too, and are the same when rewinding.
 */
import { scaleLinear, scaleLog, type ScaleContinuousNumeric } from 'd3-scale';
import type { ChartUnit } from '../../../workers/core/model/presentation/chart.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';

/** The round values in a power of ten at which an axis may end. */
const linearEnds = [1, 1.5, 2, 3, 4, 5, 6, 8, 10];
const latencyEnds = [1, 3, 10];

/** Rounds up to the next round value. */
export function roundUp(value: number, ends: readonly number[]): number {
  const power = 10 ** Math.floor(Math.log10(value));
  // Tolerate a floating-point error just above a round value.
  const end = ends.find((candidate) => candidate * power >= value * (1 - 1e-9)) ?? 10;
  return Number((end * power).toPrecision(12));
}

export type Scale = ScaleContinuousNumeric<number, number>;

/** A time scale from the start to now. It spans at least a sixtieth of the run, or the first moments would fly by. */
export function timeScale(now: Nanoseconds, horizon: Nanoseconds, [left, right]: readonly [number, number]): Scale {
  return scaleLinear([0, roundUp(Math.max(now, horizon / 60, 1), linearEnds)], [left, right]);
}

/** An axis that holds all these periods, with a margin on both sides for the labels of their first and last marks. */
export function periodScale(
  periods: readonly { readonly from: Nanoseconds; readonly until: Nanoseconds }[],
  range: readonly [number, number],
): Scale {
  const start = Math.min(...periods.map(({ from }) => from));
  const length = roundUp(Math.max(1, ...periods.map(({ until }) => until - start)), linearEnds);
  return scaleLinear([Math.max(0, start - length / 8), start + length + length / 8], range);
}

/**
 * A scale from 0 to the highest value. A fraction's axis ends at 1 at most, and a count's at 5 at least. The range may
 * run upwards or to the right.
 */
export function valueScale(highest: number, unit: ChartUnit, range: readonly [number, number]): Scale {
  const least = { count: 5, rate: 5, part: 0.1, time: 1_000_000 }[unit];
  const end = roundUp(Math.max(highest, least), linearEnds);
  return scaleLinear([0, unit === 'part' ? Math.min(1, end) : end], range);
}

/**
 * A log scale between powers of ten, starting below the lowest value. It spans at least two powers, so that a factor of
 * ten has the same length from run to run.
 */
export function logScale(lowest: number, highest: number, [bottom, top]: readonly [number, number]): Scale {
  const from = 10 ** Math.floor(Math.log10(lowest * (1 + 1e-9)));
  return scaleLog([from, Math.max(100 * from, roundUp(highest, latencyEnds))], [bottom, top]);
}

/** Powers of ten in the domain of a logarithmic scale. */
export function decades(scale: Scale): readonly number[] {
  return scale.ticks().filter((tick) => Number.isInteger(Number(Math.log10(tick).toFixed(9))));
}

/** A logarithmic scale of percentiles, on which 90, 99 and 99.9 are evenly spaced. */
export function percentScale([left, right]: readonly [number, number]): (percent: number) => number {
  const scale = scaleLog([50, 1], [left, right]);
  return (percent) => scale(100 - percent);
}

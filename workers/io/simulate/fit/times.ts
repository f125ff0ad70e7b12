/** Measured times as the percentiles of a `work`. */
import { SECOND, writeDuration, type Nanoseconds } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { rounded } from '../messages.ts';

const PERCENTS = [5, 25, 50, 75, 90, 95, 99, 99.9];
/** Two neighbours among the sorted times that are so far apart belong to different kinds of requests. */
const JUMP = 2;

export const writeTime = (time: Nanoseconds): string =>
  writeDuration(Math.round(rounded(Math.min(3600 * SECOND, Math.max(0, time)))));

/** By the nearest rank. */
export function percentileOfSorted(sorted: readonly number[], percent: number): number {
  return sorted[Math.max(0, Math.ceil((percent / 100) * sorted.length - 1e-9) - 1)]!;
}

/** The percentiles on both sides of the widest jump, so that no time is drawn from the gap. */
function aroundJump(sorted: readonly number[]): readonly number[] {
  let at = 0;
  for (let next = 1; next < sorted.length; next++) {
    const isJump = next > sorted.length / 20 && sorted[next]! > JUMP * sorted[next - 1]!;
    if (isJump && (at === 0 || sorted[next]! - sorted[next - 1]! > sorted[at]! - sorted[at - 1]!)) at = next;
  }
  const percent = Math.floor((10_000 * at) / sorted.length) / 100;
  return at === 0 || percent >= 99.9 ? [] : [percent, Number((percent + 0.02).toFixed(2))];
}

export function fitTimes(times: readonly Nanoseconds[]): JsonObject {
  const sorted = times.toSorted((a, b) => a - b);
  const resolved = PERCENTS.filter((percent) => (sorted.length * Math.min(percent, 100 - percent)) / 100 >= 1);
  const percents = [...new Set([...resolved, ...aroundJump(sorted)])].sort((a, b) => a - b);
  const points = [
    ['min', writeTime(sorted[0]!)],
    ...percents.map((percent) => [`p${percent}`, writeTime(percentileOfSorted(sorted, percent))]),
    ['max', writeTime(sorted.at(-1)!)],
  ];
  // A point between two equal ones says nothing.
  return Object.fromEntries(
    points.filter(([, time], at) => time !== points[at - 1]?.[1] || time !== points[at + 1]?.[1]),
  );
}

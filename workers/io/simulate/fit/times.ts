/** Measured times as the percentiles of a `work`. */
import { SECOND, writeDuration, type Nanoseconds } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { rounded, sum } from '../messages.ts';

const PERCENTS = [5, 25, 50, 75, 90, 95, 99, 99.9];
/** Two neighbours among the sorted times that are so far apart belong to different kinds of requests. */
const JUMP = 2;
/** The share of the mean that the line between two percentiles may add or lose. */
const MEAN_ERROR_MAX = 0.002;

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

/**
 * Times are drawn from straight lines between the percentiles. Under a long tail those lines lie above the measured
 * times, and a few percent too much work is tens of percent too much queueing.
 * @returns further percentiles between these two, until the mean is kept
 */
function refine(sorted: readonly number[], total: number, from: number, to: number): readonly number[] {
  const between = sorted.slice(...[from, to].map((percent) => Math.round((percent / 100) * sorted.length)));
  const drawn = (between.length * (percentileOfSorted(sorted, from) + percentileOfSorted(sorted, to))) / 2;
  if (between.length < 4 || to - from < 0.1 || Math.abs(drawn - sum(between)) <= MEAN_ERROR_MAX * total) return [];
  const middle = Number(((from + to) / 2).toFixed(to - from > 4 ? 0 : 2));
  return [...refine(sorted, total, from, middle), middle, ...refine(sorted, total, middle, to)];
}

export function fitTimes(times: readonly Nanoseconds[]): JsonObject {
  const sorted = times.toSorted((a, b) => a - b);
  const resolved = PERCENTS.filter((percent) => (sorted.length * Math.min(percent, 100 - percent)) / 100 >= 1);
  const ends = [...new Set([0, ...resolved, ...aroundJump(sorted), 100])].sort((a, b) => a - b);
  const total = sum(sorted);
  const percents = ends
    .slice(1)
    .flatMap((to, at) => refine(sorted, total, ends[at]!, to).concat(to))
    .slice(0, -1);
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

/** Measured times as the percentiles of a `work`. */
import { SECOND, writeDuration, type Nanoseconds } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { timeAtShare } from '../../../protocols/shared/measured-times.ts';
import { mean, rounded, sum } from '../messages.ts';

/** The percentiles that are added where `min`, `p50`, `p99` and `max` leave too large an error. */
const FURTHER = [10, 25, 75, 90, 95, 99.9];
const FURTHER_MAX = 3;
/** By this share of the mean, a drawn time may differ from the measured one of the same rank. */
const ERROR_MAX = 0.04;
const RANKS = 500;

export const writeTime = (time: Nanoseconds): string =>
  writeDuration(Math.round(rounded(Math.min(3600 * SECOND, Math.max(0, time)))));

/** By the nearest rank. */
export function percentileOfSorted(sorted: readonly number[], percent: number): number {
  return sorted[Math.max(0, Math.ceil((percent / 100) * sorted.length - 1e-9) - 1)]!;
}

/** The percentiles on both sides of the widest jump, so that no time is drawn from the gap. */
function aroundJump(sorted: readonly number[]): readonly number[] {
  const gaps = sorted.map((time, at) => (at > sorted.length / 20 ? time - sorted[at - 1]! : 0));
  const at = gaps.indexOf(gaps.reduce((widest, gap) => Math.max(widest, gap)));
  const parts = sorted.length <= 100 ? 1 : sorted.length <= 1000 ? 10 : 100;
  const below = Math.floor((100 * parts * at) / sorted.length);
  return at === 0 || below / parts >= 99.9 ? [] : [below / parts, (below + 1) / parts];
}

/** A few percentiles, scaled so that they keep the mean: a few percent too much work is tens of percent too much queueing. */
export function fitTimes(times: readonly Nanoseconds[]): JsonObject {
  const sorted = times.toSorted((a, b) => a - b);
  const shares = Array.from({ length: RANKS }, (_, at) => (at + 0.5) / RANKS);
  const measured = shares.map((share) => percentileOfSorted(sorted, 100 * share));
  const drawWith = (percents: readonly number[]): readonly Nanoseconds[] => {
    const points = percents.map((percent) => ({ share: percent / 100, time: percentileOfSorted(sorted, percent) }));
    return shares.map((share) => timeAtShare(points, share));
  };
  const errorOf = (percents: readonly number[]) =>
    sum(drawWith(percents).map((time, at) => Math.abs(time - measured[at]!)));
  const isResolved = (percent: number): boolean => (sorted.length * Math.min(percent, 100 - percent)) / 100 >= 1;
  const ordered = (percents: readonly number[]): readonly number[] => [...new Set(percents)].sort((a, b) => a - b);
  let percents = ordered([0, ...[50, 99].filter(isResolved), 100]);
  const additions = [[], ...FURTHER.filter(isResolved).map((percent) => [percent]), aroundJump(sorted)];
  for (let added = 0; added < FURTHER_MAX && errorOf(percents) > ERROR_MAX * sum(measured); added++) {
    const choices = additions.map((further) => ordered([...percents, ...further]));
    const errors = choices.map(errorOf);
    percents = choices[errors.indexOf(Math.min(...errors))]!;
  }
  const factor = mean(sorted)! / mean(drawWith(percents))! || 1;
  const points = percents.map((percent) => [
    percent === 0 ? 'min' : percent === 100 ? 'max' : `p${percent}`,
    writeTime(factor * percentileOfSorted(sorted, percent)),
  ]);
  // A point between two equal ones says nothing.
  return Object.fromEntries(
    points.filter(([, time], at) => time !== points[at - 1]?.[1] || time !== points[at + 1]?.[1]),
  );
}

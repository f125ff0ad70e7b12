/**
 * A latency histogram with bounded memory whose percentiles are right to within 1%. It has the layout of HdrHistogram
 * (G. Tene) with two significant digits, 128 buckets for each power of two, and is plain JSON so that snapshots can
 * hold it.
 */
import type { Nanoseconds } from './time.ts';
import { COUNTS_CHUNK, countAt, mergedCounts, noCounts, plus, withCount, zeros, type Counts } from '../util/counts.ts';

/** The number of samples, and the count of each bucket (`classes`). */
export type Histogram = { readonly count: number; readonly classes: Counts };

/** The width of the narrowest buckets (ns). */
const UNIT = 1000;
/**
 * The number of buckets at the low end of the histogram, which all have the smallest width. Above them, each doubling
 * of the latency adds half this many buckets.
 */
const CLASSES = 256;

export const emptyHistogram: Histogram = { count: 0, classes: noCounts };

/** The index of a latency's bucket. The bucket width doubles whenever the latency does. */
function classOf(latency: Nanoseconds): number {
  let part = Math.max(0, Math.round(latency / UNIT));
  let doubling = 0;
  while (part >= CLASSES) {
    part = Math.floor(part / 2);
    doubling += 1;
  }
  return (doubling * CLASSES) / 2 + part;
}

/** The highest latency (ns) that falls into a bucket. */
function highestOf(index: number): Nanoseconds {
  const doubling = index < CLASSES ? 0 : Math.floor((2 * index) / CLASSES) - 1;
  let above = index - (doubling * CLASSES) / 2 + 1;
  for (let times = 0; times < doubling; times++) above *= 2;
  return (above - 1) * UNIT;
}

/** @param shared see `withCount` */
export function withSample(
  { count, classes }: Histogram,
  latency: Nanoseconds,
  times = 1,
  shared = classes,
): Histogram {
  const index = classOf(latency);
  return { count: count + times, classes: withCount(classes, index, countAt(classes, index) + times, shared) };
}

export function histogramOfSamples(latencies: readonly Nanoseconds[]): Histogram {
  const classes: number[][] = [];
  for (const latency of latencies) {
    const index = classOf(latency);
    const place = Math.floor(index / COUNTS_CHUNK);
    while (classes.length <= place) classes.push(zeros.slice());
    classes[place]![index % COUNTS_CHUNK]!++;
  }
  return { count: latencies.length, classes };
}

/** Adds two histograms, bucket by bucket. */
export function mergedHistograms(a: Histogram, b: Histogram): Histogram {
  return { count: a.count + b.count, classes: mergedCounts(a.classes, b.classes, plus) };
}

/**
 * Returns a latency percentile (ns) as the upper bound of its bucket; null if the histogram is empty. `percent` may
 * have one decimal place, such as 99.9.
 */
export function percentile({ count, classes }: Histogram, percent: number): Nanoseconds | null {
  // Use whole tenths of a percent: with floating-point error, 99.9% of 1,000 samples would round up to 1,000, not 999.
  let left = Math.max(1, Math.ceil((count * Math.round(percent * 10)) / 1000));
  for (let place = 0; place < classes.length; place++) {
    const chunk = classes[place]!;
    for (let at = 0; at < chunk.length; at++) {
      left -= chunk[at]!;
      if (left <= 0) return highestOf(place * COUNTS_CHUNK + at);
    }
  }
  return null;
}

/** The number of samples in the buckets above that of a latency. */
export function countAbove({ classes }: Histogram, latency: Nanoseconds): number {
  const first = classOf(latency) + 1;
  let count = 0;
  for (let index = first; index < classes.length * COUNTS_CHUNK; index++) count += countAt(classes, index);
  return count;
}

/** The delays of requests or messages: a histogram, with the exact sum and maximum. */
import { mergedCounts } from '../../util/counts.ts';
import {
  emptyHistogram,
  histogramOfSamples,
  mergedHistograms,
  percentile,
  withSample,
  type Histogram,
} from '../histogram.ts';
import { MILLISECOND, type Nanoseconds } from '../time.ts';

export type DelaySamples = { readonly histogram: Histogram; readonly sum: Nanoseconds; readonly max: Nanoseconds };

export const noDelays: DelaySamples = { histogram: emptyHistogram, sum: 0, max: 0 };

/** @param shared see `withCount` */
export function withDelay(delays: DelaySamples, delay: Nanoseconds, times = 1, shared = delays): DelaySamples {
  const histogram = withSample(delays.histogram, delay, times, shared.histogram.classes);
  return { histogram, sum: delays.sum + delay * times, max: Math.max(delays.max, delay) };
}

/** Copies what `withDelay` would change in place. */
export function copyDelays({ histogram: { count, classes }, sum, max }: DelaySamples, shared = noDelays): DelaySamples {
  const copies = classes.map((chunk, place) => (chunk === shared.histogram.classes[place] ? chunk : chunk.slice()));
  return { histogram: { count, classes: copies }, sum, max };
}

/** A percentile is the upper end of its bucket, which may lie above every sample, so the maximum caps it. */
export function delayAt({ histogram, max }: DelaySamples, percent: number, unit: Nanoseconds = 1): number | null {
  return histogram.count === 0 ? null : Math.min(max, percentile(histogram, percent)!) / unit;
}

export function meanDelayMs({ histogram: { count }, sum }: DelaySamples): number | null {
  return count === 0 ? null : sum / count / MILLISECOND;
}

export function withDelays(delays: DelaySamples, more: readonly Nanoseconds[]): DelaySamples {
  const sum = more.reduce((total, delay) => total + delay, 0);
  const max = more.reduce((most, delay) => Math.max(most, delay), 0);
  return addDelays(delays, { histogram: histogramOfSamples(more), sum, max });
}

export function addDelays(a: DelaySamples, b: DelaySamples): DelaySamples {
  return { histogram: mergedHistograms(a.histogram, b.histogram), sum: a.sum + b.sum, max: Math.max(a.max, b.max) };
}

/**
 * The delay samples that are in `all` but not in its earlier snapshot `early`. A maximum cannot be subtracted, so the
 * result keeps the maximum of `all`.
 */
export function subtractDelays(all: DelaySamples, early: DelaySamples): DelaySamples {
  const classes = mergedCounts(all.histogram.classes, early.histogram.classes, (later, earlier) => later - earlier);
  const histogram = { count: all.histogram.count - early.histogram.count, classes };
  return { histogram, sum: all.sum - early.sum, max: all.max };
}

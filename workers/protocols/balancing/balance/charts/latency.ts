/** Latency charts: percentiles of the whole run and of the last seconds, and latency over time. */
import type { Chart, ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Metric, Fold } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import {
  emptyHistogram,
  mergedHistograms,
  percentile,
  withSample,
  type Histogram,
} from '../../../../core/model/histogram.ts';
import { latestSlices, slicesAt, slicesOf, type Slices, type Slicing } from './slices.ts';

type Latencies = Slices<Histogram>;

const SLICES = 64;
/**
 * The window of the recent percentiles: long enough for a meaningful p99, and short enough that a changed setting soon
 * shows.
 */
export const LATELY = 3 * SECOND;
/** The name of the metric for the percentage of requests that failed within the last `LATELY`. */
export const FAILED_LATELY = 'failedLatelyPercent';
/** The minimum number of responses from which one point of the latency-over-time chart is computed. */
const GROUP_MIN = 30;
const percents = [50, 55, 60, 65, 70, 75, 80, 85, 90, 92.5, 95, 97.5, 99, 99.5, 99.9];
const nothing: Latencies = slicesOf(emptyHistogram);
const slicing: Slicing<Histogram> = { fresh: () => emptyHistogram, merged: mergedHistograms };

function see(value: Latencies, event: TapeEvent): Latencies {
  let slices = value;
  for (const effect of event.effects) {
    if (effect.kind !== 'note' || effect.key !== 'balance.done') continue;
    const took = Math.round(Number(effect.args['took']) * MILLISECOND);
    const { step, past, current } = slicesAt(slices, event.time, SLICES, slicing);
    slices = { step, past, current: withSample(current, took) };
  }
  return slices;
}

/**
 * A reducer that keeps a latency histogram for each time slice. The latency charts and the metrics of recent latency
 * share it.
 */
const latencyRecord: Fold<Latencies> = {
  on: ['balance.done'],
  initial: nothing,
  step: see,
};

function percentilesOf(
  id: string,
  title: Chart['title'],
  histogram: Histogram,
): Extract<Chart, { kind: 'percentiles' }> {
  const points = percents.flatMap((percent) => {
    const value = percentile(histogram, percent);
    return value === null ? [] : [{ percent, value }];
  });
  return { kind: 'percentiles', id, title, unit: 'time', count: histogram.count, counted: 'balance.counted', points };
}

/** The merged latency histogram of consecutive time slices, starting at `from`. */
type Group = { readonly from: Nanoseconds; readonly histogram: Histogram };

/**
 * Merges time slices into groups of at least `GROUP_MIN` responses, because percentiles of fewer would jump with every
 * response.
 */
function groupsOf({ step, past, current }: Slices<Histogram>): readonly Group[] {
  const groups: Group[] = [];
  let from = 0;
  let histogram = emptyHistogram;
  for (const [index, slice] of [...past, current].entries()) {
    if (histogram.count === 0) from = index * step;
    histogram = mergedHistograms(histogram, slice);
    if (histogram.count < GROUP_MIN) continue;
    groups.push({ from, histogram });
    histogram = emptyHistogram;
  }
  return groups;
}

function overTime(slices: Slices<Histogram>): Chart {
  const groups = groupsOf(slices);
  const line = (name: string, percent: number) => ({
    name,
    points: groups.map(({ from, histogram }): readonly [Nanoseconds, number] => [
      from,
      percentile(histogram, percent)!,
    ]),
  });
  return {
    kind: 'lines',
    id: 'latency-over-time',
    title: { key: 'balance.chart.latency-over-time' },
    unit: 'time',
    lines: [line('p50', 50), line('p99', 99)],
  };
}

/** The chart of the latency percentiles since the start of the run. */
export const latencyChart: ChartFold<Latencies> = {
  name: 'balance.latency',
  tab: { chart: 'latency', name: 'balance.tab.latency', place: 1 },
  ...latencyRecord,
  read: (value) => ({
    charts: [percentilesOf('latency', { key: 'balance.chart.latency' }, merged([...value.past, value.current]))],
    warnings: [],
  }),
};

export const recentLatencyChart: ChartFold<Latencies> = {
  name: 'balance.latency-lately',
  lately: true,
  ...latencyRecord,
  read(value, time) {
    const seconds = LATELY / SECOND;
    const chart = percentilesOf(
      'latency-lately',
      { key: 'balance.chart.latency-lately', args: { seconds } },
      merged(latestSlices(value, time, LATELY).slices),
    );
    return { charts: [{ ...chart, seconds, failed: FAILED_LATELY }], warnings: [] };
  },
};

export const latencyOverTimeChart: ChartFold<Latencies> = {
  name: 'balance.latency-over-time',
  ...latencyRecord,
  read: (value) => ({ charts: [overTime(value)], warnings: [] }),
};

function merged(histograms: readonly Histogram[]): Histogram {
  return histograms.reduce(mergedHistograms, emptyHistogram);
}

function inMilliseconds(histogram: Histogram, percent: number): number | null {
  const latency = percentile(histogram, percent);
  return latency === null ? null : latency / MILLISECOND;
}

/** Creates a metric: the given latency percentile, in ms, of the recently answered requests. */
export function recentLatencyMetric(name: string, percent: number): Metric<Latencies> {
  return {
    name,
    ...latencyRecord,
    read: (value, { time }) => inMilliseconds(merged(latestSlices(value, time, LATELY).slices), percent),
  };
}

/** Latency charts: percentiles of the whole run and of the last seconds, and latency over time. */
import type { Chart, ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Fold } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { addDelays, delayAt, noDelays, withDelay, type DelaySamples } from '../../../../core/model/work/delays.ts';
import { delaysLately, FAILED_LATELY, LATELY, latelyRecord, type Slots } from './lately.ts';
import { slicesAt, slicesOf, type Slices, type Slicing } from './slices.ts';

type Latencies = Slices<DelaySamples>;

const SLICES = 64;
/** The minimum number of responses from which one point of the latency-over-time chart is computed. */
const GROUP_MIN = 30;
const percents = [50, 55, 60, 65, 70, 75, 80, 85, 90, 92.5, 95, 97.5, 99, 99.5, 99.9];
const nothing: Latencies = slicesOf(noDelays);
const slicing: Slicing<DelaySamples> = { fresh: () => noDelays, merged: addDelays };

function see(value: Latencies, event: TapeEvent): Latencies {
  let slices = value;
  for (const effect of event.effects) {
    if (effect.kind !== 'note' || effect.key !== 'balance.done') continue;
    const took = Math.round(Number(effect.args['took']) * MILLISECOND);
    const { step, past, current } = slicesAt(slices, event.time, SLICES, slicing);
    slices = { step, past, current: withDelay(current, took) };
  }
  return slices;
}

/** A reducer that keeps the latencies of each time slice. */
const latencyRecord: Fold<Latencies> = {
  on: ['balance.done'],
  initial: nothing,
  step: see,
};

function percentilesOf(
  id: string,
  title: Chart['title'],
  delays: DelaySamples,
): Extract<Chart, { kind: 'percentiles' }> {
  const points = percents.flatMap((percent) => {
    const value = delayAt(delays, percent);
    return value === null ? [] : [{ percent, value }];
  });
  return {
    kind: 'percentiles',
    id,
    title,
    unit: 'time',
    count: delays.histogram.count,
    counted: 'balance.counted',
    points,
  };
}

/** The latencies of consecutive time slices, starting at `from`. */
type Group = { readonly from: Nanoseconds; readonly delays: DelaySamples };

/**
 * Merges time slices into groups of at least `GROUP_MIN` responses, because percentiles of fewer would jump with every
 * response. The last group takes the rest, which may be the slowest of the run.
 */
function groupsOf({ step, past, current }: Slices<DelaySamples>): readonly Group[] {
  const groups: Group[] = [];
  let from = 0;
  let delays = noDelays;
  for (const [index, slice] of [...past, current].entries()) {
    if (delays.histogram.count === 0) from = index * step;
    delays = addDelays(delays, slice);
    if (delays.histogram.count < GROUP_MIN) continue;
    groups.push({ from, delays });
    delays = noDelays;
  }
  const last = groups.pop();
  return last ? [...groups, { from: last.from, delays: addDelays(last.delays, delays) }] : [];
}

function overTime(slices: Slices<DelaySamples>): Chart {
  const groups = groupsOf(slices);
  const line = (name: string, percent: number) => ({
    name,
    points: groups.map(({ from, delays }): readonly [Nanoseconds, number] => [from, delayAt(delays, percent)!]),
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
    charts: [
      percentilesOf('latency', { key: 'balance.chart.latency' }, [...value.past, value.current].reduce(addDelays)),
    ],
    warnings: [],
  }),
};

export const recentLatencyChart: ChartFold<Slots> = {
  name: 'balance.latency-lately',
  lately: true,
  ...latelyRecord,
  read(value, time) {
    const seconds = LATELY / SECOND;
    const chart = percentilesOf(
      'latency-lately',
      { key: 'balance.chart.latency-lately', args: { seconds } },
      delaysLately(value, time),
    );
    return { charts: [{ ...chart, seconds, failed: FAILED_LATELY, beside: 'keysMoved' }], warnings: [] };
  },
};

export const latencyOverTimeChart: ChartFold<Latencies> = {
  name: 'balance.latency-over-time',
  ...latencyRecord,
  read: (value) => ({ charts: [overTime(value)], warnings: [] }),
};

/** The latency percentiles. They come from the live metrics' account, so the chart and the strip show the same p99. */
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import { delayAt } from '../../../../core/model/work/delays.ts';
import { allDelays, sumOutcomes } from '../../../../core/model/work/measure.ts';
import { listRecent } from '../../../../core/model/work/reading.ts';
import { stateless } from '../../../../core/model/invariant.ts';

const PERCENTS = [50, 55, 60, 65, 70, 75, 80, 85, 90, 92.5, 95, 97.5, 99];

export const latencyChart: ChartFold<null> = {
  tab: { chart: 'latency', name: 'balance.tab.latency', place: 1 },
  ...stateless,
  read(_value, _time, _worldView, work) {
    const delays = allDelays(sumOutcomes(listRecent(work().groups)));
    const { count } = delays.histogram;
    const points = count === 0 ? [] : PERCENTS.map((percent) => ({ percent, value: delayAt(delays, percent)! }));
    const title = { key: 'balance.chart.latency' };
    return {
      charts: [{ kind: 'percentiles', id: 'latency', title, unit: 'time', count, counted: 'balance.counted', points }],
    };
  },
};

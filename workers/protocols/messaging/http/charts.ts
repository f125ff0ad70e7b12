/** Charts the readable bytes of each file. Lines that stall together wait for the same missing segment. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { waterfall } from './waterfall.ts';
import { notesIn } from '../../shared/folds/notes.ts';

const readChart: ChartFold<readonly Curve[]> = {
  on: ['http.read', 'http.done', 'http.get'],
  initial: [],
  step: (before, event) =>
    notesIn(event, ['http.read', 'http.done', 'http.get']).reduce((curves, { key, args }) => {
      const read = key === 'http.get' ? 0 : key === 'http.done' ? args.of : args.read;
      return withPoint(curves, args.path, [event.time, read]);
    }, before),
  read(lines) {
    if (lines.length === 0) return noCharts;
    return lineChart('readable', 'http.chart.read', 'count', lines);
  },
};

export const httpCharts: readonly ChartFold[] = [waterfall, readChart];

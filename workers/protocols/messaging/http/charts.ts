/** Charts the readable bytes of each file. Lines that stall together wait for the same missing segment. */
import { isNote } from '../../../core/model/note.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { waterfall } from './waterfall.ts';

const readChart: ChartFold<readonly Curve[]> = {
  name: 'http.read',
  on: ['http.read', 'http.done', 'http.get'],
  initial: [],
  step(value, { effects, time }) {
    let curves = value;
    for (const effect of effects) {
      if (!isNote(effect, ['http.read', 'http.done', 'http.get'])) continue;
      const read = effect.key === 'http.get' ? 0 : effect.key === 'http.done' ? effect.args.of : effect.args.read;
      curves = withPoint(curves, effect.args.path, [time, read]);
    }
    return curves;
  },
  read(lines) {
    if (lines.length === 0) return noCharts;
    return lineChart({ id: 'readable', title: { key: 'http.chart.read' }, unit: 'count', lines });
  },
};

export const httpCharts: readonly ChartFold[] = [waterfall, readChart];

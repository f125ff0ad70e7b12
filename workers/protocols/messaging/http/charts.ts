/** How much of each file the browser can read: lines that stand still together wait for the same gap. */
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
      if (effect.kind !== 'note' || !['http.read', 'http.done', 'http.get'].includes(effect.key)) continue;
      const read = effect.key === 'http.get' ? 0 : Number(effect.args[effect.key === 'http.done' ? 'of' : 'read']);
      curves = withPoint(curves, String(effect.args['path']), [time, read]);
    }
    return curves;
  },
  read(lines) {
    if (lines.length === 0) return noCharts;
    return lineChart({ id: 'readable', title: { key: 'http.chart.read' }, unit: 'count', lines });
  },
};

export const httpCharts: readonly ChartFold[] = [waterfall, readChart];

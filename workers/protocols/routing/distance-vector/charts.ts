import { isNote } from '../../../core/model/note.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';

/** Each router's distance to the followed destination. The lines climb while routers count to infinity. */
export const distanceCharts: ChartFold<readonly Curve[]> = {
  name: 'distance-vector.distances',
  on: ['distance-vector.distance'],
  initial: [],
  step(value, { effects, time }) {
    for (const effect of effects) {
      if (!isNote(effect, 'distance-vector.distance')) continue;
      return withPoint(value, effect.args.node, [time, effect.args.metric]);
    }
    return value;
  },
  read(lines) {
    if (lines.length === 0) return noCharts;
    return lineChart({
      id: 'distance-vector.distances',
      title: { key: 'distance-vector.chart.distances' },
      unit: 'count',
      // A bare "A" after the name of a run would read as the letter of that run.
      lines: lines.map((line) => ({
        ...line,
        title: { key: 'distance-vector.chart.router', args: { node: line.name } },
      })),
    });
  },
};

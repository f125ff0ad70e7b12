import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { lastValue, withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { configOf, downedBy } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { distanceVector } from './protocol.ts';

/** Each router's distance to the followed destination. The lines climb while routers count to infinity. */
export const distanceCharts: ChartFold<readonly Curve[]> = {
  on: ['distance-vector.distance', 'intervention'],
  initial: [],
  step(curves, event, worldView) {
    // A router that goes down loses its table.
    const lost = downedBy(event)
      .filter((node) => lastValue(curves, node) !== undefined)
      .flatMap((node) => {
        const config = configOf(distanceVector, worldView, node);
        return config ? { node, metric: config.infinity } : [];
      });
    const distances = [...lost, ...notesOf(event, 'distance-vector.distance')];
    return distances.reduce((all, { node, metric }) => withPoint(all, node, [event.time, metric]), curves);
  },
  read(lines) {
    if (lines.length === 0) return noCharts;
    // A bare "A" after the name of a run would read as the letter of that run.
    const titled = lines.map((line) => ({
      ...line,
      title: { key: 'distance-vector.chart.router', args: { node: line.name } },
    }));
    return lineChart('distance-vector.distances', 'distance-vector.chart.distances', 'count', titled);
  },
};

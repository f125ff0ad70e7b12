/** Charts how far the databases have diverged. */
import { notesOf } from '../../shared/folds/notes.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { lineChart } from '../../shared/charts/readings.ts';

const changing = (['write', 'too-old', 'take', 'conflict', 'reached'] as const).map(
  (note) => `multi-primary.${note}` as const,
);

export const divergenceChart: ChartFold<readonly Curve[]> = {
  on: changing,
  initial: [],
  step(value, event) {
    const [change] = notesOf(event, changing);
    return change ? withPoint(value, change.node, [event.time, change.ahead]) : value;
  },
  read(value) {
    return lineChart('apart', 'multi-primary.chart.apart', 'count', value);
  },
};

/** How far the databases have moved apart. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { lineChart } from '../../shared/charts/readings.ts';

const changing = ['write', 'too-old', 'take', 'conflict', 'reached'].map((note) => `multi-primary.${note}`);

const divergenceChart: ChartFold<readonly Curve[]> = {
  name: 'multi-primary.apart',
  on: changing,
  initial: [],
  step(value, { node, time, effects }) {
    const said = effects.find((effect) => effect.kind === 'note' && changing.includes(effect.key));
    return said?.kind === 'note' && node !== null ? withPoint(value, node, [time, Number(said.args['ahead'])]) : value;
  },
  read(value) {
    return lineChart({ id: 'apart', title: { key: 'multi-primary.chart.apart' }, unit: 'count', lines: value });
  },
};

export const multiPrimaryCharts: readonly ChartFold[] = [divergenceChart];

/** Charts the alarms' latency against their deadline. */
import { isNote } from '../../../core/model/note.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { lineChart } from '../../shared/charts/readings.ts';

const alarmChart: ChartFold<readonly Curve[]> = {
  name: 'fleet.alarms',
  on: ['fleet.alarm'],
  initial: [],
  step(value, { time, effects }) {
    let curves = value;
    for (const effect of effects) {
      if (!isNote(effect, 'fleet.alarm')) continue;
      const { from, took, deadline } = effect.args;
      curves = withPoint(curves, from, [time, took * MILLISECOND]);
      curves = withPoint(curves, 'deadline', [time, deadline * MILLISECOND]);
    }
    return curves;
  },
  read(value) {
    const lines = value.map((curve) =>
      curve.name === 'deadline' ? { ...curve, title: { key: 'fleet.chart.deadline' } } : curve,
    );
    return lineChart({ id: 'alarms', title: { key: 'fleet.chart.alarms' }, unit: 'time', lines });
  },
};

export const fleetCharts: readonly ChartFold[] = [alarmChart];

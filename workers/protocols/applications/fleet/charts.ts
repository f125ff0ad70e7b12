/** Charts the alarms' latency against their deadline. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { lineChart } from '../../shared/charts/readings.ts';
import { eachNote } from '../../shared/folds/notes.ts';

export const alarmChart: ChartFold<readonly Curve[]> = {
  on: ['fleet.alarm'],
  initial: [],
  step: eachNote('fleet.alarm', (curves, { from, took, deadline }, { time }) => {
    const withAlarm = withPoint(curves, from, [time, took * MILLISECOND]);
    return withPoint(withAlarm, 'deadline', [time, deadline * MILLISECOND]);
  }),
  read(value) {
    const lines = value.map((curve) =>
      curve.name === 'deadline' ? { ...curve, title: { key: 'fleet.chart.deadline' } } : curve,
    );
    return lineChart('alarms', 'fleet.chart.alarms', 'time', lines);
  },
};

/** How long alarms took, beside their deadline. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';

export const fleetCharts: readonly ChartFold[] = [
  {
    name: 'fleet.alarms',
    on: ['fleet.alarm'],
    initial: [],
    step: (value, { time, effects }) =>
      effects.reduce(
        (curves, effect) => {
          if (effect.kind !== 'note' || effect.key !== 'fleet.alarm') return curves;
          const { from, took, deadline } = effect.args;
          return withPoint(withPoint(curves, String(from), [time, Number(took) * MILLISECOND]), 'deadline', [
            time,
            Number(deadline) * MILLISECOND,
          ]);
        },
        value as readonly Curve[],
      ),
    read(value) {
      const lines = (value as readonly Curve[]).map((curve) =>
        curve.name === 'deadline' ? { ...curve, title: { key: 'fleet.chart.deadline' } } : curve,
      );
      return {
        charts: [{ kind: 'lines', id: 'alarms', title: { key: 'fleet.chart.alarms' }, unit: 'time', lines }],
        warnings: [],
      };
    },
  },
];

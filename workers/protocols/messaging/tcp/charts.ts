/** The congestion windows of a run's connections over time. */
import type { ChartFold, ChartLine } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';

function step(value: readonly Curve[], { effects, time }: TapeEvent): readonly Curve[] {
  let curves = value;
  for (const effect of effects) {
    if (effect.kind !== 'note' || effect.key !== 'tcp.window') continue;
    const { node, peer, window } = effect.args;
    curves = withPoint(curves, `${String(node)} → ${String(peer)}`, [time, Number(window)]);
  }
  return curves;
}

export const tcpCharts: readonly ChartFold[] = [
  {
    name: 'tcp.window',
    on: ['tcp.window'],
    initial: [],
    step: (value, event) => step(value as readonly Curve[], event),
    read(value, time) {
      const lines = (value as readonly Curve[]).map(({ name, points }): ChartLine => ({
        name,
        points: [...points, [time, points.at(-1)![1]]],
      }));
      return {
        charts:
          lines.length === 0
            ? []
            : [{ kind: 'lines', id: 'congestion-window', title: { key: 'tcp.chart.window' }, unit: 'count', lines }],
        warnings: [],
      };
    },
  },
];

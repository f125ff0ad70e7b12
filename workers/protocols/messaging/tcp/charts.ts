/** The congestion windows of a run's connections over time. */
import type { ChartFold, ChartLine } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';

function step(value: readonly Curve[], { effects, time }: TapeEvent): readonly Curve[] {
  let curves = value;
  for (const effect of effects) {
    if (effect.kind !== 'note' || effect.key !== 'tcp.window') continue;
    const { node, peer, window } = effect.args;
    curves = withPoint(curves, `${String(node)} → ${String(peer)}`, [time, Number(window)]);
  }
  return curves;
}

const windowChart: ChartFold<readonly Curve[]> = {
  name: 'tcp.window',
  on: ['tcp.window'],
  initial: [],
  step,
  read(value, time) {
    const lines = value.map(({ name, points }): ChartLine => ({
      name,
      points: [...points, [time, points.at(-1)![1]]],
    }));
    if (lines.length === 0) return noCharts;
    return lineChart({ id: 'congestion-window', title: { key: 'tcp.chart.window' }, unit: 'count', lines });
  },
};

export const tcpCharts: readonly ChartFold[] = [windowChart];

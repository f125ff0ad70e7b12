/** A chart of autoscaling: how many servers are wanted, and how many of them have started. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { ChartFold, ChartLine } from '../../../../core/model/presentation/chart.ts';
import { withPoint, lastValue, type Curve } from '../../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../../shared/charts/readings.ts';
import { notesOf } from '../../../shared/folds/notes.ts';

/** The curves `wanted` and `ready` begin when the pool's size first changes. */
function see(before: readonly Curve[], event: TapeEvent): readonly Curve[] {
  let curves = before;
  for (const { from, to } of notesOf(event, 'balance.scale')) {
    if (curves.length === 0) curves = ['wanted', 'ready'].map((name) => ({ name, points: [[0, from]] }));
    curves = withPoint(curves, 'wanted', [event.time, to]);
    if (to < lastValue(curves, 'ready')!) curves = withPoint(curves, 'ready', [event.time, to]);
  }
  const booted = notesOf(event, 'balance.ready').at(-1);
  return booted && curves.length > 0 ? withPoint(curves, 'ready', [event.time, booted.ready]) : curves;
}

export const poolCharts: ChartFold<readonly Curve[]> = {
  on: ['balance.scale', 'balance.ready'],
  initial: [],
  step: see,
  read(curves, time) {
    if (curves.length === 0) return noCharts;
    const lines = curves.map((curve): ChartLine => ({
      name: curve.name,
      title: { key: `balance.line.${curve.name}` },
      points: [...curve.points, [time, lastValue(curves, curve.name)!]],
    }));
    return lineChart('pool', 'balance.chart.pool', 'count', lines);
  },
};

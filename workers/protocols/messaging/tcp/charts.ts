/** The congestion windows of a run's connections over time. */
import type { ChartFold, ChartLine } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { received, sent } from './checks/arrivals.ts';
import { LISTENING_PORT } from './connection-key.ts';

/** `connections`: for each curve its two nodes, and the port of the end that opened its connection. */
type Windows = {
  readonly curves: readonly Curve[];
  readonly connections: readonly (readonly [pair: string, port: number])[];
};

/** A window changes when a segment arrives or leaves. */
function portOf(event: TapeEvent): number {
  return (received(event) ?? sent(event)[0])?.segment.ports.find((port) => port !== LISTENING_PORT) ?? 0;
}

function step(value: Windows, event: TapeEvent): Windows {
  let { curves, connections } = value;
  for (const { node, peer, window } of notesOf(event, 'tcp.window')) {
    const [pair, port] = [`${node} → ${peer}`, portOf(event)];
    const ports = connections.flatMap(([its, own]) => (its === pair ? [own] : []));
    const at = ports.includes(port) ? ports.indexOf(port) : ports.length;
    // A further connection gets its curve when its window changes: refused attempts would take all curves.
    if (at > 0 && notesOf(event, 'tcp.connect').length > 0) continue;
    curves = withPoint(curves, at === 0 ? pair : `${pair} (${at + 1})`, [event.time, window]);
    if (curves.length > connections.length) connections = [...connections, [pair, port]];
  }
  return { curves, connections };
}

const windowChart: ChartFold<Windows> = {
  name: 'tcp.window',
  on: ['tcp.window'],
  initial: { curves: [], connections: [] },
  step,
  read({ curves }, time) {
    const lines = curves.map(({ name, points }): ChartLine => ({
      name,
      points: [...points, [time, points.at(-1)![1]]],
    }));
    if (lines.length === 0) return noCharts;
    return lineChart({ id: 'congestion-window', title: { key: 'tcp.chart.window' }, unit: 'count', lines });
  },
};

export const tcpCharts: readonly ChartFold[] = [windowChart];

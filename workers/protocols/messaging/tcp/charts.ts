/** The congestion windows and timeouts of a run's connections over time. */
import type { ChartFold, ChartLine, ChartMark } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { withPoint, lastValue, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { received, sent } from './checks/arrivals.ts';
import { LISTENING_PORT } from './connection-key.ts';
import { tcpTiming } from './timing-diagram.ts';

/** `connections`: for each curve its two nodes, and the port of the end that opened its connection. */
type Windows = {
  readonly curves: readonly Curve[];
  readonly marks: readonly ChartMark[];
  readonly connections: readonly (readonly [pair: string, port: number])[];
};

/** A window changes when a segment arrives or leaves. */
function portOf(event: TapeEvent): number {
  return (received(event) ?? sent(event)[0])?.segment.ports.find((port) => port !== LISTENING_PORT) ?? 0;
}

const MARKS_MAX = 16;

/** How the sender has noticed a loss. A curve has a mark at the latest of each kind. */
function lossIn(event: TapeEvent): ChartMark['text'] | null {
  const [timeout] = notesOf(event, 'tcp.timeout');
  if (timeout) return { key: 'tcp.chart.timeout', args: { waited: timeout.waited } };
  return notesOf(event, 'tcp.fast-retransmit').length > 0 ? { key: 'tcp.chart.duplicates' } : null;
}

function step(value: Windows, event: TapeEvent): Windows {
  let { curves, marks, connections } = value;
  for (const { node, peer, window } of notesOf(event, 'tcp.window')) {
    const [pair, port] = [`${node} → ${peer}`, portOf(event)];
    const ports = connections.flatMap(([its, own]) => (its === pair ? [own] : []));
    const at = ports.includes(port) ? ports.indexOf(port) : ports.length;
    // A further connection gets its curve when its window changes: refused attempts would take all curves.
    if (at > 0 && notesOf(event, 'tcp.connect').length > 0) continue;
    const name = at === 0 ? pair : `${pair} (${at + 1})`;
    const text = lossIn(event);
    if (text) {
      const before = lastValue(curves, name) ?? window;
      const others = marks.filter((mark) => mark.name !== name || mark.text.key !== text.key).slice(-MARKS_MAX);
      marks = [...others, { name, time: event.time, value: before, refused: false, text }];
    }
    curves = withPoint(curves, name, [event.time, window]);
    if (curves.length > connections.length) connections = [...connections, [pair, port]];
  }
  return { curves, marks, connections };
}

const windowChart: ChartFold<Windows> = {
  on: ['tcp.window'],
  initial: { curves: [], marks: [], connections: [] },
  step,
  read({ curves, marks }, time) {
    const lines = curves.map(({ name, points }): ChartLine => ({
      name,
      points: [...points, [time, points.at(-1)![1]]],
    }));
    if (lines.length === 0) return noCharts;
    const key = 'tcp.chart.window';
    const marked = marks.length > 0 ? { marks: { title: { key }, points: marks } } : {};
    return lineChart('congestion-window', key, 'count', lines, marked);
  },
};

const timeoutChart: ChartFold<readonly Curve[]> = {
  on: ['tcp.timeout'],
  initial: [],
  step(curves, event) {
    const { node, peer, waited } = notesOf(event, 'tcp.timeout')[0]!;
    return withPoint(curves, `${node} → ${peer}`, [event.time, Number(waited) * MILLISECOND]);
  },
  read: (lines) => (lines.length ? lineChart('timeouts', 'tcp.chart.waited', 'time', lines) : noCharts),
};

export const tcpCharts: readonly ChartFold[] = [windowChart, timeoutChart, tcpTiming];

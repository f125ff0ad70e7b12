/** Charts: when each side handles messages or waits, and the backlog at the receiver. */
import { isNote, type Note } from '../../../core/model/note.ts';
import type { ActivityRow, ChartFold, Timed } from '../../../core/model/presentation/chart.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { switchSpan, type Span } from '../../shared/charts/spans.ts';
import { configOf, downedBy } from '../../shared/folds/access.ts';
import { lengthOf } from './bytes.ts';
import { grpc } from './protocol.ts';

type Row = {
  readonly node: string;
  readonly spans: readonly Span[];
  readonly points: readonly Timed[];
  readonly sent: number;
  readonly handled: number;
};

const KEPT = 200;

/** The activity that a note starts at its node; null: idle. */
function doingAfter({ key, args }: Note): Span['kind'] | null | undefined {
  switch (key) {
    case 'grpc.blocked':
      return 'waits';
    case 'grpc.got':
      return args.form === 'part' ? undefined : 'works';
    case 'grpc.handled':
      return args.waiting === 0 ? null : 'works';
    case 'grpc.room':
    case 'grpc.finish':
    case 'grpc.stop':
      return null;
    case 'grpc.end':
      return args.status === 'OK' ? undefined : null;
    default:
      return undefined;
  }
}

/** How many messages wait to be handled after a note; null: as before. A call that fails leaves none. */
function waitingAfter({ key, args }: Note): number | null {
  if (key === 'grpc.got' || key === 'grpc.handled') return args.waiting;
  return key === 'grpc.stop' || (key === 'grpc.end' && args.status !== 'OK') ? 0 : null;
}

function withWaiting(points: Row['points'], time: Nanoseconds, waiting: number | null): Row['points'] {
  return waiting === null || waiting === points.at(-1)?.[1]
    ? points
    : [...points, [time, waiting] as const].slice(-KEPT);
}

function after({ node, spans, points, sent, handled }: Row, note: Note, time: Nanoseconds): Row {
  const doing = doingAfter(note);
  return {
    node,
    spans: doing === undefined ? spans : switchSpan(spans, time, doing).slice(-KEPT),
    points: withWaiting(points, time, waitingAfter(note)),
    sent: sent + (note.key === 'grpc.send' ? 1 : 0),
    handled: handled + (note.key === 'grpc.handled' ? 1 : 0),
  };
}

/** A node that goes down stops as a cancelled call does. */
const STOP = { kind: 'note', key: 'grpc.stop', args: {} } as Note;

const on = [
  'grpc.call',
  'grpc.begin',
  'grpc.send',
  'grpc.blocked',
  'grpc.room',
  'grpc.got',
  'grpc.handled',
  'grpc.finish',
  'grpc.stop',
  'grpc.end',
] as const;

export const activityChart: ChartFold<readonly Row[]> = {
  part: 'activity',
  on: [...on, 'intervention', 'exit'],
  initial: [],
  step(value, event) {
    const { node, time, effects } = event;
    const down = downedBy(event);
    let rows = value.map((row) => (down.includes(row.node) ? after(row, STOP, time) : row));
    for (const effect of effects) {
      if (!isNote(effect, on) || node === null) continue;
      const at = rows.findIndex((row) => row.node === node);
      const before = rows[at] ?? { node, spans: [], points: [], sent: 0, handled: 0 };
      const row = after(before, effect, time);
      rows = at < 0 ? [...rows, row] : rows.with(at, row);
    }
    return rows;
  },
  read(value, _time, worldView) {
    const activity = value.map(({ node, spans, points, sent, handled }): ActivityRow => {
      const { window, contentBytes, streams, client } = configOf(grpc, worldView, node)!;
      const isFed = streams === 'both' || (streams === 'server') === (node === client);
      return {
        node,
        spans,
        marks: [],
        line: isFed && points.length > 0 ? { points, room: Math.floor(window / lengthOf(1, contentBytes)) } : null,
        says: [{ key: 'grpc.activity', args: { sent, handled } }],
      };
    });
    return { activity };
  },
};

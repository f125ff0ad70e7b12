/**
 * What each file waited for, and when it came, on one clock: the waterfall that every browser draws. What arrived
 * behind a lost segment is there, but cannot be read: of that a browser knows nothing, so it is taken from TCP.
 */
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { Effect, NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { CarriedMessage } from '../../../core/model/packet.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { Span } from '../../shared/charts/spans.ts';
import type { Packet } from '../quic/state.ts';
import type { Segment } from '../tcp/state.ts';
import type { Data, Message as TlsMessage } from '../tls/state.ts';
import { filesOf, ORDERS, PAGE } from './paths.ts';
import type { Config, Message } from './state.ts';

/** `stops`: after so many bytes its server had to stop. `at`: when something could be read last. */
type Row = {
  readonly path: string;
  readonly connection: number;
  readonly spans: readonly Span[];
  readonly read: number;
  readonly took: number | null;
  readonly stops: number | null;
  readonly at: Nanoseconds;
};
/** A connection that is being made, by its port, and whether keys have to be agreed on after that. */
type Opening = { readonly port: number; readonly connection: number; readonly secure: boolean };
type Value = { readonly browser: string; readonly rows: readonly Row[]; readonly opening: readonly Opening[] };

const ROWS_MAX = 24;
const SPANS_MAX = 100;

/** What went on ends here, unless it goes on in the same way. */
function turned(row: Row, kind: Span['kind'], time: Nanoseconds, text = ''): Row {
  const last = row.spans.at(-1);
  if (last?.until === null && last.kind === kind && last.text === text) return row;
  // Between the last bytes that could be read and what comes now, nothing came.
  const pause: readonly Span[] =
    last?.until === null && last.kind === 'works' && row.at < time
      ? [{ kind: 'pauses', from: row.at, until: time, text: '' }]
      : [];
  return { ...row, spans: [...ended(row, time), ...pause, { kind, from: time, until: null, text }].slice(-SPANS_MAX) };
}

function ended({ spans, at }: Row, time: Nanoseconds): readonly Span[] {
  return spans.flatMap((span) => {
    if (span.until !== null) return [span];
    if (span.kind === 'works') return [{ ...span, until: at }];
    return span.from === time ? [] : [{ ...span, until: time }];
  });
}

/** The rows of a connection whose requests wait for it. */
function onConnection(value: Value, connection: number, change: (row: Row) => Row): Value {
  return {
    ...value,
    rows: value.rows.map((row) =>
      row.connection === connection && row.took === null && row.read === 0 ? change(row) : row,
    ),
  };
}

/** The files of which a segment or datagram has bytes; what is encrypted is known to the simulation. */
function pathsIn(packet: Segment | Packet): readonly string[] {
  const carriedMessages =
    packet.kind === 'Segment'
      ? (packet.carries ?? []).map(({ parcel }) => parcel)
      : packet.kind === 'Stream'
        ? [packet.frame.parcel]
        : [];
  return carriedMessages.flatMap((parcel) => {
    if (!parcel) return [];
    const message = (parcel.process === 'tls' ? (parcel.message as Data).parcel?.message : parcel.message) as
      | Message
      | undefined;
    return message?.kind === 'Data' ? [message.path] : [];
  });
}

/** What TCP and TLS say while a file waits. */
function below(value: Value, { input, effects }: TapeEvent, key: string, time: Nanoseconds): Value {
  if (input.kind === 'told') {
    const { connection = 0 } = input.data as CarriedMessage;
    // Over QUIC all requests share one connection, which has its keys when it is open.
    if (key === 'quic.connect') return { ...value, rows: value.rows.map((row) => turned(row, 'waits', time, 'QUIC')) };
    if (key === 'tls.hello') return { ...value, opening: [...value.opening, { port: 0, connection, secure: true }] };
    const syn = effects.find((effect): effect is Extract<Effect, { kind: 'send' }> => effect.kind === 'send');
    if (!syn) return value;
    const secure = value.opening.some((each) => each.connection === connection && each.secure);
    const others = value.opening.filter((each) => each.connection !== connection);
    return onConnection(
      { ...value, opening: [...others, { port: (syn.message as Segment).ports[0], connection, secure }] },
      connection,
      (row) => turned(row, 'waits', time, 'TCP'),
    );
  }
  if (input.kind !== 'receive') return value;
  if (key === 'tls.open') {
    return onConnection(value, (input.message as TlsMessage).connection, (row) => turned(row, 'pauses', time));
  }
  if (key === 'quic.open') return { ...value, rows: value.rows.map((row) => turned(row, 'pauses', time)) };
  const segment = input.message as Segment;
  if (key === 'tcp.gap' || key === 'quic.gap') {
    const paths = pathsIn(segment);
    return { ...value, rows: value.rows.map((row) => (paths.includes(row.path) ? turned(row, 'held', time) : row)) };
  }
  const open = value.opening.find(({ port }) => port === segment.ports[1]);
  return open
    ? onConnection(value, open.connection, (row) =>
        open.secure ? turned(row, 'waits', time, 'TLS') : turned(row, 'pauses', time),
      )
    : value;
}

function after(row: Row, key: string, args: NoteArgs, time: Nanoseconds): Row {
  switch (key) {
    case 'http.look-up':
      return turned(row, 'waits', time, 'DNS');
    case 'http.get':
      return turned({ ...row, connection: Number(args['connection']) - 1, read: 0, stops: null }, 'pauses', time);
    case 'http.stop':
      return { ...row, stops: Number(args['sent']) };
    case 'http.unresolved':
    case 'http.broken':
      return { ...row, spans: ended(row, time) };
    case 'http.done':
      return { ...row, spans: ended({ ...turned(row, 'works', time), at: time }, time), took: Number(args['took']) };
    default: {
      const read = Number(args['read']);
      const going = turned(row, 'works', time);
      return { ...(read === row.stops ? turned({ ...going, at: time }, 'pauses', time) : going), read, at: time };
    }
  }
}

/** How long bytes of a file were there, and could not be read. */
function heldUp({ spans }: Row, now: Nanoseconds): Nanoseconds {
  return spans.reduce((sum, { kind, from, until }) => sum + (kind === 'held' ? (until ?? now) - from : 0), 0);
}

/** All that the browser will ask for has its row from the start, so that no row moves. */
function pathsOf(worldView: WorldView): readonly string[] {
  const config = worldView.nodes.map((node) => worldView.config(node, 'http') as Config | undefined).find(Boolean);
  return config ? [PAGE, ...filesOf(config), ...(config.posts === '' ? [] : [ORDERS])].slice(0, ROWS_MAX) : [];
}

const own: readonly string[] = [
  'http.look-up',
  'http.unresolved',
  'http.get',
  'http.read',
  'http.stop',
  'http.broken',
  'http.done',
];
const others: readonly string[] = [
  'tcp.connect',
  'tcp.open',
  'tcp.gap',
  'tls.hello',
  'tls.open',
  'quic.connect',
  'quic.open',
  'quic.gap',
];

export const waterfall: ChartFold = {
  name: 'http.waterfall',
  activity: true,
  on: [...own, ...others],
  initial: { browser: '', rows: [], opening: [] },
  step(before, event) {
    let value = before as Value;
    const { effects, time, node } = event;
    for (const effect of effects) {
      if (effect.kind !== 'note') continue;
      const { key, args } = effect;
      if (others.includes(key) && node === value.browser) value = below(value, event, key, time);
      if (!own.includes(key)) continue;
      const { rows } = value;
      const path = String(args['path']);
      const at = rows.findIndex((row) => row.path === path);
      const row = after(
        rows[at] ?? { path, connection: 0, spans: [], read: 0, took: null, stops: null, at: time },
        key,
        args,
        time,
      );
      value = {
        ...value,
        browser: key === 'http.get' ? String(args['node']) : value.browser,
        rows: at >= 0 ? rows.with(at, row) : [...rows, row].slice(0, ROWS_MAX),
      };
    }
    return value;
  },
  read(value, now, worldView) {
    const { rows } = value as Value;
    const activity = pathsOf(worldView).map((path): ActivityRow => {
      const row = rows.find((one) => one.path === path);
      if (!row) return { node: path, name: path, spans: [], marks: [], line: null, says: [] };
      const { spans, read, took } = row;
      const held = millisecondsOf(heldUp(row, now));
      const says =
        took === null
          ? read === 0
            ? { key: 'http.activity.asked' }
            : { key: 'http.activity.read', args: { read } }
          : { key: 'http.activity.done', args: { took } };
      return {
        node: path,
        name: path,
        spans,
        marks: [],
        line: null,
        says: held > 0 ? [says, { key: 'http.activity.stalled', args: { held } }] : [says],
      };
    });
    return { charts: [], warnings: [], activity };
  },
};

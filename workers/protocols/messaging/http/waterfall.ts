/**
 * The browser's waterfall: what each file waited for, and when it arrived. Bytes behind a lost segment have arrived but
 * cannot be read. A browser cannot see that, so it is taken from TCP.
 */
import { isNote, type Note } from '../../../core/model/note.ts';
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { CarriedMessage, PacketId } from '../../../core/model/packet.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Span } from '../../shared/charts/spans.ts';
import { configOf, downedBy, isEventOf, isMessageOf } from '../../shared/folds/access.ts';
import { quic } from '../quic/protocol.ts';
import type { Packet as QuicPacket } from '../quic/state.ts';
import { tcp } from '../tcp/protocol.ts';
import type { Segment } from '../tcp/state.ts';
import { tls } from '../tls/protocol.ts';
import { filesOf, ORDERS, PAGE, queuedAfter } from './paths.ts';
import { http } from './protocol.ts';

/**
 * `since`: when the browser first needed the file. `stops`: the byte offsets at which its server was blocked. `at`:
 * when bytes last became readable.
 */
type Row = {
  readonly path: string;
  readonly server?: string;
  readonly connection: number;
  readonly spans: readonly Span[];
  readonly read: number;
  readonly since: Nanoseconds;
  readonly took: number | null;
  readonly stops: number | null;
  readonly failed?: boolean;
  /** The status and phrase of an answer that refuses the request. */
  readonly refusal?: string;
  readonly at: Nanoseconds;
  /** When a packet with bytes of the file was lost. */
  readonly losses?: readonly Nanoseconds[];
};
/** A connection that is being opened, by its port. `secure`: a TLS handshake follows. */
type Opening = { readonly port: number; readonly connection: number; readonly secure: boolean };
/** `flying`: the newest packets with bytes of files, since the event of a loss names only the packet. */
type Value = {
  readonly browser: string;
  readonly rows: readonly Row[];
  readonly opening: readonly Opening[];
  readonly flying: readonly { readonly packet: PacketId; readonly paths: readonly string[] }[];
};

/** The text of a pause that flow control causes. */
const BLOCKED = 'window = 0';
const ROWS_MAX = 24;
const SPANS_MAX = 100;
const FLYING_MAX = 512;

/** Ends the open span of a row and begins a new one, unless both would be alike. */
function turned(row: Row, kind: Span['kind'], time: Nanoseconds, text = ''): Row {
  const last = row.spans.at(-1);
  if (last?.until === null && last.kind === kind && last.text === text) return row;
  // Nothing arrived between the last readable bytes and these.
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

/** Changes the row of a file, which begins now if there is none. */
function withRow(value: Value, path: string, time: Nanoseconds, change: (row: Row) => Row): Value {
  const { rows } = value;
  const at = rows.findIndex((row) => row.path === path);
  const row = change(
    rows[at] ?? { path, connection: 0, spans: [], read: 0, since: time, took: null, stops: null, at: time },
  );
  return { ...value, rows: at >= 0 ? rows.with(at, row) : [...rows, row].slice(0, ROWS_MAX) };
}

/** A request on a connection that is still being opened waits for it too. */
function behindOpening(rows: readonly Row[], row: Row, time: Nanoseconds): Row {
  const opening = rows
    .filter(({ server, connection }) => server === row.server && connection === row.connection)
    .map(({ spans }) => spans.at(-1))
    .find((span) => span?.kind === 'waits' && span.until === null);
  return opening ? turned(row, 'waits', time, opening.text) : row;
}

/** The rows of a connection whose requests wait for it. */
function onConnection(value: Value, server: string, connection: number, change: (row: Row) => Row): Value {
  return {
    ...value,
    rows: value.rows.map((row) =>
      row.server === server && row.connection === connection && row.took === null && row.read === 0 ? change(row) : row,
    ),
  };
}

/** The path of the file whose data a message carries, if any. The simulation can see through TLS. */
function pathIn(carried: CarriedMessage): readonly string[] {
  if (isMessageOf(tls, carried)) return carried.message.kind === 'Record' ? pathIn(carried.message.parcel) : [];
  return isMessageOf(http, carried) && carried.message.kind === 'Data' ? [carried.message.path] : [];
}

/** The paths of the files of which a piece ends in a packet of a process. */
function pathsIn(process: string | null, message: Json): readonly string[] {
  if (process === tcp.name) {
    return ((message as Segment).carries ?? []).flatMap(({ parcel }) => (parcel ? pathIn(parcel) : []));
  }
  const packet = message as QuicPacket;
  return process === quic.name && packet.kind === 'Stream' && packet.frame.parcel ? pathIn(packet.frame.parcel) : [];
}

/** Follows the packets with bytes of files, and marks the row of each file that loses one. */
function withLosses(before: Value, { process, input, effects, time }: TapeEvent): Value {
  let value = before;
  for (const happened of [input, ...effects]) {
    if (happened.kind === 'send') {
      const sent = { packet: happened.packet, paths: pathsIn(process, happened.message) };
      if (sent.paths.length > 0) value = { ...value, flying: [...value.flying.slice(1 - FLYING_MAX), sent] };
    } else if (happened.kind === 'drop' || happened.kind === 'lost') {
      for (const path of new Set(value.flying.find(({ packet }) => packet === happened.packet)?.paths)) {
        value = withRow(value, path, time, (row) => ({
          ...row,
          losses: [...(row.losses ?? []), time].slice(-SPANS_MAX),
        }));
      }
    }
  }
  return value;
}

/** A transport was handed a request, and begins to open a connection for it. */
function connecting(value: Value, event: TapeEvent, key: string, { connection = 0 }: CarriedMessage): Value {
  const { time } = event;
  // Over QUIC all requests share one connection, which has its keys when it is open.
  if (key === 'quic.connect') return { ...value, rows: value.rows.map((row) => turned(row, 'waits', time, 'QUIC')) };
  if (key === 'tls.hello') return { ...value, opening: [...value.opening, { port: 0, connection, secure: true }] };
  const syn = isEventOf(tcp, event) && event.effects.find((effect) => effect.kind === 'send');
  if (!syn) return value;
  const secure = value.opening.some((each) => each.connection === connection && each.secure);
  const others = value.opening.filter((each) => each.connection !== connection);
  const opening = [...others, { port: syn.message.ports[0], connection, secure }];
  return onConnection({ ...value, opening }, syn.to, connection, (row) => turned(row, 'waits', time, 'TCP'));
}

/** Applies a note of TCP, TLS or QUIC at the browser. */
function below(value: Value, event: TapeEvent, key: string, time: Nanoseconds): Value {
  if (event.input.kind === 'told') return connecting(value, event, key, event.input.data as CarriedMessage);
  if (event.input.kind !== 'receive') return value;
  if (key === 'quic.open') return { ...value, rows: value.rows.map((row) => turned(row, 'pauses', time)) };
  if (key === 'tcp.gap' || key === 'quic.gap') {
    const paths = pathsIn(event.process, event.input.message);
    return { ...value, rows: value.rows.map((row) => (paths.includes(row.path) ? turned(row, 'held', time) : row)) };
  }
  if (isEventOf(tls, event) && event.input.kind === 'receive') {
    return onConnection(value, event.input.from, event.input.message.connection, (row) => turned(row, 'pauses', time));
  }
  if (!isEventOf(tcp, event) || event.input.kind !== 'receive') return value;
  const [, ownPort] = event.input.message.ports;
  const open = value.opening.find(({ port }) => port === ownPort);
  if (!open) return value;
  return onConnection(value, event.input.from, open.connection, (row) =>
    open.secure ? turned(row, 'waits', time, 'TLS') : turned(row, 'pauses', time),
  );
}

const asFailed = (row: Row, time: Nanoseconds): Row => ({ ...row, spans: ended(row, time), failed: true });

function after(row: Row, { key, args }: Note<(typeof own)[number]>, time: Nanoseconds): Row {
  switch (key) {
    case 'http.look-up':
      return turned(row, 'waits', time, 'DNS');
    case 'http.get':
      return turned(
        {
          ...row,
          server: args.server,
          connection: args.connection - 1,
          read: 0,
          stops: null,
          failed: false,
        },
        'pauses',
        time,
      );
    case 'http.stop':
      return { ...(row.read === args.sent ? turned(row, 'pauses', time, BLOCKED) : row), stops: args.sent };
    case 'http.unresolved':
    case 'http.broken':
      return asFailed(row, time);
    case 'http.done':
      return {
        ...row,
        spans: ended({ ...turned(row, 'works', time), at: time }, time),
        took: millisecondsOf(time - row.since, 100),
        ...(args.form === 'refused' && { refusal: `${args.status} ${args.phrase}` }),
      };
    default: {
      const { read } = args;
      const going = turned(row, 'works', time);
      return {
        ...(read === row.stops ? turned({ ...going, at: time }, 'pauses', time, BLOCKED) : going),
        read,
        at: time,
      };
    }
  }
}

/** How long received bytes of a file were unreadable (head-of-line blocking). */
function heldUp({ spans }: Row, now: Nanoseconds): Nanoseconds {
  return spans.reduce((sum, { kind, from, until }) => sum + (kind === 'held' ? (until ?? now) - from : 0), 0);
}

function progressOf({ server, read, took, failed, refusal }: Row): TextRef {
  if (failed) return { key: 'http.activity.failed' };
  if (refusal !== undefined) return { key: 'http.activity.refused', args: { refusal } };
  if (took !== null) return { key: 'http.activity.done', args: { took } };
  if (server === undefined) return { key: 'http.activity.queued' };
  return read === 0 ? { key: 'http.activity.asked' } : { key: 'http.activity.read', args: { read } };
}

function saysOf(row: Row, now: Nanoseconds): readonly TextRef[] {
  const held = millisecondsOf(heldUp(row, now));
  return held > 0 ? [progressOf(row), { key: 'http.activity.stalled', args: { held } }] : [progressOf(row)];
}

/** Every resource has its row from the start, so that no row moves. */
function pathsOf(worldView: WorldView): readonly string[] {
  const config = worldView.nodes.map((node) => configOf(http, worldView, node)).find(Boolean);
  return config ? [PAGE, ...filesOf(config), ...(config.posts === '' ? [] : [ORDERS])].slice(0, ROWS_MAX) : [];
}

const own = [
  'http.look-up',
  'http.unresolved',
  'http.get',
  'http.read',
  'http.stop',
  'http.broken',
  'http.done',
] as const;
const others = [
  'tcp.connect',
  'tcp.open',
  'tcp.gap',
  'tls.hello',
  'tls.open',
  'quic.connect',
  'quic.open',
  'quic.gap',
] as const;

export const waterfall: ChartFold<Value> = {
  part: 'activity',
  on: [...own, ...others, 'start', 'receive', 'timer', 'told', 'drop', 'intervention', 'exit'],
  initial: { browser: '', rows: [], opening: [], flying: [] },
  step(before, event, worldView) {
    let value = withLosses(before, event);
    const { effects, time, node } = event;
    // A browser that starts again loads the page anew.
    if (event.input.kind === 'start' && event.process === 'http' && node === value.browser) value = waterfall.initial;
    if (downedBy(event).includes(value.browser)) {
      const rows = value.rows.map((row) => (row.took === null ? asFailed(row, time) : row));
      return { ...value, rows };
    }
    for (const effect of effects) {
      if (isNote(effect, others) && node === value.browser) value = below(value, event, effect.key, time);
      if (!isNote(effect, own)) continue;
      const { key, args } = effect;
      const { path } = args;
      if (key === 'http.get') value = { ...value, browser: args.node };
      value = withRow(value, path, time, (row) => after(row, effect, time));
      if (key === 'http.get') value = withRow(value, path, time, (row) => behindOpening(value.rows, row, time));
      if (key !== 'http.done') continue;
      for (const file of queuedAfter(configOf(http, worldView, node!)!, path)) {
        value = withRow(value, file, time, (row) => turned(row, 'waits', time));
      }
    }
    return value;
  },
  read({ rows }, now, worldView) {
    const activity = pathsOf(worldView).map((path): ActivityRow => {
      const row = rows.find((one) => one.path === path);
      if (!row) return { node: path, name: path, spans: [], marks: [], line: null, says: [] };
      // Nothing has come since the last bytes, and perhaps nothing will.
      const isReading = row.spans.at(-1)?.kind === 'works' && row.spans.at(-1)?.until === null;
      const { spans } = isReading ? turned(row, 'pauses', now) : row;
      const marks = (row.losses ?? []).map((at) => ({ kind: 'lost' as const, at, text: '' }));
      return { node: path, name: path, spans, marks, line: null, says: saysOf(row, now) };
    });
    return { activity };
  },
};

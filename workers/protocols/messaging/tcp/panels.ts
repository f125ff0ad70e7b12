import { tableValues } from '../../../core/util/table.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Stream, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { flyingOf, windowOf } from './congestion/congestion.ts';
import type { Connection, Segment, SenderTimer, Sending, State } from './state.ts';
import { tcpAppearance } from './appearance.ts';
import { tablePanel, numberColumn, nodeColumn, codeColumn } from '../../shared/tables.ts';

const milliseconds = (time: Nanoseconds): string => `${millisecondsOf(time)} ms`;

/** The maximum number of rows and of segments shown. */
const ROWS_MAX = 40;
const SEGMENTS_MAX = 64;

/** The throughput limit of one window per round trip (Mb/s), whatever the link's bandwidth. */
function rateOf({ sending, congestion }: Connection, roundTrip: Nanoseconds): string {
  const bytes = Math.min(Math.max(0, sending.edge - sending.una), windowOf(congestion) * sending.segmentBytes);
  return `${Math.round((bytes * 8 * 10 * 1000) / roundTrip) / 10} Mb/s`;
}

/** Names of states as the RFC writes them; they are the same in every language. */
const stateName = ({ phase }: Connection): string => phase.toUpperCase();

/** The timer to display. The tail loss probe's timer also runs while data is unsent, when that name would mislead. */
function waitOf({ waitsFor, written, next, edge, segmentBytes }: Sending): SenderTimer | null {
  if (waitsFor !== 'tail' || next >= written) return waitsFor;
  return edge - next < Math.min(segmentBytes, written - next) ? 'persist' : 'retransmit';
}

/** The byte after the last one that has arrived in order. */
const receivedOf = ({ receiving: { next, end } }: Connection): number => Math.min(next, end ?? next);

function connectionPanel(connection: Connection): Panel {
  const { peer, port, peerPort, sending, receiving, congestion, timing } = connection;
  const beyond = receiving.beyond.reduce((sum, [from, to]) => sum + to - from, 0);
  const wait = waitOf(sending);
  return {
    kind: 'fields',
    id: `connection-${port}-${peer}-${peerPort}`,
    title: { key: 'tcp.panel.connection', args: { peer } },
    fields: [
      { name: 'tcp.field.phase', value: stateName(connection) },
      { name: 'tcp.field.window', value: String(windowOf(congestion)) },
      { name: 'tcp.field.threshold', value: congestion.threshold === null ? '∞' : String(congestion.threshold) },
      {
        name: 'tcp.field.room',
        value: connection.phase === 'syn-sent' ? '–' : String(Math.max(0, sending.edge - Math.max(1, sending.una))),
      },
      { name: 'tcp.field.flying', value: String(flyingOf(connection)) },
      { name: 'tcp.field.acknowledged', value: String(Math.max(0, Math.min(sending.una, sending.written) - 1)) },
      { name: 'tcp.field.waiting', value: String(Math.max(0, sending.written - sending.next)) },
      { name: 'tcp.field.received', value: String(Math.max(0, receivedOf(connection) - 1)) },
      { name: 'tcp.field.beyond', value: String(beyond) },
      { name: 'tcp.field.round-trip', value: timing.smoothed === null ? '–' : milliseconds(timing.smoothed) },
      { name: 'tcp.field.rate', value: timing.smoothed === null ? '–' : rateOf(connection, timing.smoothed) },
      { name: 'tcp.field.waits-for', value: wait ? { key: `tcp.patience.${wait}` } : '–' },
    ],
  };
}

function connectionsPanel(connections: readonly Connection[]): Panel {
  return tablePanel('connections', 'tcp.panel.connections', connections.slice(0, ROWS_MAX), [
    nodeColumn('tcp.column.peer', ({ peer }) => peer),
    codeColumn('tcp.column.state', stateName),
    numberColumn('tcp.column.window', ({ congestion }) => windowOf(congestion)),
    numberColumn('tcp.column.flying', flyingOf),
    numberColumn('tcp.column.waiting', ({ sending }) => Math.max(0, sending.written - sending.next)),
  ]);
}

/** Both directions of a connection as strips of bytes. A FIN takes a sequence number, but is no byte. */
function streamOf(connection: Connection): Stream {
  const { peer, sending, receiving, congestion } = connection;
  return {
    peer,
    segmentBytes: sending.segmentBytes,
    acknowledged: Math.min(sending.una, sending.written),
    flight: sending.flight
      .slice(0, SEGMENTS_MAX)
      .filter(({ seq }) => seq < sending.written)
      .map(({ seq, end, fate, times }) => ({ from: seq, to: Math.min(end, sending.written), fate, times })),
    next: Math.min(sending.next, sending.written),
    allowed: Math.max(sending.next, Math.min(sending.edge, sending.una + windowOf(congestion) * sending.segmentBytes)),
    written: sending.written,
    received: receivedOf(connection),
    read: receiving.read,
    beyond: receiving.beyond.slice(0, SEGMENTS_MAX).map(([from, to]) => ({ from, to })),
    room: receiving.edge,
  };
}

function project({ connections, written }: State): ProcessView {
  const all = tableValues(connections);
  const [first] = all;
  if (!first) return { glyph: 'disc', numbers: {} };
  const numbers = { connections: all.length, window: windowOf(first.congestion), flying: flyingOf(first) };
  if (all.length > 1) return { glyph: 'disc', numbers };
  // Below another protocol, TCP writes nothing of its own, and leaves the node's label to that protocol.
  const shown = written > 0 && { table: [{ heading: 'congestion-window', value: String(numbers.window) }] };
  return { glyph: 'disc', stream: streamOf(first), numbers, ...shown };
}

export const tcpPresenter: Presenter<State, Segment> = {
  ...tcpAppearance,
  project,
  panels({ connections }) {
    const all = tableValues(connections);
    return all.length > 1 ? [connectionsPanel(all)] : all.map(connectionPanel);
  },
};

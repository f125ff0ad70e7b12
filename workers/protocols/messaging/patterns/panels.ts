/** The display of a sender, a receiver and a broker. */
import { tableKeys, tableValues, tableEntries, tableFirstValues } from '../../../core/util/table.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { RequestQueue, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { labelOf } from '../../shared/streams/message-id.ts';
import type { Job, Message, State } from './state.ts';
import { patternsAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, highlightIf } from '../../shared/tables.ts';

/** The maximum number of rows in a list, and of waiting messages drawn. */
const ROWS_MAX = 40;
const WAITING_MAX = 64;
const HELD_MAX = 3;

function lineOf({ line, working }: State): RequestQueue {
  return {
    waiting: tableFirstValues(line, WAITING_MAX).map(({ arrivedAt }) => arrivedAt),
    length: line.size,
    serving: working ? [{ from: working.startedAt, until: working.until }] : [],
    workers: 1,
    rate: null,
  };
}

function sendingPanel({ due, begun, open, waitsSince }: State): Panel {
  return fieldsPanel('sending', 'patterns.panel.sending', [
    { name: 'patterns.field.due', value: String(due) },
    { name: 'patterns.field.begun', value: String(begun) },
    { name: waitsSince === null ? 'patterns.field.underway' : 'patterns.field.waits', value: String(open) },
  ]);
}

function linePanel({ line, held, working }: State): Panel {
  const row = ({ data, from }: Job, place: string) => ({ place, name: data.of ?? data, from, attempt: data.attempt });
  const rows = [
    ...(working ? [row(working.job, '▶')] : []),
    ...tableValues(line).map((job, at) => row(job, String(at + 1))),
    ...tableValues(held).map((job) => row(job, '⏸')),
  ];
  return tablePanel('line', 'patterns.panel.line', rows.slice(0, ROWS_MAX), [
    column('patterns.column.place', ({ place }) => place),
    column('patterns.column.message', ({ name }) => labelOf(name)),
    nodeColumn('patterns.column.origin', ({ name }) => name.origin),
    nodeColumn('patterns.column.from', ({ from }) => from),
    numberColumn('patterns.column.attempt', ({ attempt }) => attempt),
    highlightIf(({ place }) => place === '▶'),
  ]);
}

function underwayPanel({ underway }: State): Panel {
  return tablePanel('underway', 'patterns.panel.underway', tableFirstValues(underway, ROWS_MAX), [
    column('patterns.column.message', ({ data }) => labelOf(data)),
    nodeColumn('patterns.column.to', ({ to }) => to),
    numberColumn('patterns.column.attempt', ({ data }) => data.attempt),
    numberColumn('patterns.column.sent', ({ sentAt }) => millisecondsOf(sentAt)),
  ]);
}

/** A stream's key without the length that it begins with. */
const nameOfStream = (key: string): string => key.slice(key.indexOf(' ') + 1).trim();

/** The receiver's progress in the order: its vector clock. */
function orderPanel({ delivered }: State): Panel {
  const fields = tableEntries(delivered).map(([stream, number]) => ({
    name: { key: 'patterns.field.stream', args: { stream: nameOfStream(stream) } },
    value: String(number),
  }));
  return fieldsPanel('order', 'patterns.panel.order', fields.slice(0, ROWS_MAX));
}

function saysOf({ waitsSince, held, due, begun }: State): Pick<ProcessView, 'says'> {
  if (due > begun) return { says: { key: 'patterns.says.unsent', args: { messages: due - begun } } };
  if (waitsSince !== null) return { says: { key: 'patterns.says.waits' } };
  return held.size > 0 ? { says: { key: 'patterns.says.holds', args: { messages: held.size } } } : {};
}

/** The first messages that wait for their turn in the order, by sender and number. */
function heldOf({ held }: State): Pick<ProcessView, 'table'> {
  const names = tableFirstValues(held, HELD_MAX).map(({ data }) => data.of ?? data);
  return { table: names.map((name) => ({ heading: '', value: `${name.origin} ${labelOf(name)}` })) };
}

/** A view lists at most this many versions. */
const STREAMS_MAX = 64;

/**
 * The broadcasts that a node has. With a single stream also the newest number, and the link on which that message came;
 * the trees of several senders would overlap.
 */
function broadcastOf({ newest }: State): Pick<ProcessView, 'knows' | 'badge' | 'gossip'> {
  const [streams, latest] = [tableKeys(newest), tableValues(newest)];
  const knows = latest.slice(0, STREAMS_MAX).map(({ number }, at) => [nameOfStream(streams[at]!), number] as const);
  const only = latest.length === 1 ? latest[0] : undefined;
  return { knows, gossip: { from: only?.from ?? null }, ...(only && { badge: `#${only.number}` }) };
}

export const patternsPresenter: Presenter<State, Message> = {
  ...patternsAppearance,
  project(state) {
    const { role, line, open, begun, handled, refused } = state;
    return {
      glyph: role,
      ...(role === 'subscriber' && { badge: String(line.size), line: lineOf(state) }),
      ...(role === 'relay' && broadcastOf(state)),
      ...(role === 'peer' && state.held.size > 0 && heldOf(state)),
      ...saysOf(state),
      numbers: { sent: begun, underway: open, waiting: line.size, handled, refused },
    };
  },
  ring: (state) => (state.working === null ? null : 'handled'),
  panels(state) {
    const { underway, delivered, due } = state;
    return [
      ...(due > 0 ? [sendingPanel(state)] : []),
      ...(underway.size > 0 ? [underwayPanel(state)] : []),
      ...(state.arrived > 0 ? [linePanel(state)] : []),
      ...(delivered.size > 0 ? [orderPanel(state)] : []),
    ];
  },
};

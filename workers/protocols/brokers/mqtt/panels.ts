/** The display of an MQTT client, and of the broker. */
import { tableFirstValues, tableValues, type Table } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, QueueCell, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { BrokerState, ClientState, Content, Copy, Message, Sending, Session, State, Request } from './state.ts';
import { mqttAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, codeColumn, highlightIf } from '../../shared/tables.ts';

/** The maximum number of rows in a list. */
const ROWS_MAX = 40;
const CELLS_MAX = 32;
const QUEUES_MAX = 8;
const RETAINED_MAX = 3;
/** The maximum number of characters drawn of a retained message. */
const LETTERS_MAX = 8;

/** A last will has no number, and a cell has no room for its text. */
function cellOf({ content }: Copy, state: QueueCell['state'], attempt = 1): QueueCell {
  return {
    text: content.number > 0 ? String(content.number) : '•',
    origin: content.origin,
    state,
    attempt,
  };
}

/** The next message is at the right. */
function rowOf(name: string, sending: Sending, waiting: Table<Copy>): Queue {
  const cells = [
    ...tableValues(sending.flight).map((sent) => cellOf(sent, 'held', sent.attempts)),
    ...tableFirstValues(waiting, CELLS_MAX).map((copy) => cellOf(copy, 'waits')),
  ];
  return { name, cells: cells.slice(0, CELLS_MAX).toReversed(), length: sending.flight.size + waiting.size };
}

function projectClient({ role, phase, line, sending, waiting, published, receiving }: ClientState): ProcessView {
  const unfinished = sending.flight.size + waiting.size;
  const numbers = {
    published,
    underway: sending.flight.size,
    waiting: role === 'producer' ? waiting.size : line.length,
    held: receiving.size,
  };
  const places = line.slice(0, CELLS_MAX).map((message, at) => {
    const delivery = { content: message, group: '', qos: message.qos, retain: message.retain };
    return cellOf(delivery, at === 0 ? 'works' : 'waits', message.attempt);
  });
  const queues: Queue[] = [];
  const apart = phase !== 'connected' && { says: { key: 'mqtt.says.apart' } };
  const will = line[0]?.number === 0 && { says: { key: 'mqtt.says.will', args: { text: line[0].text ?? '' } } };
  if (role === 'consumer') queues.push({ name: '', cells: places, length: line.length, ...will, ...apart });
  else if (unfinished > 0) queues.push({ ...rowOf('', sending, waiting), ...apart });
  return { glyph: role, ...(apart && { role: 'away' }), ...(queues.length > 0 && { queues }), numbers };
}

function filterOf({ filter, group }: Session['subscriptions'][number]): string {
  return group === '' ? filter : `$share/${group}/${filter}`;
}

function retainedRow({ topic, number, text = String(number) }: Content): Queue {
  const short = text.length > LETTERS_MAX ? `${text.slice(0, LETTERS_MAX - 1)}…` : text;
  const cells: readonly QueueCell[] = [{ text: short, state: 'waits' }];
  return { name: topic, cells, length: 1, says: { key: 'mqtt.says.retained' } };
}

function projectBroker({ sessions, retained }: BrokerState): ProcessView {
  const readers = tableValues(sessions).filter(({ subscriptions }) => subscriptions.length > 0);
  const sum = (count: (session: Session) => number): number =>
    readers.reduce((total, session) => total + count(session), 0);
  const queues = readers.slice(0, QUEUES_MAX).map(({ node, connection, sending, queue, subscriptions }): Queue => ({
    ...rowOf(node, sending, queue),
    // The filter that takes everything tells nothing apart.
    takes: subscriptions.map(filterOf).join(', ').replace(/^#$/, ''),
    says:
      connection === null
        ? { key: 'mqtt.says.away', args: { waiting: sending.flight.size + queue.size } }
        : { key: 'mqtt.says.session', args: { waiting: queue.size, held: sending.flight.size } },
  }));
  return {
    glyph: 'broker',
    queues: [...queues, ...tableFirstValues(retained, RETAINED_MAX).map(retainedRow)],
    numbers: {
      sessions: sessions.size,
      waiting: sum(({ queue }) => queue.size),
      underway: sum(({ sending }) => sending.flight.size),
      retained: retained.size,
    },
  };
}

function sessionsPanel({ sessions }: BrokerState): Panel {
  return tablePanel('sessions', 'mqtt.panel.sessions', tableFirstValues(sessions, ROWS_MAX), [
    column('mqtt.column.client', ({ client, node }) => ({ value: client, node })),
    column('mqtt.column.connected', ({ connection }) => (connection === null ? '–' : '✓')),
    codeColumn('mqtt.column.subscriptions', ({ subscriptions }) =>
      subscriptions.map((each) => `${filterOf(each)} (${each.qos})`).join(', '),
    ),
    numberColumn('mqtt.column.underway', ({ sending }) => sending.flight.size),
    numberColumn('mqtt.column.waiting', ({ queue }) => queue.size),
  ]);
}

function retainedPanel({ retained }: BrokerState): Panel {
  return tablePanel('retained', 'mqtt.panel.retained', tableFirstValues(retained, ROWS_MAX), [
    codeColumn('mqtt.column.topic', ({ topic }) => topic),
    column('mqtt.column.message', ({ text, origin, number }) => text ?? `${origin} ${number}`),
  ]);
}

/** The unacknowledged messages that a client has sent. */
function flightPanel({ sending, waiting }: ClientState): Panel {
  const title = { key: 'mqtt.panel.sending' };
  const aside = { key: 'mqtt.panel.sending-waiting', args: { waiting: waiting.size } };
  return tablePanel('sending', { title, aside }, tableFirstValues(sending.flight, ROWS_MAX), [
    numberColumn('mqtt.column.message', ({ content }) => content.number),
    codeColumn('mqtt.column.topic', ({ content }) => content.topic),
    codeColumn('mqtt.column.phase', ({ qos, phase }) =>
      phase === 'released' ? 'PUBCOMP' : qos === 2 ? 'PUBREC' : 'PUBACK',
    ),
    numberColumn('mqtt.column.attempts', ({ attempts }) => attempts),
  ]);
}

function linePanel({ line, receiving }: ClientState): Panel {
  const waiting = tableValues(receiving).filter(({ id }) => !line.some((task) => task.qos === 2 && task.id === id));
  return tablePanel('line', 'mqtt.panel.line', [...line, ...waiting].slice(0, ROWS_MAX), [
    nodeColumn('mqtt.column.origin', ({ origin }) => origin),
    numberColumn('mqtt.column.message', ({ number }) => number),
    codeColumn('mqtt.column.topic', ({ topic }) => topic),
    column('mqtt.column.phase', (message) => (waiting.includes(message) ? { value: 'PUBREL', style: 'code' } : null)),
    highlightIf((_message, at) => at === 0 && line.length > 0),
  ]);
}

export const mqttPresenter: Presenter<State, Message, Request> = {
  ...mqttAppearance,
  project: (state) => (state.role === 'broker' ? projectBroker(state) : projectClient(state)),
  ring: (state) => (state.role === 'consumer' && state.line.length > 0 ? 'handled' : null),
  panels(state) {
    if (state.role === 'broker') {
      return [sessionsPanel(state), ...(state.retained.size > 0 ? [retainedPanel(state)] : [])];
    }
    return [
      ...(state.role === 'producer' || state.sending.flight.size > 0 ? [flightPanel(state)] : []),
      ...(state.role === 'consumer' ? [linePanel(state)] : []),
    ];
  },
};

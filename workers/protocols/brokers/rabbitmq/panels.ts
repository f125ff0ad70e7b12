/** The display of a RabbitMQ broker with its queues, and of its clients. */
import { tableChunks, tableForEach, tableGet, tableValues, tableFirstValues } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue as Row, QueueCell } from '../../../core/model/presentation/process-view.ts';
import type { BrokerState, ClientState, Item, Message, Queue, State } from './state.ts';
import { rabbitmqAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, codeColumn } from '../../shared/tables.ts';

/** The maximum numbers of cells drawn per queue, and of messages listed. */
const CELLS_MAX = 32;
const ROWS_MAX = 40;

type Placed = { readonly place: string; readonly item: Item; readonly state: 'waits' | 'held' };

/** A queue's first messages, from the head. A delivered message keeps its place until it is acknowledged. */
function firstOf({ ready, held }: Queue, count: number): readonly Placed[] {
  const placed: Placed[] = [];
  for (const { keys, values } of tableChunks(ready)) {
    if (placed.length >= count) break;
    keys.forEach((place, at) => placed.push({ place, item: values[at]!, state: 'waits' }));
  }
  tableForEach(held, ({ item }, place) => placed.push({ place, item, state: 'held' }));
  return placed.sort((a, b) => (a.place < b.place ? -1 : 1)).slice(0, count);
}

/** A queue as a row of cells, with its head at the right. */
function rowOf(queue: Queue, { definitions, leads, memory }: BrokerState): Row {
  const { name, ready, held } = queue;
  const first = firstOf(queue, CELLS_MAX);
  const cells = first.map(({ item: { origin, number, attempts, redelivered }, state }): QueueCell => ({
    text: String(number),
    origin,
    state,
    ...(redelivered && state === 'waits' && { attempt: attempts + 1 }),
  }));
  const bindings = definitions.bindings.filter(({ destination, toExchange }) => destination === name && !toExchange);
  const takes = bindings.map(({ source, key }) => key || source).join(', ');
  const sources = definitions.exchanges.flatMap((exchange) =>
    bindings.some(({ source }) => source === exchange.name)
      ? [{ name: exchange.name, says: { key: 'rabbitmq.says.exchange', args: { type: exchange.type } } }]
      : [],
  );
  const reasons = new Set(first.map(({ item }) => item.deaths?.[0]?.reason));
  const [reason] = held.size === 0 && reasons.size === 1 ? reasons : [];
  const rules = definitions.queues.find((each) => each.name === name);
  const usual = ready.size >= (rules?.maxLength ?? Infinity) ? 'rabbitmq.says.full' : 'rabbitmq.says.queue';
  const says = reason
    ? { key: 'rabbitmq.says.dead', args: { ready: ready.size, reason } }
    : { key: leads && rules?.quorum ? 'rabbitmq.says.leads' : usual, args: { ready: ready.size, held: held.size } };
  return {
    name,
    takes,
    ...(sources.length > 0 && { sources }),
    cells: cells.toReversed(),
    length: ready.size + held.size,
    says: memory.alarm ? { key: 'rabbitmq.says.alarm', args: { ready: ready.size } } : says,
  };
}

function prefetchRowOf({ line, begun, prefetch }: ClientState): Row {
  const cells = line.slice(0, CELLS_MAX).map(({ origin, number, attempt }, at): QueueCell => ({
    text: String(number),
    origin,
    state: at < begun ? 'works' : 'waits',
    attempt,
  }));
  const says = {
    // A message from an earlier connection does not count against the prefetch.
    key: prefetch && line.length <= prefetch ? 'rabbitmq.says.prefetch' : 'rabbitmq.says.places',
    args: { count: line.length, prefetch },
  };
  return {
    name: '',
    cells,
    length: line.length,
    room: prefetch ?? 0,
    ...((prefetch ?? 0) + line.length > 0 && { says }),
  };
}

function queuePanel(queue: Queue): Panel {
  const standingOf = ({ item, state }: Placed): string =>
    `${state === 'waits' ? 'ready' : 'unacked'}${item.redelivered ? ', redelivered' : ''}`;
  const title = { key: 'rabbitmq.panel.queue', args: { queue: queue.name } };
  return tablePanel(`queue-${queue.name}`, { title }, firstOf(queue, ROWS_MAX), [
    column('rabbitmq.column.message', ({ item }) => ({ value: item.number, style: 'strong' })),
    nodeColumn('rabbitmq.column.origin', ({ item }) => item.origin),
    codeColumn('rabbitmq.column.key', ({ item }) => item.key),
    codeColumn('rabbitmq.column.state', standingOf),
    numberColumn('rabbitmq.column.attempts', ({ item }) => item.attempts),
  ]);
}

/** The reasons for a queue's dead letters; no panel if it has none. */
function deathPanels(queue: Queue): readonly Panel[] {
  const deaths = firstOf(queue, ROWS_MAX).flatMap(({ item }) => item.deaths?.map((death) => ({ item, death })) ?? []);
  const title = { key: 'rabbitmq.panel.deaths', args: { queue: queue.name } };
  const panel = tablePanel(`deaths-${queue.name}`, { title }, deaths, [
    column('rabbitmq.column.message', ({ item }) => item.number),
    column('rabbitmq.column.died', ({ death }) => `${death.queue} ${death.reason} ×${death.count}`),
  ]);
  return deaths.length === 0 ? [] : [panel];
}

/** The exchanges' bindings; no panel if only the default exchange is used. */
function bindingPanels({ definitions: { exchanges, bindings } }: BrokerState): readonly Panel[] {
  const typeOf = (exchange: string): string => exchanges.find(({ name }) => name === exchange)?.type ?? '?';
  const panel = tablePanel('bindings', 'rabbitmq.panel.bindings', bindings.slice(0, ROWS_MAX), [
    column('rabbitmq.column.exchange', ({ source }) => `${source} (${typeOf(source)})`),
    column('rabbitmq.column.binding', ({ key }) => key),
    column('rabbitmq.column.queue', ({ destination }) => destination),
  ]);
  return bindings.length === 0 ? [] : [panel];
}

function channelPanel({ channels, queues }: BrokerState): Panel {
  const consumers = tableValues(queues).flatMap((queue) =>
    queue.consumers.map((consumer) => ({ ...consumer, queue: queue.name })),
  );
  const rows = tableFirstValues(channels, ROWS_MAX).map(({ peer, connection, unacknowledged, subscriptions }) => {
    const remote = subscriptions.find(({ queue }) => !tableGet(queues, queue));
    const own = consumers.find(({ channel }) => channel === `${peer} ${connection}`) ?? remote;
    return { peer, unacknowledged, own };
  });
  return tablePanel('channels', 'rabbitmq.panel.channels', rows, [
    nodeColumn('rabbitmq.column.program', ({ peer }) => peer),
    codeColumn('rabbitmq.column.queue', ({ own }) => own?.queue ?? null),
    numberColumn('rabbitmq.column.unacknowledged', ({ unacknowledged }) => unacknowledged.size),
    numberColumn('rabbitmq.column.prefetch', ({ own }) => own?.prefetch ?? null),
  ]);
}

function clientPanel({ part, number, unconfirmed, unsent, handled, line }: ClientState): Panel {
  const published = [
    { name: 'rabbitmq.field.published', value: String(number) },
    { name: 'rabbitmq.field.unconfirmed', value: String(unconfirmed.size) },
    { name: 'rabbitmq.field.unsent', value: String(unsent.size) },
  ];
  const delivered = [
    { name: 'rabbitmq.field.delivered', value: String(line.length) },
    { name: 'rabbitmq.field.handled', value: String(handled) },
  ];
  const fields = [...(number > 0 ? published : []), ...(part === 'producer' ? [] : delivered)];
  return fieldsPanel('client', 'rabbitmq.panel.client', fields);
}

export const rabbitmqPresenter: Presenter<State, Message> = {
  ...rabbitmqAppearance,
  project(state) {
    if (state.role === 'broker') {
      const queues = state.definitions.queues.flatMap(({ name }) =>
        tableValues(state.queues).filter((queue) => queue.name === name),
      );
      return {
        glyph: 'broker',
        queues: queues.map((queue) => rowOf(queue, state)),
        numbers: {
          ready: queues.reduce((sum, { ready }) => sum + ready.size, 0),
          unacknowledged: queues.reduce((sum, { held }) => sum + held.size, 0),
        },
      };
    }
    const { part, line, number, handled, link, unconfirmed } = state;
    const blocked = link.isBlocked && link.connection !== 0 && { says: { key: 'rabbitmq.says.blocked' } };
    const apart = link.connection === 0 && { says: { key: 'rabbitmq.says.apart' } };
    const connectedTo = link.connection === 0 ? null : link.broker;
    if (part === 'producer') {
      return {
        glyph: part,
        connectedTo,
        ...apart,
        ...blocked,
        numbers: { published: number, unconfirmed: unconfirmed.size },
      };
    }
    return {
      glyph: part,
      connectedTo,
      queues: [{ ...prefetchRowOf(state), ...apart, ...blocked }],
      numbers: { delivered: line.length, handled },
    };
  },
  ring: (state) => (state.role === 'client' && state.begun > 0 ? 'handled' : null),
  panels: (state) =>
    state.role === 'broker'
      ? [
          ...bindingPanels(state),
          ...tableValues(state.queues).flatMap((queue) => [queuePanel(queue), ...deathPanels(queue)]),
          channelPanel(state),
        ]
      : [clientPanel(state)],
};

/** The display of a socket: its queue for each peer, and its unread messages. */
import { tableFirstValues } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, QueueCell, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { Message, Pipe, State } from './state.ts';
import { zeromqAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, codeColumn, highlightIf } from '../../shared/tables.ts';

const CELLS_MAX = 32;
const QUEUES_MAX = 8;
const ROWS_MAX = 40;

/** The next message is at the right. A node with queues has no status on the stage, so a row names the awaited peer. */
function rowOf({ peer, queue, isOpen }: Pipe, state: State): Queue {
  const first = tableFirstValues(queue, CELLS_MAX);
  const cells = first.map(({ origin, number }): QueueCell => ({ text: String(number), origin, state: 'waits' }));
  return {
    name: peer,
    cells: cells.toReversed(),
    length: queue.size,
    ...((!isOpen || queue.size > 0) && {
      says: { key: isOpen ? 'zeromq.says.queued' : 'zeromq.says.unconnected', args: { peer, count: queue.size } },
    }),
    ...(state.awaits?.from === peer && queue.size === 0 && saysOf(state)),
  };
}

function saysOf({ awaits, blocked }: State): Pick<ProcessView, 'says'> {
  if (awaits) {
    const args = { number: awaits.number, from: awaits.from, count: blocked.length };
    return { says: { key: blocked.length > 0 ? 'zeromq.says.stuck' : 'zeromq.says.awaits', args } };
  }
  return blocked.length > 0 ? { says: { key: 'zeromq.says.blocked', args: { count: blocked.length } } } : {};
}

function pipesPanel({ pipes, socket, subscriptions }: State): Panel {
  const addressOf = ({ routingId, filters }: Pipe) =>
    routingId ?? [...filters, ...subscriptions].map((prefix) => `"${prefix}"`).join(', ');
  const title = { key: 'zeromq.panel.pipes', args: { socket } };
  return tablePanel('pipes', { title }, pipes.slice(0, ROWS_MAX), [
    nodeColumn('zeromq.column.peer', ({ peer }) => peer),
    column('zeromq.column.connected', ({ isOpen }) => (isOpen ? '✓' : '–')),
    codeColumn(socket === 'ROUTER' ? 'zeromq.column.routing-id' : 'zeromq.column.subscriptions', addressOf),
    numberColumn('zeromq.column.sent', ({ read }) => read),
    numberColumn('zeromq.column.waiting', ({ queue }) => queue.size),
  ]);
}

function linePanel({ line }: State): Panel {
  return tablePanel('line', 'zeromq.panel.line', line.slice(0, ROWS_MAX), [
    nodeColumn('zeromq.column.peer', ({ origin }) => origin),
    numberColumn('zeromq.column.message', ({ number }) => number),
    highlightIf((_item, at) => at === 0),
  ]);
}

export const zeromqPresenter: Presenter<State, Message> = {
  ...zeromqAppearance,
  project(state) {
    const { role, pipes, line, made, answered, blocked } = state;
    const places: Queue = {
      name: '',
      cells: line
        .slice(0, CELLS_MAX)
        .map(({ origin, number }, at) => ({ text: String(number), origin, state: at === 0 ? 'works' : 'waits' })),
      length: line.length,
    };
    const queues = role === 'producer' ? pipes.slice(0, QUEUES_MAX).map((pipe) => rowOf(pipe, state)) : [places];
    return {
      glyph: role,
      badge: state.socket,
      queues,
      ...saysOf(state),
      numbers: { made, answered, blocked: blocked.length, waiting: line.length },
    };
  },
  ring: ({ line }) => (line.length > 0 ? 'handled' : null),
  panels: (state) => [pipesPanel(state), ...(state.role === 'producer' ? [] : [linePanel(state)])],
};

/** What the page shows of a server, a reader and an instance. */
import { tableForEach, tableGet, tableKeys } from '../../../core/util/table.ts';
import type { ProtocolView } from '../../../core/model/presentation/appearance.ts';
import type { Cell, Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, QueueCell, View } from '../../../core/model/presentation/view.ts';
import type { AgentState, Found, Message, ServerState, State, Request } from './state.ts';
import { usable } from './store.ts';
import { consulAppearance } from './view.ts';

/** The maximum number of rows of a list in the inspector, and of cells drawn on the stage. */
const [ROWS_MAX, CELLS_MAX] = [100, 32];

function catalogueRow({ store }: ServerState): Queue {
  const { instances } = store;
  const cells: QueueCell[] = [];
  tableForEach(instances, ({ passing, present }, node) => {
    if (cells.length < CELLS_MAX) cells.push({ text: node, state: passing && present ? 'waits' : 'over' });
  });
  return {
    name: '',
    cells,
    length: instances.size,
    says: { key: 'consul.says.healthy', args: { healthy: usable(store).length } },
  };
}

/** A row for each lock with its holder; the row is empty during the lock-delay. */
function lockRows({ store: { locks, sessions }, delays }: ServerState): readonly Queue[] {
  return [...new Set([...tableKeys(locks), ...tableKeys(delays)])].map((name): Queue => {
    const holder = tableGet(sessions, tableGet(locks, name) ?? '');
    if (holder === undefined) return { name, cells: [], length: 0, says: { key: 'consul.says.unlocked' } };
    return { name, cells: [{ text: holder, state: 'works' }], length: 1, says: { key: 'consul.says.locked' } };
  });
}

function foundRow({ mode, status, nodes }: Found): Queue {
  const cells = nodes.slice(0, CELLS_MAX).map((text): QueueCell => ({ text, state: 'waits' }));
  return {
    name: mode,
    cells,
    length: nodes.length,
    ...(status !== 'OK' && { says: { key: status === 'SILENCE' ? 'consul.says.silence' : 'consul.says.no-leader' } }),
  };
}

function project(state: State): View {
  if (state.role === 'server') {
    return {
      glyph: 'server',
      queues: [catalogueRow(state), ...lockRows(state)],
      numbers: { instances: state.store.instances.size, usable: usable(state.store).length, index: state.index },
    };
  }
  if (state.role === 'reader') {
    return { glyph: 'reader', queues: state.found.map(foundRow), numbers: { asked: state.number } };
  }
  return {
    glyph: 'instance',
    ...(state.works ? state.holds && { role: 'holder' } : { role: 'unhealthy' }),
    ...(state.works && !state.holds && state.session !== null && { says: { key: 'consul.says.waits' } }),
    numbers: { asked: state.number },
  };
}

function cataloguePanel({ store: { instances }, index }: ServerState): Panel {
  const rows: { readonly cells: readonly Cell[] }[] = [];
  tableForEach(instances, ({ passing, present }, node) =>
    rows.push({ cells: [{ value: node, node }, { value: passing ? '✓' : '✗' }, { value: present ? '✓' : '✗' }] }),
  );
  return {
    kind: 'table',
    id: 'catalogue',
    title: { key: 'consul.panel.catalogue' },
    aside: { key: 'consul.panel.index', args: { index } },
    columns: [
      { title: 'consul.column.instance' },
      { title: 'consul.column.check' },
      { title: 'consul.column.machine' },
    ],
    rows: rows.slice(0, ROWS_MAX),
  };
}

function locksPanel({ store: { locks, sessions } }: ServerState): Panel {
  return {
    kind: 'table',
    id: 'locks',
    title: { key: 'consul.panel.locks' },
    columns: [{ title: 'consul.column.key' }, { title: 'consul.column.session' }, { title: 'consul.column.holder' }],
    rows: tableKeys(locks)
      .slice(0, ROWS_MAX)
      .map((key) => {
        const session = tableGet(locks, key)!;
        const holder = tableGet(sessions, session);
        return {
          cells: [
            { value: key, style: 'code' as const },
            { value: session, style: 'code' as const },
            holder === undefined ? { value: null } : { value: holder, node: holder },
          ],
        };
      }),
  };
}

function foundPanel({ found }: AgentState): Panel {
  return {
    kind: 'table',
    id: 'found',
    title: { key: 'consul.panel.found' },
    columns: [
      { title: 'consul.column.mode' },
      { title: 'consul.column.answer' },
      { title: 'consul.column.index', align: 'end' },
    ],
    rows: found.map(({ mode, status, nodes, index }) => ({
      cells: [
        { value: mode, style: 'code' },
        { value: status === 'OK' ? nodes.join(', ') || '∅' : status, style: status === 'OK' ? 'strong' : 'muted' },
        { value: status === 'OK' ? index : null },
      ],
    })),
  };
}

export const consulView: ProtocolView<State, Message, Request> = {
  ...consulAppearance,
  project,
  panels(state) {
    if (state.role === 'server') {
      return [cataloguePanel(state), ...(state.store.sessions.size > 0 ? [locksPanel(state)] : [])];
    }
    return state.role === 'reader' ? [foundPanel(state)] : [];
  },
};

/** What the page shows of a server, a reader and an instance. */
import { tableForEach, tableGet, tableKeys, tableEntries } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, QueueCell, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { AgentState, Found, Message, ServerState, State, Request } from './state.ts';
import { usable } from './store.ts';
import { consulAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, codeColumn } from '../../shared/tables.ts';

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

function project(state: State): ProcessView {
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
  const title = { key: 'consul.panel.catalogue' };
  const aside = { key: 'consul.panel.index', args: { index } };
  return tablePanel('catalogue', { title, aside }, tableEntries(instances).slice(0, ROWS_MAX), [
    nodeColumn('consul.column.instance', ([node]) => node),
    column('consul.column.check', ([, { passing }]) => (passing ? '✓' : '✗')),
    column('consul.column.machine', ([, { present }]) => (present ? '✓' : '✗')),
  ]);
}

function locksPanel({ store: { locks, sessions } }: ServerState): Panel {
  return tablePanel('locks', 'consul.panel.locks', tableEntries(locks).slice(0, ROWS_MAX), [
    codeColumn('consul.column.key', ([key]) => key),
    codeColumn('consul.column.session', ([, session]) => session),
    nodeColumn('consul.column.holder', ([, session]) => tableGet(sessions, session)),
  ]);
}

function foundPanel({ found }: AgentState): Panel {
  return tablePanel('found', 'consul.panel.found', found, [
    codeColumn('consul.column.mode', ({ mode }) => mode),
    column('consul.column.answer', ({ status, nodes }) =>
      status === 'OK' ? { value: nodes.join(', ') || '∅', style: 'strong' } : { value: status, style: 'muted' },
    ),
    numberColumn('consul.column.index', ({ status, index }) => (status === 'OK' ? index : null)),
  ]);
}

export const consulPresenter: Presenter<State, Message, Request> = {
  ...consulAppearance,
  project,
  panels(state) {
    if (state.role === 'server') {
      return [cataloguePanel(state), ...(state.store.sessions.size > 0 ? [locksPanel(state)] : [])];
    }
    return state.role === 'reader' ? [foundPanel(state)] : [];
  },
};

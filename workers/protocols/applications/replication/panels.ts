import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import { slice } from '../../shared/layers/database-log.ts';
import type { ClientState, Message, ServerState, State } from './state.ts';
import { replicationAppearance } from './appearance.ts';
import { tablePanel, numberColumn, nodeColumn } from '../../shared/tables.ts';

/** The number of log entries shown in the inspector. */
const LISTED = 40;

function project(state: State): ProcessView {
  if (state.role === 'monitor') {
    return {
      glyph: 'monitor',
      numbers: { missed: state.missed },
      says: state.stopped
        ? { key: 'replication.says.replacing' }
        : { key: 'replication.says.watches', args: { node: state.primary } },
    };
  }
  if (state.role === 'client') return { glyph: 'client', numbers: { confirmed: state.confirmed } };
  const { role, log, timeline, applied, pending } = state;
  const behind = role === 'replica' ? log.length - applied : pending.length;
  return {
    glyph: 'database',
    role,
    ...(behind > 0 && {
      says: { key: role === 'replica' ? 'replication.says.behind' : 'replication.says.waits', args: { count: behind } },
    }),
    numbers: { timeline, length: log.length, applied },
  };
}

function rowsPanel({ rows }: ServerState): Panel {
  return tablePanel('rows', 'replication.panel.rows', Object.keys(rows).sort(), [
    nodeColumn('replication.column.client', (client) => client),
    numberColumn('replication.column.value', (client) => rows[client]!),
  ]);
}

function clientPanel({ confirmed, server, stale }: ClientState): Panel {
  const fields = [
    { name: 'replication.field.confirmed', value: String(confirmed) },
    { name: 'replication.field.server', value: server },
    { name: 'replication.field.stale', value: String(stale) },
  ];
  return fieldsPanel('client', 'replication.panel.client', fields);
}

function receivedPanel({ received }: ServerState): Panel {
  return tablePanel('received', 'replication.panel.received', received, [
    nodeColumn('replication.column.replica', ({ node }) => node),
    numberColumn('replication.column.length', ({ length }) => length),
  ]);
}

function logPanel({ log, applied }: ServerState): Panel {
  const first = Math.max(0, log.length - LISTED);
  const entries = slice(log, first, LISTED).map(({ timeline, client, number }, at) => ({
    index: first + at + 1,
    term: timeline,
    command: `${client} ${number}`,
  }));
  return {
    kind: 'log',
    id: 'log',
    title: { key: 'replication.panel.log' },
    entries: entries.reverse(),
    commitIndex: applied,
    lastApplied: applied,
    snapshotIndex: 0,
  };
}

function panels(state: State): readonly Panel[] {
  if (state.role === 'monitor') return [];
  if (state.role === 'client') return [clientPanel(state)];
  return [...(state.received.length === 0 ? [] : [receivedPanel(state)]), logPanel(state), rowsPanel(state)];
}

export const replicationPresenter: Presenter<State, Message> = { ...replicationAppearance, project, panels };

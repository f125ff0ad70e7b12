/** What the page shows of the store on a server, and of a client. */
import { tableValues, tableEntries } from '../../../core/util/table.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Cell, type Panel } from '../../../core/model/presentation/panel.ts';
import type { ClientState, Message, Past, ServerState, State } from './state.ts';
import { operationText } from './store.ts';
import { kvAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, codeColumn, highlightIf } from '../../shared/tables.ts';

function valuesPanel({ values, lastApplied }: ServerState): Panel {
  const title = { key: 'kv.panel.store' };
  const aside = { key: 'kv.panel.applied', args: { index: lastApplied } };
  return tablePanel('store', { title, aside }, tableEntries(values), [
    codeColumn('kv.column.key', ([key]) => key),
    codeColumn('kv.column.value', ([, value]) => value),
  ]);
}

function sessionsPanel({ sessions }: ServerState): Panel {
  const rows = tableValues(sessions).map((session) => ({ ...session, last: session.answers.at(-1) }));
  return tablePanel('sessions', 'kv.panel.sessions', rows, [
    nodeColumn('kv.column.client', ({ client }) => client),
    numberColumn('kv.column.client-id', ({ clientId }) => clientId),
    numberColumn('kv.column.sequence', ({ last }) => last?.sequence ?? null),
    codeColumn('kv.column.answer', ({ last }) => (last ? (last.result.value ?? '∅') : null)),
  ]);
}

const WAITING: Cell = { value: '…', style: 'muted' };

/** In words unless it is a success: a compare-and-set that does not match is an answer, and no failure of the store. */
function outcomeCell({ outcome, form }: Past): Cell {
  if (outcome === 'ok') return { value: '✓', style: 'strong' };
  return { value: `kv.outcome.${outcome === 'info' ? 'unknown' : (form ?? 'mismatch')}`, isText: true, style: 'muted' };
}

function operationsPanel({ pending, past }: ClientState): Panel {
  const open = pending.flatMap(({ operation, request, attempt }) =>
    operation ? [{ request, text: operationText(operation), mark: WAITING, attempt, took: null }] : [],
  );
  const ended = past.map((each) => ({
    request: each.request,
    text: operationText(each.operation, each.operation.op === 'get' && each.outcome === 'ok' ? each.value : undefined),
    mark: outcomeCell(each),
    attempt: each.attempts,
    took: millisecondsOf(each.took),
  }));
  return tablePanel('operations', 'kv.panel.operations', [...ended, ...open].reverse(), [
    numberColumn('kv.column.request', ({ request }) => request),
    codeColumn('kv.column.operation', ({ text }) => text),
    column('kv.column.outcome', ({ mark }) => mark),
    numberColumn('kv.column.attempts', ({ attempt }) => attempt),
    numberColumn('kv.column.took', ({ took }) => took),
    highlightIf(({ mark }) => mark === WAITING),
  ]);
}

function sessionPanel({ clientId, server, requests }: ClientState): Panel {
  return fieldsPanel('session', 'kv.panel.session', [
    { name: 'clientId', value: clientId === null ? '–' : String(clientId) },
    { name: 'kv.field.server', value: '', nodes: [{ node: server }] },
    { name: 'kv.field.requests', value: String(requests) },
  ]);
}

export const kvPresenter: Presenter<State, Message> = {
  ...kvAppearance,
  project(state) {
    if (state.role === 'relay') return { glyph: 'disc', numbers: {} };
    if (state.role === 'server') {
      return { glyph: 'disc', numbers: { keys: state.values.size, lastApplied: state.lastApplied } };
    }
    return { glyph: 'client', numbers: { requests: state.requests, pending: state.pending.length } };
  },
  panels(state) {
    if (state.role === 'relay') return [];
    if (state.role === 'client') return [operationsPanel(state), sessionPanel(state)];
    return state.sessions.size === 0 ? [valuesPanel(state)] : [valuesPanel(state), sessionsPanel(state)];
  },
};

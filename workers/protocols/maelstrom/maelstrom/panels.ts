/** The display of a node, a service and the clients, on the stage and in the inspector. */
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import { isObject, listIn, sortedEntries, type Json, type JsonObject } from '../../../core/util/json.ts';
import { lookUp } from '../../../core/util/names.ts';
import { newest } from '../../../core/util/newest.ts';
import { withLongs } from '../longs.ts';
import { summaryOf, type Message } from './message.ts';
import { LOG_LINES_KEPT, type Programs } from './nodes.ts';
import type { NodeRequest } from './settings.ts';
import type { ClientsState, NodeState, State } from './state.ts';
import { maelstromAppearance } from './appearance.ts';
import { tablePanel, column, nodeColumn, codeColumn } from '../../shared/tables.ts';

const VALUE_LENGTH_MAX = 400;
const ROWS_MAX = 50;

/** The neighbours that the broadcast workload has suggested to a node. */
function neighboursOf({ setup }: NodeState): ProcessView['arrows'] {
  const message = setup.find(({ body }) => body['type'] === 'topology');
  const topology = message?.body['topology'];
  if (!message || !isObject(topology)) return undefined;
  return [{ name: 'topology-neighbours', to: listIn(lookUp(topology, message.dest)).map(String), isUndirected: true }];
}

function project(state: State): ProcessView {
  if (state.role === 'service') return { glyph: 'test-service', numbers: { requests: state.requests } };
  if (state.role === 'clients') return { glyph: 'test-clients', numbers: {} };
  const role = state.hasFailed ? 'maelstrom-failed' : state.waiting ? 'maelstrom-paused' : null;
  const arrows = neighboursOf(state);
  return { glyph: 'program', ...(role && { role }), ...(arrows && { arrows }), numbers: {} };
}

function textOf(value: Json): string {
  const text = withLongs(JSON.stringify(value));
  return text.length > VALUE_LENGTH_MAX ? `${text.slice(0, VALUE_LENGTH_MAX)}…` : text;
}

function variablesPanel(variables: JsonObject): readonly Panel[] {
  const fields = sortedEntries(variables)
    .slice(0, ROWS_MAX)
    .map(([name, value]) => ({ name: { key: 'maelstrom.variable', args: { name } }, value: textOf(value) }));
  if (fields.length === 0) return [];
  return [fieldsPanel('variables', 'maelstrom.panel.variables', fields)];
}

function logPanel({ log }: NodeState): readonly Panel[] {
  const lines = newest(log).slice(-LOG_LINES_KEPT).reverse();
  if (lines.length === 0) return [];
  return [tablePanel('log', 'maelstrom.panel.log', lines, [codeColumn('maelstrom.column.line', (line) => line)])];
}

function clientsPanel({ clients, options: { nodes }, phase }: ClientsState): Panel {
  const rows = clients.flatMap(({ open }, client) => (open ? { client, open } : []));
  const title = { key: 'maelstrom.panel.open' };
  const aside = { key: `maelstrom.phase.${phase}` };
  return tablePanel('open', { title, aside }, rows.slice(0, ROWS_MAX), [
    column('maelstrom.column.client', ({ client }) => `c${client}`),
    nodeColumn('maelstrom.column.node', ({ client }) => nodes[client % nodes.length]),
    column('maelstrom.column.request', ({ open }) => summaryOf(open.request)),
  ]);
}

export function presenterOf(programs: Programs): Presenter<State, Message, NodeRequest> {
  return {
    ...maelstromAppearance,
    project,
    panels(state) {
      if (state.role !== 'node') return state.role === 'clients' ? [clientsPanel(state)] : [];
      const variables = state.position && programs(state.example)?.variables(state.position);
      return [...variablesPanel(variables ?? {}), ...logPanel(state)];
    },
  };
}

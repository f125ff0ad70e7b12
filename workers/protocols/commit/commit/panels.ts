/** What is shown of a process: beside its node, and in the inspector. */
import type { ProtocolView } from '../../../model/looks.ts';
import type { Panel } from '../../../model/panel.ts';
import type { View } from '../../../model/view.ts';
import type { Message, State } from './state.ts';
import { commitLooks } from './view.ts';

function project(state: State): View {
  const role = state.role === 'manager' && state.blocked ? 'blocked' : state.phase;
  return { glyph: 'disc', role, numbers: { coordinator: state.role === 'coordinator' ? 1 : 0 }, says: { key: `commit.says.${state.role}` } };
}

/** Those who have answered: a coordinator's question, or that of a manager which hears nothing. */
function answersPanel(state: State): Panel | null {
  const nodes = state.role === 'coordinator' ? state.heard : state.asked;
  if (nodes.length === 0) return null;
  const answer = state.role === 'manager' ? 'waiting' : state.phase === 'pre-committed' ? 'acknowledged' : 'votes';
  return {
    kind: 'table',
    id: 'answers',
    title: { key: `commit.panel.${answer}` },
    columns: [{ title: 'commit.column.manager' }],
    rows: nodes.map((node) => ({ cells: [{ value: node, node }] })),
  };
}

export const commitView: ProtocolView<State, Message> = {
  ...commitLooks,
  project,
  ring: ({ role, phase }) => (role === 'manager' && (phase === 'prepared' || phase === 'pre-committed') ? 'silence' : null),
  panels: (state) => [answersPanel(state) ?? []].flat(),
};

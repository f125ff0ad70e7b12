/** What the page shows of a process: beside its node, and in the inspector. */
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { ManagerState, Message, State } from './state.ts';
import { commitAppearance } from './appearance.ts';
import { tablePanel, nodeColumn } from '../../shared/tables.ts';

/** One of the `roles` of the protocol's appearance. */
export function roleOf(state: State): string {
  return state.role === 'manager' && state.blocked ? 'blocked' : state.phase;
}

function project(state: State): ProcessView {
  const isBackup = state.role === 'manager' && state.termination !== null && state.termination.step !== 'electing';
  // The role of a prepared manager already says its vote.
  const vote = state.role === 'manager' && roleOf(state) !== 'prepared' ? state.vote : undefined;
  return {
    glyph: 'disc',
    role: roleOf(state),
    numbers: { coordinator: state.role === 'coordinator' ? 1 : 0 },
    says: { key: `commit.says.${isBackup ? 'backup' : (vote ?? state.role)}` },
  };
}

function transactionPanel({ phase }: ManagerState): Panel {
  const free = phase === 'idle' || phase === 'working';
  const over = phase === 'committed' || phase === 'aborted';
  return fieldsPanel('transaction', 'commit.panel.transaction', [
    ...(over ? [] : [{ name: 'commit.field.vote', value: { key: free ? 'commit.value.open' : 'commit.value.yes' } }]),
    { name: 'commit.field.outcome', value: { key: over ? `role.${phase}` : 'commit.value.unknown' } },
    {
      name: 'commit.field.locks',
      value: { key: phase === 'idle' || over ? 'commit.value.free' : 'commit.value.held' },
    },
  ]);
}

/** The coordinator's list holds the answers to its last request only, which need not be the votes. */
function meaningOfAnswers({ role, phase, recovered }: State): string {
  if (role === 'manager') return 'waiting';
  if (recovered || phase === 'committed') return 'answered';
  return phase === 'pre-committed' ? 'acknowledged' : 'votes';
}

/** The nodes that have answered the coordinator's request, or a waiting manager's query. */
function answersPanel(state: State): Panel | null {
  const nodes = state.role === 'coordinator' ? state.heard : state.asked;
  if (nodes.length === 0) return null;

  return tablePanel('answers', `commit.panel.${meaningOfAnswers(state)}`, nodes, [
    nodeColumn('commit.column.manager', (node) => node),
  ]);
}

export const commitPresenter: Presenter<State, Message> = {
  ...commitAppearance,
  project,
  ring: ({ role, phase }) =>
    role === 'manager' && (phase === 'prepared' || phase === 'pre-committed') ? 'silence' : null,
  panels: (state) => [state.role === 'manager' ? transactionPanel(state) : [], answersPanel(state) ?? []].flat(),
};

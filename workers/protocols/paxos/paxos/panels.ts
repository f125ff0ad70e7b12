/** What the page shows of a Paxos node: beside the node, and in the inspector. */
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { TableColumn, TextRef, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { Message, Proposal, ServerState, State, Request } from './state.ts';
import { paxosAppearance } from './appearance.ts';
import { tablePanel, column, nodeColumn } from '../../shared/tables.ts';

/** Whether the node has a ballot of its own under way. One that has seen a higher ballot has given up its own. */
function isInBallot({ wish, chosen, ballot, share }: ServerState): boolean {
  return wish !== null && !chosen && ballot % share.count === share.place;
}

function saysOf(state: ServerState): TextRef | null {
  const { ballot, wish, chosen, accepted, promises, majority, accepts } = state;
  if (chosen) return { key: 'paxos.says.chosen', args: { value: accepted!.wish.value } };
  if (wish && !isInBallot(state)) return { key: 'paxos.says.outdone', args: { value: wish.value, ballot } };
  // After a retry, `majority` still lists the acceptors that promised the previous ballot, so it does not prove that
  // phase 1 is over. The current ballot must also have that many promises, or an acceptance.
  const isInPhaseTwo = accepts.length > 0 || (majority.length > 0 && promises.length >= majority.length);
  if (wish) {
    return isInPhaseTwo
      ? { key: 'paxos.says.accepts', args: { value: wish.value, accepts: accepts.length } }
      : { key: 'paxos.says.promises', args: { value: wish.value, promises: promises.length } };
  }
  return null;
}

function tableOf({ ballot, accepted }: ServerState): readonly TableColumn[] {
  return [
    { heading: 'paxos-promised', value: ballot > 0 ? String(ballot) : '–' },
    { heading: 'paxos-accepted', value: proposalText(accepted) },
  ];
}

function roleOf({ chosen, wish, acceptor, proposer }: ServerState): string {
  if (chosen) return 'informed';
  if (wish) return 'proposer';
  return acceptor ? 'acceptor' : proposer ? 'idle-proposer' : 'learner';
}

function project(state: State): ProcessView {
  if (state.role === 'client') {
    return {
      glyph: 'client',
      role: 'client',
      numbers: {},
      ...(state.read !== null && { says: { key: 'paxos.says.chosen', args: { value: state.read } } }),
    };
  }
  const says = saysOf(state);
  return {
    glyph: 'disc',
    role: roleOf(state),
    ...(state.acceptor && !state.chosen && { table: tableOf(state) }),
    ...(says && { says }),
    ...(isInBallot(state) && { badge: { key: 'paxos.badge', args: { ballot: state.ballot } } }),
    numbers: { ballot: state.ballot, accepted: state.accepted?.ballot ?? 0 },
  };
}

function proposalText(proposal: Proposal | null): string {
  return proposal ? `${proposal.ballot}: ${proposal.wish.value}` : '–';
}

function knowledgePanel({ acceptor, ballot, accepted, chosen }: ServerState): Panel {
  return fieldsPanel('knowledge', 'paxos.panel.knowledge', [
    // Learning the outcome overwrites both, also at an acceptor that never accepted it.
    ...(acceptor && !chosen
      ? [
          { name: 'paxos.field.promised', value: ballot > 0 ? String(ballot) : '–' },
          { name: 'paxos.field.accepted', value: proposalText(accepted) },
        ]
      : []),
    { name: 'paxos.field.chosen', value: chosen ? accepted!.wish.value : { key: 'paxos.field.unknown' } },
  ]);
}

/** The table of which acceptors have promised, and which have accepted, the proposer's current ballot. */
function ballotPanel({ promises, accepts, wish }: ServerState): Panel {
  const nodes = [...new Set([...promises.map(({ from }) => from), ...accepts])];
  const promiseOf = (node: string) => promises.find(({ from }) => from === node);
  const title = { key: 'paxos.panel.ballot' };
  const aside = { key: 'paxos.panel.ballot.wants', args: { value: wish!.value } };
  return tablePanel('ballot', { title, aside }, nodes, [
    nodeColumn('paxos.column.acceptor', (node) => node),
    column('paxos.column.promised', (node) => (promiseOf(node) ? '✓' : '…')),
    column('paxos.column.told', (node) => ({ value: proposalText(promiseOf(node)?.accepted ?? null), style: 'muted' })),
    column('paxos.column.accepted', (node) => (accepts.includes(node) ? '✓' : '…')),
  ]);
}

export const paxosPresenter: Presenter<State, Message, Request> = {
  ...paxosAppearance,
  project,
  panels(state) {
    if (state.role === 'client') return [];
    return [knowledgePanel(state), ...(isInBallot(state) ? [ballotPanel(state)] : [])];
  },
};

/** The Paxos acceptor: promising and accepting ("Paxos Made Simple", section 2.2), and its persistent state (2.5). */
import type { NodeId } from '../../../core/model/topology.ts';
import type { Process } from './roles.ts';
import type { Proposal, ServerState, ProposedValue } from './state.ts';

/** Writes the acceptor's state to disk before any reply that depends on it ("An acceptor needs to remember …"). */
export function persistAcceptor(self: Process, state: ServerState): ServerState {
  const { ballot, accepted, chosen } = state;
  self.persist({ ballot, accepted, chosen });
  return state;
}

/** This acceptor's state from the setting `initial`. */
export function givenToAcceptor({ id, config }: Process): Pick<ServerState, 'ballot' | 'accepted'> {
  const { promised = 0, accepted = 0, value = '' } = config.initial.find(({ acceptor }) => acceptor === id) ?? {};
  return {
    ballot: Math.max(promised, accepted),
    accepted: accepted > 0 ? { ballot: accepted, wish: { value, client: null } } : null,
  };
}

/** The accepted proposal that a promise reports. */
export function reportedProposal(self: Process, state: ServerState): Proposal | null {
  return self.bug('accepted-forgotten') ? null : state.accepted;
}

/**
 * Phase 1 (b): the acceptor promises a ballot that is above all its earlier promises.
 * @returns null if it has already promised this ballot or a higher one
 */
function promiseBallot(self: Process, state: ServerState, ballot: number): ServerState | null {
  if (ballot <= state.ballot) return null;
  return self.bug('no-promise') ? state : persistAcceptor(self, { ...state, ballot });
}

/**
 * Phase 2 (b): the acceptor accepts a proposal unless it has promised a higher ballot.
 * @returns null if it refuses
 */
export function acceptProposal(
  self: Process,
  state: ServerState,
  ballot: number,
  wish: ProposedValue,
): ServerState | null {
  if (ballot < state.ballot && !self.bug('any-ballot-accepted')) return null;
  return persistAcceptor(self, { ...state, ballot: Math.max(ballot, state.ballot), accepted: { ballot, wish } });
}

/** Tells a proposer that its ballot is too low, and which ballot it has to exceed. */
function sendRefusal(self: Process, state: ServerState, proposer: NodeId, ballot: number): void {
  if (self.config.refusals) self.send(proposer, { kind: 'Refused', ballot, promised: state.ballot });
}

export function onPrepare(self: Process, state: ServerState, from: NodeId, ballot: number): ServerState {
  const promised = promiseBallot(self, state, ballot);
  const said = { node: self.id, from, ballot, promised: state.ballot };
  if (!promised) {
    self.note('paxos.prepare-refused', said);
    sendRefusal(self, state, from, ballot);
    return state;
  }
  const accepted = reportedProposal(self, state);
  const answer = { ...said, ...(self.bug('no-promise') && ({ form: 'unbound' } as const)) };
  const report = accepted && { accepted: accepted.ballot, value: accepted.wish.value };
  if (report) self.note('paxos.promise-accepted', { ...answer, ...report });
  else self.note('paxos.promise', answer);
  self.send(from, { kind: 'Promise', ballot, accepted });
  return promised;
}

export function onAccept(
  self: Process,
  state: ServerState,
  from: NodeId,
  ballot: number,
  wish: ProposedValue,
): ServerState {
  const accepted = acceptProposal(self, state, ballot, wish);
  const said = { node: self.id, from, ballot, promised: state.ballot, value: wish.value };
  if (!accepted) {
    self.note('paxos.accept-refused', said);
    sendRefusal(self, state, from, ballot);
    return state;
  }
  self.note('paxos.accept', ballot < state.ballot ? { ...said, form: 'below' } : said);
  self.send(from, { kind: 'Accepted', ballot });
  return accepted;
}

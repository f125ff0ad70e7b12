/** The acceptor: what it promises and accepts ("Paxos Made Simple", section 2.2, and 2.5 for its memory). */
import type { NodeId } from '../../../core/model/topology.ts';
import type { Process } from './roles.ts';
import type { Proposal, ServerState, ProposedValue } from './state.ts';

/** "An acceptor needs to remember …": what a promise or an acceptance rests on is on the disk before it is answered. */
export function remember(self: Process, state: ServerState): ServerState {
  const { ballot, accepted, chosen } = state;
  self.persist({ ballot, accepted, chosen });
  return state;
}

/** What it has accepted, as it tells a proposer. */
export function reported(self: Process, state: ServerState): Proposal | null {
  return self.bug('accepted-forgotten') ? null : state.accepted;
}

/**
 * Phase 1 (b): it promises a ballot above all that it has answered.
 * @returns null where it has promised as much already
 */
function promise(self: Process, state: ServerState, ballot: number): ServerState | null {
  if (ballot <= state.ballot) return null;
  return self.bug('no-promise') ? state : remember(self, { ...state, ballot });
}

/** Phase 2 (b): it accepts unless it has promised a higher ballot. @returns null where it has */
export function accept(self: Process, state: ServerState, ballot: number, wish: ProposedValue): ServerState | null {
  if (ballot < state.ballot && !self.bug('any-ballot-accepted')) return null;
  return remember(self, { ...state, ballot: Math.max(ballot, state.ballot), accepted: { ballot, wish } });
}

/** Tells a proposer that it is too late, with the ballot that it has to pass. */
function refuse(self: Process, state: ServerState, proposer: NodeId, ballot: number): void {
  if (self.config.refusals) self.send(proposer, { kind: 'Refused', ballot, promised: state.ballot });
}

export function onPrepare(self: Process, state: ServerState, from: NodeId, ballot: number): ServerState {
  const promised = promise(self, state, ballot);
  const said = { node: self.id, from, ballot, promised: state.ballot };
  if (!promised) {
    self.note('paxos.prepare-refused', said);
    refuse(self, state, from, ballot);
    return state;
  }
  const accepted = reported(self, state);
  if (accepted) self.note('paxos.promise-accepted', { ...said, accepted: accepted.ballot, value: accepted.wish.value });
  else self.note('paxos.promise', said);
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
  const accepted = accept(self, state, ballot, wish);
  const said = { node: self.id, from, ballot, promised: state.ballot, value: wish.value };
  if (!accepted) {
    self.note('paxos.accept-refused', said);
    refuse(self, state, from, ballot);
    return state;
  }
  self.note('paxos.accept', said);
  self.send(from, { kind: 'Accepted', ballot });
  return accepted;
}

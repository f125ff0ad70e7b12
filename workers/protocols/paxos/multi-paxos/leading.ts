/** How a server becomes leader: phase 1 of Paxos, for all slots at once. */
import type { NodeId } from '../../../core/model/topology.ts';
import { majorityOf, sendToOthers, waitForLeader } from '../servers.ts';
import { ballotAbove, becomeFollower, persistAcceptor, type Process } from './common.ts';
import { proposeQueued, heartbeatExpired, sendAccept } from './proposing.ts';
import { slotsFrom } from './slots.ts';
import type { Accepted, Command, Message, State } from './state.ts';

/**
 * Starts phase 1 after the leader timeout. A single Prepare covers all slots that are not known to be chosen: "a new
 * leader … executes phase 1 of infinitely many instances".
 */
export function campaign(self: Process, state: State): State {
  const from = state.chosen + 1;
  const ballot = ballotAbove(self, state.ballot);
  waitForLeader(self);
  self.note('multi-paxos.campaign', {
    node: self.id,
    ballot,
    was: state.ballot,
    slot: from,
    majority: majorityOf(self),
    servers: self.peers.length,
  });
  const after = persistAcceptor(self, { ...becomeFollower(self, state, ballot, null), role: 'candidate' });
  sendToOthers(self, { kind: 'Prepare', ballot, from });
  return countPromise(self, after, self.id, slotsFrom(after, from));
}

/** Promises a candidate to accept nothing below its ballot. */
export function onPrepare(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, from: slot }: Extract<Message, { kind: 'Prepare' }>,
): State {
  if (ballot <= state.ballot) {
    self.note('multi-paxos.prepare-refused', { node: self.id, from, ballot, promised: state.ballot });
    self.send(from, { kind: 'Refused', ballot, promised: state.ballot });
    return state;
  }
  const accepted = self.bug('accepted-forgotten') ? [] : slotsFrom(state, slot);
  self.note('multi-paxos.promise', { node: self.id, from, ballot, promised: state.ballot, slots: accepted.length });
  waitForLeader(self);
  const after = persistAcceptor(self, becomeFollower(self, state, ballot, null));
  self.send(from, { kind: 'Promise', ballot, accepted });
  return after;
}

export function onPromise(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, accepted }: Extract<Message, { kind: 'Promise' }>,
): State {
  return state.role === 'candidate' && ballot === state.ballot ? countPromise(self, state, from, accepted) : state;
}

function countPromise(self: Process, state: State, from: NodeId, accepted: readonly Accepted[]): State {
  const promises = [...state.promises.filter((known) => known.from !== from), { from, accepted }];
  const majority = majorityOf(self);
  if (from !== self.id) {
    self.note('multi-paxos.promised', {
      node: self.id,
      from,
      ballot: state.ballot,
      promises: promises.length,
      majority,
    });
  }
  const after: State = { ...state, promises };
  return promises.length >= majority ? becomeLeader(self, after) : after;
}

/**
 * Becomes leader once a majority has promised. Any command that those servers have accepted may already be chosen, so
 * it is proposed again in this ballot. A slot that no promise reports cannot have been chosen, and a no-op fills the
 * gap.
 */
function becomeLeader(self: Process, state: State): State {
  const told = new Map<number, Accepted>();
  for (const accepted of state.promises.flatMap((promise) => promise.accepted)) {
    if (accepted.ballot > (told.get(accepted.slot)?.ballot ?? 0)) told.set(accepted.slot, accepted);
  }
  const last = Math.max(state.chosen, ...told.keys());
  self.clearTimer('election');
  let after: State = { ...state, role: 'leader', leader: self.id, promises: [] };
  const gaps = last - state.chosen - [...told.keys()].filter((slot) => slot > state.chosen).length;
  self.note('multi-paxos.leader', {
    node: self.id,
    ballot: state.ballot,
    promises: state.promises.length,
    majority: majorityOf(self),
    slots: last - state.chosen - gaps,
    gaps,
  });
  for (let slot = state.chosen + 1; slot <= last; slot++) {
    const command: Command = told.get(slot)?.command ?? { kind: 'no-op' };
    after = sendAccept(self, after, slot, command);
  }
  return heartbeatExpired(self, proposeQueued(self, after));
}

/** Steps down when an acceptor has promised a higher ballot to another server. */
export function onRefused(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, promised }: Extract<Message, { kind: 'Refused' }>,
): State {
  if (ballot !== state.ballot || promised <= ballot || state.role === 'follower') return state;
  self.note('multi-paxos.step-down', { node: self.id, from, ballot, promised });
  waitForLeader(self);
  return persistAcceptor(self, becomeFollower(self, state, promised, null));
}

/**
 * Follows the sender as the leader of this ballot.
 * @returns null if the ballot is stale; the sender then gets a refusal
 */
export function followOrRefuse(self: Process, state: State, leader: NodeId, ballot: number): State | null {
  if (ballot < state.ballot && !self.bug('any-ballot-accepted')) {
    self.note('multi-paxos.old-leader', { node: self.id, from: leader, ballot, promised: state.ballot });
    self.send(leader, { kind: 'Refused', ballot, promised: state.ballot });
    return null;
  }
  waitForLeader(self);
  if (state.leader === leader && state.ballot === ballot) return state;
  self.note('multi-paxos.follow', { node: self.id, leader, ballot });
  const after = becomeFollower(self, state, Math.max(ballot, state.ballot), leader);
  return ballot <= state.ballot ? after : persistAcceptor(self, after);
}

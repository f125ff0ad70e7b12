/** A follower accepts commands, learns which are chosen, and fetches those that it has missed. */
import type { NodeId } from '../../../core/model/topology.ts';
import { placeAt } from '../log.ts';
import { applyTo, persistAcceptor, type Process } from './common.ts';
import { followOrRefuse } from './leading.ts';
import { slotsFrom, withSlot } from './slots.ts';
import type { Message, State } from './state.ts';

/** The maximum number of slots in one reply to a server that is catching up. */
const ENTRIES_MAX = 64;

export function onAccept(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, slot, command, chosen }: Extract<Message, { kind: 'Accept' }>,
): State {
  const follower = followOrRefuse(self, state, from, ballot);
  if (!follower) return state;
  if (slot <= follower.chosen) {
    self.send(from, { kind: 'Accepted', ballot, slot });
    return follower;
  }
  self.note('multi-paxos.accept', { node: self.id, from, slot, ballot });
  const after = persistAcceptor(self, withSlot(follower, { slot, ballot, command }));
  self.send(from, { kind: 'Accepted', ballot, slot });
  return learnChosenSlots(self, after, from, chosen);
}

export function onHeartbeat(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, chosen, round }: Extract<Message, { kind: 'Heartbeat' }>,
): State {
  const follower = followOrRefuse(self, state, from, ballot);
  if (!follower) return state;
  self.sendInBackground(from, { kind: 'HeartbeatReply', ballot, round });
  return learnChosenSlots(self, follower, from, chosen);
}

/**
 * Learns that all slots up to `chosen` are decided. A command accepted in the leader's ballot is the chosen one; slots
 * that are missing, or were accepted in an older ballot, are fetched.
 */
function learnChosenSlots(self: Process, state: State, leader: NodeId, chosen: number): State {
  let known = state.chosen;
  while (known < chosen && placeAt(state.log, known + 1)?.ballot === state.ballot) known++;
  const after = applyTo(self, state, known);
  // A new leader may know of fewer chosen slots than its follower.
  if (known >= chosen) return after;
  self.note('multi-paxos.fetch', { node: self.id, leader, slot: known + 1, chosen });
  self.send(leader, { kind: 'Fetch', from: known + 1 });
  return after;
}

/** Sends chosen slots to a server that lacks them. */
export function onFetch(
  self: Process,
  state: State,
  from: NodeId,
  { from: slot }: Extract<Message, { kind: 'Fetch' }>,
): State {
  const entries = slotsFrom(state, slot, state.chosen, ENTRIES_MAX);
  if (entries.length === 0) return state;
  self.note('multi-paxos.teach', { node: self.id, from, first: slot, last: entries.at(-1)!.slot });
  self.send(from, { kind: 'Chosen', entries });
  return state;
}

export function onChosen(
  self: Process,
  state: State,
  from: NodeId,
  { entries }: Extract<Message, { kind: 'Chosen' }>,
): State {
  const fresh = entries.filter(({ slot }) => slot > state.chosen);
  const last = fresh.at(-1);
  if (!last || state.role === 'leader') return state;
  self.note('multi-paxos.learn', { node: self.id, from, first: fresh[0]!.slot, last: last.slot });
  return applyTo(self, persistAcceptor(self, fresh.reduce(withSlot, state)), last.slot);
}

/** What a server does that does not lead: it accepts, learns what is chosen, and asks for what it has missed. */
import type { NodeId } from '../../../core/model/topology.ts';
import { placeAt } from '../log.ts';
import { applyTo, remember, type Process } from './common.ts';
import { heard } from './leading.ts';
import { slotsFrom, withSlot } from './slots.ts';
import type { Message, State } from './state.ts';

/** Slots that are sent at once to somebody who lacks them. */
const ENTRIES_MAX = 64;

export function onAccept(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, slot, command, chosen }: Extract<Message, { kind: 'Accept' }>,
): State {
  const follower = heard(self, state, from, ballot);
  if (!follower) return state;
  if (slot <= follower.chosen) {
    self.send(from, { kind: 'Accepted', ballot, slot });
    return follower;
  }
  self.note('multi-paxos.accept', { node: self.id, from, slot, ballot });
  const after = remember(self, withSlot(follower, { slot, ballot, command }));
  self.send(from, { kind: 'Accepted', ballot, slot });
  return learn(self, after, from, chosen);
}

export function onHeartbeat(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, chosen, round }: Extract<Message, { kind: 'Heartbeat' }>,
): State {
  const follower = heard(self, state, from, ballot);
  if (!follower) return state;
  self.send(from, { kind: 'HeartbeatReply', ballot, round }, undefined, true);
  return learn(self, follower, from, chosen);
}

/**
 * The leader says that all slots up to `chosen` are decided. What was accepted in its ballot is what was chosen;
 * anything older may have been replaced, and what is missing was never heard of: both are asked for.
 */
function learn(self: Process, state: State, leader: NodeId, chosen: number): State {
  let known = state.chosen;
  while (known < chosen && placeAt(state.log, known + 1)?.ballot === state.ballot) known++;
  const after = applyTo(self, state, known);
  if (known === chosen) return after;
  self.note('multi-paxos.fetch', { node: self.id, leader, slot: known + 1, chosen });
  self.send(leader, { kind: 'Fetch', from: known + 1 });
  return after;
}

/** Somebody lacks what is chosen. */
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
  return applyTo(self, remember(self, fresh.reduce(withSlot, state)), last.slot);
}

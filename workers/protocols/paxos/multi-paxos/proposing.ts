/** The Multi-Paxos leader: phase 2 for each command, heartbeats, and linearizable reads. */
import type { NodeId } from '../../../core/model/topology.ts';
import { dataText } from '../../shared/layers/command-text.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { placeAt } from '../log.ts';
import { majorityOf, sendToOthers, withNode } from '../servers.ts';
import { applyTo, persistAcceptor, type Process } from './common.ts';
import { withSlot } from './slots.ts';
import type { Command, Message, Read, Request, State } from './state.ts';

/** Sends Accept for a command in a slot to all other servers; the leader accepts it too. */
export function sendAccept(self: Process, state: State, slot: number, command: Command): State {
  const { ballot } = state;
  sendToOthers(self, { kind: 'Accept', ballot, slot, command, chosen: state.chosen });
  const after = persistAcceptor(self, withSlot(state, { slot, ballot, command }));
  return applyChosenSlots(self, { ...after, pending: [...after.pending, { slot, by: [self.id], round: state.round }] });
}

export function propose(
  self: Process,
  state: State,
  { data, ref = null }: { readonly data: Extract<Command, { kind: 'command' }>['data']; readonly ref?: string | null },
): State {
  if (state.role !== 'leader') {
    self.note('multi-paxos.propose-refused', { node: self.id, leader: state.leader });
    if (ref !== null) notifyStateMachine(self, { kind: 'refused', ref, leader: state.leader });
    return state;
  }
  return proposeQueued(self, { ...state, waiting: [...state.waiting, { data, ref }] });
}

/** Proposes the queued commands while the window has room. */
export function proposeQueued(self: Process, state: State): State {
  let after = state;
  while (after.waiting.length > 0 && after.pending.length < self.config.window) {
    const { data, ref } = after.waiting[0]!;
    const waiting = after.waiting.slice(1);
    const slot = after.lastSlot + 1;
    self.note('multi-paxos.propose', {
      node: self.id,
      slot,
      ballot: after.ballot,
      command: dataText(data),
      majority: majorityOf(self),
      servers: self.peers.length,
    });
    if (ref !== null) notifyStateMachine(self, { kind: 'proposed', ref, index: slot, term: after.ballot });
    after = sendAccept(self, { ...after, waiting }, slot, { kind: 'command', data, origin: after.ballot });
  }
  return after;
}

export function onAccepted(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, slot }: Extract<Message, { kind: 'Accepted' }>,
): State {
  const at = state.pending.findIndex((pending) => pending.slot === slot);
  const pending = state.pending[at];
  if (state.role !== 'leader' || ballot !== state.ballot || !pending) return state;
  const by = withNode(self, pending.by, from);
  self.note('multi-paxos.accepted', { node: self.id, from, slot, accepts: by.length, majority: majorityOf(self) });
  return proposeQueued(
    self,
    applyChosenSlots(self, { ...state, pending: state.pending.with(at, { slot, by, round: pending.round }) }),
  );
}

/** Applies the slots that a majority has accepted, in order: a slot that is chosen early waits for those before it. */
function applyChosenSlots(self: Process, state: State): State {
  const majority = majorityOf(self);
  const open = state.pending.findIndex(({ by }) => by.length < majority);
  const ended = open < 0 ? state.pending : state.pending.slice(0, open);
  const last = ended.at(-1);
  if (!last) return state;
  self.note('multi-paxos.chosen', {
    node: self.id,
    slot: last.slot,
    ballot: state.ballot,
    accepts: last.by.length,
    majority,
    was: state.chosen,
  });
  return serveReads(self, applyTo(self, { ...state, pending: state.pending.slice(ended.length) }, last.slot));
}

/**
 * Sends a round of heartbeats, which announce the highest chosen slot. Replies confirm the leadership for all reads
 * that were requested before this round.
 */
function sendHeartbeatRound(self: Process, state: State): State {
  const round = state.round + 1;
  sendToOthers(
    self,
    { kind: 'Heartbeat', ballot: state.ballot, chosen: state.chosen, round },
    state.reads.length === 0,
  );
  return { ...state, round };
}

/**
 * Sends the next heartbeats, and retransmits each Accept that was sent before the last heartbeat and is not chosen yet.
 */
export function heartbeatExpired(self: Process, state: State): State {
  const { ballot, chosen } = state;
  self.setTimer('heartbeat', self.config.heartbeatInterval, state.pending.length === 0 && state.reads.length === 0);
  for (const { slot, by } of state.pending.filter((pending) => pending.round < state.round)) {
    const { command } = placeAt(state.log, slot)!;
    for (const peer of self.peers) {
      if (!by.includes(peer)) self.send(peer, { kind: 'Accept', ballot, slot, command, chosen });
    }
  }
  return sendHeartbeatRound(self, state);
}

/** Starts a read. It waits until a majority confirms this leader, so that it cannot miss another leader's writes. */
export function startRead(self: Process, state: State, { ref }: Extract<Request, { kind: 'read' }>): State {
  if (state.role !== 'leader') {
    self.note('multi-paxos.propose-refused', { node: self.id, leader: state.leader });
    notifyStateMachine(self, { kind: 'refused', ref, leader: state.leader });
    return state;
  }
  // The read also waits for all pending slots to be chosen, because those taken over from the previous leader may hold
  // writes that are already chosen.
  const waits: Read = { ref, round: state.round + 1, slot: state.pending.at(-1)?.slot ?? state.chosen };
  const said = { node: self.id, slot: waits.slot, majority: majorityOf(self) };
  self.note('multi-paxos.read', self.bug('read-unconfirmed') ? { ...said, form: 'unconfirmed' } : said);
  return serveReads(self, sendHeartbeatRound(self, { ...state, reads: [...state.reads, waits] }));
}

export function onHeartbeatReply(
  self: Process,
  state: State,
  from: NodeId,
  { ballot, round }: Extract<Message, { kind: 'HeartbeatReply' }>,
): State {
  if (state.role !== 'leader' || ballot !== state.ballot) return state;
  const before = state.confirmed.find((known) => known.from === from);
  if (before && before.round >= round) return state;
  return serveReads(self, {
    ...state,
    confirmed: [...state.confirmed.filter((known) => known !== before), { from, round }],
  });
}

/** Answers the reads whose round a majority has confirmed, and whose slot is applied. */
function serveReads(self: Process, state: State): State {
  if (state.reads.length === 0) return state;
  const majority = self.bug('read-unconfirmed') ? 1 : majorityOf(self);
  const isConfirmed = (round: number): boolean =>
    1 + state.confirmed.filter((known) => known.round >= round).length >= majority;
  const done = state.reads.filter(({ round, slot }) => slot <= state.chosen && isConfirmed(round));
  for (const { ref } of done) notifyStateMachine(self, { kind: 'readable', ref });
  return done.length === 0 ? state : { ...state, reads: state.reads.filter((waits) => !done.includes(waits)) };
}

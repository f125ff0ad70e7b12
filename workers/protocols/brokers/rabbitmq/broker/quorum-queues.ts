/**
 * Quorum queues in a cluster (rabbitmq.com/docs/quorum-queues). Every command goes through the log of Raft, every broker
 * applies it to its replica, and the broker that has the channel delivers. A broker sends its commands to the leader
 * again until it has seen them applied; their sequence numbers keep the order, and reveal duplicates.
 */
import { SECOND } from '../../../../core/model/time.ts';
import { tableGet, tableRemove, tableSet, tableValues } from '../../../../core/util/table.ts';
import type { BrokerState, Command, Entry, Process } from '../state.ts';
import { tagKey } from '../tags.ts';
import { dial, isUp, tell } from './peers.ts';

/** The process on the same node that keeps the log. */
export const LOG = 'raft';
const RESEND_AFTER = 2 * SECOND;

export function propose(self: Process, entry: Entry): void {
  self.tell(LOG, { kind: 'propose', data: entry, ref: entry.node });
}

export function awaitProgress(self: Process): void {
  self.setTimer('resend', RESEND_AFTER, true);
}

function send(self: Process, state: BrokerState, { sequence, command }: Pick<Entry, 'sequence' | 'command'>): void {
  const { 'message-ttl': ttl, 'max-length': length, overflow, 'delivery-limit': deliveries } = self.config;
  const policy = { 'message-ttl': ttl, 'max-length': length, overflow, 'delivery-limit': deliveries };
  const entry = { node: self.id, epoch: state.epoch, sequence, now: self.now, policy, command };
  if (state.leads) propose(self, entry);
  else if (state.leader !== null && isUp(self, state, state.leader)) {
    tell(self, state, state.leader, { kind: 'Forward', entry });
  }
}

export function submit(self: Process, state: BrokerState, command: Command): BrokerState {
  const pending = { sequence: state.submitted, command };
  send(self, state, pending);
  if (state.pending.size === 0 && !state.leads) awaitProgress(self);
  return {
    ...state,
    submitted: state.submitted + 1,
    pending: tableSet(state.pending, tagKey(state.submitted), pending),
  };
}

export function resend(self: Process, state: BrokerState): BrokerState {
  if (state.pending.size === 0 || state.leader === null) return state;
  for (const pending of tableValues(state.pending)) send(self, state, pending);
  if (!state.leads) awaitProgress(self);
  return dial(self, state, state.leader);
}

/** @returns the state with the entry's sequence number recorded; null for a duplicate, or an entry after a gap */
export function admit(self: Process, state: BrokerState, { node, epoch, sequence }: Entry): BrokerState | null {
  const known = tableGet(state.progress.expected, node);
  const due = !known || known.epoch < epoch ? { epoch, sequence: 0 } : known;
  if (due.epoch !== epoch || due.sequence !== sequence) return null;
  const expected = tableSet(state.progress.expected, node, { epoch, sequence: sequence + 1 });
  const after = { ...state, progress: { ...state.progress, expected } };
  if (node !== self.id || epoch !== state.epoch) return after;
  const pending = tableRemove(state.pending, tagKey(sequence));
  if (!state.leads && pending.size > 0) awaitProgress(self);
  return { ...after, pending };
}

/**
 * Persistent state is written before any message that depends on it is sent (Raft paper, Figure 2: "Updated on stable
 * storage before responding to RPCs"). With a slow disk, all outgoing messages wait for the sync, which covers
 * everything written before it ends.
 */
import type { Self } from '../../../core/model/protocol.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { stateWith, draftOfState, type Config, type Disk, type Message, type State, type Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

/**
 * An outgoing message. `background` marks periodic traffic that does not keep a run from being quiescent: heartbeats,
 * the retransmissions sent with them, and their replies.
 */
export type Outgoing = State['outbox'][number];

export function sendWhenSynced(self: Process, state: State, to: NodeId, message: Message, background = false): State {
  if (self.config.syncDelay > 0) return sendAll(self, state, [{ to, message, background }]);
  self.send(to, message, undefined, background);
  return state;
}

export function sendAll(self: Process, state: State, messages: readonly Outgoing[]): State {
  if (self.config.syncDelay > 0) {
    const waiting = draftOfState(state);
    waiting.outbox = state.outbox.concat(messages);
    return waiting;
  }
  for (const { to, message, background } of messages) self.send(to, message, undefined, background);
  return state;
}

/**
 * Whether a write made now would have to wait for a disk sync. A server counts its own vote and its own log entries
 * towards a majority only once they are synced.
 */
export function hasUnsyncedWrites(self: Process, state: State): boolean {
  return state.syncing || self.config.syncDelay > 0;
}

/**
 * Ends a handler: writes the persistent state if it changed, and sends the messages that need not wait for the disk.
 */
export function persistAndFlush(self: Process, before: State, after: State): State {
  const { syncDelay } = self.config;
  let state = after;
  if (!sameDisk(before, after)) {
    self.persist(diskOf(self, after), syncDelay === 0);
    if (syncDelay > 0 && !before.syncing) self.setTimer('sync', syncDelay, true);
    if (syncDelay > 0 && !after.syncing) state = stateWith(after, { syncing: true });
  }
  return state.syncing || state.outbox.length === 0 ? state : release(self, state);
}

/** Sends the messages that waited for the disk, once the sync has ended. */
export function handleDiskSynced(self: Process, state: State): State {
  self.sync();
  self.note('raft.synced', {
    node: self.id,
    messages: state.outbox.length,
    delay: millisecondsOf(self.config.syncDelay),
  });
  const done = draftOfState(state);
  done.syncing = false;
  return release(self, done);
}

function release(self: Process, state: State): State {
  for (const { to, message, background } of state.outbox) self.send(to, message, undefined, background);
  const released = draftOfState(state);
  released.outbox = [];
  return released;
}

function sameDisk(a: State, b: State): boolean {
  return a.log === b.log && a.currentTerm === b.currentTerm && a.votedFor === b.votedFor && a.snapshot === b.snapshot;
}

function diskOf(self: Process, { currentTerm, votedFor, log, snapshot }: State): Disk {
  return {
    currentTerm: self.bug('term-not-persisted') ? 0 : currentTerm,
    votedFor: self.bug('vote-not-persisted') ? null : votedFor,
    log,
    snapshot,
  };
}

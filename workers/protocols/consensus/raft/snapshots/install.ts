/** InstallSnapshot, as the follower sees it (Raft paper, section 7 and Figure 13). */
import type { NodeId } from '../../../../core/model/topology.ts';
import { notifyStateMachine } from '../../../shared/layers/replicated-log.ts';
import { hearLeader } from '../append.ts';
import { compactTo, logAfterSnapshot, termAt } from '../log.ts';
import { configurationAt } from '../membership/members.ts';
import { sendWhenSynced, type Process } from '../persistence.ts';
import { stateWith, type Message, type Snapshot, type State } from '../state.ts';

type InstallSnapshot = Extract<Message, { kind: 'InstallSnapshot' }>;

/**
 * Handles InstallSnapshot. The numbered comments in this file are the steps of the Raft paper's Figure 13, "Receiver
 * implementation".
 */
export function receiveInstallSnapshot(self: Process, state: State, from: NodeId, message: InstallSnapshot): State {
  const { lastIncludedIndex, offset, bytes, round } = message;
  // 1. Reply immediately if term < currentTerm.
  if (message.term < state.currentTerm) {
    self.note('raft.snapshot-refused-term', {
      node: self.id,
      leader: from,
      term: message.term,
      currentTerm: state.currentTerm,
    });
    return reply(self, state, from, { lastIncludedIndex, offset: 0, done: false, round: 0 });
  }
  const following = hearLeader(self, state, from, message.term);
  if (lastIncludedIndex <= state.commitIndex) {
    self.note('raft.snapshot-known', {
      node: self.id,
      leader: from,
      index: lastIncludedIndex,
      commitIndex: state.commitIndex,
    });
    return reply(self, following, from, { lastIncludedIndex, offset: offset + bytes, done: true, round });
  }
  return receiveChunk(self, following, from, message, arrivingFrom(self, state, message.term));
}

function receiveChunk(
  self: Process,
  following: State,
  from: NodeId,
  message: InstallSnapshot,
  arriving: State['arriving'],
): State {
  const { lastIncludedIndex, offset, bytes, done, round } = message;
  if (arriving && arriving.lastIncludedIndex > lastIncludedIndex) {
    self.note('raft.snapshot-older', {
      node: self.id,
      leader: from,
      index: lastIncludedIndex,
      arriving: arriving.lastIncludedIndex,
    });
    return reply(self, following, from, {
      lastIncludedIndex: arriving.lastIncludedIndex,
      offset: arriving.offset,
      done: false,
      round,
    });
  }
  // Steps 2 and 3: the first chunk creates the file, and each other chunk must begin where the last one ended.
  // Otherwise the reply asks for the expected offset.
  const expected = arriving?.lastIncludedIndex === lastIncludedIndex ? arriving.offset : 0;
  if (offset !== expected) {
    self.note(offset < expected ? 'raft.snapshot-repeated' : 'raft.snapshot-gap', {
      node: self.id,
      leader: from,
      index: lastIncludedIndex,
      offset,
      expected,
    });
    return reply(self, following, from, { lastIncludedIndex, offset: expected, done: false, round });
  }
  const there = offset + bytes;
  // 4. Reply and wait for more data chunks if done is false.
  if (!done) {
    self.note('raft.snapshot-chunk', { node: self.id, leader: from, index: lastIncludedIndex, bytes, offset: there });
    const waiting = stateWith(following, { arriving: { term: message.term, lastIncludedIndex, offset: there } });
    return reply(self, waiting, from, { lastIncludedIndex, offset: there, done, round });
  }
  return reply(self, install(self, following, from, message), from, { lastIncludedIndex, offset: there, done, round });
}

/**
 * The partly received snapshot, if it came from the leader of `term`; otherwise null. A former leader's partial
 * snapshot is discarded, because it may differ in its bytes from the new leader's, or be newer. Within one term
 * snapshots only get newer, so a chunk of an older snapshot is merely a late message.
 */
function arrivingFrom(self: Process, { arriving }: State, term: number): State['arriving'] {
  return arriving?.term === term || self.bug('partial-snapshot-kept') ? arriving : null;
}

function install(self: Process, state: State, leader: NodeId, message: InstallSnapshot): State {
  const { lastIncludedIndex: index, lastIncludedTerm: term, configuration, data } = message;
  const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm: term, configuration, data };
  // Raft paper, Figure 13, steps 6 and 7: if the log has the snapshot's last entry (same index and term), keep the
  // entries that follow it; otherwise discard the entire log.
  const log = termAt(state.log, index) === term ? compactTo(state.log, index) : logAfterSnapshot(index, term);
  self.note('raft.snapshot-installed', {
    node: self.id,
    leader,
    index,
    term,
    was: state.lastApplied,
    kept: log.lastIndex - index,
  });
  // 8. Reset state machine using snapshot contents (and load snapshot's cluster configuration).
  notifyStateMachine(self, { kind: 'restore', index, data });
  return stateWith(state, {
    snapshot,
    log,
    ...configurationAt(self, log, snapshot, log.lastIndex),
    commitIndex: index,
    lastApplied: index,
    arriving: null,
  });
}

type Answer = Pick<
  Extract<Message, { kind: 'InstallSnapshotReply' }>,
  'lastIncludedIndex' | 'offset' | 'done' | 'round'
>;

function reply(self: Process, state: State, to: NodeId, answer: Answer): State {
  return sendWhenSynced(self, state, to, { kind: 'InstallSnapshotReply', term: state.currentTerm, ...answer });
}

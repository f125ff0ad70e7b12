/**
 * InstallSnapshot, as the leader sees it: one chunk at a time, repeated by the heartbeat (Raft paper, section 7 and
 * Figure 13).
 */
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Process } from '../persistence.ts';
import { noteLateReply, sendTo } from '../replication.ts';
import { snapshotLength } from './compaction.ts';
import { stateWith, type Message, type Progress, type Snapshot, type State } from '../state.ts';

type Reply = Extract<Message, { kind: 'InstallSnapshotReply' }>;

export function receiveInstallSnapshotReply(self: Process, state: State, from: NodeId, reply: Reply): State {
  const known = state.progress.find(({ server }) => server === from);
  const isMine = state.role === 'leader' && reply.term === state.currentTerm && reply.round > 0;
  const { snapshot } = state;
  if (!isMine || !known || !snapshot || !isCurrent(snapshot, known, reply)) {
    noteLateReply(self, state, from, reply);
    return isMine && known ? withProgress(state, heard(self, known, reply)) : state;
  }
  const follower = heard(self, known, reply);
  if (reply.done) return finishSnapshotTransfer(self, state, follower, reply.lastIncludedIndex);
  const was = known.snapshotOffset ?? 0;
  self.note(reply.offset > was ? 'raft.snapshot-next' : 'raft.snapshot-resume', {
    node: self.id,
    to: from,
    index: snapshot.lastIncludedIndex,
    offset: reply.offset,
    was,
    bytes: snapshotLength(snapshot),
  });
  return sendTo(self, withProgress(state, { ...follower, snapshotOffset: reply.offset }), from);
}

/**
 * Whether a follower's reply changes how much of the current snapshot it is known to have. A lower offset than before
 * is believed only if the reply belongs to a newer heartbeat round; otherwise it is a late reply.
 */
function isCurrent({ lastIncludedIndex }: Snapshot, { snapshotOffset, round }: Progress, reply: Reply): boolean {
  if (snapshotOffset === null || reply.lastIncludedIndex !== lastIncludedIndex) return false;
  return reply.done || reply.offset > snapshotOffset || (reply.offset < snapshotOffset && reply.round > round);
}

function heard(self: Process, known: Progress, { round }: Reply): Progress {
  return { ...known, heardAt: self.monotonic, round: Math.max(known.round, round) };
}

/** Resumes sending entries once the follower has the whole snapshot. */
function finishSnapshotTransfer(self: Process, state: State, follower: Progress, index: number): State {
  const matchIndex = Math.max(follower.matchIndex, index);
  self.note('raft.snapshot-sent', {
    node: self.id,
    to: follower.server,
    index,
    next: matchIndex + 1,
    lastIndex: state.log.lastIndex,
  });
  return sendTo(
    self,
    withProgress(state, { ...follower, matchIndex, nextIndex: matchIndex + 1, snapshotOffset: null, probing: true }),
    follower.server,
  );
}

function withProgress(state: State, follower: Progress): State {
  return stateWith(state, {
    progress: state.progress.map((other) => (other.server === follower.server ? follower : other)),
  });
}

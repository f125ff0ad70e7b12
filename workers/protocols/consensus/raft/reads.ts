/** Reads that do not go through the log (Ongaro's dissertation, section 6.4), and leases (section 6.4.1). */
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { termAt } from './log.ts';
import { sendWhenSynced, type Process } from './persistence.ts';
import { isQuorum, tallyOfOwnVote, reachedByMajority, tallyOf, withTally } from './membership/quorum.ts';
import { beginRound } from './replication.ts';
import { stateWith, draftOfState, type PendingRead, type Reader, type State } from './state.ts';
import { answerRead, refuseRead } from './read-result.ts';

/**
 * The `round` of a pending read for which no heartbeats have been sent yet, because the new leader has still to commit
 * an entry of its own term.
 */
const NO_ROUND = 0;

/** Handles a read request of the state machine. */
export function handleRead(self: Process, state: State, reader: Reader, unchecked = false): State {
  const { ref, from } = reader;
  if (state.role !== 'leader') {
    self.note('raft.read-refused', { node: self.id, leader: state.leaderId, term: state.currentTerm });
    if (from === null) refuseRead(self, ref, state.leaderId);
    return state;
  }
  if (unchecked) return allow(self, state, reader, state.commitIndex);
  if (!hasCommittedOwn(state)) {
    self.note('raft.read-waits', {
      node: self.id,
      term: state.currentTerm,
      commitIndex: state.commitIndex,
      committedTerm: termAt(state.log, state.commitIndex) ?? 0,
    });
    return stateWith(state, { reads: [...state.reads, { ref, from, index: 0, round: NO_ROUND }] });
  }
  if (self.config.reads === 'lease') {
    const left = leaseEnd(self, state) - self.monotonic;
    if (left > 0) return readInLease(self, state, reader, left);
  }
  return startReadIndex(self, state, [reader]);
}

/**
 * Lets a read proceed: tells the local state machine, or sends the read index to the follower that forwarded the read.
 * That follower answers once it has applied the index.
 */
function allow(self: Process, state: State, { ref, from }: Reader, index: number): State {
  if (from !== null) {
    return sendWhenSynced(self, state, from, { kind: 'ForwardReply', term: state.currentTerm, id: ref, index });
  }
  answerRead(self, state, ref);
  return state;
}

/**
 * Whether the leader has committed an entry of its own term. Only then is its commit index up to date (Ongaro's
 * dissertation, 6.4, step 1).
 */
function hasCommittedOwn({ log, commitIndex, currentTerm }: State): boolean {
  return termAt(log, commitIndex) === currentTerm;
}

/**
 * Takes the commit index as the read index, and starts a round of heartbeats to confirm the leadership (Ongaro's
 * dissertation, 6.4, steps 2 and 3).
 */
function startReadIndex(self: Process, state: State, readers: readonly Reader[]): State {
  const round = state.round + 1;
  self.note(
    'raft.read-index',
    withTally({ node: self.id, index: state.commitIndex, round }, tallyOfOwnVote(self, state.configuration)),
  );
  const asking = draftOfState(state);
  asking.reads = state.reads.concat(
    readers.map(({ ref, from }): PendingRead => ({ ref, from, index: state.commitIndex, round })),
  );
  return beginRound(self, asking, 'read');
}

/**
 * Answers the reads whose round of heartbeats a majority has acknowledged, and whose read index is applied (Ongaro's
 * dissertation, 6.4, steps 3 to 5).
 */
export function serveReads(self: Process, state: State): State {
  if (state.reads.length === 0 || state.role !== 'leader') return state;
  const waiting = state.reads.filter(({ round }) => round === NO_ROUND);
  if (waiting.length > 0 && hasCommittedOwn(state)) {
    const reads = state.reads.filter(({ round }) => round !== NO_ROUND);
    return serveReads(self, startReadIndex(self, stateWith(state, { reads }), waiting));
  }
  const ready = state.reads.filter((pending) => isReady(self, state, pending));
  if (ready.length === 0) return state;
  let after = state;
  for (const pending of ready) {
    const { index, round } = pending;
    const answered = tallyOf(self, state.configuration, (server) => hasAnswered(self, state, server, round));
    self.note('raft.read', withTally({ node: self.id, index, round, lastApplied: state.lastApplied }, answered));
    after = allow(self, after, pending, index);
  }
  const served = draftOfState(after);
  served.reads = state.reads.filter((pending) => !ready.includes(pending));
  return served;
}

function isReady(self: Process, state: State, { index, round }: PendingRead): boolean {
  return (
    round !== NO_ROUND &&
    state.lastApplied >= index &&
    isQuorum(self, state.configuration, (server) => hasAnswered(self, state, server, round))
  );
}

function hasAnswered(self: Process, { progress }: State, server: NodeId, round: number): boolean {
  return server === self.id || progress.some((follower) => follower.server === server && follower.round >= round);
}

function readInLease(self: Process, state: State, reader: Reader, left: Nanoseconds): State {
  const { clockDriftBound, electionTimeoutMin } = self.config;
  const drift = self.bug('lease-ignores-drift') ? 0 : clockDriftBound / 10_000;
  self.note('raft.read-lease', {
    node: self.id,
    index: state.commitIndex,
    left: millisecondsOf(left),
    timeout: millisecondsOf(electionTimeoutMin),
    drift,
  });
  return allow(self, state, reader, state.commitIndex);
}

/**
 * When the leader's lease ends, by its own clock. Take the newest heartbeat round that a majority has acknowledged:
 * that majority refuses votes for one election timeout from the round's start, so the lease lasts that long, minus the
 * allowed clock drift. Sending TimeoutNow ends the lease, because it overrides the refusal.
 */
function leaseEnd(self: Process, state: State): Nanoseconds {
  if (state.timeoutNowSent) return -Infinity;
  const { electionTimeoutMin, clockDriftBound } = self.config;
  const startOf = (server: NodeId): Nanoseconds => {
    if (server === self.id) return self.monotonic;
    const answered = state.progress.find((follower) => follower.server === server)?.round;
    return state.rounds.find(({ round }) => round === answered)?.at ?? -Infinity;
  };
  const drift = self.bug('lease-ignores-drift') ? 0 : Math.ceil((electionTimeoutMin / 1_000_000) * clockDriftBound);
  return reachedByMajority(self, state.configuration, startOf) + electionTimeoutMin - drift;
}

/** Reads that do not go through the log (dissertation, section 6.4), and leases (section 6.4.1). */
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { termAt } from './log.ts';
import { sendWhenSynced, type Process } from './persistence.ts';
import { isQuorum, tallyOfOwnVote, reachedByMajority, tallyOf, withTally } from './membership/quorum.ts';
import { beginRound } from './replication.ts';
import { stateWith, draftOfState, type PendingRead, type Reader, type State } from './state.ts';

/** A read that waits until the leader knows what is committed: it has no round of heartbeats yet. */
const NO_ROUND = 0;

/** Handles a read request of the state machine. */
export function handleRead(self: Process, state: State, reader: Reader, unchecked = false): State {
  const { ref, from } = reader;
  if (state.role !== 'leader') {
    self.note('raft.read-refused', { node: self.id, leader: state.leaderId, term: state.currentTerm });
    if (from === null) notifyStateMachine(self, { kind: 'refused', ref, leader: state.leaderId });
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

/** A follower answers its read itself, once it has applied the read index. */
function allow(self: Process, state: State, { ref, from }: Reader, index: number): State {
  if (from !== null) {
    return sendWhenSynced(self, state, from, { kind: 'ForwardReply', term: state.currentTerm, id: ref, index });
  }
  notifyStateMachine(self, { kind: 'readable', ref });
  return state;
}

/** Step 1 of section 6.4: a new leader has the newest commit index only when an entry of its own term is committed. */
function hasCommittedOwn({ log, commitIndex, currentTerm }: State): boolean {
  return termAt(log, commitIndex) === currentTerm;
}

/**
 * Steps 2 and 3: takes the commit index as the read index, and starts a round of heartbeats to confirm the leadership.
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

/** Steps 3 to 5: answers the reads whose round a majority has acknowledged and whose index is applied. */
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
 * The end of the leader's lease, by its own clock. A majority heard from this leader no earlier than the start of the
 * newest round that it acknowledged, and refuses votes for an election timeout on its own, perhaps faster, clocks.
 * TimeoutNow overrides that refusal, so it ends the lease.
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

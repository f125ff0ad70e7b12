/** AppendEntries, as the follower sees it (Raft paper, Figure 2, "AppendEntries RPC"; section 5.3). */
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { applyUpTo } from './commit.ts';
import { becomeFollower, resetElectionTimer } from './follower.ts';
import { commandText } from './command.ts';
import { appendToLog, entryAt, sliceLog, termAt, truncateAfter, type Log } from './log.ts';
import { withConfigurationFrom } from './membership/members.ts';
import { sendWhenSynced, type Process } from './persistence.ts';
import { draftOfState, type Draft, type Message, type State } from './state.ts';

type AppendEntries = Extract<Message, { kind: 'AppendEntries' }>;

export function receiveAppendEntries(self: Process, state: State, from: NodeId, message: AppendEntries): State {
  const { prevLogIndex, prevLogTerm, entries, round } = message;
  if (message.term < state.currentTerm) {
    self.note('raft.append-refused-term', {
      node: self.id,
      leader: from,
      term: message.term,
      currentTerm: state.currentTerm,
    });
    return refuse(self, state, from, { prevLogIndex, round: 0 }, { conflictTerm: 0, conflictIndex: prevLogIndex });
  }
  const following = hearLeader(self, state, from, message.term);
  const known = termAt(state.log, prevLogIndex);
  // Entries that a snapshot has replaced are committed, so they match the leader's.
  if (known !== prevLogTerm && prevLogIndex >= state.log.snapshotIndex) {
    const conflict = conflictOf(self, state.log, prevLogIndex);
    const args = {
      node: self.id,
      leader: from,
      prevLogIndex,
      prevLogTerm,
      lastIndex: state.log.lastIndex,
      mine: known ?? 0,
      ...conflict,
    };
    self.note(known === undefined ? 'raft.append-refused-gap' : 'raft.append-refused-term-differs', args);
    return refuse(self, following, from, message, conflict);
  }
  const verified = prevLogIndex + entries.length;
  const after = learnCommit(
    self,
    appendNewEntries(self, following, from, message),
    from,
    message.leaderCommit,
    verified,
  );
  const reply: Message = {
    kind: 'AppendEntriesReply',
    term: after.currentTerm,
    success: true,
    matchIndex: verified,
    conflictTerm: 0,
    conflictIndex: 0,
    round,
  };
  return sendWhenSynced(self, after, from, reply, entries.length === 0);
}

/**
 * Accepts the sender as the leader of this term: the server becomes its follower, and resets the election timer.
 * @returns a fresh copy of the state, which the caller may mutate
 */
export function hearLeader(self: Process, state: State, leader: NodeId, term: number): Draft {
  const { electionTimeoutMin, electionTimeoutMax } = self.config;
  const timeout = millisecondsOf(resetElectionTimer(self));
  const args = {
    node: self.id,
    leader,
    term,
    min: millisecondsOf(electionTimeoutMin),
    max: millisecondsOf(electionTimeoutMax),
    timeout,
  };
  if (state.role === 'follower' && state.leaderId === leader) {
    self.note('raft.heartbeat', args);
    const hearing = draftOfState(state);
    hearing.leaderHeardAt = self.monotonic;
    return hearing;
  }
  if (state.role === 'follower') self.note('raft.follow', args);
  // A candidate that hears from the leader of its term gives up. A leader can hear from another leader of the same term
  // only if a bug is switched on.
  else self.note('raft.concede', { ...args, ...(state.role === 'leader' && { form: 'leader' }) });
  const follower = becomeFollower(self, state, term, leader);
  follower.leaderHeardAt = self.monotonic;
  return follower;
}

type Conflict = { readonly conflictTerm: number; readonly conflictIndex: number };

/**
 * The hint in a refusal that tells the leader where to retry: at the first entry of the conflicting term, or, without
 * the `conflictBackup` optimization, just one entry earlier.
 */
function conflictOf(self: Process, log: Log, prevLogIndex: number): Conflict {
  if (!self.config.conflictBackup) return { conflictTerm: 0, conflictIndex: prevLogIndex };
  const conflictTerm = entryAt(log, prevLogIndex)?.term;
  if (conflictTerm === undefined) return { conflictTerm: 0, conflictIndex: log.lastIndex + 1 };
  let conflictIndex = prevLogIndex;
  while (entryAt(log, conflictIndex - 1)?.term === conflictTerm) conflictIndex--;
  return { conflictTerm, conflictIndex };
}

function refuse(
  self: Process,
  state: State,
  to: NodeId,
  { prevLogIndex, round }: Pick<AppendEntries, 'prevLogIndex' | 'round'>,
  conflict: Conflict,
): State {
  return sendWhenSynced(self, state, to, {
    kind: 'AppendEntriesReply',
    term: state.currentTerm,
    success: false,
    matchIndex: prevLogIndex,
    ...conflict,
    round,
  });
}

/** The maximum number of deleted entries that are listed in the note about a truncation. */
const DELETED_LISTED = 16;

/** How many of the received entries, from the first on, are already in the follower's log. */
function countKnown(log: State['log'], prevLogIndex: number, entries: AppendEntries['entries']): number {
  for (let at = 0; at < entries.length; at++) {
    const index = prevLogIndex + 1 + at;
    // Entries that a snapshot has replaced cannot be compared, but they are committed, so they match the leader's.
    if (index > log.snapshotIndex && termAt(log, index) !== entries[at]!.term) return at;
  }
  return entries.length;
}

/**
 * Merges the received entries into the follower's log: deletes a conflicting entry and all that follow it, and appends
 * the entries that the log lacks (Raft paper, Figure 2).
 */
function appendNewEntries(
  self: Process,
  state: Draft,
  leader: NodeId,
  { prevLogIndex, prevLogTerm, entries }: AppendEntries,
): Draft {
  const at = countKnown(state.log, prevLogIndex, entries);
  const lastKept = prevLogIndex + at;
  const isDone = at === entries.length && !self.bug('truncate-on-stale-append');
  if (isDone || (at === entries.length && state.log.lastIndex <= lastKept)) {
    if (entries.length > 0) {
      self.note('raft.append-known', {
        node: self.id,
        leader,
        first: prevLogIndex + 1,
        last: lastKept,
        count: entries.length,
      });
    }
    return state;
  }
  const kept = truncateAfter(state.log, Math.max(lastKept, state.log.snapshotIndex));
  const args = {
    node: self.id,
    leader,
    prevLogIndex,
    prevLogTerm,
    first: lastKept + 1,
    last: prevLogIndex + entries.length,
    count: entries.length - at,
  };
  if (kept !== state.log) {
    const mine = entryAt(state.log, lastKept + 1)?.term ?? 0;
    const gone = sliceLog(state.log, lastKept + 1, DELETED_LISTED).map(
      (entry) => `${entry.term} ${commandText(entry)}`,
    );
    self.note('raft.truncate', {
      ...args,
      deleted: state.log.lastIndex - lastKept,
      mine,
      term: entries[at]?.term ?? mine,
      gone,
      ...(at === entries.length && { form: 'stale' }),
    });
  } else self.note('raft.append', args);
  state.log = appendToLog(kept, at === 0 ? entries : entries.slice(at));
  return withConfigurationFrom(self, state, lastKept + 1);
}

/** If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry). */
function learnCommit(self: Process, state: Draft, leader: NodeId, leaderCommit: number, verified: number): State {
  const clamp = self.bug('commit-unclamped') ? state.log.lastIndex : verified;
  const commitIndex = Math.min(leaderCommit, clamp);
  if (commitIndex <= state.commitIndex) return state;
  const args = { node: self.id, leader, index: commitIndex, was: state.commitIndex, leaderCommit, verified: clamp };
  self.note('raft.commit-learned', self.bug('commit-unclamped') ? { ...args, form: 'unclamped' } : args);
  return applyUpTo(self, state, commitIndex);
}

/** Log replication, as the leader sees it (Raft paper, section 5.3 and Figure 2, "Rules for Servers: Leaders"). */
import type { Form } from '../../../core/model/note.ts';
import type { Json } from '../../../core/util/json.ts';
import { appended } from '../../../core/util/list.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { advanceCommit } from './commit.ts';
import { becomeFollower } from './follower.ts';
import { appendToLog, sliceLog, termAt } from './log.ts';
import { progressOfFollowers } from './membership/members.ts';
import { sendAll, hasUnsyncedWrites, type Outgoing, type Process } from './persistence.ts';
import { isQuorum, tallyOfOwnVote, tallyOf, votesOf, withTally } from './membership/quorum.ts';
import { snapshotLength, installSnapshot } from './snapshots/compaction.ts';
import { stateWith, draftOfState, type Entry, type Message, type Progress, type State } from './state.ts';

type AppendEntries = Extract<Message, { kind: 'AppendEntries' }>;
type Reply = Extract<Message, { kind: 'AppendEntriesReply' }>;

/**
 * Makes the server the leader: sends heartbeats to all servers at once, to prevent their election timeouts. A no-op
 * entry lets the new leader commit the entries of earlier terms (Raft paper, section 8).
 */
export function becomeLeader(self: Process, state: State): State {
  self.note('raft.leader', { node: self.id, term: state.currentTerm, ...votesOf(self, state) });
  self.clearTimer('election');
  const leading: State = stateWith(state, {
    role: 'leader',
    leaderId: self.id,
    votes: [],
    round: 0,
    rounds: [],
    progress: progressOfFollowers(self, state, []),
  });
  const log = self.config.noOp ? appendToLog(leading.log, [{ term: leading.currentTerm, kind: 'no-op' }]) : leading.log;
  self.setTimer('heartbeat', self.config.heartbeatInterval, true);
  const syncing = log === state.log ? state.syncing : hasUnsyncedWrites(self, state);
  return advanceCommit(self, beginRound(self, stateWith(leading, { log, syncing }), 'election'));
}

/** Sends heartbeats, which also repeat the unacknowledged entries. */
export function heartbeatExpired(self: Process, state: State): State {
  if (state.role !== 'leader') return state;
  if (isQuorumCheckDue(self) && !hearsMajority(self, state)) return loseQuorum(self, state);
  self.setTimer('heartbeat', self.config.heartbeatInterval, true);
  self.note('raft.heartbeat-sent', {
    node: self.id,
    term: state.currentTerm,
    servers: state.progress.length,
    interval: millisecondsOf(self.config.heartbeatInterval),
  });
  return beginRound(self, state, 'heartbeat');
}

/**
 * Starts a round of heartbeats that confirms the leadership: after an election, on the timer, or for a read. Rounds
 * older than the minimum election timeout prove nothing, and are forgotten.
 */
export function beginRound(self: Process, state: State, reason: 'election' | 'heartbeat' | 'read'): State {
  const since = self.monotonic - self.config.electionTimeoutMin;
  const begun = draftOfState(state);
  begun.round = state.round + 1;
  begun.rounds = appended(
    state.rounds.filter(({ at }) => at > since),
    { round: begun.round, at: self.monotonic },
  );
  return replicate(self, begun, reason);
}

/**
 * Whether the leader checks at this heartbeat that a majority still answers. etcd checks only once per election
 * timeout, so its leader steps down after one to two timeouts.
 */
function isQuorumCheckDue({ config, monotonic }: Process): boolean {
  return (
    config.checkQuorum && (config.like !== 'etcd' || monotonic % config.electionTimeoutMin < config.heartbeatInterval)
  );
}

function quorumTimeout({ config }: Process): Nanoseconds {
  return config.like === 'etcd' ? config.electionTimeoutMin : config.electionTimeoutMax;
}

/**
 * Whether a majority has answered the leader within an election timeout. If not, the leader steps down (Ongaro's
 * dissertation, section 6.2).
 */
function hearsMajority(self: Process, { configuration, progress }: State): boolean {
  const since = self.monotonic - quorumTimeout(self);
  const heard = new Set(progress.filter(({ heardAt }) => heardAt >= since).map(({ server }) => server));
  return isQuorum(self, configuration, (server) => server === self.id || heard.has(server));
}

function loseQuorum(self: Process, state: State): State {
  const timeout = quorumTimeout(self);
  const answered = new Set(
    state.progress.filter(({ heardAt }) => heardAt >= self.monotonic - timeout).map(({ server }) => server),
  );
  const heard = tallyOf(self, state.configuration, (server) => server === self.id || answered.has(server));
  self.note('raft.quorum-lost', {
    node: self.id,
    term: state.currentTerm,
    timeout: millisecondsOf(timeout),
    ...heard,
  });
  return becomeFollower(self, state, state.currentTerm, null);
}

/** Handles a client's command: the leader appends it to its log and replicates it; any other server refuses it. */
export function proposeCommand(self: Process, state: State, data: Json, ref: string | undefined): State {
  if (state.role !== 'leader' || state.transferTo !== null) {
    const { leaderId: leader, transferTo: to, currentTerm: term } = state;
    if (to === null) self.note('raft.propose-refused', { node: self.id, leader, term });
    else self.note('raft.propose-refused-transfer', { node: self.id, to, term });
    if (ref !== undefined) notifyStateMachine(self, { kind: 'refused', ref, leader: state.leaderId });
    return state;
  }
  const after = appendOwn(self, state, { term: state.currentTerm, kind: 'command', data });
  const { lastIndex: index } = after.log;
  self.note(
    'raft.propose',
    withTally({ node: self.id, index, term: after.currentTerm }, tallyOfOwnVote(self, after.configuration)),
  );
  if (ref !== undefined) notifyStateMachine(self, { kind: 'proposed', ref, index, term: after.currentTerm });
  return after;
}

/** Appends an entry to the leader's log, and replicates it to the followers. */
export function appendOwn(self: Process, state: State, entry: Entry): State {
  const longer = draftOfState(state);
  longer.log = appendToLog(state.log, [entry]);
  longer.syncing = hasUnsyncedWrites(self, state);
  return advanceCommit(self, replicate(self, longer, 'entries'));
}

/** Sends the followers a new commit index at once, as etcd does, because their clients are waiting for it. */
export function announceCommit(self: Process, state: State): State {
  return replicate(self, state, 'commit');
}

/**
 * Sends AppendEntries to the followers. New entries (`entries`) and a new commit index (`commit`) are not sent to
 * followers whose log position is still being probed.
 */
function replicate(
  self: Process,
  state: State,
  reason: 'election' | 'heartbeat' | 'read' | 'entries' | 'commit',
): State {
  const messages: Outgoing[] = [];
  const progress = state.progress.map((follower) => {
    if (reason === 'entries' && (follower.probing || follower.nextIndex > state.log.lastIndex)) return follower;
    if (reason === 'commit' && follower.probing) return follower;
    return putMessage(self, state, follower, messages, reason === 'heartbeat');
  });
  const sent = draftOfState(state);
  sent.progress = progress;
  return sendAll(self, sent, messages);
}

/**
 * Sends a follower AppendEntries with the entries from nextIndex on, or an empty heartbeat if there are none. If the
 * logs are known to match, nextIndex advances at once, so that messages are pipelined.
 */
function putMessage(
  self: Process,
  state: State,
  follower: Progress,
  messages: Outgoing[],
  background: boolean,
): Progress {
  const { log } = state;
  const prevLogIndex = follower.nextIndex - 1;
  const prevLogTerm = termAt(log, prevLogIndex);
  if (prevLogTerm === undefined) return putSnapshot(self, state, follower, messages, background);
  const before = messages.at(-1)?.message;
  // Followers with the same nextIndex share one message object.
  const isSame = before?.kind === 'AppendEntries' && before.prevLogIndex === prevLogIndex;
  const message = isSame ? before : appendEntriesAfter(self, state, prevLogIndex, prevLogTerm);
  messages.push({ to: follower.server, message, background: background || message.entries.length === 0 });
  return follower.probing || message.entries.length === 0
    ? follower
    : withNextIndex(follower, follower.nextIndex + message.entries.length);
}

function appendEntriesAfter(self: Process, state: State, prevLogIndex: number, prevLogTerm: number): AppendEntries {
  return {
    kind: 'AppendEntries',
    term: state.currentTerm,
    leaderId: self.id,
    prevLogIndex,
    prevLogTerm,
    entries: sliceLog(state.log, prevLogIndex + 1, self.config.entriesMax),
    leaderCommit: state.commitIndex,
    round: state.round,
  };
}

/**
 * Copies a follower's record with a new nextIndex. Written out key by key, because this runs for every entry and
 * follower, and object spread is slow.
 */
function withNextIndex(
  { server, matchIndex, heardAt, round, snapshotOffset, probing }: Progress,
  nextIndex: number,
): Progress {
  return { server, nextIndex, matchIndex, heardAt, round, snapshotOffset, probing };
}

/**
 * Sends a snapshot when the entry before nextIndex has been compacted: one chunk, and the next after its
 * acknowledgement (Raft paper, section 7).
 */
function putSnapshot(
  self: Process,
  state: State,
  follower: Progress,
  messages: Outgoing[],
  background: boolean,
): Progress {
  const { snapshot } = state;
  if (snapshot === null) return follower;
  const message = installSnapshot(self, state, snapshot, follower.snapshotOffset ?? 0);
  if (follower.snapshotOffset === null) {
    const args = {
      index: message.lastIncludedIndex,
      nextIndex: follower.nextIndex,
      bytes: snapshotLength(snapshot),
      chunk: self.config.snapshotChunk,
    };
    self.note('raft.snapshot-needed', { node: self.id, to: follower.server, ...args });
  }
  messages.push({ to: follower.server, message, background });
  return { ...follower, snapshotOffset: message.offset, probing: true };
}

type Dated = Pick<Reply, 'term' | 'round'>;

/** Why a reply of the current term is stale. */
function latenessOf(state: State, from: NodeId, { round }: Dated): Form<'raft.reply-late'> {
  if (state.role !== 'leader') return 'deposed';
  if (round === 0) return 'earlier';
  return state.progress.some(({ server }) => server === from) ? 'overtaken' : 'removed';
}

export function noteLateReply(self: Process, state: State, from: NodeId, reply: Dated): void {
  const args = { node: self.id, from, term: reply.term, currentTerm: state.currentTerm };
  self.note(
    'raft.reply-late',
    reply.term < state.currentTerm ? args : { ...args, form: latenessOf(state, from, reply) },
  );
}

export function receiveAppendEntriesReply(self: Process, state: State, from: NodeId, reply: Reply): State {
  const place = placeOf(state, from);
  const known = state.progress[place];
  // The reply is ignored if it is stale. Round 0 marks the answer to a message that this server sent in an older term,
  // which proves nothing about leadership or logs.
  if (state.role !== 'leader' || reply.term < state.currentTerm || !known || reply.round === 0) {
    noteLateReply(self, state, from, reply);
    return state;
  }
  return reply.success
    ? onAppendAccepted(self, state, place, known, reply)
    : onAppendRefused(self, state, place, known, reply);
}

/**
 * Handles a successful AppendEntries: updates the follower's nextIndex and matchIndex, and advances commitIndex if
 * possible.
 */
function onAppendAccepted(self: Process, state: State, place: number, known: Progress, reply: Reply): State {
  const matchIndex = Math.max(known.matchIndex, reply.matchIndex);
  const nextIndex = Math.max(known.nextIndex, matchIndex + 1);
  const follower: Progress = {
    server: known.server,
    nextIndex,
    matchIndex,
    heardAt: self.monotonic,
    round: Math.max(known.round, reply.round),
    // A reply to an earlier AppendEntries may show that the follower is already past the snapshot, which then need not
    // be sent.
    snapshotOffset: nextIndex > state.log.snapshotIndex ? null : known.snapshotOffset,
    probing: known.probing && reply.matchIndex < known.nextIndex - 1,
  };
  const lacks = !follower.probing && follower.nextIndex <= state.log.lastIndex;
  const after = lacks ? sendNext(self, state, place, follower) : withProgress(state, place, follower);
  if (matchIndex === known.matchIndex) {
    self.note('raft.answered', {
      node: self.id,
      from: known.server,
      term: state.currentTerm,
      index: matchIndex,
      round: follower.round,
    });
    return after;
  }
  self.note('raft.matched', {
    node: self.id,
    from: known.server,
    index: matchIndex,
    was: known.matchIndex,
    lastIndex: state.log.lastIndex,
    behind: state.log.lastIndex - matchIndex,
  });
  return matchIndex > state.commitIndex ? advanceCommit(self, after) : after;
}

/**
 * Handles a refused AppendEntries: the logs are inconsistent, so the leader lowers nextIndex and retries. Refusals of
 * later messages that were already in flight are ignored. If the follower refuses entries that it had acknowledged, it
 * has lost them, and its matchIndex is lowered too.
 */
function onAppendRefused(self: Process, state: State, place: number, known: Progress, reply: Reply): State {
  const heard: Progress = { ...known, heardAt: self.monotonic, round: Math.max(known.round, reply.round) };
  const prevLogIndex = reply.matchIndex;
  const isCurrent = heard.probing ? prevLogIndex === heard.nextIndex - 1 : prevLogIndex >= heard.matchIndex;
  if (!isCurrent) {
    noteLateReply(self, state, heard.server, reply);
    return withProgress(state, place, heard);
  }
  const matchIndex = heard.probing ? Math.min(heard.matchIndex, reply.conflictIndex - 1) : heard.matchIndex;
  const nextIndex = Math.max(matchIndex + 1, Math.min(reply.conflictIndex, prevLogIndex));
  self.note('raft.back-up', {
    node: self.id,
    from: heard.server,
    was: prevLogIndex + 1,
    nextIndex,
    conflictTerm: reply.conflictTerm,
    conflictIndex: reply.conflictIndex,
    skipped: prevLogIndex + 1 - nextIndex,
  });
  return sendNext(self, state, place, { ...heard, matchIndex, nextIndex, probing: true });
}

function sendNext(self: Process, state: State, place: number, follower: Progress): State {
  const messages: Outgoing[] = [];
  const sent = putMessage(self, state, follower, messages, false);
  return sendAll(self, withProgress(state, place, sent), messages);
}

/** Sends a member its next entries or snapshot chunk. */
export function sendTo(self: Process, state: State, server: NodeId): State {
  const place = placeOf(state, server);
  const follower = state.progress[place];
  return follower ? sendNext(self, state, place, follower) : state;
}

/** A server's index in `progress`; the length of the list if the server is no follower. */
function placeOf({ progress }: State, server: NodeId): number {
  let place = 0;
  while (place < progress.length && progress[place]!.server !== server) place++;
  return place;
}

function withProgress(state: State, place: number, follower: Progress): State {
  const progress = state.progress.slice();
  progress[place] = follower;
  const known = draftOfState(state);
  known.progress = progress;
  return known;
}

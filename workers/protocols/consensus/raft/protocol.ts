/**
 * Raft keeps a log identical on several servers. They elect a leader for a term, the leader copies its entries to the
 * others, and an entry is committed once a majority has it. Committed entries go to the state machine, which is another
 * process on the same node. This file dispatches each input to its handler.
 *
 * Reading order:
 * 1. `state.ts`, `log.ts`: state, messages and the log.
 * 2. `follower.ts`, `election.ts`, `vote.ts`: leader election, from the timeout to the votes.
 * 3. `replication.ts`, `append.ts`, `commit.ts`: log replication at the leader and at a follower, and the commit rule.
 * 4. `persistence.ts`: what must be on disk before a message may leave.
 * 5. The extensions, in any order: `reads.ts`, `transfer.ts`, `forwarding.ts`, `snapshots/`, `membership/`.
 */
import type { Json } from '../../../core/util/json.ts';
import type { Protocol } from '../../../core/model/protocol.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { receiveAppendEntries } from './append.ts';
import { advanceCommit } from './commit.ts';
import { tallyVotes, electionExpired, receiveRequestVoteReply, standNow } from './election.ts';
import { meetHigherTerm, resetElectionTimer } from './follower.ts';
import { continueForwarding, forwardToLeader, receiveForward, receiveForwardReply } from './forwarding.ts';
import { appendToLog, emptyLog } from './log.ts';
import { changeMembers, continueCatchUp, followConfiguration, useCommitted } from './membership/configuration.ts';
import { configurationAtStart } from './membership/members.ts';
import { persistAndFlush, handleDiskSynced, type Process } from './persistence.ts';
import { handleRead, serveReads } from './reads.ts';
import { announceCommit, heartbeatExpired, proposeCommand, receiveAppendEntriesReply } from './replication.ts';
import { raftMessageSize } from './size.ts';
import { receiveInstallSnapshot } from './snapshots/install.ts';
import { receiveInstallSnapshotReply } from './snapshots/send.ts';
import { compactIfDue, takeSnapshot } from './snapshots/compaction.ts';
import type { Config, Disk, Entry, Message, Request, State, Timer } from './state.ts';
import {
  continueTransfer,
  handsOverAtStop,
  receiveTimeoutNow,
  stopExpired,
  stopLeading,
  transferExpired,
  transferLeadership,
} from './transfer.ts';
import { receiveRequestVote } from './vote.ts';
import { highestTerm, initialOf, type Initial } from './initial.ts';
import { followRoster, mayLeave } from './membership/roster.ts';
import { beginUserRead } from './read-result.ts';

/**
 * Raft (Ongaro, Ousterhout: "In Search of an Understandable Consensus Algorithm", extended version; Ongaro's
 * dissertation).
 */
export const raft: Protocol<Config, State, Message, Timer, Request> = {
  name: 'raft',
  behaviour: 5,
  header: TCP_HEADERS,
  // How long only heartbeats may occur before the run counts as quiescent. It allows one election timeout for noticing
  // a crashed leader, and several more for split votes.
  settling: (config) => 10 * config.electionTimeoutMax,
  size: raftMessageSize,
  start: (self, config, disk) => start(self, config, disk as Disk | undefined),
  receive: (self, state, from, message, link) =>
    self.config.like === 'etcd' && isStalled(self, from, link)
      ? state
      : conclude(self, state, receive(self, state, from, message)),
  expire(self, state, timer) {
    const before = timer === 'sync' ? handleDiskSynced(self, state) : state;
    return conclude(self, before, expire(self, before, timer));
  },
  // Ignores a user's `snapshot` request if a state machine is attached, because only the state machine knows the
  // snapshot's content.
  request: (self, state, request) =>
    request.kind === 'snapshot' && self.config.stateMachine !== ''
      ? state
      : conclude(self, state, answer(self, state, request)),
  told(self, state, layer, data) {
    if (isRequest(layer, data)) return conclude(self, state, answer(self, state, data));
    const after = followRoster(self, state, layer === 'config');
    return after === state ? state : conclude(self, state, after);
  },
  mayLeave,
  needsStop: handsOverAtStop,
  stop: (self, state) => conclude(self, state, stopLeading(self, state)),
};

/**
 * Whether a message has arrived over a link that is cut in the reverse direction. Such a message is ignored: etcd's
 * members talk over TCP, which stalls when its acknowledgements cannot return.
 */
function isStalled(self: Process, from: NodeId, link: LinkId | null): boolean {
  if (link === null || self.isLinkUsable(link, self.id)) return false;
  const neighbour = self.links.find((face) => face.link === link)?.neighbour;
  if (neighbour === undefined || !self.isLinkUsable(link, neighbour)) return false;
  self.note('raft.stalled', { node: self.id, from });
  return true;
}

/**
 * A server's state at its start: the persistent state, and nothing else (Raft paper, Figure 2: "When servers start up,
 * they begin as followers").
 */
function start(self: Process, config: Config, disk: Disk | undefined): State {
  const kept = disk ?? initialDisk(self.roster?.joined.includes(self.id) ? { terms: [] } : initialOf(config, self.id));
  const snapshotIndex = kept.snapshot?.lastIncludedIndex ?? 0;
  const recoveredAt = disk === undefined ? null : self.monotonic;
  const { configuration, configurationIndex } = configurationAtStart(self, kept.log, kept.snapshot);
  const state: State = {
    currentTerm: kept.currentTerm,
    votedFor: kept.votedFor,
    log: kept.log,
    snapshot: kept.snapshot,
    role: 'follower',
    leaderId: null,
    commitIndex: snapshotIndex,
    lastApplied: snapshotIndex,
    configuration,
    configurationIndex,
    votes: [],
    progress: [],
    round: 0,
    rounds: [],
    reads: [],
    forwarded: [],
    isStopping: false,
    // After a crash the server no longer knows when it last heard from a leader. It assumes "just now", and so refuses
    // votes for as long as that leader's lease could last.
    leaderHeardAt: recoveredAt,
    recoveredAt,
    transferTo: null,
    timeoutNowSent: false,
    catchingUp: null,
    arriving: null,
    syncing: false,
    outbox: [],
  };
  const timeout = millisecondsOf(resetElectionTimer(self));
  const { electionTimeoutMin: min, electionTimeoutMax: max } = config;
  const args = {
    node: self.id,
    term: state.currentTerm,
    votedFor: state.votedFor,
    lastIndex: state.log.lastIndex,
    min: millisecondsOf(min),
    max: millisecondsOf(max),
    timeout,
  };
  if (disk === undefined) self.persist(kept);
  if (kept.snapshot) notifyStateMachine(self, { kind: 'restore', index: snapshotIndex, data: kept.snapshot.data });
  self.note(disk === undefined ? 'raft.start' : 'raft.recover', args);
  return state;
}

/** The disk at the first start: empty, or as the scenario specifies. */
function initialDisk({ currentTerm: given = 0, votedFor = null, terms, commands }: Initial): Disk {
  // A server that stores an entry has seen the entry's term.
  const currentTerm = Math.max(given, highestTerm(terms));
  const entries = terms.map((term, at): Entry => {
    const data = commands?.[at];
    return data === undefined ? { term, kind: 'no-op' } : { term, kind: 'command', data };
  });
  return { currentTerm, votedFor, log: appendToLog(emptyLog, entries), snapshot: null };
}

/**
 * Dispatches a message, after applying the rule that a server which sees a higher term becomes a follower in that term.
 * RequestVote bypasses this step, because a voter may keep its term (as for a Pre-Vote).
 */
function receive(self: Process, state: State, from: NodeId, message: Message): State {
  if (message.kind === 'RequestVote') return receiveRequestVote(self, state, from, message);
  const isPreVote = message.kind === 'RequestVoteReply' && message.preVote && message.voteGranted;
  const current =
    message.term > state.currentTerm && !isPreVote ? meetHigherTerm(self, state, from, message.term) : state;
  switch (message.kind) {
    case 'RequestVoteReply':
      return receiveRequestVoteReply(self, current, from, message);
    case 'AppendEntries':
      return receiveAppendEntries(self, current, from, message);
    case 'AppendEntriesReply':
      return receiveAppendEntriesReply(self, current, from, message);
    case 'InstallSnapshot':
      return receiveInstallSnapshot(self, current, from, message);
    case 'InstallSnapshotReply':
      return receiveInstallSnapshotReply(self, current, from, message);
    case 'TimeoutNow':
      return receiveTimeoutNow(self, current, from, message.term);
    case 'Forward':
      return receiveForward(self, current, from, message);
    case 'ForwardReply':
      return receiveForwardReply(self, current, from, message);
  }
}

function expire(self: Process, state: State, timer: Timer): State {
  switch (timer) {
    case 'election':
      return electionExpired(self, state);
    case 'heartbeat':
      return followRoster(self, heartbeatExpired(self, state));
    case 'transfer':
      return transferExpired(self, state);
    case 'stop':
      return stopExpired(self, state);
    case 'sync':
      return advanceCommit(self, tallyVotes(self, state));
  }
}

/**
 * Runs after every handler: compacts the log if that is due, advances a leader's pending membership change, leadership
 * transfer and reads, and then writes the persistent state.
 */
function conclude(self: Process, before: State, after: State): State {
  let state = useCommitted(self, before, after);
  if (state.forwarded.length > 0) state = continueForwarding(self, before, state);
  if (state.lastApplied !== before.lastApplied) state = compactIfDue(self, state);
  if (state.isStopping && state.role !== 'leader' && state.leaderId !== null) self.exit();
  if (state.role === 'leader') {
    if (state.commitIndex > before.commitIndex && self.config.like === 'etcd') state = announceCommit(self, state);
    state = serveReads(self, followConfiguration(self, continueTransfer(self, before, continueCatchUp(self, state))));
  }
  if (state.leaderId !== before.leaderId || state.currentTerm !== before.currentTerm) announceLeader(self, state);
  return persistAndFlush(self, before, state);
}

/** The state machines that forward commands to the leader themselves, and so must be told who the leader is. */
const forwarding: readonly string[] = ['rabbitmq'];

function announceLeader(self: Process, { leaderId }: State): void {
  if (forwarding.includes(self.config.stateMachine)) notifyStateMachine(self, { kind: 'leader', leader: leaderId });
}

/**
 * Whether data from another protocol layer on this node is a Raft request. A change of settings arrives through the
 * same callback, with the layer name `config`.
 */
function isRequest(layer: string, data: Json): data is Request & Json {
  return layer !== 'config' && typeof data === 'object' && data !== null && 'kind' in data;
}

function answer(self: Process, state: State, request: Request): State {
  const forwards = state.role !== 'leader' && self.config.like === 'etcd';
  switch (request.kind) {
    case 'propose':
      if (forwards) return forwardToLeader(self, state, request.ref, false, request.data);
      return proposeCommand(self, state, request.data, request.ref);
    case 'campaign':
      return standNow(self, state);
    case 'read': {
      const ref = request.ref ?? beginUserRead(self);
      if (forwards && !request.unchecked) return forwardToLeader(self, state, ref, true, null);
      return handleRead(self, state, { ref, from: null }, request.unchecked);
    }
    case 'transfer':
      return transferLeadership(self, state, request.to);
    case 'snapshot':
      return takeSnapshot(self, state, request.index, request.data);
    case 'add-server':
    case 'add-learner':
    case 'remove-server':
    case 'change-configuration':
      return changeMembers(self, state, request);
  }
}

/**
 * Leadership transfer (Ongaro's dissertation, 3.10): the target is brought up to date, and told to start an election at
 * once.
 */
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { startElection } from './election.ts';
import { requestTimeout } from './forwarding.ts';
import { isVoter } from './membership/members.ts';
import { sendWhenSynced, type Process } from './persistence.ts';
import { stateWith, type Config, type State } from './state.ts';

/**
 * Starts a leadership transfer. The leader takes no more proposals until the target leads, or an election timeout has
 * passed.
 */
export function transferLeadership(self: Process, state: State, to: NodeId): State {
  const matchIndex = matchIndexOf(state, to);
  const isFree = state.role === 'leader' && state.transferTo === null;
  if (!isFree || matchIndex === undefined || !isVoter(state.configuration, to)) {
    const form = state.role !== 'leader' ? {} : ({ form: state.transferTo === null ? 'target' : 'busy' } as const);
    self.note('raft.transfer-refused', { node: self.id, to, term: state.currentTerm, ...form });
    return state;
  }
  const { electionTimeoutMax } = self.config;
  self.setTimer('transfer', electionTimeoutMax, true);
  self.note('raft.transfer', {
    node: self.id,
    to,
    matchIndex,
    lastIndex: state.log.lastIndex,
    behind: state.log.lastIndex - matchIndex,
    limit: millisecondsOf(electionTimeoutMax),
  });
  return stateWith(state, { transferTo: to });
}

function matchIndexOf({ progress }: State, server: NodeId): number | undefined {
  return progress.find((follower) => follower.server === server)?.matchIndex;
}

function isReady(state: State): boolean {
  return (
    state.role === 'leader' &&
    state.transferTo !== null &&
    matchIndexOf(state, state.transferTo) === state.log.lastIndex
  );
}

/**
 * Sends TimeoutNow as soon as the target has the whole log, and only once, because another would start a second
 * election.
 */
export function continueTransfer(self: Process, before: State, state: State): State {
  const { transferTo: to } = state;
  if (to === null || !isReady(state) || isReady(before)) return state;
  self.note('raft.timeout-now-sent', { node: self.id, to, term: state.currentTerm, lastIndex: state.log.lastIndex });
  return sendWhenSynced(self, stateWith(state, { timeoutNowSent: true }), to, {
    kind: 'TimeoutNow',
    term: state.currentTerm,
    leaderId: self.id,
  });
}

/** "If leadership transfer does not complete after about an election timeout, the prior leader aborts the transfer." */
export function transferExpired(self: Process, state: State): State {
  if (state.role !== 'leader' || state.transferTo === null) return state;
  self.note('raft.transfer-aborted', {
    node: self.id,
    to: state.transferTo,
    term: state.currentTerm,
    limit: millisecondsOf(self.config.electionTimeoutMax),
  });
  return stateWith(state, { transferTo: null });
}

/**
 * Handles TimeoutNow, the last step of a leadership transfer: the server starts an election at once. Voters grant this
 * election even though they have a leader.
 */
export function receiveTimeoutNow(self: Process, state: State, from: NodeId, term: number): State {
  if (term < state.currentTerm || state.role === 'leader' || !isVoter(state.configuration, self.id)) {
    const form = isVoter(state.configuration, self.id) ? {} : ({ form: 'no-voter' } as const);
    self.note('raft.timeout-now-late', { node: self.id, from, term, currentTerm: state.currentTerm, ...form });
    return state;
  }
  return startElection(self, state, 'transfer');
}

/**
 * Whether a graceful stop transfers leadership: only for plain Raft and the key-value store, because other systems shut
 * down in their own ways.
 */
export function handsOverAtStop({ role }: State, { stateMachine }: Config): boolean {
  return role === 'leader' && (stateMachine === '' || stateMachine === 'kv');
}

/**
 * On a graceful stop, the leader transfers leadership to a responsive voter with the longest log. It keeps running
 * until it hears from its successor, who may need its vote, or until `stopTimeout`.
 */
export function stopLeading(self: Process, state: State): State {
  const { heartbeatInterval } = self.config;
  const voters = state.progress.filter(({ server }) => isVoter(state.configuration, server));
  const lastHeard = Math.max(...voters.map(({ heardAt }) => heardAt));
  const answering = voters.filter(({ heardAt }) => heardAt >= lastHeard - heartbeatInterval);
  const longest = Math.max(...answering.map(({ matchIndex }) => matchIndex));
  const best = answering.filter(({ matchIndex }) => matchIndex === longest);
  if (best.length === 0) {
    self.exit();
    return state;
  }
  self.setTimer('stop', stopTimeout(self.config));
  const stopping = stateWith(state, { isStopping: true });
  return state.transferTo === null
    ? transferLeadership(self, stopping, best[self.random(best.length)]!.server)
    : stopping;
}

function stopTimeout(config: Config): Nanoseconds {
  return config.like === 'etcd' ? requestTimeout(config) : config.electionTimeoutMin;
}

export function stopExpired(self: Process, state: State): State {
  self.note('raft.stop-unanswered', { node: self.id, limit: millisecondsOf(stopTimeout(self.config)) });
  self.exit();
  return state;
}

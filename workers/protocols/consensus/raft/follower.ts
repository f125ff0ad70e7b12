/** Becoming a follower, and waiting for a leader. */
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import type { Process } from './persistence.ts';
import { stateWith, type Draft, type State } from './state.ts';
import { refuseRead } from './read-result.ts';

/** Restarts the election timer with a new random timeout (Raft paper, section 5.2). @returns the timeout */
export function resetElectionTimer(self: Process): Nanoseconds {
  const { electionTimeoutMin, electionTimeoutMax } = self.config;
  const timeout = electionTimeoutMin + self.random(Math.max(0, electionTimeoutMax - electionTimeoutMin) + 1);
  self.setTimer('election', timeout, true);
  return timeout;
}

/**
 * Whether the server has heard from a leader within the minimum election timeout. With Pre-Vote, CheckQuorum or leases,
 * such a server refuses to vote (`defendsLeader`; Ongaro's dissertation, 4.2.3). Leases rely on this rule (6.4.1), so
 * it applies even if the server has since learnt of a newer term.
 */
export function hasJustHeard(self: Process, { leaderHeardAt }: State): boolean {
  return leaderHeardAt !== null && self.monotonic - leaderHeardAt < self.config.electionTimeoutMin;
}

/**
 * The arguments of the note about a withheld vote: the time since the server last heard from a leader (or restarted),
 * and the election timeout.
 */
export function promiseOf(
  self: Process,
  { leaderHeardAt, recoveredAt }: State,
): { readonly since: number; readonly timeout: number; readonly form?: 'recovered' } {
  const promise = {
    since: millisecondsOf(self.monotonic - (leaderHeardAt ?? self.monotonic)),
    timeout: millisecondsOf(self.config.electionTimeoutMin),
  };
  return leaderHeardAt !== null && leaderHeardAt === recoveredAt ? { ...promise, form: 'recovered' } : promise;
}

/**
 * Turns the server into a follower in `term`, which must not be below its current term. In a new term, its vote is
 * cleared.
 */
export function becomeFollower(self: Process, state: State, term: number, leaderId: NodeId | null): Draft {
  const isNew = term > state.currentTerm;
  if (state.role === 'leader') resign(self, state, term, leaderId);
  return stateWith(state, {
    role: 'follower',
    currentTerm: term,
    votedFor: isNew ? null : state.votedFor,
    leaderId,
    leaderHeardAt: isNew && self.bug('promise-ends-with-term') ? null : state.leaderHeardAt,
    votes: [],
    progress: [],
    rounds: [],
    reads: [],
    transferTo: null,
    timeoutNowSent: false,
    catchingUp: null,
  });
}

function resign(self: Process, state: State, term: number, leader: NodeId | null): void {
  self.clearTimer('heartbeat');
  self.clearTimer('transfer');
  resetElectionTimer(self);
  for (const { ref, from } of state.reads) {
    if (from === null) refuseRead(self, ref, leader);
  }
  notifyStateMachine(self, { kind: 'stepped-down', term, leader });
}

/**
 * Rules for All Servers: a message with a higher term makes its receiver a follower (Raft paper, Figure 2; section
 * 5.1).
 */
export function meetHigherTerm(self: Process, state: State, from: NodeId, term: number): State {
  const args = { node: self.id, from, term, was: state.currentTerm };
  if (state.role === 'leader') self.note('raft.step-down', args);
  else if (state.role === 'follower') self.note('raft.term', args);
  else self.note('raft.give-up', args);
  return becomeFollower(self, state, term, null);
}

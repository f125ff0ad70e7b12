/** RequestVote, as the voter sees it (Raft paper, Figure 2, "RequestVote RPC"; section 5.4.1). */
import type { NodeId } from '../../../core/model/topology.ts';
import { becomeFollower, hasJustHeard, meetHigherTerm, promiseOf, resetElectionTimer } from './follower.ts';
import { lastTerm } from './log.ts';
import { sendWhenSynced, type Process } from './persistence.ts';
import { stateWith, type Message, type State } from './state.ts';

type RequestVote = Extract<Message, { kind: 'RequestVote' }>;

export function receiveRequestVote(self: Process, state: State, from: NodeId, message: RequestVote): State {
  if (defendsLeader(self, state, message)) return defend(self, state, from, message);
  if (message.preVote) return answerPreVote(self, state, from, message);
  let after = message.term > state.currentTerm ? meetHigherTerm(self, state, from, message.term) : state;
  const refusal = whyNot(self, after, message);
  const voteGranted = refusal === null;
  self.note(refusal ?? (after.votedFor === null ? 'raft.vote' : 'raft.vote-again'), argsOf(self, after, message));
  if (voteGranted) {
    resetElectionTimer(self);
    after = stateWith(becomeFollower(self, after, message.term, after.leaderId), { votedFor: message.candidateId });
  }
  return sendWhenSynced(self, after, from, {
    kind: 'RequestVoteReply',
    term: after.currentTerm,
    voteGranted,
    preVote: false,
  });
}

/**
 * Within the minimum election timeout of hearing from a leader, a server neither raises its term nor grants a vote
 * (Ongaro's dissertation, section 4.2.3), so that a server that was cut off cannot depose a working leader. A
 * leadership transfer is exempt (3.10).
 */
function defendsLeader(self: Process, state: State, { preVote, transfer, term }: RequestVote): boolean {
  if (transfer || term < state.currentTerm || !(self.config.checkQuorum || self.config.reads === 'lease' || preVote)) {
    return false;
  }
  const isNewer = term > state.currentTerm;
  if (state.role === 'leader') return isNewer;
  // A server that has just heard from a leader refuses votes for a newer term. It also refuses in its current term if
  // it has not voted yet, because it may have moved to that term while the previous term's leader still holds a lease.
  const isOpen = isNewer || (state.votedFor === null && !self.bug('promise-ends-with-term'));
  return isOpen && hasJustHeard(self, state);
}

function defend(self: Process, state: State, from: NodeId, message: RequestVote): State {
  const args = { node: self.id, for: from, term: message.term, currentTerm: state.currentTerm };
  if (state.role === 'leader') self.note('raft.vote-refused-leading', args);
  else self.note('raft.vote-refused-leader', { ...args, ...promiseOf(self, state) });
  return sendWhenSynced(self, state, from, {
    kind: 'RequestVoteReply',
    term: state.currentTerm,
    voteGranted: false,
    preVote: message.preVote,
  });
}

/** Grants a Pre-Vote if the server would grant a vote in that term. The state does not change. */
function answerPreVote(self: Process, state: State, from: NodeId, message: RequestVote): State {
  const then =
    message.term > state.currentTerm ? stateWith(state, { currentTerm: message.term, votedFor: null }) : state;
  const refusal = whyNot(self, then, message);
  self.note(refusal ?? 'raft.pre-vote', argsOf(self, then, message));
  const term = refusal === null ? message.term : state.currentTerm;
  return sendWhenSynced(self, state, from, {
    kind: 'RequestVoteReply',
    term,
    voteGranted: refusal === null,
    preVote: true,
  });
}

/**
 * Why the vote is refused, as the key of a note; null if it is granted (Raft paper, Figure 2, "RequestVote RPC", 1 and
 * 2).
 */
function whyNot(self: Process, { currentTerm, votedFor, log }: State, message: RequestVote) {
  if (message.term < currentTerm) return 'raft.vote-refused-term';
  if (votedFor !== null && votedFor !== message.candidateId) {
    return votedFor === self.id ? 'raft.vote-refused-itself' : 'raft.vote-refused-voted';
  }
  const mine = lastTerm(log);
  const upToDate =
    message.lastLogTerm > mine || (message.lastLogTerm === mine && message.lastLogIndex >= log.lastIndex);
  return upToDate ? null : 'raft.vote-refused-log';
}

function argsOf(
  self: Process,
  { currentTerm, votedFor, log }: State,
  { candidateId, term, lastLogIndex, lastLogTerm }: RequestVote,
) {
  return {
    node: self.id,
    for: candidateId,
    term,
    currentTerm,
    votedFor,
    lastLogIndex,
    lastLogTerm,
    lastIndex: log.lastIndex,
    lastTerm: lastTerm(log),
  };
}

/**
 * Leader election, as the candidate sees it (Raft paper, section 5.2; Pre-Vote: Ongaro's dissertation, section 9.6).
 */
import type { Form } from '../../../core/model/note.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { hasJustHeard, promiseOf, resetElectionTimer } from './follower.ts';
import { lastTerm } from './log.ts';
import { mayCampaign, allMembers } from './membership/members.ts';
import { sendAll, hasUnsyncedWrites, type Process } from './persistence.ts';
import { isQuorum, votesOf } from './membership/quorum.ts';
import { becomeLeader } from './replication.ts';
import { stateWith, type Message, type State } from './state.ts';

/**
 * Why a server starts an election: its election timeout elapsed, its last election failed, a user requested it, it won
 * the Pre-Vote, or the leader transfers leadership to it.
 */
type Cause = 'timeout' | 'again' | 'asked' | 'pre-votes' | 'transfer';

/** Rules for Followers and Candidates: if the election timeout elapses, start an election (Raft paper, Figure 2). */
export function electionExpired(self: Process, state: State): State {
  return stand(self, state, state.role === 'follower' ? 'timeout' : 'again');
}

function stand(self: Process, state: State, cause: 'timeout' | 'again' | 'asked'): State {
  if (state.role === 'leader' || !mayCampaign(state, self.id)) return state;
  return self.config.preVote ? askForPreVotes(self, state, cause) : startElection(self, state, cause);
}

/**
 * Starts an election at a user's request. With lease reads, a server that has just heard from the leader refuses,
 * because the leader's lease relies on it not voting, even for itself.
 */
export function standNow(self: Process, state: State): State {
  if (state.role === 'leader' || self.config.reads !== 'lease' || !hasJustHeard(self, state)) {
    return stand(self, state, 'asked');
  }
  self.note('raft.campaign-refused', { node: self.id, ...promiseOf(self, state) });
  return state;
}

/** Starts a Pre-Vote, which tests whether an election could be won without changing any server's term. */
function askForPreVotes(self: Process, state: State, cause: 'timeout' | Form<'raft.pre-election'>): State {
  resetElectionTimer(self);
  const after = withVote(stateWith(state, { role: 'pre-candidate', leaderId: null, votes: [] }), self.id, true);
  self.note('raft.pre-election', {
    node: self.id,
    term: state.currentTerm + 1,
    currentTerm: state.currentTerm,
    ...formOf(cause),
  });
  return tallyVotes(self, requestVotes(self, after, state.currentTerm + 1, true, false));
}

/**
 * Rules for Candidates: increment currentTerm, vote for self, reset election timer, send RequestVote RPCs to all other
 * servers.
 */
export function startElection(self: Process, state: State, cause: Cause): State {
  resetElectionTimer(self);
  const term = state.currentTerm + 1;
  const candidate = stateWith(state, {
    role: 'candidate',
    currentTerm: term,
    votedFor: self.id,
    leaderId: null,
    leaderHeardAt: null,
    votes: [],
    syncing: hasUnsyncedWrites(self, state),
  });
  const after = withVote(candidate, self.id, true);
  self.note('raft.election', { node: self.id, term, was: state.currentTerm, ...formOf<Form<'raft.election'>>(cause) });
  return tallyVotes(self, requestVotes(self, after, term, false, cause === 'transfer'));
}

/** Selects the wording of the note by the election's cause. A timeout uses the default wording. */
function formOf<Of extends Cause>(cause: Of | 'timeout'): { readonly form?: Of } {
  return cause === 'timeout' ? {} : { form: cause };
}

function requestVotes(self: Process, state: State, term: number, preVote: boolean, transfer: boolean): State {
  const { log, configuration } = state;
  const message: Message = {
    kind: 'RequestVote',
    term,
    candidateId: self.id,
    lastLogIndex: log.lastIndex,
    lastLogTerm: lastTerm(log),
    preVote,
    transfer,
  };
  const { learners } = configuration;
  const others = allMembers(configuration).filter((server) => server !== self.id && !learners.includes(server));
  return sendAll(
    self,
    state,
    others.map((to) => ({ to, message, background: false })),
  );
}

function withVote(state: State, server: NodeId, granted: boolean): State {
  return stateWith(state, { votes: [...state.votes.filter((vote) => vote.server !== server), { server, granted }] });
}

/**
 * Counts the votes, and proceeds as soon as a majority has granted them. No vote counts before the candidate's own is
 * on the disk.
 */
export function tallyVotes(self: Process, state: State): State {
  if ((state.role !== 'candidate' && state.role !== 'pre-candidate') || state.syncing) return state;
  const granted = new Set(state.votes.filter((vote) => vote.granted).map((vote) => vote.server));
  if (!isQuorum(self, state.configuration, (server) => granted.has(server))) return state;
  return state.role === 'candidate' ? becomeLeader(self, state) : startElection(self, state, 'pre-votes');
}

/** Handles a vote. A granted Pre-Vote carries the proposed term; every other reply carries the voter's own term. */
export function receiveRequestVoteReply(
  self: Process,
  state: State,
  from: NodeId,
  message: Extract<Message, { kind: 'RequestVoteReply' }>,
): State {
  const asked = message.preVote ? 'pre-candidate' : 'candidate';
  const term = message.preVote && message.voteGranted ? state.currentTerm + 1 : state.currentTerm;
  if (state.role !== asked || message.term !== term) {
    // A voter that refuses may stay in its earlier term, so such a refusal need not be late.
    const isBehind = state.role === asked && !message.voteGranted;
    self.note('raft.vote-late', { node: self.id, from, term: message.term, ...(isBehind && { form: 'behind' }) });
    return state;
  }
  const after = withVote(state, from, message.voteGranted);
  const args = { node: self.id, from, term, ...votesOf(self, after) };
  if (message.voteGranted) self.note(message.preVote ? 'raft.pre-vote-received' : 'raft.vote-received', args);
  else self.note('raft.vote-denied', args);
  return tallyVotes(self, after);
}

/**
 * The proposer: it asks a majority for their promises, and then to accept a value ("Paxos Made Simple", section 2.2).
 */
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { acceptProposal, persistAcceptor, reportedProposal } from './acceptor.ts';
import {
  acceptorsAsked,
  acceptorsOf,
  ballotAbove,
  acceptorMajority,
  activeProposersOf,
  type Process,
} from './roles.ts';
import type { Message, Proposal, ServerState, ProposedValue } from './state.ts';

/** The maximum number of times that the backoff doubles. */
const DOUBLINGS_MAX = 10;

function sendToOthers(self: Process, nodes: readonly NodeId[], message: Message): void {
  for (const node of nodes) if (node !== self.id) self.send(node, message);
}

/** Starts proposing a value, unless the server already has one. A server that is no proposer forwards it to one. */
export function proposeValue(self: Process, state: ServerState, wish: ProposedValue): ServerState {
  const [proposer] = activeProposersOf(self);
  if (proposer !== undefined && !activeProposersOf(self).includes(self.id)) {
    self.note('paxos.hand-on', { node: self.id, to: proposer, value: wish.value });
    self.send(proposer, { kind: 'Propose', wish });
    return state;
  }
  if (state.wish !== null) return state;
  return sendPrepare(self, { ...state, wish, attempts: 0 });
}

/**
 * Phase 1 (a): sends Prepare with a ballot above all that the proposer has seen. The ballot is written to disk first
 * ("Paxos Made Simple", 2.5), so that none is used twice. If the node is also an acceptor, it promises at once.
 */
export function sendPrepare(self: Process, state: ServerState): ServerState {
  const ballot = ballotAbove(self, state.ballot);
  const acceptors = acceptorsOf(self);
  const begun = persistAcceptor(self, { ...state, ballot, attempts: state.attempts + 1, promises: [], accepts: [] });
  self.note(begun.attempts === 1 ? 'paxos.prepare' : 'paxos.prepare-again', {
    node: self.id,
    ballot,
    was: state.ballot,
    value: state.wish!.value,
    attempt: begun.attempts,
    majority: acceptorMajority(self),
    acceptors: acceptors.length,
  });
  const asked = acceptorsAsked(self, begun);
  sendToOthers(self, asked, { kind: 'Prepare', ballot });
  if (self.config.timeout > 0) self.setTimer('timeout', self.config.timeout);
  if (!asked.includes(self.id)) return begun;
  return countPromise(self, begun, self.id, reportedProposal(self, state));
}

/** Whether a reply belongs to a ballot that is over, or that the proposer forgot in a crash. */
function isLate({ ballot: now, wish }: ServerState, ballot: number): boolean {
  return ballot !== now || wish === null;
}

function ignoreReply(self: Process, state: ServerState, from: NodeId, ballot: number): ServerState {
  const form = state.wish === null ? 'forgotten' : ballot === state.ballot ? 'repeated' : null;
  self.note('paxos.late', { node: self.id, from, ballot, now: state.ballot, ...(form && { form }) });
  return state;
}

export function onPromise(
  self: Process,
  state: ServerState,
  from: NodeId,
  ballot: number,
  accepted: Proposal | null,
): ServerState {
  if (isLate(state, ballot)) return ignoreReply(self, state, from, ballot);
  return countPromise(self, state, from, accepted);
}

/** Counts a promise. The one that completes the majority begins phase 2; later ones change nothing. */
function countPromise(self: Process, state: ServerState, from: NodeId, accepted: Proposal | null): ServerState {
  const heard = new Map([...state.promises.map((known) => [known.from, known.accepted] as const), [from, accepted]]);
  const promises = acceptorsOf(self).flatMap((node) =>
    heard.has(node) ? [{ from: node, accepted: heard.get(node)! }] : [],
  );
  const majority = acceptorMajority(self);
  const after: ServerState = { ...state, promises };
  if (promises.length === majority && state.promises.length < majority) return sendAccept(self, after);
  if (from !== self.id) {
    self.note('paxos.promised', { node: self.id, from, ballot: state.ballot, promises: promises.length, majority });
  }
  return after;
}

/** The highest-numbered proposal that the promises report. */
export function highestProposalOf(promises: ServerState['promises']): Proposal | null {
  return promises.reduce<Proposal | null>(
    (newest, { accepted }) => (accepted && accepted.ballot > (newest?.ballot ?? 0) ? accepted : newest),
    null,
  );
}

/**
 * Phase 2 (a): sends Accept with the value of the highest-numbered proposal among the promises, or with the proposer's
 * own value if there is none. This rule makes Paxos safe: a value that may already be chosen is never replaced.
 */
function sendAccept(self: Process, state: ServerState): ServerState {
  const { ballot, promises } = state;
  const newest = highestProposalOf(promises);
  const wish = newest?.wish ?? state.wish!;
  const acceptors = acceptorsAsked(self, state);
  const said = {
    node: self.id,
    ballot,
    promises: promises.length,
    majority: acceptorMajority(self),
    from: promises.map(({ from }) => from),
    value: wish.value,
  };
  if (newest) self.note('paxos.adopt', { ...said, newest: newest.ballot, own: state.wish!.value });
  else self.note('paxos.ask', said);
  sendToOthers(self, acceptors, { kind: 'Accept', ballot, wish });
  const asked: ServerState = { ...state, wish, majority: self.config.refusals ? said.from : [] };
  if (!acceptors.includes(self.id)) return asked;
  return countAcceptance(self, acceptProposal(self, asked, ballot, wish)!, self.id);
}

export function onAccepted(self: Process, state: ServerState, from: NodeId, ballot: number): ServerState {
  if (isLate(state, ballot)) return ignoreReply(self, state, from, ballot);
  return countAcceptance(self, state, from);
}

/** Counts an acceptance. With a majority the value is chosen, and all nodes are told. */
function countAcceptance(self: Process, state: ServerState, from: NodeId): ServerState {
  const accepts = acceptorsOf(self).filter((node) => node === from || state.accepts.includes(node));
  const { ballot } = state;
  const wish = state.wish!;
  const majority = acceptorMajority(self);
  const after: ServerState = { ...state, accepts };
  if (accepts.length < majority) {
    if (from !== self.id) {
      self.note('paxos.accepted', {
        node: self.id,
        from,
        ballot,
        accepts: accepts.length,
        majority,
        value: wish.value,
      });
    }
    return after;
  }
  self.note('paxos.chosen', {
    node: self.id,
    ballot,
    accepts: accepts.length,
    majority,
    by: accepts,
    value: wish.value,
    ...((self.bug('majority-floor-half') || 2 * majority <= acceptorsOf(self).length) && { form: 'half' }),
  });
  sendToOthers(
    self,
    self.peers.filter((node) => !self.config.clients.includes(node)),
    { kind: 'Chosen', ballot, wish },
  );
  if (wish.client !== null) self.send(wish.client, { kind: 'Proposed' });
  return learnChosenValue(self, after, { ballot, wish });
}

/** Records the chosen value, and stops the proposer's timers. */
export function learnChosenValue(self: Process, state: ServerState, proposal: Proposal): ServerState {
  self.clearTimer('timeout');
  self.clearTimer('backoff');
  return persistAcceptor(self, { ...state, ballot: proposal.ballot, accepted: proposal, chosen: true });
}

/**
 * Retries with a ballot above the one in the refusal: at once, or after a random backoff that lets the competing
 * proposer finish.
 */
export function onRefused(
  self: Process,
  state: ServerState,
  from: NodeId,
  ballot: number,
  promised: number,
): ServerState {
  if (isLate(state, ballot) || promised <= ballot) return ignoreReply(self, state, from, ballot);
  const { backoff } = self.config;
  const outdone: ServerState = { ...state, ballot: promised };
  if (backoff === 0) {
    self.note('paxos.outdone', { node: self.id, from, ballot, promised });
    return sendPrepare(self, outdone);
  }
  const most = backoff * (1 << Math.min(state.attempts - 1, DOUBLINGS_MAX));
  const pause = self.random(most + 1);
  self.clearTimer('timeout');
  self.setTimer('backoff', pause);
  self.note('paxos.back-off', {
    node: self.id,
    from,
    ballot,
    promised,
    pause: millisecondsOf(pause),
    most: millisecondsOf(most),
  });
  return outdone;
}

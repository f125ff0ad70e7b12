/**
 * The proposer: it asks a majority for their promises, and then to accept a value ("Paxos Made Simple", section 2.2).
 */
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { accept, remember, reported } from './acceptor.ts';
import { acceptorsOf, ballotAbove, majorityOf, triersOf, type Process } from './roles.ts';
import type { Message, Proposal, ServerState, ProposedValue } from './state.ts';

/** Refusals after which the pause grows no more. */
const DOUBLINGS_MAX = 10;

function sendToOthers(self: Process, nodes: readonly NodeId[], message: Message): void {
  for (const node of nodes) if (node !== self.id) self.send(node, message);
}

/** Somebody asks for a value. A proposer that has one already, or knows the outcome, begins nothing. */
export function propose(self: Process, state: ServerState, wish: ProposedValue): ServerState {
  const [proposer] = triersOf(self);
  if (proposer !== undefined && !triersOf(self).includes(self.id)) {
    self.note('paxos.hand-on', { node: self.id, to: proposer, value: wish.value });
    self.send(proposer, { kind: 'Propose', wish });
    return state;
  }
  if (state.wish !== null) return state;
  return prepare(self, { ...state, wish, attempts: 0 });
}

/**
 * Phase 1 (a): a ballot above every one that it has met. It is on the disk before it is used (section 2.5), so that
 * none is used twice. What the node is as acceptor promises at once.
 */
export function prepare(self: Process, state: ServerState): ServerState {
  const ballot = ballotAbove(self, state.ballot);
  const acceptors = acceptorsOf(self);
  const begun = remember(self, { ...state, ballot, attempts: state.attempts + 1, promises: [], accepts: [] });
  self.note(begun.attempts === 1 ? 'paxos.prepare' : 'paxos.prepare-again', {
    node: self.id,
    ballot,
    was: state.ballot,
    value: state.wish!.value,
    attempt: begun.attempts,
    majority: majorityOf(self),
    acceptors: acceptors.length,
  });
  sendToOthers(self, acceptors, { kind: 'Prepare', ballot });
  if (self.config.timeout > 0) self.setTimer('timeout', self.config.timeout);
  if (!acceptors.includes(self.id)) return begun;
  return counted(self, begun, self.id, reported(self, state));
}

/** An answer to a ballot that is over, or that it has forgotten in a crash. */
function isLate({ ballot: now, wish }: ServerState, ballot: number): boolean {
  return ballot !== now || wish === null;
}

export function onPromise(
  self: Process,
  state: ServerState,
  from: NodeId,
  ballot: number,
  accepted: Proposal | null,
): ServerState {
  if (isLate(state, ballot)) {
    self.note('paxos.late', { node: self.id, from, ballot, now: state.ballot });
    return state;
  }
  return counted(self, state, from, accepted);
}

/** Another promise. The one that completes the majority begins phase 2; later ones change nothing. */
function counted(self: Process, state: ServerState, from: NodeId, accepted: Proposal | null): ServerState {
  const heard = new Map([...state.promises.map((known) => [known.from, known.accepted] as const), [from, accepted]]);
  const promises = acceptorsOf(self).flatMap((node) =>
    heard.has(node) ? [{ from: node, accepted: heard.get(node)! }] : [],
  );
  const majority = majorityOf(self);
  const after: ServerState = { ...state, promises };
  if (promises.length === majority && state.promises.length < majority) return ask(self, after);
  if (from !== self.id) {
    self.note('paxos.promised', { node: self.id, from, ballot: state.ballot, promises: promises.length, majority });
  }
  return after;
}

/** The newest proposal among those that the promises tell of. */
function newestOf(promises: ServerState['promises']): Proposal | null {
  return promises.reduce<Proposal | null>(
    (newest, { accepted }) => (accepted && accepted.ballot > (newest?.ballot ?? 0) ? accepted : newest),
    null,
  );
}

/**
 * Phase 2 (a): it asks to accept the value of the newest proposal among the answers, or its own where there is none.
 * That is what makes Paxos safe: a value that may be chosen already is the only one that can follow.
 */
function ask(self: Process, state: ServerState): ServerState {
  const { ballot, promises } = state;
  const newest = newestOf(promises);
  const wish = newest?.wish ?? state.wish!;
  const acceptors = acceptorsOf(self);
  const said = {
    node: self.id,
    ballot,
    promises: promises.length,
    majority: majorityOf(self),
    from: promises.map(({ from }) => from),
    value: wish.value,
  };
  if (newest) self.note('paxos.adopt', { ...said, newest: newest.ballot, own: state.wish!.value });
  else self.note('paxos.ask', said);
  sendToOthers(self, acceptors, { kind: 'Accept', ballot, wish });
  const asked: ServerState = { ...state, wish, majority: self.config.refusals ? said.from : [] };
  if (!acceptors.includes(self.id)) return asked;
  return countedAccept(self, accept(self, asked, ballot, wish)!, self.id);
}

export function onAccepted(self: Process, state: ServerState, from: NodeId, ballot: number): ServerState {
  if (isLate(state, ballot)) {
    self.note('paxos.late', { node: self.id, from, ballot, now: state.ballot });
    return state;
  }
  return countedAccept(self, state, from);
}

/** Another acceptor has accepted. With a majority the value is chosen, and everybody is told. */
function countedAccept(self: Process, state: ServerState, from: NodeId): ServerState {
  const accepts = acceptorsOf(self).filter((node) => node === from || state.accepts.includes(node));
  const { ballot } = state;
  const wish = state.wish!;
  const majority = majorityOf(self);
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
  });
  sendToOthers(
    self,
    self.peers.filter((node) => !self.config.clients.includes(node)),
    { kind: 'Chosen', ballot, wish },
  );
  if (wish.client !== null) self.send(wish.client, { kind: 'Proposed' });
  return learn(self, after, { ballot, wish });
}

/** The outcome is known: nothing is left to do but to tell it. */
export function learn(self: Process, state: ServerState, proposal: Proposal): ServerState {
  self.clearTimer('timeout');
  self.clearTimer('backoff');
  return remember(self, { ...state, ballot: proposal.ballot, accepted: proposal, chosen: true });
}

/**
 * A higher ballot is about. It tries again above that one: at once, or after a pause at random that lets the other one
 * through.
 */
export function onRefused(
  self: Process,
  state: ServerState,
  from: NodeId,
  ballot: number,
  promised: number,
): ServerState {
  if (isLate(state, ballot) || promised <= ballot) {
    self.note('paxos.late', { node: self.id, from, ballot, now: state.ballot });
    return state;
  }
  const { backoff } = self.config;
  const outdone: ServerState = { ...state, ballot: promised };
  if (backoff === 0) {
    self.note('paxos.outdone', { node: self.id, from, ballot, promised });
    return prepare(self, outdone);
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

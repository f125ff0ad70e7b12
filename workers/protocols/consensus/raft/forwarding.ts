/**
 * As in etcd, any server takes requests. A follower forwards a proposal to its leader, and asks the leader for the read
 * index of a read (Ongaro's dissertation, sections 6.2 and 6.4). Without a leader, requests wait for one.
 */
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Json } from '../../../core/util/json.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { sendWhenSynced, type Process } from './persistence.ts';
import { handleRead } from './reads.ts';
import { proposeCommand } from './replication.ts';
import { stateWith, type Config, type Forwarded, type Message, type State } from './state.ts';
import { answerRead, refuseRead } from './read-result.ts';

/** The time after which etcd gives up on a request (`ServerConfig.ReqTimeout`). */
export function requestTimeout({ electionTimeoutMin }: Config): Nanoseconds {
  return 5 * SECOND + 2 * electionTimeoutMin;
}

/** The id of a forwarded request. It includes the time, because a restarted state machine reuses its `ref` numbers. */
const idOf = ({ since, ref }: Forwarded): string => `${since}:${ref}`;

/**
 * Forwards a request to the leader, or keeps the request until a leader is known.
 * @param ref undefined where no state machine waits for the answer
 */
export function forwardToLeader(
  self: Process,
  state: State,
  ref: string | undefined,
  isRead: boolean,
  data: Json,
): State {
  const request: Forwarded = { ref: ref ?? '', since: self.monotonic, read: isRead, data, isSent: false, index: null };
  if (ref === undefined) {
    return state.leaderId === null ? proposeCommand(self, state, data, ref) : sendToLeader(self, state, request);
  }
  if (!isRead) notifyStateMachine(self, { kind: 'forwarded', ref });
  return forwardOrHold(self, state, request);
}

function forwardOrHold(self: Process, state: State, request: Forwarded): State {
  const isSent = state.leaderId !== null;
  if (!isSent) self.note('raft.forward-waits', { node: self.id, term: state.currentTerm });
  const after = isSent ? sendToLeader(self, state, request) : state;
  return stateWith(after, { forwarded: [...state.forwarded, { ...request, isSent }] });
}

function sendToLeader(self: Process, state: State, request: Forwarded): State {
  const { leaderId: leader, currentTerm: term } = state;
  self.note('raft.forward', { node: self.id, leader, term, ...(request.read && { form: 'read' }) });
  return sendWhenSynced(self, state, leader!, {
    kind: 'Forward',
    term,
    id: idOf(request),
    read: request.read,
    data: request.data,
  });
}

/**
 * Handles a proposal or a read that a follower has forwarded. As in etcd, a server that cannot take the request sends
 * no answer.
 */
export function receiveForward(
  self: Process,
  state: State,
  from: NodeId,
  message: Extract<Message, { kind: 'Forward' }>,
): State {
  const { id } = message;
  if (message.read) return handleRead(self, state, { ref: id, from });
  const after = proposeCommand(self, state, message.data, undefined);
  if (after.log === state.log) return after;
  return sendWhenSynced(self, after, from, {
    kind: 'ForwardReply',
    term: after.currentTerm,
    id,
    index: after.log.lastIndex,
  });
}

export function receiveForwardReply(
  self: Process,
  state: State,
  from: NodeId,
  { id, index, term }: Extract<Message, { kind: 'ForwardReply' }>,
): State {
  const place = state.forwarded.findIndex((request) => idOf(request) === id);
  const request = state.forwarded[place];
  self.note('raft.forward-answered', { node: self.id, leader: from, index, ...(request?.read && { form: 'read' }) });
  if (!request) return state;
  if (request.read) return stateWith(state, { forwarded: state.forwarded.with(place, { ...request, index }) });
  if (index <= state.lastApplied) return state;
  notifyStateMachine(self, { kind: 'proposed', ref: request.ref, index, term });
  return stateWith(state, { forwarded: state.forwarded.toSpliced(place, 1) });
}

/**
 * Sends the new leader every request that has not been sent yet, and resends the reads that still wait for a read
 * index. A proposal is never sent twice, because it might be applied twice.
 */
function resendToNewLeader(self: Process, state: State): State {
  const isDue = (request: Forwarded): boolean => !request.isSent || (request.read && request.index === null);
  const rest: State = stateWith(state, { forwarded: state.forwarded.filter((request) => !isDue(request)) });
  return state.forwarded.filter(isDue).reduce((after, request) => {
    if (after.role !== 'leader') return forwardOrHold(self, after, request);
    if (request.read) return handleRead(self, after, { ref: request.ref, from: null });
    // The state machine must learn the entry's index first: in a cluster of one server, `proposeCommand` commits and
    // applies the entry before it returns.
    notifyStateMachine(self, {
      kind: 'proposed',
      ref: request.ref,
      index: after.log.lastIndex + 1,
      term: after.currentTerm,
    });
    return proposeCommand(self, after, request.data, undefined);
  }, rest);
}

/**
 * Advances the forwarded requests after each event: sends them to a new leader, answers the reads whose read index is
 * applied, and fails the requests that have timed out.
 */
export function continueForwarding(self: Process, before: State, now: State): State {
  const hasNewLeader =
    now.leaderId !== null && (now.leaderId !== before.leaderId || now.currentTerm !== before.currentTerm);
  const state = hasNewLeader ? resendToNewLeader(self, now) : now;
  const oldest = self.monotonic - requestTimeout(self.config);
  const isReadable = ({ index }: Forwarded): boolean => index !== null && index <= state.lastApplied;
  const isOver = (request: Forwarded): boolean => isReadable(request) || request.since < oldest;
  const over = state.forwarded.filter(isOver);
  for (const request of over) {
    if (isReadable(request)) answerRead(self, state, request.ref);
    else refuseRead(self, request.ref, null);
  }
  return over.length === 0
    ? state
    : stateWith(state, { forwarded: state.forwarded.filter((request) => !isOver(request)) });
}

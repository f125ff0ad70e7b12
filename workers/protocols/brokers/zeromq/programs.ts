/** The programs: a producer sends messages, a consumer works on one after the other, and a worker does both. */
import { extended } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { timeFor } from '../workload.ts';
import { groupOf } from './layout.ts';
import { isFull, noteDropped } from './pipe.ts';
import { joined, nextIn } from './rotation.ts';
import { answer, isWanted, pipeAt, pipeWith, publish, readFrom, sendInTurn } from './socket.ts';
import type { Carried, Content, Pipe, Process, State } from './state.ts';

/** The program has a message to send. */
export function send(self: Process, before: State, key: string): State {
  const made = before.made + 1;
  const content: Content = { origin: self.id, number: made, bytes: self.config.messageBytes, key };
  self.persist({ made });
  if (self.config.pattern === 'PUB/SUB') {
    note(self, content);
    return sent(self, publish(self, { ...before, made }, content));
  }
  const state = sendBlocked(self, { ...before, made, blocked: [...before.blocked, content] });
  if (state.blocked[0] === content) {
    self.note('zeromq.blocked', { node: self.id, number: made, form: isLocked(self, state) ? 'answer' : null });
  }
  // A worker's wait counts for the message that it has not completed.
  if (state.blocked.length > 0 && state.role !== 'worker') {
    self.note('zeromq.backlog', { node: self.id, number: made, waiting: state.blocked.length });
  }
  return state;
}

/** @param pipe the pipe before the message was queued; absent for a PUB, which sends to all subscribers */
function note(self: Process, { number, bytes }: Content, pipe?: Pipe): void {
  const args = { node: self.id, number, to: pipe?.peer ?? self.id, bytes, sure: false };
  const leaves = pipe?.isOpen && pipe.credit > 0;
  self.note('broker.publish', leaves ? args : extended(args, { form: pipe ? 'queued' : 'subscribers' }));
}

/** A worker is done with a message only when its result has left, so a full queue holds up the stages before it. */
function sent(self: Process, state: State): State {
  return state.role === 'worker' ? complete(self, state) : state;
}

function isLocked(self: Process, { awaits }: State): boolean {
  return awaits !== null && !self.config.REQ_RELAXED && !self.bug('zeromq-no-lockstep');
}

/** Retries the program's blocked sends. */
export function sendBlocked(self: Process, before: State): State {
  let state = before;
  while (state.blocked.length > 0 && !isLocked(self, state)) {
    const next = state.blocked[0]!;
    const { origin, number } = next;
    const { state: turned, pipe } = sendInTurn(self, state, next);
    if (pipe) note(self, next, pipe);
    else if (self.bug('zeromq-push-drops')) {
      self.note('broker.lose', { node: self.id, origin, number, group: groupOf(self.config, self.id), form: 'full' });
    } else return turned;
    const awaits = pipe?.socket === 'REQ' ? { number, from: pipe.peer, pipe: pipe.id, since: self.monotonic } : null;
    state = sent(self, { ...turned, blocked: state.blocked.slice(1), awaits });
  }
  return state;
}

/** A message is in the socket, and waits until the program reads it. */
export function arrive(self: Process, state: State, from: NodeId, message: Carried): State {
  const { connection, origin, number, group } = message;
  const pipe = pipeAt(state, from, connection);
  if (!pipe || state.phase === 'lingering') {
    noteDropped(self, message);
    return state;
  }
  if (message.kind === 'Answer') return answered(self, readFrom(self, state, pipe.id), pipe, number);
  // A SUB itself filters out messages that were sent before its unsubscription reached the publisher.
  if (state.socket === 'SUB' && !isWanted(self, state.subscriptions, message.key)) {
    self.note('broker.lose', { node: self.id, origin, number, group, form: 'unroutable' });
    return readFrom(self, state, pipe.id);
  }
  self.note('broker.deliver', { node: self.id, origin, number, group, attempt: 1, waiting: state.line.length });
  const line = [...state.line, extended(message, { from, pipe: pipe.id })];
  const after = { ...state, line, reading: joined(state.reading, pipe.id) };
  return line.length === 1 ? readNext(self, after) : after;
}

/**
 * A REQ takes the next answer from the peer that it asked last. Only with REQ_CORRELATE does it know which request that
 * answers.
 */
function answered(self: Process, state: State, { id, peer: from }: Pipe, number: number): State {
  const { socket, awaits } = state;
  const about = { node: self.id, from, number };
  const after = { ...state, awaits: null, answered: state.answered + 1 };
  if (socket === 'DEALER') {
    self.note('zeromq.answered', { ...about, took: null, form: 'unawaited' });
    return after;
  }
  const isAsked = awaits !== null && (awaits.pipe === id || !pipeWith(state, awaits.pipe));
  if (!isAsked || (awaits.number !== number && self.config.REQ_CORRELATE)) {
    self.note('zeromq.stale', about);
    return state;
  }
  const took = (self.monotonic - awaits.since) / MILLISECOND;
  if (awaits.number === number) self.note('zeromq.answered', { ...about, took, form: null });
  else self.note('zeromq.mismatched', { ...about, awaited: awaits.number });
  return sendBlocked(self, after);
}

/** Begins with the next message. A socket reads from its peers in turn (fair queuing, RFC 28 to 30). */
function readNext(self: Process, state: State): State {
  const { rotation, pipe } = nextIn(state.reading, (id) => state.line.some((task) => task.pipe === id));
  if (pipe === null) return { ...state, reading: rotation };
  const at = state.line.findIndex((task) => task.pipe === pipe);
  const task = state.line[at]!;
  const { origin, number, group } = task;
  const takes = timeFor(self, origin, number);
  self.note('broker.work', { node: self.id, origin, number, group, attempt: 1, takes: takes / MILLISECOND });
  self.setTimer('handled', takes);
  const line = at === 0 ? state.line : [task, ...state.line.toSpliced(at, 1)];
  return readFrom(self, { ...state, line, reading: rotation }, pipe);
}

/** The work on a message is done. A worker's result begins with the same key. */
export function finish(self: Process, state: State): State {
  return state.role === 'worker' ? send(self, state, state.line[0]!.key) : complete(self, state);
}

/** Sends the reply to a request, and reads the next message unless the program is stopping. */
function complete(self: Process, state: State): State {
  const done = state.line[0]!;
  const line = state.line.slice(1);
  const { origin, number, group } = done;
  self.note('broker.handle', { node: self.id, origin, number, group, attempt: 1, waiting: line.length });
  const after = done.envelope ? answer(self, { ...state, line }, done) : { ...state, line };
  return state.phase === 'stopping'
    ? { ...after, phase: 'lingering' }
    : withMuteness(self, state, readNext(self, after));
}

/** A REP reads its next request before the last answer has left the queue, which may then be full. */
function withMuteness(self: Process, before: State, state: State): State {
  const [next, ...rest] = state.line;
  if (state.socket !== 'REP' || !next) return state;
  const [old, pipe] = [pipeWith(before, next.pipe), pipeWith(state, next.pipe)];
  const isMute = old && pipe && isFull(self, { ...pipe, read: old.read });
  return isMute ? { ...state, line: [{ ...next, isMute }, ...rest] } : state;
}

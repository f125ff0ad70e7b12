/** The programs on both sides: one sends messages, the other works on one after the other. */
import { extended } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { keyAt, planPublish, timeFor } from '../workload.ts';
import { answer, groupOf, isWanted, pipeAt, publish, readFrom, sendInTurn } from './socket.ts';
import type { Carried, Content, Process, State, Task } from './state.ts';

/** The program has its next message. */
export function make(self: Process, state: State): State {
  const made = state.made + 1;
  const content: Content = {
    origin: self.id,
    number: made,
    bytes: self.config.messageBytes,
    key: keyAt(self.config, made),
  };
  planPublish(self, made);
  self.persist({ made });
  if (state.socket === 'PUB') {
    note(self, content);
    return publish(self, { ...state, made }, content);
  }
  return sendBlocked(self, { ...state, made, blocked: [...state.blocked, content] });
}

/** @param to none: a PUB sends to whoever has subscribed */
function note(self: Process, { number, bytes }: Content, to?: NodeId): void {
  const args = { node: self.id, number, to: to ?? self.id, bytes, sure: false };
  self.note('broker.publish', to === undefined ? extended(args, { form: 'subscribers' }) : args);
}

/** Sends what the program could not send before, as far as it can now. */
export function sendBlocked(self: Process, before: State): State {
  let state = before;
  while (state.blocked.length > 0) {
    const [next, ...others] = state.blocked;
    const isLocked =
      state.socket === 'REQ' && state.awaits !== null && !self.config.REQ_RELAXED && !self.bug('zeromq-no-lockstep');
    const sent = isLocked ? null : sendInTurn(self, state, next!);
    if (!sent) {
      if (state === before && state.blocked.length === 1) {
        self.note('zeromq.blocked', { node: self.id, number: next!.number, form: isLocked ? 'answer' : null });
      }
      if (!isLocked && self.bug('zeromq-push-drops')) {
        self.note('broker.lose', {
          node: self.id,
          origin: self.id,
          number: next!.number,
          group: groupOf(state, self.id),
          form: 'full',
        });
        state = { ...state, blocked: others };
        continue;
      }
      return state;
    }
    note(self, next!, sent.to);
    state = {
      ...sent.state,
      blocked: others,
      awaits: state.socket === 'REQ' ? { number: next!.number, from: sent.to, since: self.monotonic } : null,
    };
  }
  return state;
}

/** A message is in the socket, and waits until the program reads it. */
export function arrive(self: Process, state: State, from: NodeId, message: Carried): State {
  const { connection, origin, number } = message;
  if (!pipeAt(state, from, connection)) return state;
  if (message.kind === 'Answer') return answered(self, state, from, message);
  // What was sent before the publisher heard of an unsubscription, SUB filters out itself.
  if (state.socket === 'SUB' && !isWanted(self, state.subscriptions, message.key)) {
    self.note('broker.lose', { node: self.id, origin, number, group: self.id, form: 'unroutable' });
    return readFrom(self, state, from, connection);
  }
  self.note('broker.deliver', {
    node: self.id,
    origin,
    number,
    group: groupOf(state, self.id),
    attempt: 1,
    waiting: state.line.length,
  });
  const line = [...state.line, extended(message, { from })];
  if (line.length === 1) begin(self, state, line[0]!);
  return { ...state, line };
}

function answered(self: Process, state: State, from: NodeId, { number, connection }: Carried): State {
  const isAwaited = state.socket !== 'REQ' || state.awaits?.number === number;
  // A REQ has no use for an answer that it does not wait for.
  if (!isAwaited) return readFrom(self, state, from, connection);
  const took = state.awaits ? (self.monotonic - state.awaits.since) / MILLISECOND : null;
  self.note('zeromq.answered', { node: self.id, from, number, took, form: took === null ? 'unawaited' : null });
  return sendBlocked(self, readFrom(self, { ...state, awaits: null, answered: state.answered + 1 }, from, connection));
}

function begin(self: Process, state: State, { origin, number }: Task): void {
  const takes = timeFor(self, origin, number);
  self.note('broker.work', {
    node: self.id,
    origin,
    number,
    group: groupOf(state, self.id),
    attempt: 1,
    takes: takes / MILLISECOND,
  });
  self.setTimer('handled', takes);
}

/** A socket reads from its peers in turn, however many messages one of them has sent (fair queuing, RFC 28 to 30). */
function fairlyQueued({ pipes }: State, line: readonly Task[], last: NodeId): readonly Task[] {
  const first = pipes.findIndex(({ peer }) => peer === last) + 1;
  for (let step = 0; step < pipes.length; step++) {
    const { peer } = pipes[(first + step) % pipes.length]!;
    const at = line.findIndex(({ from }) => from === peer);
    if (at >= 0) return at === 0 ? line : [line[at]!, ...line.toSpliced(at, 1)];
  }
  return line;
}

/** It is done with a message, answers where it was asked, and reads the next one. */
export function finish(self: Process, state: State): State {
  const [done, ...rest] = state.line;
  if (!done) return state;
  const { from, connection, origin, number } = done;
  const line = fairlyQueued(state, rest, from);
  self.note('broker.handle', {
    node: self.id,
    origin,
    number,
    group: groupOf(state, self.id),
    attempt: 1,
    waiting: line.length,
  });
  const after = readFrom(self, { ...state, line }, from, connection);
  if (line[0]) begin(self, after, line[0]);
  return state.socket === 'REP' || state.socket === 'ROUTER' ? answer(self, after, done) : after;
}

/** A receiver handles one message at a time, in the guaranteed order. Others wait in a bounded queue. */
import { tableFirst, tableGet, tableKeys, tableRemove, tableSet } from '../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { variate } from '../../shared/variates.ts';
import {
  numberKey,
  labelOf,
  messageKey,
  messageIdOf,
  streamKey,
  type MessageId,
} from '../../shared/streams/message-id.ts';
import { answer, handledHere } from './retransmission.ts';
import { changed, type Config, type Data, type Job, type Process, type State } from './state.ts';
import { isAnswered } from './next-hops.ts';

/** The last sequence number of a stream that has entered the queue. */
function lastOf({ delivered }: State, origin: string, topic: string): number {
  return tableGet(delivered, streamKey(origin, topic)) ?? 0;
}

/** The missing message that must precede this one; null if this one is in order. */
function missingBefore(
  { config: { order, senders } }: Process,
  state: State,
  { origin, topic, number, clock }: Data,
): { readonly origin: string; readonly number: number } | null {
  if (order === 'none') return null;
  const last = lastOf(state, origin, topic);
  if (number > last + 1) return { origin, number: last + 1 };
  const behind =
    clock?.findIndex((count, place) => senders[place] !== origin && count > lastOf(state, senders[place]!, topic)) ??
    -1;
  return behind < 0 ? null : { origin: senders[behind]!, number: lastOf(state, senders[behind]!, topic) + 1 };
}

/**
 * Whether the message fits. Out-of-order messages have a separate buffer, or they could block those that they wait for.
 */
export function hasRoom(self: Process, state: State, data: Data): boolean {
  const { room } = self.config;
  return missingBefore(self, state, data) === null
    ? state.working === null || state.line.size < room
    : state.held.size < room;
}

/** Whether the order has already skipped this message. */
export function isLate(self: Process, state: State, { origin, topic, number }: Data): boolean {
  return self.config.order !== 'none' && !self.bug('order-ignored') && number <= lastOf(state, origin, topic);
}

/** Accepts a message: into the queue, or into the buffer of out-of-order messages. */
export function takeIn(self: Process, state: State, job: Job): State {
  const missing = self.bug('order-ignored') ? null : missingBefore(self, state, job.data);
  if (missing === null) return release(self, putInLine(self, passed(state, job.data), job));
  const { origin, topic } = job.data;
  self.note('patterns.hold', {
    node: self.id,
    origin,
    message: labelOf(job.data),
    missing: labelOf({ topic, ...missing }),
    of: missing.origin,
  });
  const after = changed(state, {
    arrived: state.arrived + 1,
    held: tableSet(state.held, numberKey(state.arrived + 1), job),
  });
  if (state.held.size === 0) self.setTimer('gap', patience(self.config));
  return after;
}

/** The time after which a missing message will not be retransmitted. */
function patience({ timeout, retries, delivery }: Config): Nanoseconds {
  return delivery === 'at-most-once' ? timeout : timeout * (retries + 1);
}

/** Advances the delivery order to this message. */
function passed(state: State, { origin, topic, number }: Data): State {
  return number <= lastOf(state, origin, topic)
    ? state
    : changed(state, { delivered: tableSet(state.delivered, streamKey(origin, topic), number) });
}

/** Moves the held messages that are now in order into the queue. */
function release(self: Process, state: State): State {
  let after = state;
  for (;;) {
    const key = tableKeys(after.held).find(
      (held) => missingBefore(self, after, tableGet(after.held, held)!.data) === null,
    );
    if (key === undefined) break;
    const job = tableGet(after.held, key)!;
    const rest = changed(after, { held: tableRemove(after.held, key) });
    after = isLate(self, after, job.data) ? rest : putInLine(self, passed(rest, job.data), job);
  }
  if (state.held.size > 0) watchGap(self, after);
  return after;
}

function watchGap(self: Process, { held }: State): void {
  const oldest = tableFirst(held)?.value;
  if (oldest) self.setTimer('gap', Math.max(0, oldest.since + patience(self.config) - self.monotonic));
  else self.clearTimer('gap');
}

/** Gives up on a missing message, and continues the order after it. */
export function skipGap(self: Process, state: State): State {
  const oldest = tableFirst(state.held)?.value;
  if (!oldest) return state;
  const { origin, topic, number, clock } = oldest.data;
  self.note('patterns.skip', {
    node: self.id,
    origin,
    message: labelOf(oldest.data),
    waited: (self.monotonic - oldest.since) / MILLISECOND,
  });
  let { delivered } = state;
  const reach = (sender: string, until: number): void => {
    if (until > lastOf(state, sender, topic)) delivered = tableSet(delivered, streamKey(sender, topic), until);
  };
  reach(origin, number - 1);
  clock?.forEach((count, place) => {
    const sender = self.config.senders[place];
    if (sender !== undefined && sender !== origin) reach(sender, count);
  });
  return release(self, changed(state, { delivered }));
}

export function putInLine(self: Process, state: State, job: Job): State {
  const after = changed(state, {
    arrived: state.arrived + 1,
    line: tableSet(state.line, numberKey(state.arrived + 1), job),
  });
  if (after.working === null) return startNext(self, after, true);
  const name = job.data.of ?? job.data;
  self.note('patterns.wait', {
    node: self.id,
    origin: name.origin,
    message: labelOf(name),
    waiting: after.line.size,
    room: self.config.room,
  });
  return after;
}

/**
 * Begins to handle the first message of the queue.
 * @param isNew whether it has joined the queue in this event
 */
function startNext(self: Process, state: State, isNew = false): State {
  const first = tableFirst(state.line);
  if (!first) return changed(state, { working: null });
  const { key, value: job } = first;
  const takes = timeFor(self, job.data);
  self.setTimer('handled', takes);
  const name = job.data.of ?? job.data;
  const after = changed(state, {
    line: tableRemove(state.line, key),
    working: { job, startedAt: self.now, until: self.now + takes },
  });
  const waited = (self.monotonic - job.since) / MILLISECOND;
  self.note(isNew && waited === 0 ? 'patterns.handle' : 'patterns.next', {
    node: self.id,
    origin: name.origin,
    message: labelOf(name),
    waited,
    takes: takes / MILLISECOND,
    waiting: after.line.size,
  });
  return after;
}

/** The handling time, which depends only on the message and the receiver. */
function timeFor(self: Process, data: Data): Nanoseconds {
  const { handling, handlingSpread, receivers } = self.config;
  const mean = handling[Math.min(Math.max(0, receivers.indexOf(self.id)), handling.length - 1)] ?? 0;
  return variate(handlingSpread, mean, 0, (n, below) => self.draw(['handling', messageKey(data.of ?? data), n], below));
}

/** Resumes the interrupted work after a restart. */
export function resume(self: Process, state: State): State {
  if (state.held.size > 0) watchGap(self, state);
  if (state.working === null) return startNext(self, state);
  // Interrupted work restarts from the beginning.
  const { job } = state.working;
  return startNext(self, changed(state, { working: null, line: tableSet(state.line, numberKey(0), job) }));
}

/** The message at hand is done. `replyTo` is set where this receiver answers with a message of its own. */
export function finishWork(self: Process, state: State): { readonly after: State; readonly replyTo: MessageId | null } {
  const { working } = state;
  if (!working) return { after: state, replyTo: null };
  const { data, from, since } = working.job;
  const name = data.of ?? messageIdOf(data);
  self.note('patterns.handled', {
    node: self.id,
    origin: name.origin,
    message: labelOf(name),
    topic: name.topic,
    number: name.number,
    place: data.number,
    took: (self.monotonic - since) / MILLISECOND,
    waiting: state.line.size,
  });
  const answeredFor =
    self.config.manner === 'synchronous' && isAnswered(self.config)
      ? seenTo(self, state, from, data, self.monotonic - since)
      : state;
  const after = startNext(self, changed(answeredFor, { handled: state.handled + 1 }));
  return { after, replyTo: self.config.repliers.includes(self.id) && data.re === null ? name : null };
}

/**
 * Answers the message's sender, unless forwarded copies have to be answered first.
 * @param spent the time that the message spent here
 */
export function seenTo(self: Process, state: State, from: NodeId, data: Data, spent: Nanoseconds): State {
  if (tableGet(state.tasks, messageKey(data))) return handledHere(self, state, data);
  answer(self, from, data, data.attempt, spent);
  return state;
}

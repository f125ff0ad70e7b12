/** Tracks sent copies until they are answered, retransmitted or given up, and the tasks that wait for them. */
import { tableFirst, tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { labelOf, messageKey, messageIdOf, type MessageId } from '../../shared/streams/message-id.ts';
import { changed, type Copy, type Data, type Process, type State, type Task } from './state.ts';
import { isAnswered } from './next-hops.ts';

/** The length prefix separates the topic from the receiver unambiguously. */
function copyKey(name: MessageId, to: NodeId): string {
  return `${messageKey(name)} ${to} ${to.length}`;
}

/** Sends a copy to each node in `to`. */
export function sendCopies(self: Process, state: State, data: Data, to: readonly NodeId[]): State {
  for (const receiver of to) self.send(receiver, data);
  if (!isAnswered(self.config)) return state;
  const after = to.reduce((all, receiver) => withCopy(all, { data, to: receiver, sentAt: self.monotonic }), state);
  if (state.underway.size === 0) watch(self, after);
  return after;
}

function turnKey({ data, to, sentAt }: Copy): string {
  return `${String(sentAt).padStart(16, '0')} ${copyKey(data, to)}`;
}

function withCopy(state: State, copy: Copy): State {
  const key = copyKey(copy.data, copy.to);
  const before = tableGet(state.underway, key);
  const turns = before ? tableRemove(state.turns, turnKey(before)) : state.turns;
  return changed(state, { underway: tableSet(state.underway, key, copy), turns: tableSet(turns, turnKey(copy), key) });
}

function oldestOf({ underway, turns }: State): Copy | undefined {
  const first = tableFirst(turns);
  return first && tableGet(underway, first.value);
}

/** One timer serves all copies: it expires with the oldest. */
export function watch(self: Process, state: State): void {
  const oldest = oldestOf(state);
  if (oldest) self.setTimer('again', Math.max(0, oldest.sentAt + self.config.timeout - self.monotonic));
  else self.clearTimer('again');
}

/** Retransmits the copies that have timed out, or gives them up. */
export function resend(self: Process, state: State): State {
  const { timeout, retries, delivery } = self.config;
  const tries = delivery === 'at-most-once' ? 1 : retries + 1;
  let after = state;
  for (;;) {
    const copy = oldestOf(after);
    if (!copy || copy.sentAt + timeout > self.monotonic) break;
    after = copy.data.attempt < tries ? sendAgain(self, after, copy, tries) : giveUp(self, after, copy);
  }
  watch(self, after);
  return after;
}

function sendAgain(self: Process, state: State, { data, to }: Copy, tries: number): State {
  const again = { ...data, attempt: data.attempt + 1 };
  self.note('patterns.again', {
    node: self.id,
    origin: data.origin,
    message: labelOf(data),
    to,
    attempt: again.attempt,
    tries,
    waited: self.config.timeout / MILLISECOND,
  });
  self.send(to, again);
  return withCopy(state, { data: again, to, sentAt: self.monotonic });
}

function giveUp(self: Process, state: State, { data, to }: Copy): State {
  self.note('patterns.lost', {
    node: self.id,
    origin: data.origin,
    message: labelOf(data),
    topic: data.topic,
    number: data.number,
    to,
    attempt: data.attempt,
    waited: self.config.timeout / MILLISECOND,
  });
  return copyEnded(self, state, data, to, 0);
}

/**
 * A copy has been answered.
 * @param spent how long its receiver had it
 */
export function answered(self: Process, state: State, from: NodeId, name: MessageId, spent: Nanoseconds): State {
  const copy = tableGet(state.underway, copyKey(name, from));
  if (!copy) return state;
  const after = copyEnded(self, state, name, from, spent);
  if (copy === oldestOf(state)) watch(self, after);
  return after;
}

function copyEnded(self: Process, state: State, name: MessageId, to: NodeId, spent: Nanoseconds): State {
  const copy = tableGet(state.underway, copyKey(name, to));
  const after = copy
    ? changed(state, {
        underway: tableRemove(state.underway, copyKey(name, to)),
        turns: tableRemove(state.turns, turnKey(copy)),
      })
    : state;
  const task = tableGet(state.tasks, messageKey(name));
  return task ? settle(self, after, name, { ...task, copies: task.copies - 1, spent }) : after;
}

/** Records that this node has handled the message itself. */
export function handledHere(self: Process, state: State, name: MessageId): State {
  const task = tableGet(state.tasks, messageKey(name));
  return task ? settle(self, state, name, { ...task, handling: false }) : state;
}

/** Finishes a message once it is handled and all its copies are answered. */
export function settle(self: Process, state: State, name: MessageId, task: Task): State {
  const key = messageKey(name);
  if (task.copies > 0 || task.handling) return changed(state, { tasks: tableSet(state.tasks, key, task) });
  const after = changed(state, { tasks: tableRemove(state.tasks, key) });
  if (task.from === null) return finished(self, after, task);
  answer(self, task.from, task.name, task.attempt, self.monotonic - task.startedAt);
  return after;
}

/** An own message is finished: the sender can go on. */
function finished(self: Process, state: State, { name, startedAt, spent }: Task): State {
  const isSynchronous = self.config.manner === 'synchronous';
  const took = (self.monotonic - startedAt) / MILLISECOND;
  self.note(isSynchronous ? 'patterns.answered' : 'patterns.acknowledged', {
    node: self.id,
    message: labelOf(name),
    took,
    spent: spent / MILLISECOND,
    way: took - spent / MILLISECOND,
    underway: state.open - 1,
  });
  return changed(state, { open: state.open - 1, waitsSince: null });
}

/** Acknowledges a handled or accepted message to its sender, with the time that it spent here. */
export function answer(self: Process, to: NodeId, name: MessageId, attempt: number, spent: Nanoseconds): void {
  self.send(to, { kind: self.config.manner === 'synchronous' ? 'Reply' : 'Ack', ...messageIdOf(name), attempt, spent });
}

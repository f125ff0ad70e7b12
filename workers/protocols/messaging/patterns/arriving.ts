/** Handles an arriving message: new or duplicate, and for this node, for others, or for both. */
import { tableGet, tableSet, tableValues } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { newestAfter, prune, setParent } from './spanning-tree.ts';
import { hasSeen, withSeen } from '../../shared/streams/duplicates.ts';
import { labelOf, messageKey, messageIdOf, type MessageId } from '../../shared/streams/message-id.ts';
import { answer, answered, sendCopies } from './retransmission.ts';
import { hasRoom, isLate, seenTo, takeIn } from './receiving.ts';
import { sequence } from './sending.ts';
import { changed, type Data, type Process, type State } from './state.ts';
import { isAnswered, isFor, isSame, nextOf } from './next-hops.ts';

/** Whether a node detects duplicates. A flood would never end without that. */
function remembers(self: Process): boolean {
  const { pattern, spread, delivery } = self.config;
  if (pattern === 'broadcast') return spread !== 'blind';
  return delivery === 'exactly-once' && !self.bug('duplicates-handled');
}

export function arrive(self: Process, state: State, from: NodeId, data: Data): State {
  const isNew = !remembers(self) || !hasSeen(state.had, data);
  if (!isNew) return arriveAgain(self, state, from, data);
  // The message is still in progress here, so its sender retransmitted too early.
  if (tableGet(state.tasks, messageKey(data))) return state;
  if (isFor(self, data) && !hasRoom(self, state, data)) return refuse(self, state, from, data);
  const had = remembers(self) ? withSeen(state.had, data) : state.had;
  const newest = newestAfter(state, data, from);
  // A copy of the state would count as a change, and be written to the disk.
  const after = had === state.had && newest === state.newest ? state : changed(state, { had, newest });
  if (self.config.manner === 'asynchronous' && isAnswered(self.config)) answer(self, from, data, data.attempt, 0);
  if (data.sequencer === self.id) return sequence(self, after, from, data);
  return takeIfMine(self, passOn(self, after, from, data), from, data);
}

/** The queue is full. A sender that awaits an answer retries later; without answers, the message is still forwarded. */
function refuse(self: Process, state: State, from: NodeId, data: Data): State {
  const { room } = self.config;
  self.note('patterns.full', {
    node: self.id,
    origin: data.origin,
    message: labelOf(data),
    waiting: state.line.size,
    room,
  });
  const after = changed(state, { refused: state.refused + 1 });
  if (isAnswered(self.config)) return after;
  return passOn(self, remembers(self) ? changed(after, { had: withSeen(after.had, data) }) : after, from, data);
}

function takeIfMine(self: Process, state: State, from: NodeId, data: Data): State {
  if (!isFor(self, data)) return state;
  if (!isLate(self, state, data)) {
    return takeIn(self, state, { data, from, arrivedAt: self.now, since: self.monotonic });
  }
  self.note('patterns.late', { node: self.id, origin: data.origin, message: labelOf(data) });
  return self.config.manner === 'synchronous' ? seenTo(self, state, from, data, 0) : state;
}

/** Forwards copies to the next hops. */
function passOn(self: Process, state: State, from: NodeId, data: Data): State {
  const { pattern, spread, manner } = self.config;
  const parented = pattern === 'broadcast' && spread === 'tree' ? setParent(state, data.origin, from) : state;
  if (pattern === 'broadcast' && spread === 'blind' && data.hops <= 1) return parented;
  const to = nextOf(self, parented, data, from);
  if (to.length === 0) return parented;
  self.note('patterns.pass', { node: self.id, origin: data.origin, message: labelOf(data), from, to });
  const task = {
    from,
    name: messageIdOf(data),
    attempt: data.attempt,
    copies: to.length,
    handling: isFor(self, data),
    startedAt: self.monotonic,
    spent: 0,
  };
  const after =
    manner === 'synchronous' && isAnswered(self.config)
      ? changed(parented, { tasks: tableSet(parented.tasks, messageKey(data), task) })
      : parented;
  return sendCopies(self, after, { ...data, attempt: 1, hops: data.hops - 1 }, to);
}

/** A duplicate is acknowledged at once, unless the original will be acknowledged when it has been handled. */
function arriveAgain(self: Process, state: State, from: NodeId, data: Data): State {
  self.note('patterns.known', { node: self.id, origin: data.origin, message: labelOf(data), from });
  const { pattern, spread, manner } = self.config;
  if (pattern === 'broadcast' && spread === 'tree' && tableGet(state.branches, data.origin)?.parent !== from) {
    self.send(from, { kind: 'Prune', ...messageIdOf(data), attempt: data.attempt });
    return prune(state, data.origin, from);
  }
  if (isAnswered(self.config) && (manner === 'asynchronous' || !isPending(state, from, data))) {
    answer(self, from, data, data.attempt, 0);
  }
  return state;
}

/** Whether the sender will still get an answer for the earlier copy. */
function isPending({ tasks, line, held, working }: State, from: NodeId, data: MessageId): boolean {
  const task = tableGet(tasks, messageKey(data));
  if (task) return task.from === from;
  const jobs = [...(working ? [working.job] : []), ...tableValues(line), ...tableValues(held)];
  return jobs.some((job) => job.from === from && isSame(job.data, data));
}

/** A prune also acknowledges the copy, since its receiver got the message another way. */
export function pruned(self: Process, state: State, from: NodeId, name: MessageId): State {
  return answered(self, prune(state, name.origin, from), from, name, 0);
}

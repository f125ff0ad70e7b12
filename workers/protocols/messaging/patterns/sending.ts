/** A sender. Its messages come due at times that depend only on the seed, whether it is synchronous or not. */
import { poissonGap } from '../../shared/requests/arrivals.ts';
import { extended } from '../../../core/util/json.ts';
import { tableGet, tableSet } from '../../../core/util/table.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { encodeRecord, recordOf } from './encoding.ts';
import { withSeen } from '../../shared/streams/duplicates.ts';
import { labelOf, messageKey, messageIdOf, streamKey, type MessageId } from '../../shared/streams/message-id.ts';
import { sendCopies, settle } from './retransmission.ts';
import { putInLine } from './receiving.ts';
import { HEADERS, SMALLEST } from './size.ts';
import { newestAfter } from './spanning-tree.ts';
import { changed, type Data, type Process, type State } from './state.ts';
import { isAnswered, isFor, nextOf, receiversOf, sequencerOf, topicAt } from './next-hops.ts';

/** Whether the node has a workload. A node that only replies has none. */
function hasWork({ id, config: { senders, repliers } }: Process): boolean {
  return senders.includes(id) && !repliers.includes(id);
}

export function planNext(self: Process, state: State): void {
  const { messages } = self.config;
  if (hasWork(self) && (messages === 0 || state.planned < messages)) {
    self.setTimer('next', Math.max(0, nextAt(self, state) - self.monotonic));
  } else self.clearTimer('next');
}

function nextAt(self: Process, { planned, plannedAt }: State): Nanoseconds {
  const { arrivals, rate, start } = self.config;
  const mean = Math.round(SECOND / rate);
  if (arrivals === 'poisson') {
    return (planned === 0 ? start : plannedAt) + poissonGap(self, mean, planned);
  }
  return planned === 0 ? start : plannedAt + mean;
}

/** The workload's next message becomes due. */
export function comesDue(self: Process, state: State): State {
  const after = changed(state, { due: state.due + 1, planned: state.planned + 1, plannedAt: self.monotonic });
  planNext(self, after);
  if (after.open >= mostOf(self)) {
    self.note('patterns.blocked', { node: self.id, waiting: after.due - after.begun, underway: after.open });
  }
  return after;
}

/** A sender's limit of messages in flight. */
function mostOf(self: Process): number {
  const { manner, window } = self.config;
  if (self.bug('window-ignored')) return Infinity;
  if (manner === 'synchronous') return 1;
  return window === 0 ? Infinity : window;
}

/** Sends the messages that are due, as far as the pattern allows. */
export function sendDue(self: Process, state: State): State {
  let after = state;
  while (after.begun < after.due && after.open < mostOf(self)) {
    const topic = topicAt(self.config, after.begun);
    after = issue(self, changed(after, { begun: after.begun + 1 }), topic, null);
  }
  return after;
}

/** Bytes of the next message on the link. */
function sizeOf({ id, config }: Process, { begun }: State): number {
  if (config.encoding === 'none') return config.bytes;
  return Math.max(SMALLEST, HEADERS + encodeRecord(config.encoding, recordOf(config, id, begun)).length);
}

/** Sends a message of its own. */
export function issue(self: Process, state: State, topic: string, re: MessageId | null): State {
  const sequencer = sequencerOf(self);
  const { data, after } = named(self, state, topic, {
    re,
    of: null,
    sequencer: sequencer === self.id ? null : sequencer,
    bytes: sizeOf(self, state),
  });
  const to = nextOf(self, after, data, null);
  const isExpected = isAnswered(self.config);
  const waits = isExpected && self.config.manner === 'synchronous';
  const args = {
    node: self.id,
    message: labelOf(data),
    topic,
    number: data.number,
    to,
    bytes: data.bytes,
    receivers: receiversOf(self, topic).length,
    underway: after.open + 1,
    waits,
  };
  if (re === null) self.note('patterns.send', args);
  else self.note('patterns.reply', { ...args, re: labelOf(re), origin: re.origin });
  const waitsSince = waits ? self.now : null;
  const sent = isExpected ? changed(after, { open: after.open + 1, waitsSince }) : after;
  return spread(self, sent, data, to, { from: null, name: messageIdOf(data), attempt: 1 });
}

/** The sequencer orders a message by sending it to all as the next one of its own stream. */
export function sequence(
  self: Process,
  state: State,
  from: NodeId,
  { topic, re, bytes, attempt, ...original }: Data,
): State {
  const name = { origin: original.origin, topic, number: original.number };
  const { data, after } = named(self, state, topic, { re, of: name, sequencer: null, bytes });
  self.note('patterns.sequence', { node: self.id, origin: name.origin, message: labelOf(name), place: data.number });
  return spread(self, after, data, nextOf(self, after, data, null), { from, name, attempt });
}

type Content = Pick<Data, 're' | 'of' | 'sequencer' | 'bytes'>;

/** A message with the next number of its topic. */
function named(
  self: Process,
  state: State,
  topic: string,
  { re, of, sequencer, bytes }: Content,
): { readonly data: Data; readonly after: State } {
  const { id, config } = self;
  const number = (tableGet(state.numbers, topic) ?? 0) + 1;
  const clock = config.order === 'causal' ? vectorClock(self, state, topic, number) : null;
  const data: Data = {
    kind: 'Message',
    origin: id,
    topic,
    number,
    attempt: 1,
    hops: config.hops,
    clock,
    re,
    of,
    sequencer,
    bytes,
  };
  return {
    data,
    after: changed(state, {
      numbers: tableSet(state.numbers, topic, number),
      had: withSeen(state.had, data),
      newest: newestAfter(state, data, null),
      delivered: tableSet(state.delivered, streamKey(id, topic), number),
    }),
  };
}

/** For each sender, how many of its messages on the topic this node has delivered; for this node, `number`. */
function vectorClock({ id, config }: Process, { delivered }: State, topic: string, number: number): readonly number[] {
  return config.senders.map((sender) =>
    sender === id ? number : (tableGet(delivered, streamKey(sender, topic)) ?? 0),
  );
}

type Asked = { readonly from: NodeId | null; readonly name: MessageId; readonly attempt: number };

function spread(self: Process, state: State, data: Data, to: readonly NodeId[], asked: Asked): State {
  const isOwn = isFor(self, data);
  const isTask = isAnswered(self.config) && (asked.from === null || self.config.manner === 'synchronous');
  const task = extended(asked, {
    copies: to.length,
    handling: isOwn && self.config.manner === 'synchronous',
    startedAt: self.monotonic,
    spent: 0,
  });
  const sent = sendCopies(
    self,
    isTask ? changed(state, { tasks: tableSet(state.tasks, messageKey(data), task) }) : state,
    data,
    to,
  );
  const after = isOwn
    ? putInLine(self, sent, { data, from: self.id, arrivedAt: self.now, since: self.monotonic })
    : sent;
  return isTask && to.length === 0 && !isOwn ? settle(self, after, data, task) : after;
}

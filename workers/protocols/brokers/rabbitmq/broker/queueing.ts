/**
 * Applies a command to a queue, which stores, delivers, requeues and drops. A pure function, since every replica of a
 * quorum queue runs it.
 */
import type { Note, Notes } from '../../../../core/model/note.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { extended } from '../../../../core/util/json.ts';
import { tableForEach, tableGet } from '../../../../core/util/table.ts';
import type { QueueRules } from '../definitions/definitions.ts';
import type { Version } from '../definitions/keys.ts';
import { unqualified } from '../definitions/names.ts';
import type { ChannelId, Command, Consumer, Content, Held, Item, Queue, Reason, Reply } from '../state.ts';
import type { Limits } from './limits.ts';
import {
  expiryOf,
  headOf,
  HIGH,
  hold,
  NORMAL,
  put,
  putAt,
  putNew,
  rankOf,
  release,
  RETURNED,
  takeHead,
  type Placed,
} from './queue.ts';

/** A command's effect outside the queue. `from`: the program that gave the message up. */
export type Outcome =
  | { readonly kind: 'reply'; readonly to: ChannelId; readonly reply: Reply }
  | Note<QueueNoteKey>
  | { readonly kind: 'dead'; readonly item: Item; readonly reason: Reason; readonly from: string | null };

export type Context = {
  readonly node: string;
  readonly now: Nanoseconds;
  readonly version: Version;
  readonly rules: QueueRules;
  readonly limits: Limits;
  readonly bug: (name: string) => boolean;
  /** Filled in by the command. */
  readonly outcomes: Outcome[];
};

type Of<Kind extends Command['kind']> = Command & { readonly kind: Kind };

/** A quorum queue's limit of unacknowledged messages for a consumer without a prefetch. */
const QUORUM_PREFETCH_MAX = 2000;
/** In a quorum queue, the priorities from this one on are high. */
const HIGH_PRIORITY = 5;
/** A full quorum queue takes messages again when it has shrunk to this share of its limit. */
const RESUME_SHARE = 0.8;

export const programOf = (channel: string): string => channel.slice(0, channel.lastIndexOf(' '));
const isSame = (a: ChannelId, b: ChannelId): boolean => a.channel === b.channel && a.node === b.node;

function reply({ outcomes }: Context, { node, channel }: ChannelId, said: Reply): void {
  outcomes.push({ kind: 'reply', to: { node, channel }, reply: said });
}

type QueueNoteKey = 'broker.store' | 'broker.lose' | 'broker.settle' | 'broker.return';

function note<Key extends QueueNoteKey>(
  { outcomes, node, rules }: Context,
  key: Key,
  { origin, number }: Content,
  more: Omit<Notes[Key], 'node' | 'origin' | 'number' | 'group'>,
): void {
  outcomes.push({
    kind: 'note',
    key,
    args: { node, origin, number, group: rules.name, ...more },
  } as Note<QueueNoteKey>);
}

function kill({ outcomes }: Context, item: Item, reason: Reason, by?: ChannelId): void {
  outcomes.push({ kind: 'dead', item, reason, from: by ? programOf(by.channel) : null });
}

export function execute(context: Context, queue: Queue, command: Command): Queue {
  const after = apply(context, queue, command);
  // Only a classic queue drops a requeued message over the limit before it tries to deliver it.
  const offered = context.rules.quorum || command.kind === 'enqueue' ? deliver(context, after) : after;
  return pacePublishers(context, expire(context, deliver(context, trim(context, offered))));
}

function apply(context: Context, queue: Queue, command: Command): Queue {
  switch (command.kind) {
    case 'enqueue':
      return enqueue(context, queue, command);
    case 'consume':
      return subscribe(context, queue, command);
    case 'get':
      return get(context, deliver(context, queue), command.from);
    case 'declare': {
      const counts = { messages: queue.ready.size, consumers: queue.consumers.length };
      reply(context, command.from, { kind: 'declared', queue: queue.name, ...counts });
      return queue;
    }
    case 'ack':
    case 'reject':
    case 'requeue':
      return inOrder(context, command.places).reduce((after, place) => answer(context, after, command, place), queue);
    case 'cancel':
      return { ...queue, consumers: queue.consumers.filter((consumer) => !isSame(consumer, command.from)) };
    case 'close':
      return forgetChannels(context, queue, (channel) => isSame(channel, command.from));
    case 'node-down':
      for (const consumer of queue.consumers) {
        if (consumer.node === command.node) reply(context, consumer, { kind: 'suspected', queue: queue.name });
      }
      return forgetChannels(context, queue, ({ node }) => node === command.node);
    case 'trim':
      return queue;
  }
}

// ── Storing ──

function rankFor({ rules, version }: Context, { priority = 0 }: Content): number {
  if (!rules.quorum) return 255 - Math.min(priority, rules.maxPriority);
  return priority >= HIGH_PRIORITY && version !== '3.13' ? HIGH : NORMAL;
}

/** Messages that were delivered and not acknowledged do not count. */
function isOver({ limits }: Context, { ready, readyBytes }: Queue, added?: Content): boolean {
  return ready.size + (added ? 1 : 0) > limits.length || readyBytes + (added?.bytes ?? 0) > limits.bytes;
}

/** A quorum queue refuses by telling the publisher's channel. A dead letter has none, and gets in. */
function refuses(context: Context, queue: Queue, { content, from }: Of<'enqueue'>): boolean {
  if (context.limits.overflow === 'drop-head') return false;
  if (!context.rules.quorum) return isOver(context, queue, content);
  return from !== null && (queue.publishers.find((known) => isSame(known, from))?.isRefused ?? isOver(context, queue));
}

function enqueue(context: Context, before: Queue, command: Of<'enqueue'>): Queue {
  const { content, from, tag } = command;
  const { rules, limits, now } = context;
  const waits = Math.min(limits.ttl, (content.expiration ?? Infinity) * MILLISECOND);
  const item = extended(content, {
    expiresAt: waits === Infinity ? null : now + waits,
    attempts: 0,
    redelivered: false,
  });
  const isRefused = refuses(context, before, command);
  const isNew = rules.quorum && from !== null && !before.publishers.some((known) => isSame(known, from));
  const queue = isNew ? { ...before, publishers: [...before.publishers, { ...from, isRefused }] } : before;
  if (from && tag !== null) {
    reply(context, from, { kind: isRefused ? 'refused' : 'stored', queue: queue.name, tags: [tag] });
  }
  if (!isRefused) {
    const lasting = rules.quorum || (rules.durable && content.persistent);
    note(context, 'broker.store', content, { lasting, waiting: queue.ready.size + 1 });
    return putNew(queue, rankFor(context, content), item, rules);
  }
  if (limits.overflow === 'reject-publish-dlx' && rules.deadExchange !== null) kill(context, item, 'maxlen');
  else note(context, 'broker.lose', content, { form: tag === null ? 'full' : 'refused' });
  return queue;
}

/** A quorum queue refuses its publishers once it is over its limit, and until it has shrunk well below. */
function pacePublishers(context: Context, after: Queue): Queue {
  if (after.publishers.length === 0) return after;
  const { overflow, length, bytes } = context.limits;
  const isLow = ({ ready, readyBytes }: Queue): boolean =>
    ready.size <= Math.floor(length * RESUME_SHARE) && readyBytes <= Math.floor(bytes * RESUME_SHARE);
  const isRefused = overflow !== 'drop-head' && isOver(context, after);
  const resumes = overflow === 'drop-head' || isLow(after);
  if ((!isRefused && !resumes) || after.publishers.every((known) => known.isRefused === isRefused)) return after;
  return { ...after, publishers: after.publishers.map((known) => ({ ...known, isRefused })) };
}

function drop(context: Context, queue: Queue, head: Placed, reason: Reason): Queue {
  kill(context, head.item, reason);
  return takeHead(queue, head, context.rules);
}

/** Drops messages from the head while the queue is over its limit. */
function trim(context: Context, before: Queue): Queue {
  let queue = before;
  while (context.limits.overflow === 'drop-head' && isOver(context, queue)) {
    queue = drop(context, queue, headOf(queue)!, 'maxlen');
  }
  return queue;
}

// ── Delivering ──

function fail(context: Context, to: ChannelId, code: number, text: (queue: string) => string): void {
  const { name, vhost } = context.rules;
  const named = `queue '${unqualified(vhost, name)}' in vhost '${vhost}'`;
  reply(context, to, { kind: 'failed', queue: name, code, text: text(named) });
}

function subscribe(context: Context, queue: Queue, { from, prefetch, exclusive }: Of<'consume'>): Queue {
  const { quorum, single } = context.rules;
  const isTaken = (exclusive && single) || queue.consumers.some((other) => exclusive || other.exclusive);
  if (isTaken && !quorum) {
    fail(context, from, 403, (named) => `ACCESS_REFUSED - ${named} in exclusive use`);
    return queue;
  }
  const limit = quorum && prefetch === 0 ? QUORUM_PREFETCH_MAX : prefetch;
  return {
    ...queue,
    consumers: [...queue.consumers, { ...from, prefetch: limit, exclusive, held: 0, isParked: false }],
  };
}

function get(context: Context, queue: Queue, from: ChannelId): Queue {
  const head = headOf(queue);
  if (context.rules.quorum && context.rules.single) {
    const why = 'basic.get operations are not supported by <<"quorum">> queues with single active consumer';
    fail(context, from, 405, (named) => `RESOURCE_LOCKED - cannot obtain access to locked ${named}. ${why}`);
  } else if (head) return handOut(context, queue, head, { by: from, isFetched: true });
  else reply(context, from, { kind: 'empty', queue: queue.name });
  return queue;
}

function handOut(context: Context, queue: Queue, head: Placed, taker: Pick<Held, 'by' | 'isFetched'>): Queue {
  const placed = { place: head.place, item: { ...head.item, attempts: head.item.attempts + 1 } };
  const left = taker.isFetched ? { left: queue.ready.size - 1 } : {};
  reply(context, taker.by, { kind: 'delivery', queue: queue.name, ...placed, ...left });
  return hold(takeHead(queue, head, context.rules), placed, taker);
}

function hasRoom({ bug }: Context, { prefetch, held }: Consumer): boolean {
  return prefetch === 0 || held < prefetch || bug('prefetch-ignored');
}

/** Sends the head to the next consumer with room, while there is one. A message expires only at the head. */
function deliver(context: Context, before: Queue): Queue {
  const { single } = context.rules;
  let queue = before;
  for (let head = headOf(queue); head; head = headOf(queue)) {
    if (expiryOf(queue) < context.now) {
      queue = drop(context, queue, head, 'expired');
      continue;
    }
    const at = queue.consumers.findIndex((each, place) => hasRoom(context, each) && (!single || place === 0));
    if (!single) queue = parkedBefore(queue, at < 0 ? queue.consumers.length : at);
    if (at < 0) break;
    const { node, channel } = queue.consumers[at]!;
    queue = handOut(context, served(context, queue, at), head, { by: { node, channel }, isFetched: false });
  }
  return queue;
}

/** A message that expires at this instant has been offered first, so a TTL of 0 allows an immediate delivery. */
function expire(context: Context, before: Queue): Queue {
  let queue = before;
  while (expiryOf(queue) <= context.now) queue = drop(context, queue, headOf(queue)!, 'expired');
  return queue;
}

/** Parks the consumers that were skipped. */
function parkedBefore(queue: Queue, end: number): Queue {
  if (queue.consumers.every(({ isParked }, at) => isParked || at >= end)) return queue;
  return { ...queue, consumers: queue.consumers.map((each, at) => (at < end ? { ...each, isParked: true } : each)) };
}

/** A consumer that got a message goes to the back. A quorum queue parks it as soon as it is full. */
function served(context: Context, queue: Queue, at: number): Queue {
  const { single, quorum } = context.rules;
  const consumer = { ...queue.consumers[at]!, held: queue.consumers[at]!.held + 1 };
  if (single) return { ...queue, consumers: queue.consumers.with(at, consumer) };
  const isParked = quorum && !hasRoom(context, consumer);
  return { ...queue, consumers: [...queue.consumers.toSpliced(at, 1), { ...consumer, isParked }] };
}

// ── Acknowledgements ──

/** Decrements a consumer's count of unacknowledged messages, and unparks it. */
function relieved(queue: Queue, { by, isFetched }: Held): Queue {
  const at = isFetched ? -1 : queue.consumers.findIndex((consumer) => isSame(consumer, by));
  const consumer = queue.consumers[at];
  if (!consumer) return queue;
  const next = { ...consumer, held: Math.max(0, consumer.held - 1), isParked: false };
  const consumers = consumer.isParked ? [...queue.consumers.toSpliced(at, 1), next] : queue.consumers.with(at, next);
  return { ...queue, consumers };
}

/** A classic queue processes an acknowledgement of several deliveries in order of priority. */
function inOrder({ rules }: Context, places: readonly string[]): readonly string[] {
  return rules.maxPriority > 0 ? places.toSorted((a, b) => rankOf(a) - rankOf(b)) : places;
}

/** A quorum queue counts the deliveries that were rejected or whose channel closed, and a dead letter keeps the count. */
function failed({ rules }: Context, item: Item): Item {
  return rules.quorum ? { ...item, failures: (item.failures ?? 0) + 1 } : item;
}

function answer(
  context: Context,
  before: Queue,
  { kind, from }: Of<'ack' | 'reject' | 'requeue'>,
  place: string,
): Queue {
  const held = tableGet(before.held, place);
  // The queue may have taken the message back, while the channel's node was out of reach.
  if (!held || !isSame(held.by, from)) return before;
  const queue = relieved(release(before, place), held);
  if (kind === 'requeue') return requeue(context, queue, place, held, true);
  if (kind === 'reject') kill(context, failed(context, held.item), 'rejected', from);
  else note(context, 'broker.settle', held.item, { waiting: queue.ready.size });
  return queue;
}

/**
 * Requeues a message, unless it exceeds the delivery limit. A classic queue restores its old place; a quorum queue puts
 * it before all undelivered messages, or last after a nack if it has no delivery limit.
 */
function requeue(context: Context, queue: Queue, place: string, { item, by }: Held, isNacked: boolean): Queue {
  const { rules, limits } = context;
  if (item.attempts > limits.deliveries) {
    kill(context, item, 'delivery_limit', by);
    return queue;
  }
  const goesLast = rules.quorum && isNacked && limits.deliveries === Infinity;
  const priority = item.priority ?? 0;
  note(context, 'broker.return', item, { from: programOf(by.channel), attempt: item.attempts, priority, goesLast });
  const again = { ...item, redelivered: true };
  if (goesLast) return put(queue, NORMAL, again);
  if (context.bug('requeued-last')) return put(queue, rankFor(context, item), again);
  return rules.quorum ? put(queue, RETURNED, again) : putAt({ ...queue, dormantUntil: null }, place, again);
}

/** Consumers' deliveries are requeued before the messages fetched with `basic.get`. */
function forgetChannels(context: Context, before: Queue, isGone: (channel: ChannelId) => boolean): Queue {
  const returning: (readonly [string, Held])[] = [];
  tableForEach(before.held, (held, place) => isGone(held.by) && returning.push([place, held]));
  const queue: Queue = {
    ...before,
    consumers: before.consumers.filter((consumer) => !isGone(consumer)),
    publishers: before.publishers.filter((publisher) => !isGone(publisher)),
  };
  if (context.bug('unacknowledged-forgotten')) return queue;
  return returning
    .sort(([, a], [, b]) => Number(a.isFetched) - Number(b.isFetched) || a.order - b.order)
    .reduce(
      (after, [place, held]) =>
        requeue(context, release(after, place), place, { ...held, item: failed(context, held.item) }, false),
      queue,
    );
}

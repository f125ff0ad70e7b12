/** What a broker does with its queues: it stores, delivers, drops, and sends on to the dead-letter exchange. */
import { extended } from '../../../core/util/json.ts';
import { tableGet, tableSet } from '../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { QueueRules } from './definitions.ts';
import { dropHead, forget, giveBack, handOut, headOf, put } from './queue.ts';
import { route } from './routing.ts';
import type {
  BrokerState,
  Channel,
  Config,
  Consumer,
  Content,
  Death,
  Delivery,
  Item,
  Logged,
  Process,
  Queue,
  Reason,
  Frame,
} from './state.ts';

/** What holds for a queue: its own arguments, and the policy for all. Where both say a number, the lower one. */
function limitsOf(
  { 'message-ttl': ttl, 'max-length': length, overflow, 'delivery-limit': deliveries }: Config,
  rules: QueueRules,
) {
  const lower = (own: number | null, policy: number): number =>
    Math.min(own ?? Infinity, policy === 0 ? Infinity : policy);
  return {
    ttl: lower(rules.messageTtl, ttl),
    length: lower(rules.maxLength, length),
    overflow: rules.overflow ?? overflow,
    deliveries: lower(rules.deliveryLimit, deliveries),
  };
}

export function rulesOf({ definitions }: BrokerState, name: string): QueueRules {
  return definitions.queues.find((queue) => queue.name === name)!;
}

function withQueue(state: BrokerState, queue: Queue): BrokerState {
  return { ...state, queues: tableSet(state.queues, queue.name, queue) };
}

/** Says something on a channel. */
export function say(self: Process, state: BrokerState, key: string, said: Frame): BrokerState {
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  self.send(channel.peer, extended(said, { connection: channel.connection }), undefined, said.kind === 'Heartbeat');
  return channel.said ? state : { ...state, channels: tableSet(state.channels, key, { ...channel, said: true }) };
}

/** Whether a queue takes no more messages from outside. */
export function isFull(self: Process, state: BrokerState, name: string): boolean {
  const rules = rulesOf(state, name);
  const { length, overflow } = limitsOf(self.config, rules);
  return overflow !== 'drop-head' && isOver(tableGet(state.queues, name)!, rules, length - 1);
}

/** A full queue refuses a message; with `reject-publish-dlx` a classic queue dead-letters it as well. */
export function overflowed(self: Process, state: BrokerState, name: string, content: Content): BrokerState {
  const rules = rulesOf(state, name);
  if (limitsOf(self.config, rules).overflow === 'reject-publish-dlx' && !rules.quorum && rules.deadExchange !== null) {
    return bury(self, state, name, itemOf(self, state, name, content), 'maxlen');
  }
  return refused(self, state, name, content);
}

function refused(self: Process, state: BrokerState, name: string, { origin, number }: Content): BrokerState {
  self.note('broker.lose', { node: self.id, origin, number, group: name, form: 'refused' });
  return state;
}

/** Messages that were delivered and not acknowledged do not count. */
function isOver({ ready }: Queue, { maxBytes }: QueueRules, length: number): boolean {
  if (ready.size > length) return true;
  if (maxBytes === null) return false;
  return ready.chunks.reduce((sum, { values }) => values.reduce((more, { bytes }) => more + bytes, sum), 0) > maxBytes;
}

/** Whether all brokers have a copy of a queue, and its changes go through the log of Raft. */
export function isCopied(self: Process, state: BrokerState, name: string): boolean {
  return self.config.brokers.length > 1 && rulesOf(state, name).quorum;
}

function log(self: Process, entry: Logged): void {
  self.tell('raft', { kind: 'propose', data: entry, ref: entry.kind });
}

/** Puts a message into a queue: at once, or as soon as most copies have it. @param confirm who is told then */
export function store(
  self: Process,
  state: BrokerState,
  name: string,
  content: Content,
  confirm: Extract<Logged, { kind: 'enqueue' }>['confirm'] = null,
): BrokerState {
  if (!isCopied(self, state, name)) return enqueue(self, state, name, content);
  log(self, { kind: 'enqueue', queue: name, content, confirm });
  return state;
}

/** An entry of the log is committed. What its leader has taken out is gone there already. */
export function follow(self: Process, state: BrokerState, entry: Logged): BrokerState {
  const queue = tableGet(state.queues, entry.queue);
  if (!queue) return state;
  if (entry.kind === 'remove') return withQueue(state, forget(dropHead(queue, entry.place), entry.place));
  if (!state.leads) return withQueue(state, put(queue, itemOf(self, state, entry.queue, entry.content), 0));
  const after = enqueue(self, state, entry.queue, entry.content);
  return entry.confirm
    ? say(self, after, entry.confirm.channel, { kind: 'Ack', tag: entry.confirm.tag, multiple: false })
    : after;
}

/** An item leaves its queue, and all copies of that. */
function leave(self: Process, state: BrokerState, queue: Queue, place: string): BrokerState {
  if (isCopied(self, state, queue.name)) log(self, { kind: 'remove', queue: queue.name, place });
  return withQueue(state, forget(dropHead(queue, place), place));
}

function itemOf(self: Process, state: BrokerState, name: string, content: Content): Item {
  const { ttl } = limitsOf(self.config, rulesOf(state, name));
  const waits: Nanoseconds = Math.min(
    ttl,
    content.expiration === undefined ? Infinity : content.expiration * MILLISECOND,
  );
  return extended(content, {
    expiresAt: waits === Infinity ? null : self.now + waits,
    attempts: 0,
    redelivered: false,
  });
}

/** Puts a message into a queue, and passes on what can be passed on. */
function enqueue(self: Process, state: BrokerState, name: string, content: Content): BrokerState {
  const rules = rulesOf(state, name);
  const item = itemOf(self, state, name, content);
  const queue = put(tableGet(state.queues, name)!, item, rules.maxPriority);
  self.note('broker.store', {
    node: self.id,
    origin: item.origin,
    number: item.number,
    group: name,
    lasting: rules.durable && item.persistent,
    waiting: queue.ready.size,
  });
  return trim(self, deliver(self, withQueue(state, queue), name), name);
}

/** Drops from the head what is too much. */
export function trim(self: Process, state: BrokerState, name: string): BrokerState {
  const rules = rulesOf(state, name);
  const { length, overflow } = limitsOf(self.config, rules);
  let after = state;
  for (;;) {
    const queue = tableGet(after.queues, name)!;
    const head = headOf(queue);
    if (!head || overflow !== 'drop-head' || !isOver(queue, rules, length)) return after;
    after = bury(self, leave(self, after, queue, head.place), name, head.item, 'maxlen');
  }
}

function hasRoom({ prefetch, held }: Consumer, self: Process): boolean {
  return prefetch === 0 || held < prefetch || self.bug('prefetch-ignored');
}

/**
 * Sends the head to the next consumer that has room, as long as there is one. What has expired is dropped when it is
 * the head.
 */
export function deliver(self: Process, state: BrokerState, name: string): BrokerState {
  const { single } = rulesOf(state, name);
  let after = state;
  for (;;) {
    const queue = tableGet(after.queues, name)!;
    const head = headOf(queue);
    if (!head) return after;
    const at = queue.consumers.findIndex((consumer, place) => hasRoom(consumer, self) && (!single || place === 0));
    const consumer = queue.consumers[at];
    const left = (head.item.expiresAt ?? Infinity) - self.now;
    // With a TTL of 0 a message is delivered if a consumer can take it at once.
    if (left < 0 || (left === 0 && !consumer)) {
      after = bury(self, leave(self, after, queue, head.place), name, head.item, 'expired');
      continue;
    }
    if (!consumer) return after;
    const held = consumer.noAck ? 0 : consumer.held + 1;
    const consumers = single
      ? [{ ...consumer, held }, ...queue.consumers.slice(1)]
      : [...queue.consumers.toSpliced(at, 1), { ...consumer, held }];
    after = hand(self, withQueue(after, { ...queue, consumers }), name, head, consumer.channel, consumer.noAck);
  }
}

/** Sends the head of a queue over a channel. */
export function hand(
  self: Process,
  state: BrokerState,
  name: string,
  { place, item }: { readonly place: string; readonly item: Item },
  key: string,
  noAck: boolean,
  answer: Pick<Delivery, 'left'> = {},
): BrokerState {
  const queue = tableGet(state.queues, name)!;
  const channel = tableGet(state.channels, key)!;
  const tag = channel.delivered + 1;
  const { expiresAt: _when, attempts, redelivered, ...content } = item;
  const unacknowledged = noAck
    ? channel.unacknowledged
    : tableSet(channel.unacknowledged, tagKey(tag), { queue: name, place, at: self.monotonic });
  const next: Channel = { ...channel, delivered: tag, unacknowledged };
  const heard = { ...state, channels: tableSet(state.channels, key, next) };
  const after = noAck ? leave(self, heard, queue, place) : withQueue(heard, handOut(queue, place, item));
  if (noAck) {
    self.note('broker.settle', {
      node: self.id,
      origin: item.origin,
      number: item.number,
      group: name,
      waiting: queue.ready.size - 1,
    });
  }
  return say(self, after, key, {
    kind: 'Deliver',
    tag,
    queue: name,
    redelivered,
    attempt: attempts + 1,
    ...answer,
    ...content,
  });
}

/** Delivery tags as keys, in their order. */
export function tagKey(tag: number): string {
  return String(1_000_000_000_000 + tag);
}

/** A consumer of a channel has one message less. */
function relieved(queue: Queue, channel: string): Queue {
  const at = queue.consumers.findIndex((consumer) => consumer.channel === channel);
  const consumer = queue.consumers[at];
  return consumer
    ? { ...queue, consumers: queue.consumers.with(at, { ...consumer, held: Math.max(0, consumer.held - 1) }) }
    : queue;
}

/** A delivery was acknowledged. */
export function settle(self: Process, state: BrokerState, name: string, place: string, channel: string): BrokerState {
  const queue = tableGet(state.queues, name)!;
  const item = tableGet(queue.held, place);
  if (!item) return state;
  self.note('broker.settle', {
    node: self.id,
    origin: item.origin,
    number: item.number,
    group: name,
    waiting: queue.ready.size,
  });
  return leave(self, state, relieved(queue, channel), place);
}

/** A delivery was rejected. */
export function refuse(
  self: Process,
  state: BrokerState,
  name: string,
  place: string,
  channel: string,
  requeue: boolean,
): BrokerState {
  const queue = relieved(tableGet(state.queues, name)!, channel);
  const item = tableGet(queue.held, place);
  if (!item) return state;
  const { peer } = tableGet(state.channels, channel)!;
  return requeue
    ? requeued(self, withQueue(state, queue), name, place, peer)
    : bury(self, leave(self, state, queue, place), name, item, 'rejected', peer);
}

/**
 * A message waits again, in its old place, unless it has come back too often. In a full queue it is the head, and is
 * dropped first.
 */
export function requeued(self: Process, state: BrokerState, name: string, place: string, from: string): BrokerState {
  const queue = tableGet(state.queues, name)!;
  const item = tableGet(queue.held, place);
  if (!item) return state;
  const rules = rulesOf(state, name);
  if (rules.quorum && item.attempts > limitsOf(self.config, rules).deliveries) {
    return bury(self, leave(self, state, queue, place), name, item, 'delivery_limit', from);
  }
  self.note('broker.return', {
    node: self.id,
    origin: item.origin,
    number: item.number,
    group: name,
    from,
    attempt: item.attempts,
    priority: item.priority ?? 0,
  });
  if (self.bug('requeued-last')) {
    return withQueue(state, put(forget(queue, place), { ...item, redelivered: true }, rules.maxPriority));
  }
  return trim(self, withQueue(state, giveBack(queue, place)), name);
}

/**
 * A message leaves its queue without having been handled: for the dead-letter exchange, or for good.
 * @param from who had it and gave it up
 */
function bury(
  self: Process,
  state: BrokerState,
  name: string,
  item: Item,
  reason: Reason,
  from: string | null = null,
): BrokerState {
  const { deadExchange, deadKey } = rulesOf(state, name);
  const { expiresAt: _when, attempts, redelivered: _again, expiration: _wait, ...content } = item;
  const named = {
    node: self.id,
    origin: item.origin,
    number: item.number,
    group: name,
    ...(from !== null && { from }),
  };
  const dead: Content = {
    ...content,
    exchange: deadExchange ?? '',
    key: deadKey ?? item.key,
    deaths: withDeath(item, name, reason),
  };
  const queues =
    deadExchange === null
      ? []
      : (route(state.definitions, dead) ?? []).filter((queue) => !isCycle(queue, dead.deaths!));
  if (queues.length === 0) {
    self.note('broker.lose', {
      ...named,
      form: { rejected: 'rejected', expired: 'expired', maxlen: 'full', delivery_limit: 'rejected' }[reason],
    });
    return state;
  }
  self.note('rabbitmq.dead-letter', { ...named, to: queues.join(', '), attempts, form: reason });
  self.note('broker.settle', { ...named, waiting: tableGet(state.queues, name)!.ready.size, dead: true });
  // A quorum queue refuses by telling the publisher's channel, and a dead letter has none: it grows beyond its limit.
  return queues.reduce(
    (after, queue) =>
      isFull(self, after, queue) && !rulesOf(after, queue).quorum
        ? refused(self, after, queue, dead)
        : store(self, after, queue, dead),
    state,
  );
}

/** `x-death`: one entry for each queue and reason, the newest first. */
function withDeath({ deaths = [], exchange, key }: Item, queue: string, reason: Reason): readonly Death[] {
  const known = deaths.find((death) => death.queue === queue && death.reason === reason);
  return [
    { queue, reason, count: (known?.count ?? 0) + 1, exchange, key },
    ...deaths.filter((death) => death !== known),
  ];
}

/** A message that comes back to a queue without having been rejected on the way would go round for ever. */
function isCycle(queue: string, deaths: readonly Death[]): boolean {
  const at = deaths.findIndex((death) => death.queue === queue);
  return at >= 0 && deaths.slice(0, at + 1).every(({ reason }) => reason !== 'rejected');
}

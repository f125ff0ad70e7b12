/** A broker: what programs say on their channels, what its timers do, and what it writes to its disk. */
import type { Json } from '../../../core/util/json.ts';
import {
  emptyTable,
  tableFrom,
  tableGet,
  tableKeys,
  tableRemove,
  tableSet,
  tableValues,
} from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { LogNotification } from '../../shared/layers/replicated-log.ts';
import {
  beat,
  closeChannel,
  closeIfOverdue,
  endChannel,
  listen,
  release,
  turnAway,
  watchDeliveries,
  type Release,
} from './channels.ts';
import { askWhoLeads, hasCopies, isSpare, isTold, takeOver } from './quorum-queues.ts';
import { declaredQueue, definitionsOf, type QueueRules } from './definitions.ts';
import { handshake } from './handshake.ts';
import { startHeartbeats } from './connection.ts';
import { emptyQueue, headOf, recovered } from './queue.ts';
import {
  deliver,
  follow,
  hand,
  isCopied,
  isFull,
  overflowed,
  refuse,
  rulesOf,
  say,
  settle,
  store,
  tagKey,
  trim,
} from './queueing.ts';
import { route } from './routing.ts';
import type { BrokerState, Channel, Logged, Message, Process, Queue } from './state.ts';
import { deleteIfUnused, renew, UNUSED } from './queue-expiry.ts';

type Disk = { readonly queues: BrokerState['queues']; readonly rules: readonly QueueRules[] };

export function startBroker(self: Process, disk: Json | undefined): BrokerState {
  const file = definitionsOf(self.config.definitions);
  const { queues: kept, rules: known } =
    disk === undefined ? { queues: emptyTable<Queue>(), rules: [] } : (disk as Disk);
  const declared = known.filter(({ name, durable }) => durable && !file.queues.some((rules) => rules.name === name));
  const definitions = { ...file, queues: isSpare(self, { definitions: file }) ? [] : [...file.queues, ...declared] };
  const names = definitions.queues.map(({ name }) => name).sort();
  const queues = names.map((name) => {
    const queue = tableGet(kept, name);
    // Copies of quorum queues come back with the log.
    const isKept = definitions.queues.some(
      (rules) => rules.name === name && rules.durable && !(rules.quorum && self.config.brokers.length > 1),
    );
    return queue && isKept ? recovered(queue) : emptyQueue(name);
  });
  for (const argument of definitions.ignored) self.note('rabbitmq.ignored', { node: self.id, argument });
  if (disk !== undefined) {
    self.note('rabbitmq.recover', { node: self.id, messages: queues.reduce((sum, { ready }) => sum + ready.size, 0) });
  }
  self.tell('tcp', { kind: 'listen' });
  startHeartbeats(self);
  watchDeliveries(self);
  const state: BrokerState = {
    role: 'broker',
    definitions,
    queues: tableFrom(names, queues),
    channels: emptyTable(),
    unsynced: [],
    expiry: null,
    leads: false,
  };
  for (const name of names) renew(self, state, name);
  return watchHeads(self, state);
}

function keyOf(peer: NodeId, connection: number): string {
  return `${peer} ${connection}`;
}

export function receiveAtBroker(self: Process, state: BrokerState, from: NodeId, message: Message): BrokerState {
  const key = keyOf(from, message.connection);
  const fresh: Channel = {
    peer: from,
    connection: message.connection,
    published: 0,
    delivered: 0,
    unacknowledged: emptyTable(),
    said: false,
    heard: true,
    missed: 0,
  };
  const known = tableGet(state.channels, key);
  if (!known && message.kind !== 'Handshake') return state;
  const after = known?.heard
    ? state
    : { ...state, channels: tableSet(state.channels, key, known ? { ...known, heard: true, missed: 0 } : fresh) };
  return finishEvent(self, state, hear(self, after, key, message));
}

function hear(self: Process, state: BrokerState, key: string, message: Message): BrokerState {
  switch (message.kind) {
    case 'Handshake':
      if (isSpare(self, state)) return turnAway(self, state, key);
      if (message.step === 0 && !state.leads && hasCopies(self, state)) {
        askWhoLeads(self, key);
        return state;
      }
      return message.step + 1 < handshake.length
        ? say(self, state, key, { kind: 'Handshake', step: message.step + 1 })
        : state;
    case 'Declare':
      return declare(self, state, key, message);
    case 'Consume':
      return consume(self, state, key, message);
    case 'Get':
      return get(self, state, key, message.queue);
    case 'Publish':
      return publish(self, state, key, message);
    case 'Ack':
      return answer(self, state, key, message, (after, queue, place) => settle(self, after, queue, place, key));
    case 'Nack':
      return answer(self, state, key, message, (after, queue, place) =>
        refuse(self, after, queue, place, key, message.requeue),
      );
    default:
      return state;
  }
}

function noQueue(self: Process, state: BrokerState, key: string, name: string): BrokerState {
  return closeChannel(self, state, key, 404, `NOT_FOUND - no queue '${name}' in vhost '/'`);
}

/**
 * Makes a classic queue without arguments, unless there is one of that name: then it has to be as durable as is said.
 */
function declare(
  self: Process,
  state: BrokerState,
  key: string,
  { queue: name, durable, passive }: Extract<Message, { kind: 'Declare' }>,
): BrokerState {
  const known = tableGet(state.queues, name);
  if (!known && passive) return noQueue(self, state, key, name);
  if (known && !passive && rulesOf(state, name).durable !== durable) {
    return closeChannel(
      self,
      state,
      key,
      406,
      `PRECONDITION_FAILED - inequivalent arg 'durable' for queue '${name}' in vhost '/': received '${durable}' but current is '${!durable}'`,
    );
  }
  const queue = known ?? emptyQueue(name);
  const definitions = known
    ? state.definitions
    : {
        ...state.definitions,
        queues: [...state.definitions.queues, declaredQueue(self.config.definitions, name, durable)],
      };
  const after = { ...state, definitions, queues: tableSet(state.queues, name, queue) };
  renew(self, after, name);
  return say(self, after, key, {
    kind: 'DeclareOk',
    queue: name,
    messages: queue.ready.size,
    consumers: queue.consumers.length,
  });
}

function consume(
  self: Process,
  state: BrokerState,
  key: string,
  { queue: name, prefetch, noAck, exclusive }: Extract<Message, { kind: 'Consume' }>,
): BrokerState {
  const queue = tableGet(state.queues, name);
  if (!queue) return noQueue(self, state, key, name);
  if (queue.consumers.some((other) => exclusive ?? other.exclusive)) {
    return closeChannel(self, state, key, 403, `ACCESS_REFUSED - queue '${name}' in vhost '/' in exclusive use`);
  }
  const consumers = [...queue.consumers, { channel: key, prefetch, noAck, exclusive: exclusive ?? false, held: 0 }];
  return deliver(self, { ...state, queues: tableSet(state.queues, name, { ...queue, consumers }) }, name);
}

function get(self: Process, state: BrokerState, key: string, name: string): BrokerState {
  const queue = tableGet(state.queues, name);
  if (!queue) return noQueue(self, state, key, name);
  renew(self, state, name);
  const head = headOf(queue);
  return head
    ? hand(self, state, name, head, key, false, { left: queue.ready.size - 1 })
    : say(self, state, key, { kind: 'GetEmpty' });
}

function publish(
  self: Process,
  state: BrokerState,
  key: string,
  message: Extract<Message, { kind: 'Publish' }>,
): BrokerState {
  const { kind: _kind, connection: _connection, mandatory, confirms, ...content } = message;
  const queues = route(state.definitions, content);
  if (queues === null) {
    return closeChannel(self, state, key, 404, `NOT_FOUND - no exchange '${content.exchange}' in vhost '/'`);
  }
  const channel = tableGet(state.channels, key)!;
  const tag = channel.published + 1;
  let after: BrokerState = { ...state, channels: tableSet(state.channels, key, { ...channel, published: tag }) };
  const named = { node: self.id, origin: content.origin, number: content.number };
  if (queues.length === 0) {
    self.note('broker.lose', { ...named, group: content.key, form: 'unroutable' });
    if (mandatory) after = say(self, after, key, { kind: 'Return', ...content });
  }
  const refusing = queues.filter((queue) => isFull(self, after, queue));
  const copies = self.bug('copy-for-each-binding')
    ? state.definitions.bindings.flatMap(
        (binding) => route({ ...state.definitions, bindings: [binding] }, content) ?? [],
      )
    : queues;
  // What has copies is confirmed when most of them have it: the last one in the log tells so.
  const last = confirms && refusing.length === 0 ? copies.findLast((queue) => isCopied(self, state, queue)) : undefined;
  for (const queue of copies) {
    if (!refusing.includes(queue)) {
      after = store(self, after, queue, content, queue === last ? { channel: key, tag } : null);
    }
  }
  for (const queue of refusing) after = overflowed(self, after, queue, content);
  if (!confirms || last !== undefined) return after;
  if (refusing.length > 0) return say(self, after, key, { kind: 'Nack', tag, multiple: false, requeue: false });
  const waitsForDisk =
    content.persistent && queues.some((queue) => rulesOf(state, queue).durable) && !self.bug('confirmed-unsynced');
  return waitsForDisk
    ? { ...after, unsynced: [...after.unsynced, { channel: key, tag }] }
    : say(self, after, key, { kind: 'Ack', tag, multiple: false });
}

/**
 * What was delivered under a tag, or under all tags up to it, is settled. A tag that nobody knows closes the channel.
 */
function answer(
  self: Process,
  state: BrokerState,
  key: string,
  { tag, multiple }: { readonly tag: number; readonly multiple: boolean },
  settled: Release,
): BrokerState {
  const channel = tableGet(state.channels, key)!;
  const tags = multiple
    ? tableKeys(channel.unacknowledged).filter((each) => tag === 0 || each <= tagKey(tag))
    : [tagKey(tag)];
  const places = tags.flatMap((each) => tableGet(channel.unacknowledged, each) ?? []);
  if (places.length < tags.length || (places.length === 0 && tag !== 0)) {
    return closeChannel(self, state, key, 406, `PRECONDITION_FAILED - unknown delivery tag ${tag}`);
  }
  const unacknowledged = tags.reduce((left, each) => tableRemove(left, each), channel.unacknowledged);
  const without = { ...state, channels: tableSet(state.channels, key, { ...channel, unacknowledged }) };
  return release(self, without, places, settled);
}

/** What the Raft on the same node says. */
export function heardOfRaft(self: Process, state: BrokerState, told: LogNotification): BrokerState {
  switch (told.kind) {
    case 'apply':
      return isTold(told.data) ? finishEvent(self, state, follow(self, state, told.data as Logged)) : state;
    case 'readable':
      return say(self, state.leads ? state : takeOver(self, state), told.ref, { kind: 'Handshake', step: 1 });
    case 'refused':
      return turnAway(self, state, told.ref);
    case 'stepped-down':
      return tableKeys(state.channels).reduce<BrokerState>((after, key) => turnAway(self, after, key), {
        ...state,
        leads: false,
      });
    default:
      return state;
  }
}

/** A lower `max-length` holds at once. A new `message-ttl` holds for messages that come from now on. */
export function followPolicy(self: Process, state: BrokerState): BrokerState {
  const own = tableKeys(state.queues).filter((name) => state.leads || !isCopied(self, state, name));
  const trimmed = own.reduce((after, name) => trim(self, after, name), state);
  return finishEvent(self, state, trimmed);
}

export function connectionEnded(self: Process, state: BrokerState, peer: NodeId, connection: number): BrokerState {
  return finishEvent(self, state, endChannel(self, state, keyOf(peer, connection)));
}

export function expireAtBroker(self: Process, state: BrokerState, timer: string): BrokerState {
  if (timer.startsWith(UNUSED)) {
    return finishEvent(self, state, deleteIfUnused(self, state, timer.slice(UNUSED.length)));
  }
  switch (timer) {
    case 'expire': {
      const unarmed: BrokerState = { ...state, expiry: null };
      const delivered = tableKeys(state.queues).reduce((after, queue) => deliver(self, after, queue), unarmed);
      return finishEvent(self, state, delivered);
    }
    case 'sync':
      return confirmSynced(self, state);
    case 'overdue':
      watchDeliveries(self);
      return finishEvent(self, state, forEachChannel(self, state, closeIfOverdue));
    case 'beat':
      self.setTimer('beat', self.config.heartbeat / 2, true);
      return forEachChannel(self, state, beat);
    default:
      self.setTimer('look', self.config.heartbeat, true);
      return finishEvent(self, state, forEachChannel(self, state, listen));
  }
}

function forEachChannel(
  self: Process,
  state: BrokerState,
  step: (self: Process, state: BrokerState, key: string) => BrokerState,
): BrokerState {
  return tableKeys(state.channels).reduce((after, key) => step(self, after, key), state);
}

/** The disk has flushed: what was written before is safe, and its producers are told. */
function confirmSynced(self: Process, state: BrokerState): BrokerState {
  self.sync();
  const channels = [...new Set(state.unsynced.map(({ channel }) => channel))];
  return channels.reduce<BrokerState>(
    (after, key) => {
      const tags = state.unsynced.flatMap(({ channel, tag }) => (channel === key ? [tag] : []));
      return say(self, after, key, { kind: 'Ack', tag: tags.at(-1)!, multiple: tags.length > 1 });
    },
    { ...state, unsynced: [] },
  );
}

/** Ends an event that may have changed queues: sets the timer for the next expiry, and writes to disk. */
function finishEvent(self: Process, before: BrokerState, after: BrokerState): BrokerState {
  return written(self, before, watchHeads(self, after));
}

/** Writes what has changed, and has it flushed where somebody waits for that. */
function written(self: Process, before: BrokerState, after: BrokerState): BrokerState {
  if (after.queues !== before.queues) {
    self.persist({ queues: after.queues, rules: after.definitions.queues } satisfies Disk, false);
  }
  if (before.unsynced.length === 0 && after.unsynced.length > 0) self.setTimer('sync', self.config.fsync);
  return after;
}

/** Wakes up when the next head expires. */
function watchHeads(self: Process, state: BrokerState): BrokerState {
  let expiry: number | null = null;
  for (const queue of tableValues(state.queues)) {
    const at = headOf(queue)?.item.expiresAt ?? null;
    if (at !== null && (expiry === null || at < expiry)) expiry = at;
  }
  if (expiry === state.expiry) return state;
  if (expiry === null) self.clearTimer('expire');
  else self.setTimer('expire', Math.max(0, expiry - self.now));
  return { ...state, expiry };
}

/** A broker: what programs say on their channels, and what becomes of these when nobody is heard any more. */
import type { Json } from '../../../model/json.ts';
import { emptyTable, tableForEach, tableFrom, tableGet, tableKeys, tableRemove, tableSet, tableValues } from '../../../model/table.ts';
import type { NodeId } from '../../../model/topology.ts';
import type { Told } from '../../consensus/raft/state.ts';
import { askWhoLeads, hasCopies, isTold, takeOver } from './copies.ts';
import { definitionsOf } from './definitions.ts';
import { handshake } from './handshake.ts';
import { pulse } from './link.ts';
import { emptyQueue, headOf, recovered } from './queue.ts';
import { deliver, follow, hand, isCopied, isFull, overflowed, refuse, requeued, rulesOf, say, settle, store, tagKey } from './queueing.ts';
import { route } from './routing.ts';
import type { BrokerState, Channel, Logged, Message, Process, Queue } from './state.ts';
import { deleteIfUnused, renew, UNUSED } from './unused.ts';

type Disk = { readonly queues: BrokerState['queues'] };

export function startBroker(self: Process, disk: Json | undefined): BrokerState {
  const definitions = definitionsOf(self.config.definitions);
  const kept = disk === undefined ? emptyTable<Queue>() : (disk as Disk).queues;
  const names = definitions.queues.map(({ name }) => name).sort();
  const queues = names.map((name) => {
    const queue = tableGet(kept, name);
    // Copies of quorum queues come back with the log.
    const isKept = definitions.queues.some((rules) => rules.name === name && rules.durable && !(rules.quorum && self.config.brokers.length > 1));
    return queue && isKept ? recovered(queue) : emptyQueue(name);
  });
  for (const argument of definitions.ignored) self.note('rabbitmq.ignored', { node: self.id, argument });
  if (disk !== undefined) self.note('rabbitmq.recover', { node: self.id, messages: queues.reduce((sum, { ready }) => sum + ready.size, 0) });
  self.tell('tcp', { kind: 'listen' });
  pulse(self);
  const state: BrokerState = { role: 'broker', definitions, queues: tableFrom(names, queues), channels: emptyTable(), unsynced: [], expiry: null, leads: false };
  for (const name of names) renew(self, state, name);
  return watchHeads(self, state);
}

function keyOf(peer: NodeId, connection: number): string {
  return `${peer} ${connection}`;
}

export function receiveAtBroker(self: Process, state: BrokerState, from: NodeId, message: Message): BrokerState {
  const key = keyOf(from, message.connection);
  const fresh: Channel = { peer: from, connection: message.connection, published: 0, delivered: 0, unacknowledged: emptyTable(), said: false, heard: true, missed: 0 };
  const known = tableGet(state.channels, key);
  if (!known && message.kind !== 'Handshake') return state;
  const after = known?.heard ? state : { ...state, channels: tableSet(state.channels, key, known ? { ...known, heard: true, missed: 0 } : fresh) };
  return written(self, state, watchHeads(self, hear(self, after, key, message)));
}

function hear(self: Process, state: BrokerState, key: string, message: Message): BrokerState {
  switch (message.kind) {
    case 'Handshake':
      if (message.step === 0 && !state.leads && hasCopies(self, state)) {
        askWhoLeads(self, key);
        return state;
      }
      return message.step + 1 < handshake.length ? say(self, state, key, { kind: 'Handshake', step: message.step + 1 }) : state;
    case 'Consume': {
      const queue = tableGet(state.queues, message.queue);
      if (!queue) return closeChannel(self, state, key, 404, `NOT_FOUND - no queue '${message.queue}' in vhost '/'`);
      const consumers = [...queue.consumers, { channel: key, prefetch: message.prefetch, noAck: message.noAck, held: 0 }];
      return deliver(self, { ...state, queues: tableSet(state.queues, queue.name, { ...queue, consumers }) }, queue.name);
    }
    case 'Get': {
      const queue = tableGet(state.queues, message.queue);
      if (!queue) return closeChannel(self, state, key, 404, `NOT_FOUND - no queue '${message.queue}' in vhost '/'`);
      renew(self, state, queue.name);
      const head = headOf(queue);
      return head ? hand(self, state, queue.name, head, key, false, { left: queue.ready.size - 1 }) : say(self, state, key, { kind: 'GetEmpty' });
    }
    case 'Publish':
      return publish(self, state, key, message);
    case 'Ack':
      return answer(self, state, key, message, (after, queue, place) => settle(self, after, queue, place, key));
    case 'Nack':
      return answer(self, state, key, message, (after, queue, place) => refuse(self, after, queue, place, key, message.requeue));
    default:
      return state;
  }
}

function publish(self: Process, state: BrokerState, key: string, message: Extract<Message, { kind: 'Publish' }>): BrokerState {
  const { kind: _kind, connection: _connection, mandatory, confirms, ...content } = message;
  const queues = route(state.definitions, content);
  if (queues === null) return closeChannel(self, state, key, 404, `NOT_FOUND - no exchange '${content.exchange}' in vhost '/'`);
  const channel = tableGet(state.channels, key)!;
  const tag = channel.published + 1;
  let after: BrokerState = { ...state, channels: tableSet(state.channels, key, { ...channel, published: tag }) };
  const named = { node: self.id, origin: content.origin, number: content.number };
  if (queues.length === 0) {
    self.note('broker.lose', { ...named, group: content.key, form: 'unroutable' });
    if (mandatory) after = say(self, after, key, { kind: 'Return', ...content });
  }
  const refusing = queues.filter((queue) => isFull(self, after, queue));
  const copies = self.bug('copy-for-each-binding') ? state.definitions.bindings.flatMap((binding) => route({ ...state.definitions, bindings: [binding] }, content) ?? []) : queues;
  // What has copies is confirmed when most of them have it: the last one in the log tells so.
  const last = confirms && refusing.length === 0 ? copies.findLast((queue) => isCopied(self, state, queue)) : undefined;
  for (const queue of copies) if (!refusing.includes(queue)) after = store(self, after, queue, content, queue === last ? { channel: key, tag } : null);
  for (const queue of refusing) after = overflowed(self, after, queue, content);
  if (!confirms || last !== undefined) return after;
  if (refusing.length > 0) return say(self, after, key, { kind: 'Nack', tag, multiple: false, requeue: false });
  const waitsForDisk = content.persistent && queues.some((queue) => rulesOf(state, queue).durable) && !self.bug('confirmed-unsynced');
  return waitsForDisk ? { ...after, unsynced: [...after.unsynced, { channel: key, tag }] } : say(self, after, key, { kind: 'Ack', tag, multiple: false });
}

/** What was delivered under a tag, or under all tags up to it, is settled. A tag that nobody knows closes the channel. */
function answer(self: Process, state: BrokerState, key: string, { tag, multiple }: { readonly tag: number; readonly multiple: boolean }, settled: Release): BrokerState {
  const channel = tableGet(state.channels, key)!;
  const tags = multiple ? tableKeys(channel.unacknowledged).filter((each) => tag === 0 || each <= tagKey(tag)) : [tagKey(tag)];
  const places = tags.flatMap((each) => tableGet(channel.unacknowledged, each) ?? []);
  if (places.length < tags.length || (places.length === 0 && tag !== 0)) return closeChannel(self, state, key, 406, `PRECONDITION_FAILED - unknown delivery tag ${tag}`);
  const unacknowledged = tags.reduce((left, each) => tableRemove(left, each), channel.unacknowledged);
  const without = { ...state, channels: tableSet(state.channels, key, { ...channel, unacknowledged }) };
  return release(self, without, places, settled);
}

type Release = (state: BrokerState, queue: string, place: string) => BrokerState;

/** Ends deliveries whose queues still exist. Only then these deliver again, so that requeued messages keep their order. */
function release(self: Process, state: BrokerState, places: readonly { readonly queue: string; readonly place: string }[], each: Release): BrokerState {
  const left = places.filter(({ queue }) => tableGet(state.queues, queue));
  const after = left.reduce((before, { queue, place }) => each(before, queue, place), state);
  return [...new Set(left.map(({ queue }) => queue))].reduce((before, queue) => deliver(self, before, queue), after);
}

/** A mistake closes the whole channel; what it had not acknowledged waits again. */
function closeChannel(self: Process, state: BrokerState, key: string, code: number, text: string): BrokerState {
  self.note('rabbitmq.close', { node: self.id, from: tableGet(state.channels, key)!.peer, code, text });
  return endChannel(self, say(self, state, key, { kind: 'Close', code, text }), key);
}

/** Nobody is at the other end any more: what was not acknowledged goes back to its place, and others get it. */
function endChannel(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  const places = tableValues(channel.unacknowledged);
  if (places.length > 0) self.note('rabbitmq.gone', { node: self.id, from: channel.peer, messages: places.length });
  let after: BrokerState = { ...state, channels: tableRemove(state.channels, key), unsynced: state.unsynced.filter((each) => each.channel !== key) };
  tableForEach(state.queues, (_queue, name) => {
    const queue = tableGet(after.queues, name)!;
    const consumers = queue.consumers.filter((consumer) => consumer.channel !== key);
    if (consumers.length === queue.consumers.length) return;
    renew(self, after, name);
    after = { ...after, queues: tableSet(after.queues, name, { ...queue, consumers }) };
  });
  return release(self, after, places, (before, queue, place) => (self.bug('unacknowledged-forgotten') ? before : requeued(self, before, queue, place, channel.peer)));
}

/** A program is turned away: it comes again, to the next broker. */
function turnAway(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  self.tell('tcp', { kind: 'abort', peer: channel.peer, connection: channel.connection });
  return endChannel(self, state, key);
}

/** What the Raft on the same node says. */
export function heardOfRaft(self: Process, state: BrokerState, told: Told): BrokerState {
  switch (told.kind) {
    case 'apply':
      return isTold(told.data) ? written(self, state, watchHeads(self, follow(self, state, told.data as Logged))) : state;
    case 'readable':
      return say(self, state.leads ? state : takeOver(self, state), told.ref, { kind: 'Handshake', step: 1 });
    case 'refused':
      return turnAway(self, state, told.ref);
    case 'stepped-down':
      return tableKeys(state.channels).reduce<BrokerState>((after, key) => turnAway(self, after, key), { ...state, leads: false });
    default:
      return state;
  }
}

export function connectionEnded(self: Process, state: BrokerState, peer: NodeId, connection: number): BrokerState {
  return written(self, state, watchHeads(self, endChannel(self, state, keyOf(peer, connection))));
}

export function expireAtBroker(self: Process, state: BrokerState, timer: string): BrokerState {
  if (timer.startsWith(UNUSED)) return written(self, state, watchHeads(self, deleteIfUnused(self, state, timer.slice(UNUSED.length))));
  switch (timer) {
    case 'expire':
      return written(self, state, watchHeads(self, tableKeys(state.queues).reduce<BrokerState>((after, queue) => deliver(self, after, queue), { ...state, expiry: null })));
    case 'sync':
      return confirmSynced(self, state);
    case 'beat':
      self.setTimer('beat', self.config.heartbeat / 2, true);
      return tableKeys(state.channels).reduce((after, key) => beat(self, after, key), state);
    default:
      self.setTimer('look', self.config.heartbeat, true);
      return written(self, state, watchHeads(self, tableKeys(state.channels).reduce((after, key) => listen(self, after, key), state)));
  }
}

function beat(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key)!;
  const after = channel.said ? state : say(self, state, key, { kind: 'Heartbeat' });
  return { ...after, channels: tableSet(after.channels, key, { ...channel, said: false }) };
}

/** After two looks without a byte the other end counts as gone: two to three intervals after it was last heard. */
function listen(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key)!;
  const missed = channel.heard ? 0 : channel.missed + 1;
  if (missed < 2) return { ...state, channels: tableSet(state.channels, key, { ...channel, heard: false, missed }) };
  self.note('rabbitmq.silent', { node: self.id, from: channel.peer, heartbeat: self.config.heartbeat / 1e9 });
  self.tell('tcp', { kind: 'abort', peer: channel.peer, connection: channel.connection });
  return endChannel(self, state, key);
}

/** The disk has flushed: what was written before is safe, and its producers are told. */
function confirmSynced(self: Process, state: BrokerState): BrokerState {
  self.sync();
  const channels = [...new Set(state.unsynced.map(({ channel }) => channel))];
  return channels.reduce<BrokerState>((after, key) => {
    const tags = state.unsynced.flatMap(({ channel, tag }) => (channel === key ? [tag] : []));
    return say(self, after, key, { kind: 'Ack', tag: tags.at(-1)!, multiple: tags.length > 1 });
  }, { ...state, unsynced: [] });
}

/** Writes what has changed, and has it flushed where somebody waits for that. */
function written(self: Process, before: BrokerState, after: BrokerState): BrokerState {
  if (after.queues !== before.queues) self.persist({ queues: after.queues } satisfies Disk, false);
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

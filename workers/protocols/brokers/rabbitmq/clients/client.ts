/** A client's connection: opening it, detecting its failure, and reconnecting. */
import { emptyTable, tableRemove, tableSet, tableValues } from '../../../../core/util/table.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isObject } from '../../../../core/util/json.ts';
import { planPublish } from '../../workload.ts';
import { CONNECTIONS, handshake, OPEN_STEP, startHeartbeats } from '../handshake.ts';
import type { ClientDisk, ClientState, Link, Message, Process, Request } from '../state.ts';
import { tagKey } from '../tags.ts';
import { isOpen, say } from './connection.ts';
import { hasOldPrefetch, ownOf, receiveDelivery } from './consumer.ts';
import { confirmed, publish, sendWaiting } from './producer.ts';

const noLink: Link = { connection: 0, broker: '', step: null, isBlocked: false, said: false, heard: true, missed: 0 };

/** A program may be producer and consumer at once. */
export function startClient(self: Process, { number, produced }: ClientDisk = { number: 0, produced: 0 }): ClientState {
  const { producers, consumers } = self.config;
  const state: ClientState = {
    role: 'client',
    part: consumers.includes(self.id) ? 'consumer' : producers.includes(self.id) ? 'producer' : 'program',
    link: noLink,
    number,
    produced,
    published: 0,
    unconfirmed: emptyTable(),
    unsent: emptyTable(),
    line: [],
    begun: 0,
    handled: 0,
    prefetch: null,
    isStopping: false,
  };
  if (producers.includes(self.id)) planPublish(self, produced);
  return connect(self, state);
}

/** A graceful stop: the program takes no more work, and exits once its current work is finished. */
export function stopClient(self: Process, state: ClientState): ClientState {
  self.clearTimer('publish');
  const stopping = { ...state, isStopping: true };
  return state.prefetch === null || state.isStopping ? stopping : say(self, stopping, { kind: 'Cancel' });
}

/** The broker requeues the deliveries that were not begun. */
export function exitIfDone(self: Process, state: ClientState): ClientState {
  if (!state.isStopping || state.begun > 0 || state.unsent.size + state.unconfirmed.size > 0) return state;
  const closed = state.link.connection === 0 ? state : lostLink(self, state, true);
  self.exit();
  return closed;
}

/** @param onward 1: to the next broker of the list; 0: to the same one */
function connect(self: Process, state: ClientState, onward = 1): ClientState {
  const brokers = self.config.addresses.length > 0 ? self.config.addresses : self.config.brokers;
  const broker = brokers[Math.max(0, brokers.indexOf(state.link.broker) + onward) % brokers.length];
  if (broker === undefined) return state;
  const connection = 1 + self.random(CONNECTIONS);
  self.tell('tcp', { kind: 'open', peer: broker, connection });
  startHeartbeats(self);
  return shakeHands(self, { ...state, published: 0, link: { ...noLink, broker, connection, step: 0 } }, 0);
}

function shakeHands(self: Process, state: ClientState, step: number): ClientState {
  const { vhost } = self.config;
  return say(self, state, { kind: 'Handshake', step, ...(step === OPEN_STEP && vhost !== '' && { vhost }) });
}

export function receiveAtClient(self: Process, state: ClientState, message: Message): ClientState {
  if (message.connection !== state.link.connection) return state;
  const heard = state.link.heard ? state : { ...state, link: { ...state.link, heard: true, missed: 0 } };
  switch (message.kind) {
    case 'Handshake':
      return message.step + 1 < handshake.length
        ? shakeHands(self, heard, message.step + 1)
        : opened(self, { ...heard, link: { ...heard.link, step: null } });
    case 'Deliver':
      return receiveDelivery(self, heard, message);
    case 'Ack':
    case 'Nack':
      return confirmed(self, heard, message);
    case 'Return':
      self.note('rabbitmq.returned', { node: self.id, number: message.number, key: message.key });
      return heard;
    case 'Blocked':
    case 'Unblocked':
      return { ...heard, link: { ...heard.link, isBlocked: message.kind === 'Blocked' } };
    case 'Cancel':
      self.note('rabbitmq.cancelled', { node: self.id, from: heard.link.broker });
      return heard.part === 'consumer' ? lostLink(self, heard, true) : heard;
    case 'Close':
      // Drop the publication that caused the error: resending it would close the next channel too.
      return lostLink(
        self,
        { ...heard, unconfirmed: tableRemove(heard.unconfirmed, tagKey(message.refused ?? 0)) },
        true,
      );
    default:
      return heard;
  }
}

function opened(self: Process, state: ClientState): ClientState {
  if (state.part !== 'consumer' || state.isStopping) return sendWaiting(self, state);
  const { consume, prefetch, 'no-ack': noAck } = self.config;
  const queue = ownOf(self.config, self.id, consume);
  const subscribed = { ...state, prefetch: noAck ? 0 : prefetch };
  return sendWaiting(self, say(self, subscribed, { kind: 'Consume', queue, prefetch, noAck }));
}

/**
 * `basic.qos` holds only for later subscriptions. So a consumer with a new prefetch finishes its message, and then
 * connects again.
 */
export function followPrefetch(self: Process, state: ClientState): ClientState {
  if (state.begun > 0 || state.isStopping || !hasOldPrefetch(self, state)) return state;
  self.note('rabbitmq.resubscribe', { node: self.id, prefetch: self.config.prefetch });
  const closed = lostLink(self, state, true);
  self.clearTimer('connect');
  return connect(self, closed, 0);
}

/** The connection has ended. Its deliveries return to the broker, but work in progress continues. */
function lostLink(self: Process, state: ClientState, says: boolean): ClientState {
  if (says) self.tell('tcp', { kind: 'close', peer: state.link.broker, connection: state.link.connection });
  self.setTimer('connect', self.config.networkRecoveryInterval);
  let { unsent } = state;
  for (const publication of tableValues(state.unconfirmed)) {
    unsent = tableSet(unsent, tagKey(publication.content.number), { ...publication, again: true });
  }
  const { begun } = state;
  for (const { origin, number, queue } of state.line.slice(begun)) {
    const named = { node: self.id, origin, number, group: queue };
    if (self.config['no-ack']) self.note('broker.lose', { ...named, form: 'unacknowledged' });
    else self.note('broker.forget', named);
  }
  return {
    ...state,
    prefetch: null,
    unsent,
    unconfirmed: emptyTable(),
    line: state.line.slice(0, begun),
    link: { ...state.link, connection: 0 },
  };
}

export function endedAtClient(self: Process, state: ClientState, peer: NodeId, connection: number): ClientState {
  return peer === state.link.broker && connection === state.link.connection ? lostLink(self, state, false) : state;
}

/** Handles the timers `beat`, `look` and `connect`. */
export function pulseAtClient(self: Process, state: ClientState, timer: string): ClientState {
  if (timer === 'connect') return connect(self, state);
  const { link } = state;
  if (link.connection === 0) return state;
  const { heartbeat } = self.config;
  if (timer === 'beat') {
    self.setTimer('beat', heartbeat / 2, true);
    const after = link.said || !isOpen(state) ? state : say(self, state, { kind: 'Heartbeat' });
    return { ...after, link: { ...after.link, said: false } };
  }
  const missed = link.heard ? 0 : link.missed + 1;
  if (missed < 2) {
    self.setTimer('look', heartbeat, true);
    return { ...state, link: { ...link, heard: false, missed } };
  }
  self.note('rabbitmq.silent', { node: self.id, from: link.broker, heartbeat: heartbeat / 1e9 });
  self.tell('tcp', { kind: 'abort', peer: link.broker, connection: link.connection });
  return lostLink(self, state, false);
}

/** Executes a user's request at a client. */
export function askClient(self: Process, state: ClientState, request: Request): ClientState {
  if (request.kind === 'publish') return publishOnRequest(self, state, request);
  if (!isOpen(state)) {
    self.note('rabbitmq.unconnected', { node: self.id, request: request.kind });
    return state;
  }
  switch (request.kind) {
    case 'declare':
      return say(self, state, {
        kind: 'Declare',
        queue: request.queue,
        durable: request.durable ?? false,
        passive: request.passive ?? false,
      });
    case 'get':
      return say(self, state, { kind: 'Get', queue: request.queue });
    case 'consume':
      return say(self, state, {
        kind: 'Consume',
        queue: request.queue,
        prefetch: request.prefetch ?? 0,
        noAck: false,
        ...(request.exclusive && { exclusive: true }),
      });
    case 'ack':
      return say(self, without(state, request), { kind: 'Ack', tag: request.tag, multiple: request.multiple ?? false });
    case 'nack':
      return say(self, without(state, request), {
        kind: 'Nack',
        tag: request.tag,
        multiple: request.multiple ?? false,
        requeue: request.requeue ?? true,
      });
    case 'abort':
      self.tell('tcp', { kind: 'abort', peer: state.link.broker, connection: state.link.connection });
      return lostLink(self, state, false);
  }
}

function publishOnRequest(
  self: Process,
  state: ClientState,
  request: Extract<Request, { kind: 'publish' }>,
): ClientState {
  const { kind: _kind, exchange = '', mandatory = false, persistent = false, headers, ...rest } = request;
  return publish(self, state, { exchange, persistent, ...rest, ...(isObject(headers) && { headers }) }, { mandatory });
}

function without(
  state: ClientState,
  { tag, multiple = false }: { readonly tag: number; readonly multiple?: boolean },
): ClientState {
  return {
    ...state,
    line: state.line.filter((delivery) => (multiple ? tag > 0 && delivery.tag > tag : delivery.tag !== tag)),
  };
}

/** A client's connection: opening it, detecting its failure, and reconnecting. */
import { emptyTable, tableSet, tableValues } from '../../../../core/util/table.ts';
import { SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isObject } from '../../../../core/util/json.ts';
import { shuffled } from '../../../shared/variates.ts';
import { planPublish } from '../../workload.ts';
import { CONNECTION_ID_MAX, handshake, OPEN_STEP, startHeartbeats } from '../handshake.ts';
import type { ClientDisk, ClientState, Link, Message, Process, Request } from '../state.ts';
import { tagKey } from '../tags.ts';
import { isOpen, say } from './connection.ts';
import { hasOldPrefetch, ownOf, receiveDelivery } from './consumer.ts';
import { confirmed, dropRefused, dropUnlessKept, publish, sendWaiting } from './producer.ts';

/** `ConnectionFactory.DEFAULT_HANDSHAKE_TIMEOUT`. */
const HANDSHAKE_TIMEOUT = 10 * SECOND;

const noLink: Link = {
  connection: 0,
  broker: '',
  step: null,
  isBlocked: false,
  untried: [],
  isLost: false,
  said: false,
  heard: true,
  missed: 0,
};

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
  const closed = state.link.connection === 0 ? state : endLink(self, state, true);
  self.exit();
  return closed;
}

/** One attempt tries every address, and the Java client shuffles them (`RecoveryAwareAMQConnectionFactory`). */
function listAddresses(self: Process, { link }: ClientState): readonly NodeId[] {
  const { addresses, brokers } = self.config;
  if (addresses.length === 0) return shuffled(self, brokers);
  const next = addresses.indexOf(link.broker) + 1;
  return [...addresses.slice(next), ...addresses.slice(0, next)];
}

function connect(self: Process, state: ClientState, [broker, ...untried] = listAddresses(self, state)): ClientState {
  if (broker === undefined) return state;
  const connection = 1 + self.random(CONNECTION_ID_MAX);
  self.tell('tcp', { kind: 'open', peer: broker, connection });
  startHeartbeats(self);
  const link = { ...noLink, broker, connection, step: 0, untried, isLost: state.link.isLost };
  return shakeHands(self, { ...state, published: 0, link }, 0);
}

function shakeHands(self: Process, state: ClientState, step: number): ClientState {
  const { vhost } = self.config;
  self.setTimer('handshake', HANDSHAKE_TIMEOUT);
  return say(self, state, { kind: 'Handshake', step, ...(step === OPEN_STEP && vhost !== '' && { vhost }) });
}

export function receiveAtClient(self: Process, state: ClientState, message: Message): ClientState {
  if (message.connection !== state.link.connection) return state;
  const heard = state.link.heard ? state : { ...state, link: { ...state.link, heard: true, missed: 0 } };
  switch (message.kind) {
    case 'Handshake':
      return message.step + 1 < handshake.length
        ? shakeHands(self, heard, message.step + 1)
        : opened(self, { ...heard, link: { ...heard.link, step: null, untried: [], isLost: false } });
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
      return lostLink(self, dropRefused(self, heard, message.refused ?? 0), true);
    default:
      return heard;
  }
}

function opened(self: Process, state: ClientState): ClientState {
  self.clearTimer('handshake');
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
  return connect(self, endLink(self, state, true), [state.link.broker]);
}

/** The client tries its next address at once. After the last one, or after an open connection, it waits. */
function lostLink(self: Process, before: ClientState, says: boolean): ClientState {
  const state = endLink(self, before, says);
  if (state.link.untried.length > 0) return connect(self, state, state.link.untried);
  self.clearTimer('handshake');
  self.setTimer('connect', self.config.networkRecoveryInterval);
  return dropUnlessKept(self, { ...state, link: { ...state.link, isLost: true } });
}

function abortLink(self: Process, state: ClientState): ClientState {
  self.tell('tcp', { kind: 'abort', peer: state.link.broker, connection: state.link.connection });
  return lostLink(self, state, false);
}

/** The connection has ended. Its deliveries return to the broker, but work in progress continues. */
function endLink(self: Process, state: ClientState, says: boolean): ClientState {
  if (says) self.tell('tcp', { kind: 'close', peer: state.link.broker, connection: state.link.connection });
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

/** Handles the timers `beat`, `look`, `handshake` and `connect`. */
export function pulseAtClient(self: Process, state: ClientState, timer: string): ClientState {
  if (timer === 'connect') return connect(self, state);
  const { link } = state;
  if (link.connection === 0) return state;
  if (timer === 'handshake') {
    self.note('rabbitmq.no-handshake', { node: self.id, from: link.broker, timeout: HANDSHAKE_TIMEOUT / SECOND });
    return abortLink(self, state);
  }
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
  return abortLink(self, state);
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
      return abortLink(self, state);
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

/** A program and its connection: how it opens, how it is noticed to be dead, and how it comes again. */
import type { Json } from '../../../core/util/json.ts';
import { emptyTable, tableValues } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { hasOldPrefetch, receiveDelivery } from './consumer.ts';
import { handshake } from './handshake.ts';
import { isOpen, startHeartbeats, say } from './connection.ts';
import { planPublish } from '../workload.ts';
import { confirmed, sendWaiting } from './producer.ts';
import type { ClientState, Link, Message, Process, Request } from './state.ts';

const noLink: Link = { connection: 0, broker: '', step: null, said: false, heard: true, missed: 0 };

export function startClient(self: Process, disk: Json | undefined): ClientState {
  const { producers, consumers } = self.config;
  const part = producers.includes(self.id) ? 'producer' : consumers.includes(self.id) ? 'consumer' : 'program';
  const number = typeof disk === 'number' ? disk : 0;
  const state: ClientState = {
    role: 'client',
    part,
    link: noLink,
    number,
    published: 0,
    unconfirmed: emptyTable(),
    unsent: [],
    line: [],
    until: null,
    handled: 0,
    prefetch: null,
  };
  if (part === 'producer') planPublish(self, number);
  return connect(self, state);
}

/** Connection numbers are drawn below this bound, so that a number is unlikely to repeat after a restart. */
const CONNECTIONS = 1_000_000_000;

/** @param onward 1: to the next broker of the list; 0: to the same one */
function connect(self: Process, state: ClientState, onward = 1): ClientState {
  const { brokers } = self.config;
  const broker = brokers[(brokers.indexOf(state.link.broker) + onward) % brokers.length];
  if (broker === undefined) return state;
  const connection = 1 + self.random(CONNECTIONS);
  self.tell('tcp', { kind: 'open', peer: broker, connection });
  startHeartbeats(self);
  return say(
    self,
    { ...state, published: 0, link: { ...noLink, broker, connection, step: 0 } },
    { kind: 'Handshake', step: 0 },
  );
}

export function receiveAtClient(self: Process, state: ClientState, message: Message): ClientState {
  if (message.connection !== state.link.connection) return state;
  const heard = state.link.heard ? state : { ...state, link: { ...state.link, heard: true, missed: 0 } };
  switch (message.kind) {
    case 'Handshake':
      return message.step + 1 < handshake.length
        ? say(self, heard, { kind: 'Handshake', step: message.step + 1 })
        : opened(self, { ...heard, link: { ...heard.link, step: null } });
    case 'Deliver':
      return receiveDelivery(self, heard, message);
    case 'Ack':
    case 'Nack':
      return confirmed(self, heard, message);
    case 'Return':
      self.note('rabbitmq.returned', { node: self.id, number: message.number, key: message.key });
      return heard;
    case 'Close':
      return lostLink(self, heard, true);
    default:
      return heard;
  }
}

function opened(self: Process, state: ClientState): ClientState {
  if (state.part !== 'consumer') return sendWaiting(self, state);
  const { consumers, consume, prefetch } = self.config;
  const queue = consume[Math.min(consumers.indexOf(self.id), consume.length - 1)]!;
  return say(self, { ...state, prefetch }, { kind: 'Consume', queue, prefetch, noAck: self.config['no-ack'] });
}

/**
 * `basic.qos` holds only for later subscriptions. So a consumer with a new prefetch finishes its message, and then
 * connects again.
 */
export function followPrefetch(self: Process, state: ClientState): ClientState {
  if (state.until !== null || !hasOldPrefetch(self, state)) return state;
  self.note('rabbitmq.resubscribe', { node: self.id, prefetch: self.config.prefetch });
  const closed = lostLink(self, state, true);
  self.clearTimer('connect');
  return connect(self, closed, 0);
}

/**
 * The connection is no more. What was delivered over it belongs to the broker again; only what is being worked on goes
 * on.
 */
function lostLink(self: Process, state: ClientState, says: boolean): ClientState {
  if (says) self.tell('tcp', { kind: 'close', peer: state.link.broker, connection: state.link.connection });
  self.setTimer('connect', self.config.networkRecoveryInterval);
  const unsent = [
    ...tableValues(state.unconfirmed).map((publication) => ({ ...publication, again: true })),
    ...state.unsent,
  ];
  const begun = state.until === null ? 0 : 1;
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

/** `beat`, `look` and `connect`. */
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
  if (!isOpen(state)) return state;
  switch (request.kind) {
    case 'publish':
      return publishOnRequest(self, state, request);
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
  const { exchange = '', key, mandatory = false, persistent = false, priority, expiration, headers } = request;
  const number = state.number + 1;
  const content = {
    origin: self.id,
    number,
    bytes: self.config.messageBytes,
    exchange,
    key,
    persistent,
    ...(priority !== undefined && { priority }),
    ...(expiration !== undefined && { expiration }),
    ...(headers !== undefined && { headers: headers as { readonly [name: string]: Json } }),
  };
  self.note('broker.publish', {
    node: self.id,
    number,
    to: state.link.broker,
    bytes: content.bytes,
    sure: self.config.confirms,
  });
  return sendWaiting(self, {
    ...state,
    number,
    unsent: [...state.unsent, { content, mandatory, at: self.now, again: false }],
  });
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

/** A client's connection and session: connecting, reconnecting and keep-alive (MQTT 3.1 to 3.4, 3.12, 4.4). */
import { emptyTable, tableForEach } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import type { SocketCall } from '../../shared/layers/socket.ts';
import { subscriptionOf, topicFor } from './filters.ts';
import { identifierOf, ignore, noteDropped, nothingSent, publish, repeat, say } from './flow.ts';
import { planPublish } from '../workload.ts';
import { publishNext, sendWaiting, settle, wayOf } from './publishing.ts';
import { entryOf, filterOf } from './readers.ts';
import { finish, isSame, takeMessage, takeRelease } from './receiving.ts';
import type { ClientState, Config, Message, Process, Will } from './state.ts';

const CONNECTION_ID_MAX = 2_000_000_000;

/** A client's durable state: its message counters and, if its `store` is a disk, its session. */
export type Disk = Pick<ClientState, 'published' | 'made'> &
  Partial<Pick<ClientState, 'sending' | 'receiving' | 'waiting'>>;

export function startClient(self: Process, config: Config, disk: Disk | undefined): ClientState {
  const place = config.consumers.indexOf(self.id);
  const { connectFrom, subscriptionQos, disconnectAfter } = config;
  const filter = filterOf(self);
  const wanted = filter === null ? null : subscriptionOf(filter, subscriptionQos);
  if (place < 0 && disconnectAfter > 0) self.setTimer('leave', disconnectAfter);
  const state: ClientState = {
    role: place < 0 ? 'producer' : 'consumer',
    phase: 'away',
    connection: 0,
    published: 0,
    made: 0,
    sending: nothingSent,
    receiving: emptyTable(),
    waiting: emptyTable(),
    room: 65_535,
    line: [],
    sentAt: 0,
    clean: config.clean,
    ...disk,
    subscriptions: wanted ? [wanted] : [],
  };
  if (config.producers.includes(self.id)) planPublish(self, state.made);
  const delay = self.monotonic > 0 ? 0 : (entryOf(connectFrom, config, self.id) ?? 0);
  if (delay === 0) return connect(self, state);
  self.setTimer('connect', delay);
  return state;
}

/** Persists the client's durable state. */
export function remember(self: Process, before: ClientState, after: ClientState): ClientState {
  const { published, made, sending, receiving, waiting } = after;
  const hasPublished = published !== before.published;
  const hasSessionChanged = sending !== before.sending || receiving !== before.receiving || waiting !== before.waiting;
  if (self.config.store === 'disk') {
    if (hasPublished || hasSessionChanged) self.persist({ published, made, sending, receiving, waiting });
  } else if (hasPublished) self.persist({ published, made });
  return after;
}

function tellTcp(self: Process, kind: 'open' | 'close' | 'abort', connection: number): void {
  const call: SocketCall = { kind, peer: self.config.broker, connection };
  self.tell('tcp', call);
}

/** The client's last will, which the broker publishes when the connection is lost. */
function willOf({ id, config }: Process): Will | null {
  const { willTopic, willPayload, willQos, willRetain, willDelayInterval, producers } = config;
  if (willTopic === '' || !producers.includes(id)) return null;
  return {
    content: {
      topic: topicFor(willTopic, id),
      origin: id,
      number: 0,
      bytes: encodeUtf8(willPayload).length,
      text: willPayload,
    },
    qos: willQos,
    retain: willRetain,
    delay: config.protocolVersion === '5' ? willDelayInterval : 0,
  };
}

export function connect(self: Process, before: ClientState): ClientState {
  const state: ClientState = {
    ...before,
    phase: 'connecting',
    connection: 1 + self.random(CONNECTION_ID_MAX),
    sentAt: self.monotonic,
  };
  const { keepalive, connectTimeout, sessionExpiryInterval: expiry, receiveMaximum, broker } = self.config;
  self.clearTimer('connect');
  tellTcp(self, 'open', state.connection);
  say(self, wayOf(self, state), {
    kind: 'CONNECT',
    client: self.config.clientId || self.id,
    clean: state.clean,
    keepalive,
    expiry,
    receiveMaximum,
    will: willOf(self),
  });
  self.note('mqtt.connect', {
    node: self.id,
    broker,
    keepalive: keepalive / SECOND,
    form: state.clean ? 'clean' : null,
  });
  self.setTimer('patience', connectTimeout);
  return state;
}

/** Handles CONNACK, which says whether the broker has the session. */
function connected(
  self: Process,
  { untold = [], ...before }: ClientState,
  { present, receiveMaximum }: Extract<Message, { kind: 'CONNACK' }>,
): ClientState {
  const { sending, receiving, subscriptions } = before;
  const { keepalive } = self.config;
  const way = wayOf(self, before);
  self.clearTimer('patience');
  if (keepalive > 0) self.setTimer('ping', keepalive, true);
  self.note('mqtt.connected', {
    node: self.id,
    broker: way.peer,
    unfinished: sending.flight.size,
    form: present ? 'resumed' : null,
  });
  const state: ClientState = { ...before, phase: 'connected', room: receiveMaximum, sentAt: self.monotonic };
  if (present) {
    const resumed: ClientState = { ...state, sending: repeat(self, way, sending) };
    const subscribed = untold.reduce((after, { filter, qos }) => subscribe(self, after, filter, qos), resumed);
    return sendWaiting(self, way, subscribed);
  }
  // The broker has no session. Unconfirmed messages are published again, in the new session.
  tableForEach(receiving, (message) => {
    if (!state.line.some((task) => isSame(task, message))) noteDropped(self, message, 'ended');
  });
  let fresh = nothingSent;
  for (const { filter, group, qos } of subscriptions) {
    fresh = { ...fresh, last: fresh.last + 1 };
    say(self, way, {
      kind: 'SUBSCRIBE',
      id: identifierOf(fresh.last),
      filter: group === '' ? filter : `$share/${group}/${filter}`,
      qos,
    });
  }
  tableForEach(sending.flight, (sent) => {
    if (sent.phase === 'published') fresh = publish(self, way, fresh, sent);
  });
  return sendWaiting(self, way, {
    ...state,
    sending: fresh,
    receiving: receiving.size === 0 ? receiving : emptyTable(),
  });
}

/** The connection has ended or timed out, and the client schedules a reconnect. */
export function lose(self: Process, state: ClientState, form: 'refused' | 'silent' | null): ClientState {
  const { reconnectPeriod, broker } = self.config;
  self.note('mqtt.lost', { node: self.id, broker, again: reconnectPeriod / MILLISECOND, form });
  for (const timer of ['patience', 'ping', 'pong']) self.clearTimer(timer);
  self.setTimer('connect', reconnectPeriod);
  return { ...state, phase: 'away' };
}

/** CONNACK or PINGRESP has not come in time. */
function giveUp(self: Process, state: ClientState): ClientState {
  tellTcp(self, 'abort', state.connection);
  return lose(self, state, 'silent');
}

/** Sends PINGREQ after `keepalive` without any packet (MQTT-3.1.2-23). */
function ping(self: Process, state: ClientState): ClientState {
  const { keepalive } = self.config;
  const quiet = self.monotonic - state.sentAt;
  if (quiet < keepalive) {
    self.setTimer('ping', keepalive - quiet, true);
    return state;
  }
  say(self, wayOf(self, state), { kind: 'PINGREQ' }, true);
  self.setTimer('pong', Math.ceil(keepalive / 2), true);
  self.setTimer('ping', keepalive, true);
  return { ...state, sentAt: self.monotonic };
}

export function leave(self: Process, state: ClientState): ClientState {
  if (state.phase === 'connected') say(self, wayOf(self, state), { kind: 'DISCONNECT' });
  if (state.phase !== 'away') tellTcp(self, 'close', state.connection);
  for (const timer of ['patience', 'ping', 'pong', 'connect']) self.clearTimer(timer);
  self.note('mqtt.leave', { node: self.id, broker: self.config.broker });
  return { ...state, phase: 'away' };
}

/** Subscribes to a filter, or unsubscribes if no QoS is given. */
export function subscribe(self: Process, state: ClientState, filter: string, qos: number | null): ClientState {
  const wanted = subscriptionOf(filter, qos ?? 0);
  const others = state.subscriptions.filter((other) => other.filter !== wanted?.filter || other.group !== wanted.group);
  const after: ClientState = { ...state, subscriptions: wanted && qos !== null ? [...others, wanted] : others };
  if (state.phase !== 'connected') return { ...after, untold: [...(state.untold ?? []), { filter, qos }] };
  const last = state.sending.last + 1;
  const id = identifierOf(last);
  say(
    self,
    wayOf(self, state),
    qos === null ? { kind: 'UNSUBSCRIBE', id, filter } : { kind: 'SUBSCRIBE', id, filter, qos },
  );
  return { ...after, sending: { ...state.sending, last }, sentAt: self.monotonic };
}

/** With a new `subscriptionQos` a consumer subscribes again, which replaces its subscription (MQTT-3.8.4-3). */
export function followQuality(self: Process, state: ClientState): ClientState {
  const filter = filterOf(self);
  const wanted = filter === null ? null : subscriptionOf(filter, self.config.subscriptionQos);
  const known = state.subscriptions.find((other) => other.filter === wanted?.filter && other.group === wanted.group);
  return filter !== null && known && known.qos !== self.config.subscriptionQos
    ? subscribe(self, state, filter, self.config.subscriptionQos)
    : state;
}

export function expireAtClient(self: Process, state: ClientState, timer: string): ClientState {
  switch (timer) {
    case 'leave':
      return leave(self, state);
    case 'publish':
      return publishNext(self, state);
    case 'handled':
      return finish(self, state);
    case 'connect':
      return connect(self, state);
    case 'ping':
      return ping(self, state);
    default:
      return giveUp(self, state);
  }
}

export function receiveAtClient(self: Process, state: ClientState, message: Message): ClientState {
  if (message.connection !== state.connection || state.phase === 'away') {
    ignore(self, message);
    return state;
  }
  switch (message.kind) {
    case 'CONNACK':
      return connected(self, state, message);
    case 'PUBLISH':
      return takeMessage(self, state, message);
    case 'PUBREL':
      return takeRelease(self, state, message.id);
    case 'PUBACK':
    case 'PUBREC':
    case 'PUBCOMP':
      return settle(self, state, message);
    case 'PINGRESP':
      self.clearTimer('pong');
      return state;
    default:
      return state;
  }
}

/** The broker's sessions (MQTT 4.1): their state, their expiry, and their queued messages. */
import { emptyTable, tableForEach, tableGet, tableRemove, tableSet, tableValues } from '../../../core/util/table.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { SocketCall } from '../../shared/layers/socket.ts';
import { aboutOf, fill, isCounted, wayOf } from './copies.ts';
import { noteDropped, nothingSent, repeat, say } from './flow.ts';
import { route } from './routing.ts';
import type { BrokerState, Message, Process, Session } from './state.ts';

/** Why a connection ended: DISCONNECT, a network failure, a keep-alive timeout, a protocol error, or a takeover. */
export type Ending = 'left' | 'lost' | 'silent' | 'refused' | 'replaced';

/** How long a session outlives its connection; null: for ever. */
function expiryOf({ version, clean, expiry }: Extract<Message, { kind: 'CONNECT' }>): Nanoseconds | null {
  if (version === 5) return expiry;
  return clean ? 0 : null;
}

/** The limit of messages in flight to a client. The client's Receive Maximum replaces the broker's limit. */
function roomFor({ config }: Process, { version, receiveMaximum }: Extract<Message, { kind: 'CONNECT' }>): number {
  return version === 5 && receiveMaximum < 65_535 ? receiveMaximum : config.max_inflight_messages || 65_535;
}

function newSession(
  node: NodeId,
  { client, connection, version, clean, keepalive, will }: Extract<Message, { kind: 'CONNECT' }>,
): Session {
  return {
    client,
    node,
    connection,
    version,
    expiry: 0,
    endedAt: 0,
    clean,
    keepalive,
    heardAt: 0,
    room: 0,
    subscriptions: [],
    sending: nothingSent,
    queue: emptyTable(),
    queued: 0,
    receiving: emptyTable(),
    will,
  };
}

/**
 * Ends the connection that a client identifier still has, which makes its will due (MQTT 5, 3.1.4). mosquitto drops
 * the will if the session goes on, or if the will has a delay.
 */
function takeOver(self: Process, state: BrokerState, client: string, clean: boolean): BrokerState {
  const known = tableGet(state.sessions, client);
  if (!known) return state;
  const isDropped = self.config.mosquittoQuirks && ((!clean && known.expiry !== 0) || known.will?.delay !== 0);
  const after = isDropped ? { ...state, sessions: tableSet(state.sessions, client, { ...known, will: null }) } : state;
  return known.connection === null ? after : endConnection(self, after, client, 'replaced');
}

/** A client has a new connection. Its session goes on, or a new one begins (MQTT-3.1.2-4 to 3.1.2-6, 3.1.4-2). */
export function connect(
  self: Process,
  state: BrokerState,
  node: NodeId,
  message: Extract<Message, { kind: 'CONNECT' }>,
): BrokerState {
  const { client, connection, version, clean, keepalive, will } = message;
  const before = takeOver(self, state, client, clean);
  const old = tableGet(before.sessions, client);
  const present = old !== undefined && !clean;
  const fresh = present || !old ? before : endSession(self, before, client);
  for (const timer of ['will', 'expiry']) self.clearTimer(`${timer}:${client}`);
  const base = present ? old : newSession(node, message);
  const session: Session = {
    ...base,
    node,
    connection,
    version,
    expiry: expiryOf(message),
    clean,
    keepalive,
    heardAt: self.monotonic,
    room: roomFor(self, message),
    will,
  };
  const { sending, queue } = session;
  self.note('mqtt.session', {
    node: self.id,
    client: node,
    unfinished: sending.flight.size,
    waiting: queue.size,
    form: present ? 'resumed' : null,
  });
  say(self, wayOf(session), { kind: 'CONNACK', present, receiveMaximum: self.config.max_inflight_messages || 65_535 });
  const after = present ? fill(self, { ...session, sending: repeat(self, wayOf(session), sending) }) : session;
  return { ...fresh, sessions: tableSet(fresh.sessions, client, after) };
}

/** A connection has ended: the client's last will is due, and its session goes on without it, or ends as well. */
export function endConnection(self: Process, before: BrokerState, client: string, ending: Ending): BrokerState {
  const session = tableGet(before.sessions, client)!;
  const { node, connection, expiry, will, sending } = session;
  if (ending !== 'lost' && ending !== 'left' && connection !== null) {
    const call: SocketCall = { kind: ending === 'silent' ? 'abort' : 'close', peer: node, connection };
    self.tell('tcp', call);
  }
  self.note('mqtt.gone', { node: self.id, client: node, unfinished: sending.flight.size, form: ending });
  const state: BrokerState = {
    ...before,
    sessions: tableSet(before.sessions, client, { ...session, connection: null, endedAt: self.now }),
  };
  if (expiry === 0) return endSession(self, publishWill(self, state, client, ending), client);
  tableForEach(sending.flight, (sent) => {
    if (isCounted(sent)) self.note('broker.return', { ...aboutOf(self, sent), from: node, attempt: sent.attempts });
  });
  if (expiry !== null) self.setTimer(`expiry:${client}`, expiry);
  if (!will || will.delay === 0) return publishWill(self, state, client, ending);
  self.setTimer(`will:${client}`, will.delay);
  return state;
}

/** Publishes a client's last will, at most once (MQTT-3.1.2-8, 3.1.2-10). */
export function publishWill(self: Process, state: BrokerState, client: string, ending?: Ending): BrokerState {
  const session = tableGet(state.sessions, client);
  const will = session?.will;
  if (!will) return state;
  const { content } = will;
  const form = ending === 'silent' ? ending : null;
  self.note('mqtt.will', { node: self.id, client: session.node, topic: content.topic, text: content.text ?? '', form });
  return route(
    self,
    { ...state, sessions: tableSet(state.sessions, client, { ...session, will: null }) },
    { ...content, qos: will.qos, retain: will.retain },
  );
}

/** Ends a session, with its subscriptions and queued messages. A pending last will is published first. */
export function endSession(self: Process, before: BrokerState, client: string): BrokerState {
  const state = publishWill(self, before, client);
  const session = tableGet(state.sessions, client)!;
  const waiting = [...tableValues(session.sending.flight), ...tableValues(session.queue)].filter(isCounted);
  for (const copy of waiting) self.note('broker.lose', { ...aboutOf(self, copy), form: 'ended' });
  tableForEach(session.receiving, (message) => noteDropped(self, message, 'ended'));
  for (const timer of ['will', 'expiry']) self.clearTimer(`${timer}:${client}`);
  return withoutSession(state, client);
}

/** Also removes the client from all shared subscriptions. */
function withoutSession(state: BrokerState, client: string): BrokerState {
  let { turns } = state;
  tableForEach(state.turns, (turn, key) => {
    const left = turn.filter((one) => one !== client);
    if (left.length < turn.length) turns = left.length > 0 ? tableSet(turns, key, left) : tableRemove(turns, key);
  });
  return { ...state, sessions: tableRemove(state.sessions, client), turns };
}

/**
 * Closes the connections that were silent for more than 1.5 times their keep-alive (MQTT-3.1.2-24). Counts whole
 * seconds, as mosquitto does.
 */
export function sweep(self: Process, state: BrokerState): BrokerState {
  const seconds = (time: Nanoseconds): number => Math.floor(time / SECOND);
  const silent = tableValues(state.sessions).filter(
    ({ connection, keepalive, heardAt }) =>
      connection !== null && keepalive > 0 && seconds(self.monotonic) - seconds(heardAt) > seconds((keepalive * 3) / 2),
  );
  return silent.reduce((after, { client }) => endConnection(self, after, client, 'silent'), state);
}

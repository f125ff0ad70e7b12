/** The broker's handling of each client packet (MQTT 3). It follows mosquitto where the standard leaves a choice. */
import { joinNames } from '../../../core/util/names.ts';
import { emptyTable, tableGet, tableRemove, tableSet, tableValues } from '../../../core/util/table.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { ConnectionEnded, SocketCall } from '../../shared/layers/socket.ts';
import { aboutQueued, fill, isCounted, wayOf } from './copies.ts';
import { acknowledged, forget, ignore, keep, noteDropped, released, say } from './flow.ts';
import { isTopic, subscriptionOf } from './filters.ts';
import { planExpiries, planSave, save } from './persistence.ts';
import { retainedFor, route, withMember } from './routing.ts';
import { connect, endConnection, endSession, publishWill, sweep } from './sessions.ts';
import type { BrokerState, Message, Process, Publish, Session } from './state.ts';

/** The interval at which mosquitto 2.0 checks keep-alive timeouts: after more than 5 whole seconds. */
export const SWEEP = 6 * SECOND;

export function startBroker(self: Process, disk: BrokerState | undefined): BrokerState {
  const call: SocketCall = { kind: 'listen' };
  self.tell('tcp', call);
  self.setTimer('sweep', SWEEP, true);
  planSave(self);
  if (disk) planExpiries(self, disk);
  const state: BrokerState = disk ?? {
    role: 'broker',
    since: 0,
    sessions: emptyTable(),
    retained: emptyTable(),
    turns: emptyTable(),
  };
  return { ...state, since: self.monotonic };
}

/** The session of a connection. Most client ids equal their node's id. */
function sessionAt({ sessions }: BrokerState, node: NodeId, connection: number): Session | undefined {
  const own = tableGet(sessions, node);
  return own?.connection === connection
    ? own
    : tableValues(sessions).find((session) => session.node === node && session.connection === connection);
}

function withSession(state: BrokerState, session: Session): BrokerState {
  return { ...state, sessions: tableSet(state.sessions, session.client, session) };
}

export function receiveAtBroker(self: Process, state: BrokerState, from: NodeId, message: Message): BrokerState {
  if (message.kind === 'CONNECT') return connect(self, state, from, message);
  const known = sessionAt(state, from, message.connection);
  if (!known) {
    ignore(self, message);
    return state;
  }
  const session: Session = { ...known, heardAt: self.monotonic };
  switch (message.kind) {
    case 'PUBLISH':
      return published(self, state, session, message);
    case 'PUBREL': {
      const content = released(session.receiving, message.id);
      const after = withSession(state, { ...session, receiving: forget(self, session.receiving, message.id) });
      const routed = content ? route(self, after, content) : after;
      say(self, wayOf(session), { kind: 'PUBCOMP', id: message.id });
      return routed;
    }
    case 'PUBACK':
    case 'PUBREC':
    case 'PUBCOMP':
      return withSession(state, acknowledge(self, session, { kind: message.kind, id: message.id }));
    case 'SUBSCRIBE':
      return subscribe(self, state, session, message);
    case 'UNSUBSCRIBE':
      return unsubscribe(self, state, session, message);
    case 'PINGREQ':
      say(self, wayOf(session), { kind: 'PINGRESP' }, true);
      return withSession(state, session);
    case 'DISCONNECT':
      // A clean disconnect discards the last will (MQTT-3.14.4-3).
      return endConnection(
        self,
        withSession(state, self.bug('mqtt-will-after-leave') ? session : { ...session, will: null }),
        session.client,
        'left',
      );
    default:
      return state;
  }
}

function published(self: Process, state: BrokerState, session: Session, message: Publish): BrokerState {
  const { id, qos, topic } = message;
  if (!isTopic(topic)) {
    noteDropped(self, message, 'invalid');
    return refuse(self, state, session, topic);
  }
  if (qos === 2) {
    return withSession(state, { ...session, receiving: keep(self, wayOf(session), session.receiving, message) });
  }
  const after = route(self, withSession(state, session), message);
  if (qos === 1) say(self, wayOf(session), { kind: 'PUBACK', id });
  return after;
}

/** A finished delivery makes room for a queued message. */
function acknowledge(
  self: Process,
  session: Session,
  packet: { readonly kind: 'PUBACK' | 'PUBREC' | 'PUBCOMP'; readonly id: number },
): Session {
  const { sending, done } = acknowledged(self, wayOf(session), session.sending, packet);
  if (!done) return { ...session, sending };
  if (isCounted(done)) self.note('broker.settle', aboutQueued(self, session, done, session.queue.size));
  return fill(self, { ...session, sending });
}

/** A protocol violation closes the connection (MQTT-4.8.0-1). */
function refuse(self: Process, state: BrokerState, session: Session, text: string): BrokerState {
  self.note('mqtt.refuse', { node: self.id, client: session.node, text });
  return endConnection(self, withSession(state, session), session.client, 'refused');
}

function subscribe(
  self: Process,
  state: BrokerState,
  session: Session,
  { id, filter: text, qos }: Extract<Message, { kind: 'SUBSCRIBE' }>,
): BrokerState {
  const subscription = subscriptionOf(text, qos);
  if (!subscription) return refuse(self, state, session, text);
  const { filter, group } = subscription;
  const others = session.subscriptions.filter((other) => other.filter !== filter || other.group !== group);
  self.note('mqtt.subscribed', { node: self.id, client: session.node, filter: text, qos });
  say(self, wayOf(session), { kind: 'SUBACK', id, qos });
  const after = retainedFor(self, state, { ...session, subscriptions: [...others, subscription] }, subscription);
  return {
    ...withSession(state, after),
    turns:
      others.length < session.subscriptions.length
        ? state.turns
        : withMember(state.turns, session.client, subscription),
  };
}

function unsubscribe(
  self: Process,
  state: BrokerState,
  session: Session,
  { id, filter: text }: Extract<Message, { kind: 'UNSUBSCRIBE' }>,
): BrokerState {
  const gone = subscriptionOf(text, 0);
  const subscriptions = session.subscriptions.filter(
    ({ filter, group }) => filter !== gone?.filter || group !== gone.group,
  );
  say(self, wayOf(session), { kind: 'UNSUBACK', id });
  const key = joinNames([gone?.group ?? '', gone?.filter ?? '']);
  const turn = tableGet(state.turns, key)?.filter((client) => client !== session.client);
  let { turns } = state;
  if (turn !== undefined) turns = turn.length > 0 ? tableSet(turns, key, turn) : tableRemove(turns, key);
  return { ...withSession(state, { ...session, subscriptions, hasUnsubscribed: true }), turns };
}

/** Handles TCP's notification that a connection has ended. */
export function hear(self: Process, state: BrokerState, { peer, connection }: ConnectionEnded): BrokerState {
  const session = sessionAt(state, peer, connection);
  return session ? endConnection(self, state, session.client, 'lost') : state;
}

export function expireAtBroker(self: Process, state: BrokerState, timer: string): BrokerState {
  if (timer === 'sweep') {
    self.setTimer('sweep', SWEEP, true);
    return sweep(self, state);
  }
  if (timer === 'save') {
    planSave(self);
    save(self, state);
    return state;
  }
  const colon = timer.indexOf(':');
  const client = timer.slice(colon + 1);
  if (timer.startsWith('will')) return publishWill(self, state, client);
  self.note('mqtt.expired', { node: self.id, client: tableGet(state.sessions, client)!.node });
  return endSession(self, state, client);
}

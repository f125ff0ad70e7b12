/**
 * QUIC (RFC 9000 and 9002): a connection over UDP whose streams do not wait for each other. Its keys are agreed on in
 * the same round trip.
 *
 * Reading order: `state.ts`, this file, `sending.ts`, `receiving.ts`.
 */
import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { Protocol } from '../../../core/model/protocol.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { UDP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { take, tell } from './receiving.ts';
import { acknowledge, findLost, probe, pump, wait } from './sending.ts';
import { FRAME_MAX, sizeOf } from './size.ts';
import type { Config, Connection, Frame, Packet, Process, State, Timer } from './state.ts';

/** The range of connection ids. */
const IDS = 0x8000_0000;

function fresh(self: Process, id: number, peer: NodeId, asked: boolean): Connection {
  return {
    id,
    peer,
    asked,
    open: !asked,
    initials: asked ? [self.monotonic] : [],
    queue: [],
    flight: [],
    next: 0,
    largest: -1,
    written: [],
    window: self.config.initialWindow * FRAME_MAX,
    threshold: null,
    until: -1,
    shrinks: null,
    smoothed: null,
    variation: 0,
    tries: 0,
    streams: [],
    seen: [],
    owed: 0,
  };
}

function withConnection(state: State, connection: Connection): State {
  const at = state.connections.findIndex(({ id }) => id === connection.id);
  return { connections: at < 0 ? [...state.connections, connection] : state.connections.with(at, connection) };
}

/** A connection has ended: its queued data is lost, and its users are notified. */
function lose(self: Process, state: State, { id, peer, queue, flight }: Connection): State {
  const notice: ConnectionEnded = { kind: 'ended', closed: false, peer, connection: 0 };
  for (const follower of self.followers) self.tell(follower, notice);
  for (const { parcel } of [...flight.map(({ frame }) => frame), ...queue]) if (parcel) self.abandon(parcel);
  for (const timer of ['probe', 'acknowledge', 'late'] as const) self.clearTimer(`${timer}:${id}`);
  return { connections: state.connections.filter((other) => other.id !== id) };
}

/** Splits a message into frames that each fit into a datagram. */
function write(connection: Connection, parcel: CarriedMessage): Connection {
  const { stream = 0 } = parcel;
  const from = connection.written.find((each) => each.stream === stream)?.bytes ?? 0;
  const to = from + Math.max(1, parcel.bytes);
  const frames: Frame[] = [];
  for (let at = from; at < to; at += FRAME_MAX) {
    frames.push({ stream, from: at, to: Math.min(to, at + FRAME_MAX), ...(at + FRAME_MAX >= to && { parcel }) });
  }
  return {
    ...connection,
    queue: [...connection.queue, ...frames],
    written: [...connection.written.filter((each) => each.stream !== stream), { stream, bytes: to }],
  };
}

function say(self: Process, state: State, parcel: CarriedMessage): State {
  const known = state.connections.find(({ peer }) => peer === parcel.to);
  if (known) return withConnection(state, pump(self, write(known, parcel)));
  const connection = fresh(self, self.random(IDS), parcel.to, true);
  self.note('quic.connect', { node: self.id, peer: parcel.to });
  self.send(parcel.to, { id: connection.id, kind: 'Initial' });
  wait(self, connection);
  return withConnection(state, write(connection, parcel));
}

/** Accepts a connection. A peer that already has one must have lost it. */
function accept(self: Process, before: State, peer: NodeId, id: number, number = 0): State {
  const known = before.connections.find((connection) => connection.id === id);
  const old = before.connections.find(
    (connection) => connection.peer === peer && !connection.asked && connection.id !== id,
  );
  const state = old ? lose(self, before, old) : before;
  if (!known) self.note('quic.accept', { node: self.id, peer });
  self.send(peer, { id, kind: 'Handshake', ...(number > 0 && { number }) });
  return known ? state : withConnection(state, fresh(self, id, peer, false));
}

/** The first round trip counts from the Initial that is acknowledged (RFC 9002, section 5.1). */
function opened(self: Process, connection: Connection, number = 0): Connection {
  const sentAt = connection.initials[number];
  if (connection.open || sentAt === undefined) return connection;
  const took = self.monotonic - sentAt;
  self.note('quic.open', { node: self.id, peer: connection.peer, roundTrip: millisecondsOf(took) });
  const open: Connection = { ...connection, open: true, tries: 0, smoothed: took, variation: Math.floor(took / 2) };
  wait(self, open);
  return pump(self, open);
}

/** Connections over UDP whose streams do not wait for each other. */
export const quic: Protocol<Config, State, Packet, Timer, never> = {
  name: 'quic',
  behaviour: 2,
  header: UDP_HEADERS,
  size: sizeOf,
  carriedProtocols: ({ carries }) => carries,
  hasStreams: true,
  start: () => ({ connections: [] }),
  told: (self, state, layer, data) => (layer === 'config' ? state : say(self, state, data as CarriedMessage)),
  receive(self, state, from, packet) {
    const { id, kind } = packet;
    if (kind === 'Initial') return accept(self, state, from, id, packet.number);
    const connection = state.connections.find((each) => each.id === id);
    if (!connection) {
      if (kind !== 'Reset') self.send(from, { id, kind: 'Reset' });
      return state;
    }
    switch (kind) {
      case 'Reset':
        self.note('quic.reset', { node: self.id, peer: from });
        return lose(self, state, connection);
      case 'Handshake':
        return withConnection(state, opened(self, connection, packet.number));
      case 'Stream':
        return withConnection(state, take(self, connection, packet.number, packet.frame));
      case 'ACK':
        return withConnection(state, acknowledge(self, connection, packet.ranges));
    }
  },
  expire(self, state, timer) {
    const colon = timer.indexOf(':');
    const connection = state.connections.find(({ id }) => id === Number(timer.slice(colon + 1)));
    if (!connection) return state;
    if (timer.startsWith('acknowledge')) return withConnection(state, tell(self, connection));
    if (timer.startsWith('late')) return withConnection(state, pump(self, findLost(self, connection)));
    const after = probe(self, connection);
    return after ? withConnection(state, after) : lose(self, state, connection);
  },
};

/**
 * MQTT 3.1.1 and 5: clients publish to topics and subscribe with filters, and one broker routes the messages. The
 * quality of service decides whether a message arrives at most, at least or exactly once; sessions outlive connections.
 *
 * Reading order:
 * 1. `state.ts`: packets, sessions and state.
 * 2. `flow.ts`: the exchanges of QoS 1 and 2, which both sides use.
 * 3. `client.ts`, `publishing.ts`, `receiving.ts`: a client's connection and its two roles.
 * 4. `broker.ts`, `sessions.ts`, `persistence.ts`: the broker's packet handling, its sessions, and their storage.
 * 5. `filters.ts`, `routing.ts`, `copies.ts`: who gets a message, and its delivery to each subscriber.
 * 6. `stopping.ts`: the graceful stop of both sides.
 */
import { reportNumber } from '../publish-results.ts';
import { isObject } from '../../../core/util/json.ts';
import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { Protocol } from '../../../core/model/protocol.ts';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import type { BrokerCall } from '../../shared/layers/application.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { expireAtBroker, hear, receiveAtBroker, startBroker, SWEEP } from './broker.ts';
import {
  connect,
  expireAtClient,
  followQuality,
  leave,
  lose,
  receiveAtClient,
  remember,
  startClient,
  subscribe,
  type Disk,
} from './client.ts';
import { publishAt, publishCarried } from './publishing.ts';
import { finish } from './receiving.ts';
import { sizeOf } from './size.ts';
import { goOnStopping, stopBroker, stopClient } from './stopping.ts';
import type { BrokerState, ClientState, Config, Message, Process, Request, State } from './state.ts';

/** Runs at the end of each event at a client. */
function conclude(self: Process, before: ClientState, after: ClientState): ClientState {
  return goOnStopping(self, remember(self, before, after));
}

function requested(self: Process, state: ClientState, request: Request): ClientState {
  switch (request.kind) {
    case 'publish': {
      const { topic, text, qos = self.config.qos, retain = self.config.retain } = request;
      return publishAt(self, state, topic, { qos, retain }, encodeUtf8(text).length, { text });
    }
    case 'subscribe':
      return subscribe(self, state, request.filter, request.qos ?? self.config.subscriptionQos);
    case 'unsubscribe':
      return subscribe(self, state, request.filter, null);
    case 'disconnect':
      return leave(self, state);
    case 'connect':
      return state.phase === 'away' ? connect(self, { ...state, clean: request.clean ?? state.clean }) : state;
  }
}

function toldByApplication(self: Process, state: ClientState, call: BrokerCall): ClientState {
  reportNumber(self, call, state.published + 1);
  if (call.kind === 'drain') return stopClient(self, state);
  const { config } = self;
  const after =
    call.kind === 'publish' ? publishAt(self, state, call.to, config, config.messageBytes) : finish(self, state);
  return conclude(self, state, after);
}

/** Clients that publish and subscribe, and a broker, over simulated TCP. */
export const mqtt: Protocol<Config, State, Message, string, Request> = {
  name: 'mqtt',
  behaviour: 3,
  header: TCP_HEADERS,
  // The time until the broker detects a keep-alive timeout.
  settling: ({ keepalive }) => (keepalive === 0 ? 0 : Math.ceil((keepalive * 3) / 2) + 2 * SWEEP),
  size: sizeOf,
  connection: ({ connection }) => connection,
  carriedProtocols: ({ carries }) => carries,
  start: (self, config, disk) =>
    self.id === config.broker
      ? startBroker(self, disk as BrokerState | undefined)
      : startClient(self, config, disk as Disk | undefined),
  receive: (self, state, from, message) =>
    state.role === 'broker'
      ? receiveAtBroker(self, state, from, message)
      : conclude(self, state, receiveAtClient(self, state, message)),
  expire: (self, state, timer) =>
    state.role === 'broker'
      ? expireAtBroker(self, state, timer)
      : conclude(self, state, expireAtClient(self, state, timer)),
  request: (self, state, request) =>
    state.role === 'broker' ? state : conclude(self, state, requested(self, state, request)),
  told(self, state, layer, data) {
    if (self.config.carries.includes(layer) && state.role !== 'broker') {
      return conclude(self, state, publishCarried(self, state, data as CarriedMessage));
    }
    if (layer === self.config.application && state.role !== 'broker') {
      return toldByApplication(self, state, data as BrokerCall);
    }
    if (layer === 'config' && state.role !== 'broker') return conclude(self, state, followQuality(self, state));
    if (layer !== 'tcp') return state;
    const notice = data as ConnectionEnded;
    if (state.role === 'broker') return hear(self, state, notice);
    return notice.connection === state.connection && state.phase !== 'away'
      ? goOnStopping(self, lose(self, state, state.phase === 'connecting' && !notice.closed ? 'refused' : null))
      : state;
  },
  afterDiskLoss: (disk) =>
    isObject(disk) && 'made' in disk ? { published: disk['published']!, made: disk['made']! } : undefined,
  stop: (self, state) => (state.role === 'broker' ? stopBroker(self, state) : stopClient(self, state)),
};

/**
 * RabbitMQ (AMQP 0-9-1): producers publish to exchanges, exchanges route to queues, and queues deliver to consumers,
 * which acknowledge each message.
 *
 * Reading order:
 * 1. `state.ts`, `definitions.ts`: frames and state; exchanges, queues and bindings.
 * 2. `client.ts`, `producer.ts`, `consumer.ts`: the programs.
 * 3. `broker.ts`, `routing.ts`: the broker's handlers, and where a message goes.
 * 4. `queue.ts`, `queueing.ts`: storing, delivering, expiring and dead-lettering.
 * 5. `handshake.ts`, `channels.ts`: how connections begin and end.
 * 6. The extensions, in any order: `policies.ts`, `queue-expiry.ts`, `quorum-queues.ts`.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import type { LogNotification } from '../../shared/layers/replicated-log.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { connectionEnded, expireAtBroker, followPolicy, heardOfRaft, receiveAtBroker, startBroker } from './broker.ts';
import { askClient, endedAtClient, followPrefetch, pulseAtClient, receiveAtClient, startClient } from './client.ts';
import { finishWork } from './consumer.ts';
import { publishNext } from './producer.ts';
import { sizeOf } from './size.ts';
import type { Config, Message, Request, State, Timer } from './state.ts';

/** Producers, brokers and consumers, over simulated TCP. */
export const rabbitmq: Protocol<Config, State, Message, Timer, Request> = {
  name: 'rabbitmq',
  behaviour: 3,
  header: TCP_HEADERS,
  settling: () => 0,
  size: sizeOf,
  connection: ({ connection }) => connection,
  start: (self, { brokers }, disk) => (brokers.includes(self.id) ? startBroker(self, disk) : startClient(self, disk)),
  receive: (self, state, from, message) =>
    state.role === 'broker' ? receiveAtBroker(self, state, from, message) : receiveAtClient(self, state, message),
  expire(self, state, timer) {
    if (state.role === 'broker') return expireAtBroker(self, state, timer);
    if (timer === 'publish') return publishNext(self, state);
    return timer === 'handled' ? followPrefetch(self, finishWork(self, state)) : pulseAtClient(self, state, timer);
  },
  request: (self, state, request) => (state.role === 'client' ? askClient(self, state, request) : state),
  told(self, state, layer, data) {
    if (layer === 'raft' && state.role === 'broker') return heardOfRaft(self, state, data as LogNotification);
    if (layer === 'config') return state.role === 'client' ? followPrefetch(self, state) : followPolicy(self, state);
    if (layer !== 'tcp') return state;
    const { peer, connection } = data as ConnectionEnded;
    return state.role === 'broker'
      ? connectionEnded(self, state, peer, connection)
      : endedAtClient(self, state, peer, connection);
  },
};

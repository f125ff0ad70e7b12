/**
 * A system of services: clients, balancers, services, caches and databases that call one another over HTTP, and use
 * the clients of brokers and stores on their own nodes. The balancer is that of `balance`.
 *
 * Reading order:
 * 1. `settings.ts`, `state.ts`.
 * 2. `instance.ts`: the handlers; `clients.ts`: where requests come from.
 * 3. `jobs.ts`, `steps.ts`, `answer.ts`: a request's way through an instance; `cache.ts`, `health.ts`, `messages.ts`, `load/`.
 *    `saga.ts` undoes its steps; `announcements.ts` and `outbox.ts` tie its messages to its writes.
 * 4. `calls.ts`, `routing.ts`, `connecting.ts`, `breaker.ts`, `pools.ts`: its calls to other parts.
 * 5. `control-plane.ts`: autoscaling, and who is called; `supervisor.ts`, `rollout.ts`: restarts and rolling updates.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Consumed, PublishReport, StoreResult } from '../../shared/layers/application.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { FRAME_CHECK, TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import {
  disconnectBalancer,
  expireAtBalancer,
  type BalancerState,
  type Timer as BalancerTimer,
} from '../../balancing/balancer.ts';
import { receiveAtBalancerPart, reconfigureBalancerPart, startBalancerPart } from './balancer.ts';
import { sizeOf } from './bytes.ts';
import { makeRequest } from './serving/clients.ts';
import {
  expireAtInstance,
  handled,
  receiveAtInstance,
  reconfigureInstance,
  startInstance,
  stopInstance,
  toldAtInstance,
} from './serving/instance.ts';
import { OUTBOX_SETTLING } from './serving/outbox.ts';
import type { Config, Disk, Message, Process, Request, State, Timer } from './state.ts';
import { mayLeave } from './roster.ts';

function toldAtBalancer(self: Process, state: BalancerState, layer: string, data: Json): BalancerState {
  if (layer === 'config') return reconfigureBalancerPart(self, state);
  return disconnectBalancer(self, state, (data as ConnectionEnded).peer);
}

export const service: Protocol<Config, State, Message, Timer, Request> = {
  name: 'service',
  behaviour: 8,
  header: TCP_HEADERS - FRAME_CHECK,
  size: sizeOf,
  followsConnections: true,
  takesResets: true,
  settling: ({ outbox }) => (outbox ? OUTBOX_SETTLING : 0),
  start: (self, config, disk) =>
    config.balancers.includes(self.id)
      ? startBalancerPart(self)
      : startInstance(self, config, disk as Disk | undefined),
  gracePeriod: ({ gracePeriod }) => gracePeriod,
  mayLeave,
  afterDiskLoss: (disk) => disk,
  receive(self, state, from, message) {
    if (message.kind === 'Reset') self.note('connection.reset', { node: self.id, peer: from });
    if (state.role === 'balancer') return receiveAtBalancerPart(self, state, from, message);
    return handled(self, state, (instance) => receiveAtInstance(self, instance, from, message));
  },
  expire: (self, state, timer) =>
    state.role === 'balancer'
      ? expireAtBalancer(self, state, timer as BalancerTimer)
      : handled(self, state, (instance) => expireAtInstance(self, instance, timer)),
  request: (self, state) =>
    state.role === 'clients' ? handled(self, state, (instance) => makeRequest(self, instance)) : state,
  told(self, state, layer, data) {
    if (state.role === 'balancer') return toldAtBalancer(self, state, layer, data);
    if (layer === 'config') return handled(self, state, (instance) => reconfigureInstance(self, instance));
    const notice = data as ConnectionEnded | Consumed | PublishReport | StoreResult;
    return handled(self, state, (instance) => toldAtInstance(self, instance, layer, notice));
  },
  stop(self, state) {
    if (state.role !== 'balancer') return handled(self, state, (instance) => stopInstance(self, instance));
    self.exit();
    return state;
  },
};

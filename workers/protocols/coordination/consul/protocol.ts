import type { Protocol } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { consulService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcLengths } from '../../../wire/codecs/services/grpc-messages.ts';
import type { LogNotification } from '../../shared/layers/replicated-log.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import type { Standing } from '../gossip/state.ts';
import { expireAtAgent, hearOfMember, receiveAtAgent, startAgent, stopAgent } from './agent.ts';
import { changeProgram } from './health.ts';
import { receiveAtServer, reconcile, startServer, toldByGossip, toldByRaft, watchSessions } from './server.ts';
import type { Config, Message, Request, State, Timer } from './state.ts';
import { answerWatch, dismissWatchers } from './watches.ts';

/** A registry of services after Consul: servers above Raft and gossip, an agent on every other machine. */
export const consul: Protocol<Config, State, Message, Timer, Request> = {
  name: 'consul',
  behaviour: 3,
  header: TCP_HEADERS,
  size: grpcLengths(consulService),
  start: (self, { servers }) => (servers.includes(self.id) ? startServer(self) : startAgent(self)),
  receive: (self, state, from, message) =>
    state.role === 'server' ? receiveAtServer(self, state, from, message) : receiveAtAgent(self, state, message),
  expire(self, state, timer) {
    if (state.role !== 'server') return expireAtAgent(self, state, timer);
    return timer === 'reconcile' ? reconcile(self, state) : watchSessions(self, state);
  },
  request: (self, state, { kind }) =>
    state.role === 'server' ? state : changeProgram(self, state, kind === 'recover'),
  stop(self, state) {
    if (state.role !== 'server') return stopAgent(self, state);
    // A server is expected back, so it does not leave.
    self.tell('gossip', { kind: 'stay' });
    self.exit();
    return dismissWatchers(self, state, 'CLOSED');
  },
  onCrash(self, state) {
    if (state.role === 'server') dismissWatchers(self, state, 'CLOSED');
  },
  receiveAfterCrash(self, from, message) {
    if (message.kind === 'Watch') answerWatch(self, from, message, message.forwarded ? 'NO_LEADER' : 'CLOSED');
  },
  told(self, state, layer, data) {
    if (layer === 'gossip') {
      const { member, standing } = data as { readonly member: NodeId; readonly standing: Standing };
      return state.role === 'server'
        ? toldByGossip(self, state, member, standing)
        : hearOfMember(self, state, member, standing === 'dead' || standing === 'left');
    }
    return state.role === 'server' && layer === 'raft' ? toldByRaft(self, state, data as LogNotification) : state;
  },
};

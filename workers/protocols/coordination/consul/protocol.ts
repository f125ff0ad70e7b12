import type { Protocol } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { consulService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcLengths } from '../../../wire/codecs/services/grpc-messages.ts';
import type { LogNotification } from '../../shared/layers/replicated-log.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import type { Standing } from '../gossip/state.ts';
import { changeProgram, expireAtAgent, hearOfMember, receiveAtAgent, startAgent } from './agent.ts';
import { receiveAtServer, reconcile, startServer, toldByGossip, toldByRaft, watchSessions } from './server.ts';
import type { Config, Message, Request, State, Timer } from './state.ts';

/** A registry of services after Consul: servers above Raft and gossip, an agent on every other machine. */
export const consul: Protocol<Config, State, Message, Timer, Request> = {
  name: 'consul',
  behaviour: 1,
  header: TCP_HEADERS,
  settling: () => 0,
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

/**
 * ZooKeeper: servers elect a leader, which orders all writes to a tree of nodes by atomic broadcast (Zab). Each server
 * answers reads from its own copy. Clients hold sessions, set watches, and build locks and elections from these parts.
 *
 * Reading order:
 * 1. `state.ts`, `zxid.ts`, `tree.ts`: state and messages, transaction ids, and the data.
 * 2. `server.ts`, `election.ts`: a server's handlers, and leader election.
 * 3. `leader.ts`, `learner.ts`, `deliver.ts`: Zab at the leader and at its learners, and what a commit does.
 * 4. `serving.ts`, `sessions.ts`: serving clients, and their sessions.
 * 5. `clients/`: the client library, the recipes, and the storage that a lock protects.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { startClient } from './clients/client.ts';
import { endAtProgram, expireAtProgram, receiveAtProgram, requestAtProgram, stopProgram } from './clients/program.ts';
import { expireAtServer, hearEnd, receiveAtServer, startServer } from './server.ts';
import { negotiated } from './sessions.ts';
import { sizeOf } from './size.ts';
import type { Config, Disk, Message, Request, State, StorageState } from './state.ts';
import { receiveAtStorage, startStorage } from './clients/storage.ts';

/** An ensemble of servers, client programs, and the storage that their lock protects, over simulated TCP. */
export const zookeeper: Protocol<Config, State, Message, string, Request> = {
  name: 'zookeeper',
  behaviour: 3,
  header: TCP_HEADERS,
  // The time until a silent client's session has expired.
  settling: (config) => negotiated(config, config.sessionTimeout) + (config.syncLimit + 2) * config.tickTime,
  size: sizeOf,
  connection: ({ connection }) => connection,
  start(self, { servers, observers, storage }, disk) {
    if (servers.includes(self.id) || observers.includes(self.id)) return startServer(self, disk as Disk | undefined);
    return self.id === storage ? startStorage(disk as StorageState | undefined) : startClient(self);
  },
  receive(self, state, from, message) {
    if (state.role === 'server') return receiveAtServer(self, state, from, message);
    return state.role === 'client'
      ? receiveAtProgram(self, state, from, message)
      : receiveAtStorage(self, state, from, message);
  },
  expire(self, state, timer) {
    if (state.role === 'server') return expireAtServer(self, state, timer);
    return state.role === 'client' ? expireAtProgram(self, state, timer) : state;
  },
  request: (self, state, request) => (state.role === 'client' ? requestAtProgram(self, state, request) : state),
  stop(self, state) {
    if (state.role === 'client') return stopProgram(self, state);
    // A server hands nothing over: its peers and clients see their connections close.
    self.exit();
    return state;
  },
  told(self, state, layer, data) {
    if (layer !== 'tcp') return state;
    const notice = data as ConnectionEnded;
    if (state.role === 'server') return hearEnd(self, state, notice);
    return state.role === 'client' ? endAtProgram(self, state, notice.connection) : state;
  },
};

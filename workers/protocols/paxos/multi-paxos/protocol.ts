/**
 * Multi-Paxos: one instance of Paxos for each slot of a log. A leader runs phase 1 once for all slots, and then needs
 * one round trip for each command.
 *
 * Reading order:
 * 1. `state.ts`, `slots.ts`: state and messages, and the log with its gaps.
 * 2. `leading.ts`, `proposing.ts`: phase 1 and phase 2 at the leader.
 * 3. `following.ts`: the other servers.
 */
import { emptyTable } from '../../../core/util/table.ts';
import type { Protocol } from '../../../core/model/protocol.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { waitForLeader } from '../servers.ts';
import type { Process } from './common.ts';
import { onAccept, onChosen, onFetch, onHeartbeat } from './following.ts';
import { campaign, onPrepare, onPromise, onRefused } from './leading.ts';
import { heartbeatExpired, onAccepted, onHeartbeatReply, propose, startRead } from './proposing.ts';
import type { Config, Disk, Message, Request, State, Timer } from './state.ts';
import { multiPaxosService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcLengths } from '../../../wire/codecs/services/grpc-messages.ts';

const fresh: Omit<State, 'servers'> = {
  role: 'follower',
  ballot: 0,
  leader: null,
  log: emptyTable(),
  lastSlot: 0,
  chosen: 0,
  promises: [],
  pending: [],
  waiting: [],
  round: 0,
  confirmed: [],
  reads: [],
};

/**
 * The state at a start or restart. The disk has only the promise and the accepted slots, so a restarted server learns
 * from the leader which slots are chosen.
 */
function start(self: Process, disk: Disk | undefined): State {
  waitForLeader(self);
  if (disk) self.note('multi-paxos.recover', { node: self.id, ballot: disk.ballot, slots: disk.lastSlot });
  return { ...fresh, servers: self.peers, ...disk };
}

function request(self: Process, state: State, asked: Request): State {
  if (asked.kind === 'propose') return propose(self, state, asked);
  if (asked.kind === 'read') return startRead(self, state, asked);
  return state.role === 'leader' ? state : campaign(self, state);
}

function receive(self: Process, state: State, from: string, message: Message): State {
  switch (message.kind) {
    case 'Prepare':
      return onPrepare(self, state, from, message);
    case 'Promise':
      return onPromise(self, state, from, message);
    case 'Accept':
      return onAccept(self, state, from, message);
    case 'Accepted':
      return onAccepted(self, state, from, message);
    case 'Heartbeat':
      return onHeartbeat(self, state, from, message);
    case 'HeartbeatReply':
      return onHeartbeatReply(self, state, from, message);
    case 'Refused':
      return onRefused(self, state, from, message);
    case 'Fetch':
      return onFetch(self, state, from, message);
    case 'Chosen':
      return onChosen(self, state, from, message);
  }
}

/** A replicated log by Paxos, with one leader. Like Raft, it can drive the key-value store. */
export const multiPaxos: Protocol<Config, State, Message, Timer, Request> = {
  name: 'multi-paxos',
  behaviour: 3,
  header: TCP_HEADERS,
  settling: ({ electionTimeoutMax }) => 2 * electionTimeoutMax,
  size: grpcLengths(multiPaxosService),
  start: (self, _config, disk) => start(self, disk as Disk | undefined),
  receive,
  expire: (self, state, timer) => (timer === 'heartbeat' ? heartbeatExpired(self, state) : campaign(self, state)),
  request,
  told: (self, state, layer, data) => (layer === 'config' ? state : request(self, state, data as Request)),
};

/**
 * Viewstamped Replication: the primary of a view orders the operations, and a view change replaces a failed primary.
 * Nothing is written to disk, so a restarted replica recovers its state from the others.
 *
 * Reading order:
 * 1. `state.ts`, `common.ts`: state and messages, and the changes to the log.
 * 2. `normal.ts`: normal operation.
 * 3. `view-change.ts`: the next primary.
 * 4. `recovery.ts`, `crash-vectors.ts`, `transfer.ts`: replicas that have restarted or fallen behind.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import { emptyTable } from '../../../core/util/table.ts';
import { viewstampedService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcLengths } from '../../../wire/codecs/services/grpc-messages.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { majorityOf, waitForLeader } from '../servers.ts';
import { onDoViewChange, onStartView, onStartViewChange, suspect } from './view-change.ts';
import { primaryOf, type Process } from './common.ts';
import { onCommit, onPrepare, onPrepareOk, propose, sendHeartbeat } from './normal.ts';
import { sendRecovery, onRecovery, onRecoveryResponse, recover } from './recovery.ts';
import type { Config, Message, Request, State, Timer } from './state.ts';
import { onGetState, onNewState } from './transfer.ts';

const blank: Omit<State, 'servers'> = {
  role: 'backup',
  view: 1,
  lastNormal: 1,
  log: emptyTable(),
  op: 0,
  commit: 0,
  lives: [],
  prepared: [],
  reminded: 0,
  reads: [],
  wanting: [],
  logs: [],
  responses: [],
};

/** At first boot, all replicas start in view 1. A restarted replica has lost all its state, and must recover first. */
function start(self: Process, reason: 'boot' | 'restart'): State {
  const fresh: State = { ...blank, servers: self.peers };
  if (reason === 'restart' && !self.bug('recovery-skipped')) return recover(self, fresh);
  if (primaryOf(self, fresh.view) !== self.id) {
    waitForLeader(self);
    return fresh;
  }
  self.note('viewstamped.leader', {
    node: self.id,
    view: fresh.view,
    from: self.id,
    last: 0,
    op: 0,
    logs: 0,
    majority: majorityOf(self),
    form: 'first',
  });
  return sendHeartbeat(self, { ...fresh, role: 'primary' });
}

function request(self: Process, state: State, asked: Request): State {
  if (asked.kind !== 'campaign') return propose(self, state, asked);
  return state.role === 'primary' || state.role === 'recovering' ? state : suspect(self, state);
}

function receive(self: Process, state: State, from: string, message: Message): State {
  switch (message.kind) {
    case 'Prepare':
      return onPrepare(self, state, from, message);
    case 'PrepareOk':
      return onPrepareOk(self, state, from, message);
    case 'Commit':
      return onCommit(self, state, from, message);
    case 'StartViewChange':
      return onStartViewChange(self, state, from, message);
    case 'DoViewChange':
      return onDoViewChange(self, state, from, message);
    case 'StartView':
      return onStartView(self, state, from, message);
    case 'Recovery':
      return onRecovery(self, state, from, message);
    case 'RecoveryResponse':
      return onRecoveryResponse(self, state, from, message);
    case 'GetState':
      return onGetState(self, state, from, message);
    case 'NewState':
      return onNewState(self, state, from, message);
  }
}

/** A replicated log that needs no disk. Like Raft and Multi-Paxos, it can drive the key-value store. */
export const viewstamped: Protocol<Config, State, Message, Timer, Request> = {
  name: 'viewstamped',
  behaviour: 1,
  header: TCP_HEADERS,
  settling: ({ electionTimeoutMax }) => 2 * electionTimeoutMax,
  size: grpcLengths(viewstampedService),
  start: (self, _config, _disk, reason = 'boot') => start(self, reason),
  receive,
  expire(self, state, timer) {
    if (timer === 'election') return suspect(self, state);
    return state.role === 'recovering' ? sendRecovery(self, state, true) : sendHeartbeat(self, state);
  },
  request,
  told: (self, state, layer, data) => (layer === 'config' ? state : request(self, state, data as Request)),
};

/** A server: it looks for a leader, leads or follows, and serves clients while there is a majority. */
import { emptyTable, tableGet, tableValues } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { ConnectionEnded, SocketCall } from '../../shared/layers/socket.ts';
import { dismiss, nameOfConnection, synced, withoutConnection } from './deliver.ts';
import { emptyDisk } from './disk.ts';
import { hearVote, isVoter, look, lookOn, nobody, supportOf } from './election.ts';
import { ELECTION, majorityOf, say, tellTcp } from './ensemble.ts';
import { hearLearner, lead, loseLearner, propose, tick, type GiveUp } from './leader.ts';
import { connect, follow, hearLeader, retry } from './learner.ts';
import { expired, touched } from './sessions.ts';
import { isServing, lead as take, open, request, revalidated, serve } from './serving.ts';
import type { Disk, Message, Process, ServerState, Vote } from './state.ts';

export function startServer(self: Process, disk: Disk = emptyDisk): ServerState {
  const call: SocketCall = { kind: 'listen' };
  self.tell('tcp', call);
  const { zxid, database } = disk.snapshot;
  return look(self, {
    role: 'server',
    votes: isVoter(self.config, self.id),
    standing: 'LOOKING',
    disk,
    database,
    delivered: zxid,
    round: 0,
    vote: nobody,
    reached: [],
    heard: emptyTable(),
    patience: 0,
    reign: null,
    following: null,
    connections: emptyTable(),
    watches: { data: emptyTable(), child: emptyTable() },
    sessionsMade: 0,
  });
}

/** The server has lost its leader or its majority: it drops its clients, and starts a new election. */
function giveUp(self: Process): GiveUp {
  return (before, form) => {
    const { following, reign } = before;
    self.note('zookeeper.give-up', { node: self.id, leader: following?.leader ?? self.id, form });
    if (following) tellTcp(self, 'close', following.leader, following.connection);
    for (const learner of reign ? tableValues(reign.learners) : []) {
      tellTcp(self, 'close', learner.node, learner.connection);
    }
    for (const timer of ['patience', 'tick', 'sessions', 'retry']) self.clearTimer(timer);
    return look(self, { ...dismiss(self, before), following: null, reign: null });
  };
}

/** The election is over: the server leads, or follows the winner. */
function join(self: Process, state: ServerState, { leader }: Vote): ServerState {
  for (const timer of ['notify', 'decide']) self.clearTimer(timer);
  return leader === self.id ? lead(self, state) : follow(self, state, leader);
}

function hearServer(self: Process, state: ServerState, from: NodeId, message: Message): ServerState {
  if (message.kind === 'Notification') {
    return hearVote(self, state, from, message, (after, vote) => join(self, after, vote));
  }
  const { following, reign } = state;
  if (following?.leader === from && following.connection === message.connection) {
    if (message.kind === 'REVALIDATE') return revalidated(self, state, message.session, message.valid === true);
    if (message.kind === 'SYNC') return synced(self, state, message.session, message.cxid);
    return hearLeader(self, state, message, giveUp(self));
  }
  if (!reign) {
    // A server that is not the leader accepts no followers.
    tellTcp(self, 'close', from, message.connection);
    return state;
  }
  const after = hearLearner(self, state, from, message, giveUp(self));
  if (!after.reign) return after;
  const line = { node: from, connection: message.connection };
  switch (message.kind) {
    case 'PING':
      return touched(self, after, message.touched ?? []);
    case 'REQUEST':
      return take(self, after, from, message.session, message.cxid, message.asks);
    case 'REVALIDATE':
      say(self, line, { ...message, valid: tableGet(after.database.sessions, message.session) !== undefined });
      return touched(self, after, [message.session]);
    default:
      return after;
  }
}

export function receiveAtServer(self: Process, state: ServerState, from: NodeId, message: Message): ServerState {
  if (message.kind === 'ConnectRequest') return serve(self, open(self, state, from, message));
  return serve(
    self,
    message.kind === 'Request' ? request(self, state, from, message) : hearServer(self, state, from, message),
  );
}

/** Handles TCP's notice that a connection has ended. */
export function hearEnd(self: Process, state: ServerState, { peer, connection }: ConnectionEnded): ServerState {
  if (connection === ELECTION) return { ...state, reached: state.reached.filter((server) => server !== peer) };
  if (state.following?.connection === connection) return retry(self, state, giveUp(self));
  const learner = state.reign ? tableGet(state.reign.learners, peer) : undefined;
  if (learner?.connection === connection) return loseLearner(state, peer);
  const client = tableGet(state.connections, nameOfConnection(peer, connection));
  return client ? withoutConnection(state, client) : state;
}

function endSessions(self: Process, before: ServerState): ServerState {
  const [state, over] = expired(self, before);
  return over.reduce((after, session) => propose(self, after, session, 0, { type: 'closeSession' }), state);
}

export function expireAtServer(self: Process, state: ServerState, timer: string): ServerState {
  switch (timer) {
    case 'notify':
      return lookOn(self, state);
    case 'decide':
      return supportOf(state) >= majorityOf(self) ? join(self, state, state.vote) : state;
    case 'retry':
      return connect(self, state);
    case 'tick':
      return tick(self, state, giveUp(self));
    case 'sessions':
      return serve(self, endSessions(self, state));
    default:
      return giveUp(self)(state, isServing(state) ? 'silent' : 'slow');
  }
}

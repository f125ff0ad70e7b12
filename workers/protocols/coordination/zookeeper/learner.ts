/**
 * A follower or observer adopts the leader's history, logs proposals, and delivers commits (`Learner.java`,
 * `Follower.java`).
 */
import { emptyTable, tableSet } from '../../../core/util/table.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { deliver } from './deliver.ts';
import { between, lastOf, logged, truncated, written } from './disk.ts';
import { newConnection, say, tellTcp } from './ensemble.ts';
import type { GiveUp } from './leader.ts';
import type { Following, Message, Process, ServerState, Transaction } from './state.ts';
import { epochOf, logKey, zxidOf, zxidText } from './zxid.ts';

/** The delay before a learner retries a leader that does not lead yet (`leaderConnectDelayDuringRetryMs`). */
const RETRY = 100 * MILLISECOND;

export function follow(self: Process, before: ServerState, leader: NodeId): ServerState {
  const { tickTime, initLimit } = self.config;
  self.note('zookeeper.follow', { node: self.id, leader });
  self.setTimer('patience', initLimit * tickTime);
  return connect(self, {
    ...before,
    standing: before.votes ? 'FOLLOWING' : 'OBSERVING',
    following: { leader, connection: 0, stage: 'discovery', epoch: 0, commit: 0, touched: [] },
  });
}

export function connect(self: Process, state: ServerState): ServerState {
  const following: Following = { ...state.following!, connection: newConnection(self) };
  tellTcp(self, 'open', following.leader, following.connection);
  say(self, lineOf(following), {
    kind: state.votes ? 'FOLLOWERINFO' : 'OBSERVERINFO',
    epoch: state.disk.acceptedEpoch,
  });
  return { ...state, following };
}

/** The connection to the leader has ended. The learner retries during discovery, and gives up in later stages. */
export function retry(self: Process, state: ServerState, giveUp: GiveUp): ServerState {
  if (state.following!.stage !== 'discovery') return giveUp(state, 'lost');
  self.setTimer('retry', RETRY);
  return state;
}

export function lineOf({ leader, connection }: Following): { readonly node: NodeId; readonly connection: number } {
  return { node: leader, connection };
}

function withFollowing(state: ServerState, following: Partial<Following>): ServerState {
  return { ...state, following: { ...state.following!, ...following } };
}

/** Accepts the new epoch, and so promises to follow no older leader. */
function accept(self: Process, state: ServerState, epoch: number, giveUp: GiveUp): ServerState {
  const { disk } = state;
  const { acceptedEpoch, currentEpoch } = disk;
  if (epoch < acceptedEpoch) return giveUp(state, 'older');
  const isNew = epoch > acceptedEpoch;
  const after = isNew ? written(self, state, { ...disk, acceptedEpoch: epoch }) : state;
  self.note('zookeeper.accept', {
    node: self.id,
    leader: state.following!.leader,
    epoch,
    was: acceptedEpoch,
    zxid: zxidText(lastOf(disk)),
  });
  // A learner that had already accepted this epoch sends −1, so that it is not counted twice.
  say(self, lineOf(state.following!), { kind: 'ACKEPOCH', epoch: isNew ? currentEpoch : -1, zxid: lastOf(disk) });
  return withFollowing(after, { epoch });
}

/** Starts synchronisation: the learner's log is a prefix of the leader's history. */
function begin(state: ServerState): ServerState {
  return withFollowing(state, { stage: 'synchronisation', commit: lastOf(state.disk) });
}

function acknowledge(self: Process, { following }: ServerState, { zxid }: { readonly zxid: number }): void {
  say(self, lineOf(following!), { kind: 'ACK', zxid });
}

function write(self: Process, state: ServerState, transaction: Transaction): ServerState {
  // The injected bug: the transaction is acknowledged without being written to disk.
  if (self.bug('zab-unwritten')) {
    return { ...state, disk: { ...state.disk, log: tableSet(state.disk.log, logKey(transaction.zxid), transaction) } };
  }
  return logged(self, state, transaction);
}

/** Logs a proposal. Nothing is acknowledged until synchronisation is complete. */
function take(self: Process, before: ServerState, transaction: Transaction): ServerState {
  const state = write(self, before, transaction);
  const { stage } = state.following!;
  if (stage !== 'acknowledged' && stage !== 'broadcast') return state;
  self.note('zookeeper.write', { node: self.id, leader: state.following!.leader, zxid: zxidText(transaction.zxid) });
  acknowledge(self, state, transaction);
  return state;
}

/** Synchronisation is complete, so the learner adopts the leader's epoch. */
function complete(self: Process, before: ServerState, zxid: number): ServerState {
  const state = withFollowing(written(self, before, { ...before.disk, currentEpoch: epochOf(zxid) }), {
    stage: 'acknowledged',
  });
  self.note('zookeeper.synchronised', {
    node: self.id,
    leader: state.following!.leader,
    epoch: epochOf(zxid),
    zxid: zxidText(lastOf(state.disk)),
  });
  acknowledge(self, state, { zxid: zxidOf(epochOf(zxid), 0) });
  if (state.votes) {
    for (const transaction of between(state.disk, state.following!.commit, Infinity)) {
      acknowledge(self, state, transaction);
    }
  }
  return state;
}

/** Clients are served from here on. */
function serve(self: Process, state: ServerState): ServerState {
  const { commit, leader, epoch } = state.following!;
  self.note('zookeeper.serve', { node: self.id, leader, epoch, zxid: zxidText(commit) });
  return deliver(self, { ...withFollowing(state, { stage: 'broadcast' }), vote: { ...state.vote, epoch } }, commit);
}

function takeCommit(self: Process, before: ServerState, zxid: number): ServerState {
  const state = withFollowing(before, { commit: Math.max(before.following!.commit, zxid) });
  return state.following!.stage === 'broadcast' ? deliver(self, state, zxid) : state;
}

export function hearLeader(self: Process, state: ServerState, message: Message, giveUp: GiveUp): ServerState {
  const { tickTime, syncLimit } = self.config;
  if (state.following!.stage === 'broadcast') self.setTimer('patience', syncLimit * tickTime, true);
  switch (message.kind) {
    case 'LEADERINFO':
      return accept(self, state, message.epoch, giveUp);
    case 'DIFF':
      return begin(state);
    case 'TRUNC':
      self.note('zookeeper.truncate', {
        node: self.id,
        zxid: zxidText(message.zxid),
        last: zxidText(lastOf(state.disk)),
        count: between(state.disk, message.zxid, Infinity).length,
      });
      return begin(truncated(self, state, message.zxid));
    case 'SNAP': {
      const { zxid, database } = message;
      self.note('zookeeper.restore', { node: self.id, zxid: zxidText(zxid), nodes: database.nodes.size });
      return begin({
        ...written(self, state, { ...state.disk, snapshot: { zxid, database }, log: emptyTable(), dropped: zxid }),
        database,
        delivered: zxid,
      });
    }
    case 'PROPOSAL':
      return take(self, state, message.transaction);
    case 'COMMIT':
      return takeCommit(self, state, message.zxid);
    case 'INFORM':
      return takeCommit(self, write(self, state, message.transaction), message.transaction.zxid);
    case 'NEWLEADER':
      return complete(self, state, message.zxid);
    case 'UPTODATE':
      return serve(self, state);
    case 'PING':
      say(
        self,
        lineOf(state.following!),
        { kind: 'PING', zxid: lastOf(state.disk), touched: state.following!.touched },
        true,
      );
      return withFollowing(state, { touched: [] });
    default:
      return state;
  }
}

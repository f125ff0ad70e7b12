/**
 * The leader's side of Zab: agreeing on one history with a majority (discovery and synchronisation), and extending it
 * (broadcast). Junqueira, Reed, Serafini: "Zab: High-performance broadcast for primary-backup systems" (DSN 2011);
 * packets as in `Leader.java`.
 */
import type { Form } from '../../../core/model/note.ts';
import {
  emptyTable,
  tableFirst,
  tableForEach,
  tableGet,
  tableKeys,
  tableRemove,
  tableSet,
  tableValues,
} from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { changeText, deliver, synced } from './deliver.ts';
import { between, lastOf, logged, replayed, written } from './disk.ts';
import { majorityOf, say, tellTcp } from './ensemble.ts';
import { isVoter } from './election.ts';
import { beginSessions } from './sessions.ts';
import type {
  LeaderRequest,
  Learner,
  Message,
  Process,
  Leadership,
  ServerState,
  SessionId,
  Transaction,
  Zxid,
} from './state.ts';
import { applied, emptyDatabase, prepared } from './tree.ts';
import { logKey, zxidOf, zxidText } from './zxid.ts';

/** Steps down, and starts a new election. */
export type GiveUp = (state: ServerState, form: Form<'zookeeper.give-up'>) => ServerState;

export function lead(self: Process, before: ServerState): ServerState {
  const { tickTime, initLimit } = self.config;
  self.note('zookeeper.elected', {
    node: self.id,
    zxid: zxidText(lastOf(before.disk)),
    epoch: before.disk.currentEpoch,
    majority: majorityOf(self),
    servers: self.config.servers.length,
  });
  self.setTimer('patience', initLimit * tickTime);
  self.setTimer('tick', Math.ceil(tickTime / 2), true);
  const reign: Leadership = {
    stage: 'discovery',
    epoch: 0,
    learners: emptyTable(),
    last: 0,
    ahead: emptyDatabase,
    acknowledged: emptyTable(),
    syncs: [],
    sessions: emptyTable(),
  };
  return discover(self, { ...before, standing: 'LEADING', reign });
}

function withLeadership(state: ServerState, reign: Partial<Leadership>): ServerState {
  return { ...state, reign: { ...state.reign!, ...reign } };
}

function withLearner(state: ServerState, learner: Learner): ServerState {
  return withLeadership(state, { learners: tableSet(state.reign!.learners, learner.node, learner) });
}

/** The voters that have reached a stage, including the leader. */
function countOf({ learners }: Leadership, isThere: (learner: Learner) => boolean): number {
  return 1 + tableValues(learners).filter((learner) => learner.votes && isThere(learner)).length;
}

// ── Discovery: a new epoch, and the newest history ──

/** Chooses an epoch above all that a majority has accepted, which shuts older leaders out. */
function discover(self: Process, before: ServerState): ServerState {
  const { learners } = before.reign!;
  if (countOf(before.reign!, () => true) < majorityOf(self)) return before;
  const epoch =
    1 + Math.max(before.disk.acceptedEpoch, ...tableValues(learners).map(({ acceptedEpoch }) => acceptedEpoch));
  self.note('zookeeper.epoch', { node: self.id, epoch, was: before.disk.acceptedEpoch });
  const state = withLeadership(written(self, before, { ...before.disk, acceptedEpoch: epoch }), { epoch });
  tableForEach(learners, (learner) => say(self, learner, { kind: 'LEADERINFO', epoch }));
  return agree(self, state);
}

function isAcknowledged({ stage }: Learner): boolean {
  return stage === 'acknowledged';
}

/** A majority has acknowledged the new epoch, so this leader's history is now authoritative. */
function agree(self: Process, before: ServerState): ServerState {
  const { reign, disk } = before;
  const { epoch, learners } = reign!;
  if (countOf(reign!, isAcknowledged) < majorityOf(self)) return before;
  const state = withLeadership(written(self, before, { ...disk, currentEpoch: epoch }), {
    stage: 'synchronisation',
    last: zxidOf(epoch, 0),
    ahead: replayed(disk, lastOf(disk)),
  });
  const after = tableValues(learners)
    .filter(({ stage }) => stage !== 'informed')
    .reduce((sent, learner) => synchronise(self, sent, learner), state);
  return establish(self, after);
}

// ── Synchronisation: everybody gets the leader's history ──

/**
 * Brings a learner's log in line with the leader's, by DIFF, TRUNC or SNAP. Uncommitted transactions are proposed to it
 * again.
 */
function synchronise(self: Process, state: ServerState, learner: Learner): ServerState {
  const { disk, delivered, database } = state;
  const { epoch, stage } = state.reign!;
  const { last, node } = learner;
  const newest = lastOf(disk);
  // The history before this epoch is committed as soon as a majority has it.
  const committed = stage === 'broadcast' ? delivered : newest;
  const isCovered = last >= disk.dropped;
  const common = isCovered
    ? (between(disk, disk.dropped, Math.min(last, committed)).at(-1)?.zxid ?? disk.dropped)
    : delivered;
  const missing = between(disk, common, newest);
  const form = !isCovered ? 'snap' : last > common && !self.bug('zab-no-truncate') ? 'trunc' : null;
  self.note('zookeeper.synchronise', {
    node: self.id,
    to: node,
    zxid: zxidText(committed),
    last: zxidText(last),
    missing: missing.length,
    form,
  });
  if (form === 'snap') say(self, learner, { kind: 'SNAP', zxid: delivered, database });
  else if (form === 'trunc') say(self, learner, { kind: 'TRUNC', zxid: common });
  else say(self, learner, { kind: 'DIFF', zxid: committed });
  for (const transaction of missing) {
    say(self, learner, { kind: 'PROPOSAL', transaction });
    if (transaction.zxid <= committed) say(self, learner, { kind: 'COMMIT', zxid: transaction.zxid });
  }
  say(self, learner, { kind: 'NEWLEADER', zxid: zxidOf(epoch, 0) });
  return withLearner(state, { ...learner, stage: 'synchronising' });
}

function isSynchronised({ stage }: Learner): boolean {
  return stage === 'synchronised';
}

/** A majority has the leader's history: it counts as committed, and clients are served. */
function establish(self: Process, before: ServerState): ServerState {
  const { reign, disk, vote } = before;
  const { epoch, learners } = reign!;
  const count = countOf(reign!, isSynchronised);
  if (count < majorityOf(self)) return before;
  const { servers } = self.config;
  self.note('zookeeper.leads', { node: self.id, epoch, count, majority: majorityOf(self), servers: servers.length });
  self.clearTimer('patience');
  const state = deliver(
    self,
    { ...withLeadership(before, { stage: 'broadcast' }), vote: { ...vote, epoch } },
    lastOf(disk),
  );
  tableForEach(learners, (learner) => {
    if (isSynchronised(learner)) say(self, learner, { kind: 'UPTODATE', zxid: state.delivered });
  });
  return beginSessions(self, state);
}

// ── Broadcast ──

/** Assigns a request its zxid, and proposes it to the learners. */
export function propose(
  self: Process,
  before: ServerState,
  session: SessionId,
  cxid: number,
  asks: Exclude<LeaderRequest, { type: 'sync' }>,
): ServerState {
  const { last, ahead, learners, acknowledged } = before.reign!;
  const circumstances = { zxid: last + 1, time: self.now, session };
  const transaction: Transaction = { ...circumstances, cxid, change: prepared(ahead, asks, circumstances) };
  const { zxid, change } = transaction;
  self.note('zookeeper.propose', {
    node: self.id,
    zxid: zxidText(zxid),
    session,
    cxid,
    change: changeText(change),
    ...(change.type === 'error' && { form: 'error' }),
    delivered: zxidText(before.delivered),
    majority: majorityOf(self),
    servers: self.config.servers.length,
  });
  const state = logged(self, before, transaction);
  tableForEach(learners, (learner) => {
    if (learner.votes && (learner.stage === 'synchronising' || learner.stage === 'synchronised')) {
      say(self, learner, { kind: 'PROPOSAL', transaction });
    }
  });
  const proposed = withLeadership(state, {
    last: zxid,
    ahead: applied(ahead, transaction),
    acknowledged: tableSet(acknowledged, logKey(zxid), { zxid, by: [self.id] }),
  });
  return commit(self, proposed);
}

/** Commits in order the proposals that a majority has written. */
function commit(self: Process, before: ServerState): ServerState {
  let state = before;
  for (;;) {
    const { acknowledged, learners } = state.reign!;
    const first = tableFirst(acknowledged)?.value;
    if (!first || first.by.length < majorityOf(self)) return state;
    const { zxid, by } = first;
    self.note('zookeeper.commit', {
      node: self.id,
      zxid: zxidText(zxid),
      count: by.length,
      majority: majorityOf(self),
      servers: self.config.servers.length,
    });
    const [transaction] = between(state.disk, zxid - 1, zxid);
    tableForEach(learners, (learner) => {
      if (learner.stage !== 'synchronising' && learner.stage !== 'synchronised') return;
      if (learner.votes) say(self, learner, { kind: 'COMMIT', zxid });
      else say(self, learner, { kind: 'INFORM', transaction: transaction! });
    });
    state = finishSyncs(
      self,
      deliver(self, withLeadership(state, { acknowledged: tableRemove(acknowledged, logKey(zxid)) }), zxid),
    );
  }
}

/** Handles `sync`: the answer follows the commit of everything that was proposed before. */
export function bringUpToDate(
  self: Process,
  state: ServerState,
  node: NodeId,
  session: SessionId,
  cxid: number,
): ServerState {
  const { last, syncs } = state.reign!;
  return finishSyncs(self, withLeadership(state, { syncs: [...syncs, { after: last, node, session, cxid }] }));
}

function finishSyncs(self: Process, state: ServerState): ServerState {
  const { syncs, learners, acknowledged } = state.reign!;
  const isDone = (after: Zxid): boolean => acknowledged.size === 0 || after <= state.delivered;
  const done = syncs.filter(({ after }) => isDone(after));
  if (done.length === 0) return state;
  let after = withLeadership(state, { syncs: syncs.filter((sync) => !isDone(sync.after)) });
  for (const { node, session, cxid } of done) {
    const learner = tableGet(learners, node);
    if (learner) say(self, learner, { kind: 'SYNC', session, cxid });
    else if (node === self.id) after = synced(self, after, session, cxid);
  }
  return after;
}

// ── Packets from learners ──

function acknowledge(self: Process, state: ServerState, learner: Learner, zxid: Zxid): ServerState {
  const { epoch, acknowledged, stage } = state.reign!;
  if (zxid === zxidOf(epoch, 0)) {
    const after = withLearner(state, { ...learner, stage: 'synchronised' });
    if (stage !== 'broadcast') return establish(self, after);
    say(self, learner, { kind: 'UPTODATE', zxid: state.delivered });
    return after;
  }
  const known = tableGet(acknowledged, logKey(zxid));
  if (!known || !learner.votes || known.by.includes(learner.node)) return state;
  const by = [...known.by, learner.node];
  return commit(self, withLeadership(state, { acknowledged: tableSet(acknowledged, logKey(zxid), { zxid, by }) }));
}

/** A learner has a newer history than its leader: it must not be lost. */
function isNewer(self: Process, { disk }: ServerState, epoch: number, zxid: Zxid): boolean {
  return (
    !self.bug('zab-election-blind') &&
    (epoch > disk.currentEpoch || (epoch === disk.currentEpoch && zxid > lastOf(disk)))
  );
}

export function hearLearner(
  self: Process,
  before: ServerState,
  from: NodeId,
  message: Message,
  giveUp: GiveUp,
): ServerState {
  const { learners, epoch, stage } = before.reign!;
  if (message.kind === 'FOLLOWERINFO' || message.kind === 'OBSERVERINFO') {
    const learner: Learner = {
      node: from,
      connection: message.connection,
      votes: isVoter(self.config, from),
      acceptedEpoch: message.epoch,
      last: 0,
      stage: 'informed',
      heardAt: self.monotonic,
    };
    const state = withLearner(before, learner);
    if (epoch === 0) return discover(self, state);
    say(self, learner, { kind: 'LEADERINFO', epoch });
    return state;
  }
  const known = tableGet(learners, from);
  if (known?.connection !== message.connection) return before;
  const learner: Learner = { ...known, heardAt: self.monotonic };
  const state = withLearner(before, learner);
  if (message.kind === 'ACK') return acknowledge(self, state, learner, message.zxid);
  if (message.kind !== 'ACKEPOCH') return state;
  if (stage !== 'broadcast' && learner.votes && isNewer(self, before, message.epoch, message.zxid)) {
    return giveUp(state, 'newer');
  }
  const ready: Learner = { ...learner, last: message.zxid, stage: message.epoch < 0 ? 'repeated' : 'acknowledged' };
  return stage === 'discovery' ? agree(self, withLearner(state, ready)) : synchronise(self, state, ready);
}

export function loseLearner(state: ServerState, node: NodeId): ServerState {
  return withLeadership(state, { learners: tableRemove(state.reign!.learners, node) });
}

/** Pings the learners every half tick. A leader that lacks a majority for too long steps down. */
export function tick(self: Process, before: ServerState, giveUp: GiveUp): ServerState {
  const { tickTime, syncLimit } = self.config;
  self.setTimer('tick', Math.ceil(tickTime / 2), true);
  if (before.reign!.stage !== 'broadcast') return before;
  let state = before;
  for (const node of tableKeys(before.reign!.learners)) {
    const learner = tableGet(before.reign!.learners, node)!;
    if (learner.heardAt + syncLimit * tickTime > self.monotonic) {
      if (isSynchronised(learner)) say(self, learner, { kind: 'PING', zxid: state.delivered, touched: null }, true);
      continue;
    }
    tellTcp(self, 'abort', node, learner.connection);
    state = loseLearner(state, node);
  }
  return countOf(state.reign!, isSynchronised) < majorityOf(self) ? giveUp(state, 'alone') : state;
}

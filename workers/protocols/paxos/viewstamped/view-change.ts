/**
 * The view change: once a majority has voted for the next view, its primary adopts the most recent of their logs
 * ("Viewstamped Replication Revisited", section 4.2).
 */
import type { NodeId } from '../../../core/model/topology.ts';
import { placesFrom } from '../log.ts';
import { majorityOf, sendToOthers, waitForLeader, withNode } from '../servers.ts';
import { continued, execute, leave, primaryOf, type Process } from './common.ts';
import { newestIncarnations, ofTheLiving } from './crash-vectors.ts';
import { sendHeartbeat, settle } from './normal.ts';
import type { Message, Received, State } from './state.ts';
import { follow } from './transfer.ts';

/** Starts a view change after the replica has heard nothing from the primary for too long. */
export function suspect(self: Process, state: State): State {
  const view = state.view + 1;
  self.note('viewstamped.view-change', {
    node: self.id,
    view,
    was: state.view,
    primary: primaryOf(self, view),
    majority: majorityOf(self),
    replicas: self.peers.length,
  });
  return change(self, state, view);
}

function change(self: Process, state: State, view: number): State {
  waitForLeader(self);
  const after: State = { ...leave(self, state, null), role: 'view-change', view };
  sendToOthers(self, { kind: 'StartViewChange', view });
  return want(self, after, self.id);
}

/**
 * Joins the view change that another replica has started, unless this replica is recovering or has reached that view.
 */
function join(self: Process, state: State, from: NodeId, view: number): State {
  if (state.role === 'recovering' || view <= state.view) return state;
  self.note('viewstamped.join', { node: self.id, from, view, was: state.view, primary: primaryOf(self, view) });
  return change(self, state, view);
}

function isChangingTo({ role, view }: State, next: number): boolean {
  return role === 'view-change' && view === next;
}

export function onStartViewChange(
  self: Process,
  state: State,
  from: NodeId,
  { view }: Extract<Message, { kind: 'StartViewChange' }>,
): State {
  const after = join(self, state, from, view);
  return isChangingTo(after, view) ? want(self, after, from) : after;
}

/** Counts a vote for the new view. When a majority has voted, sends this replica's log to the new primary. */
function want(self: Process, state: State, from: NodeId): State {
  const { view, lastNormal, commit, lives } = state;
  const [wanting, majority] = [withNode(self, state.wanting, from), majorityOf(self)];
  const after = { ...state, wanting };
  if (wanting.length < majority || state.wanting.length >= majority) return after;
  const primary = primaryOf(self, view);
  self.note('viewstamped.agreed', {
    node: self.id,
    view,
    primary,
    wanting: wanting.length,
    majority,
    last: lastNormal,
    op: state.op,
    ...(primary === self.id && { form: 'own' }),
  });
  const message = {
    kind: 'DoViewChange',
    view,
    lastNormal,
    log: placesFrom(state.log, 1, state.op),
    commit,
    lives,
  } as const;
  if (primary === self.id) return gather(self, after, { from: self.id, message });
  self.send(primary, message);
  return after;
}

/** Handles DoViewChange at the new primary. The message also counts as its sender's vote for the new view. */
export function onDoViewChange(
  self: Process,
  state: State,
  from: NodeId,
  message: Extract<Message, { kind: 'DoViewChange' }>,
): State {
  const { view } = message;
  const joined = join(self, state, from, view);
  const after = isChangingTo(joined, view) ? gather(self, joined, { from, message }) : joined;
  return isChangingTo(after, view) ? want(self, after, from) : after;
}

function gather(self: Process, state: State, received: Received<'DoViewChange'>): State {
  const all = [...state.logs.filter(({ from }) => from !== received.from), received];
  const logs = ofTheLiving(all, state.lives);
  for (const old of all) {
    if (!logs.includes(old)) self.note('viewstamped.forgotten', { node: self.id, from: old.from, view: state.view });
  }
  const majority = majorityOf(self);
  if (received.from !== self.id) {
    self.note('viewstamped.log', { node: self.id, from: received.from, view: state.view, logs: logs.length, majority });
  }
  const after = { ...state, logs };
  return logs.length >= majority && logs.some(({ from }) => from === self.id) ? startView(self, after) : after;
}

/** Whether the first log is more recent than the second: it is from a later view, or from the same view and longer. */
function isNewer(
  self: Process,
  { message: a }: Received<'DoViewChange'>,
  { message: b }: Received<'DoViewChange'>,
): boolean {
  if (a.lastNormal !== b.lastNormal && !self.bug('longest-log-taken')) return a.lastNormal > b.lastNormal;
  return a.log.length > b.log.length;
}

/**
 * Starts the new view as its primary, with the most recent of a majority's logs. That log is guaranteed to contain
 * every committed operation.
 */
function startView(self: Process, state: State): State {
  const { view, logs } = state;
  const best = logs.reduce((found, other) => (isNewer(self, other, found) ? other : found));
  const { log, lastNormal } = best.message;
  const commit = Math.max(...logs.map(({ message }) => message.commit));
  const lives = newestIncarnations(self.peers, [...state.lives, ...logs.flatMap(({ message }) => message.lives)]);
  self.clearTimer('election');
  self.note('viewstamped.leader', {
    node: self.id,
    view,
    from: best.from,
    last: lastNormal,
    op: log.length,
    logs: logs.length,
    majority: majorityOf(self),
    ...(self.bug('longest-log-taken') && { form: 'longest' }),
  });
  sendToOthers(self, { kind: 'StartView', view, log, commit });
  const primary: State = {
    ...leave(self, state, null),
    ...continued(state, 0, log),
    lives,
    role: 'primary',
    lastNormal: view,
  };
  return sendHeartbeat(self, settle(self, execute(self, primary, commit)));
}

export function onStartView(
  self: Process,
  state: State,
  from: NodeId,
  { view, log, commit }: Extract<Message, { kind: 'StartView' }>,
): State {
  if (state.role === 'recovering' || view < state.view || (view === state.view && state.role !== 'view-change')) {
    return state;
  }
  self.note('viewstamped.follow', { node: self.id, leader: from, view, op: log.length, was: state.op });
  return follow(self, leave(self, state, from), { ...continued(state, 0, log), view }, from, commit);
}

/**
 * Normal operation: the primary numbers each operation, and commits it once a majority has it in its log ("Viewstamped
 * Replication Revisited", section 4.1).
 */
import type { Json } from '../../../core/util/json.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { notifyStateMachine } from '../../shared/layers/replicated-log.ts';
import { placeAt } from '../log.ts';
import { majorityOf, sendToOthers, waitForLeader } from '../servers.ts';
import { commandOf, continued, execute, primaryOf, type Process } from './common.ts';
import type { Entry, Message, Request, State } from './state.ts';
import { askForState } from './transfer.ts';

function order(self: Process, state: State, data: Json, ref: string | null): State {
  const { view, commit } = state;
  const [op, entry]: [number, Entry] = [state.op + 1, { view, data }];
  self.note('viewstamped.prepare', {
    node: self.id,
    op,
    view,
    command: commandOf(entry),
    majority: majorityOf(self),
    replicas: self.peers.length,
  });
  if (ref !== null && data !== null) notifyStateMachine(self, { kind: 'proposed', ref, index: op, term: view });
  sendToOthers(self, { kind: 'Prepare', view, op, entry, commit });
  const reads = ref !== null && data === null ? [...state.reads, { ref, op }] : state.reads;
  return settle(self, { ...state, ...continued(state, state.op, [entry]), reads });
}

/** Handles a write or a read. Reads go through the log like writes, so a deposed primary cannot return stale data. */
export function propose(self: Process, state: State, asked: Exclude<Request, { kind: 'campaign' }>): State {
  const { ref = null } = asked;
  if (state.role === 'primary') return order(self, state, asked.kind === 'read' ? null : asked.data, ref);
  const leader = state.role === 'backup' ? primaryOf(self, state.view) : null;
  self.note('viewstamped.refused', { node: self.id, leader });
  if (ref !== null) notifyStateMachine(self, { kind: 'refused', ref, leader });
  return state;
}

/**
 * Commits and executes the operations that a majority has acknowledged. A backup's log is a prefix of the primary's, so
 * its acknowledgement of one operation covers all earlier ones.
 */
export function settle(self: Process, state: State): State {
  const majority = majorityOf(self);
  const having = (op: number): number => 1 + state.prepared.filter((backup) => backup.op >= op).length;
  let op = state.commit;
  while (op < state.op && having(op + 1) >= majority) op++;
  if (op === state.commit) return state;
  self.note('viewstamped.commit', {
    node: self.id,
    op,
    view: state.view,
    having: having(op),
    majority,
    was: state.commit,
  });
  const after = execute(self, state, op);
  for (const read of after.reads) if (read.op <= op) notifyStateMachine(self, { kind: 'readable', ref: read.ref });
  return { ...after, reads: after.reads.filter((read) => read.op > op) };
}

export function onPrepareOk(
  self: Process,
  state: State,
  from: NodeId,
  { view, op }: Extract<Message, { kind: 'PrepareOk' }>,
): State {
  const known = state.prepared.find(({ node }) => node === from);
  if (state.role !== 'primary' || view !== state.view || (known && known.op >= op)) return state;
  self.note('viewstamped.prepared', { node: self.id, from, op });
  return settle(self, {
    ...state,
    prepared: [...state.prepared.filter((backup) => backup !== known), { node: from, op }],
  });
}

/**
 * The primary's heartbeat, which sends the commit number to all backups. If operations from before the previous
 * heartbeat are still uncommitted, a backup that lacks them gets the newest Prepare again, and so notices its gap.
 */
export function sendHeartbeat(self: Process, state: State): State {
  const { view, op, commit, reminded } = state;
  self.setTimer('heartbeat', self.config.heartbeatInterval, op === commit);
  const entry = placeAt(state.log, op);
  for (const peer of self.peers) {
    if (peer === self.id) continue;
    const has = state.prepared.find(({ node }) => node === peer)?.op ?? 0;
    if (entry && reminded > commit && has < reminded) self.send(peer, { kind: 'Prepare', view, op, entry, commit });
    else self.sendInBackground(peer, { kind: 'Commit', view, commit });
  }
  return reminded === op ? state : { ...state, reminded: op };
}

/**
 * Whether to process a Prepare or Commit: only if this replica is a backup in the message's view. If the replica has
 * missed the start of that view, it requests a state transfer instead.
 */
function isFollowed(self: Process, state: State, from: NodeId, view: number): boolean {
  if (state.role === 'recovering' || view < state.view) return false;
  waitForLeader(self);
  if (view === state.view && state.role === 'backup') return true;
  askForState(self, state, from, view);
  return false;
}

export function onPrepare(
  self: Process,
  state: State,
  from: NodeId,
  { view, op, entry, commit }: Extract<Message, { kind: 'Prepare' }>,
): State {
  if (!isFollowed(self, state, from, view)) return state;
  if (op > state.op + 1) {
    askForState(self, state, from, view);
    return execute(self, state, commit);
  }
  const isNew = op === state.op + 1;
  if (isNew) self.note('viewstamped.accept', { node: self.id, from, op, view });
  const after = isNew ? { ...state, ...continued(state, state.op, [entry]) } : state;
  self.send(from, { kind: 'PrepareOk', view, op: after.op });
  return execute(self, after, commit);
}

export function onCommit(
  self: Process,
  state: State,
  from: NodeId,
  { view, commit }: Extract<Message, { kind: 'Commit' }>,
): State {
  if (!isFollowed(self, state, from, view)) return state;
  if (commit > state.op) askForState(self, state, from, view);
  return execute(self, state, commit);
}

/** State transfer, by which a lagging replica catches up ("Viewstamped Replication Revisited", section 5.2). */
import type { NodeId } from '../../../core/model/topology.ts';
import { placesFrom } from '../log.ts';
import { waitForLeader } from '../servers.ts';
import { continued, execute, leave, type Process } from './common.ts';
import type { Message, State } from './state.ts';

/**
 * Requests the entries after the end of this replica's log. If the replica has missed a view change, it requests
 * everything after its commit number instead, because its uncommitted entries may have been replaced. It keeps those
 * entries until the reply arrives, since other replicas may still need them.
 */
export function askForState(self: Process, state: State, from: NodeId, view: number): void {
  const op = view === state.view && state.role === 'backup' ? state.op : state.commit;
  self.note('viewstamped.fetch', { node: self.id, from, op, view });
  self.send(from, { kind: 'GetState', view, op });
}

export function onGetState(
  self: Process,
  state: State,
  from: NodeId,
  { view, op }: Extract<Message, { kind: 'GetState' }>,
): State {
  if ((state.role !== 'primary' && state.role !== 'backup') || view !== state.view || op > state.op) return state;
  const entries = placesFrom(state.log, op + 1, state.op);
  self.note('viewstamped.teach', { node: self.id, from, op, operations: entries.length });
  self.send(from, { kind: 'NewState', view, op, entries, commit: state.commit });
  return state;
}

export function onNewState(
  self: Process,
  state: State,
  from: NodeId,
  { view, op, entries, commit }: Extract<Message, { kind: 'NewState' }>,
): State {
  if (state.role === 'recovering' || view < state.view) return state;
  const isOwn = view === state.view && state.role !== 'view-change';
  const isUseful = isOwn
    ? state.role === 'backup' && op <= state.op && op + entries.length > state.op
    : op <= state.commit;
  if (!isUseful) return state;
  self.note('viewstamped.learn', { node: self.id, from, op: op + entries.length, was: state.op, view });
  return follow(
    self,
    isOwn ? state : leave(self, state, from),
    { ...continued(state, op, entries), view },
    from,
    commit,
  );
}

/** Makes the replica a backup with the given view and log, and acknowledges any uncommitted entries to the primary. */
export function follow(
  self: Process,
  state: State,
  has: Pick<State, 'log' | 'op' | 'view'>,
  primary: NodeId,
  commit: number,
): State {
  waitForLeader(self);
  if (has.op > commit) self.send(primary, { kind: 'PrepareOk', view: has.view, op: has.op });
  return execute(self, { ...state, ...has, role: 'backup', lastNormal: has.view }, commit);
}

/** The blocking queries at a server: those that it answers as the leader, and those that it has forwarded. */
import { tableGet, tableRemove, tableSet, tableValues } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Process, ServerState, Store, Watch, Watcher, WatchStatus } from './state.ts';

export function answerWatch(self: Process, to: NodeId, { number, client }: Watch, status: WatchStatus): void {
  self.send(to, { kind: 'WatchAnswer', number, client, status });
}

/** Whether to answer a blocking query: a holder's once it has lost the key, a waiter's once no other session has it. */
function hasChanged({ locks }: Store, { key, session, holds }: Watch): boolean {
  const holder = tableGet(locks, key);
  return holds ? holder !== session : (holder ?? session) === session;
}

export function withWatcher(state: ServerState, watcher: Watcher): ServerState {
  return { ...state, watchers: tableSet(state.watchers, watcher.watch.client, watcher) };
}

export function beginWatch(self: Process, state: ServerState, from: NodeId, watch: Watch): ServerState {
  if (!hasChanged(state.store, watch)) answerWatch(self, from, watch, 'WAITING');
  return wakeWatchers(self, withWatcher(state, { from, watch, isForwarded: false }));
}

function endWatches(self: Process, state: ServerState, ended: readonly Watcher[], status: WatchStatus): ServerState {
  for (const { from, watch } of ended) answerWatch(self, from, watch, status);
  const watchers = ended.reduce((left, { watch }) => tableRemove(left, watch.client), state.watchers);
  return ended.length === 0 ? state : { ...state, watchers };
}

export function wakeWatchers(self: Process, state: ServerState): ServerState {
  const ended = tableValues(state.watchers).filter((each) => !each.isForwarded && hasChanged(state.store, each.watch));
  return endWatches(self, state, ended, 'CHANGED');
}

export function dismissWatchers(self: Process, state: ServerState, status: WatchStatus): ServerState {
  return endWatches(self, state, tableValues(state.watchers), status);
}

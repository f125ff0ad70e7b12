/** Applying a committed transaction: the server changes its tree, fires watches, and answers the client. */
import {
  tableForEach,
  tableGet,
  tableKeys,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { between, condensed } from './disk.ts';
import { say, tellTcp } from './ensemble.ts';
import type {
  Answer,
  Change,
  Connected,
  Database,
  EventType,
  Operation,
  Process,
  ServerState,
  SessionId,
  Transaction,
  Watches,
  Write,
  Zxid,
} from './state.ts';
import { applied, operationsOf, parentOf, statOf } from './tree.ts';
import { zxidText } from './zxid.ts';

export const NO_SESSION: SessionId = '0'.repeat(16);

export function nameOfConnection(node: NodeId, connection: number): string {
  return `${node} ${connection}`;
}

export function changeText(change: Change): string {
  if (change.type === 'multi') return change.changes.map(changeText).join(', ');
  return 'path' in change ? `${change.type} ${change.path}` : change.type === 'error' ? change.error : change.type;
}

export function withConnection(state: ServerState, connected: Connected): ServerState {
  return {
    ...state,
    connections: tableSet(state.connections, nameOfConnection(connected.node, connected.connection), connected),
  };
}

/** Forgets a closed connection, so that it gets no more notifications. */
export function withoutConnection(state: ServerState, { node, connection }: Connected): ServerState {
  const name = nameOfConnection(node, connection);
  const without = (watches: Table<readonly string[]>): Table<readonly string[]> =>
    tableKeys(watches).reduce((left, path) => {
      const watchers = tableGet(left, path)!;
      if (!watchers.includes(name)) return left;
      const others = watchers.filter((watcher) => watcher !== name);
      return others.length > 0 ? tableSet(left, path, others) : tableRemove(left, path);
    }, watches);
  return {
    ...state,
    connections: tableRemove(state.connections, name),
    watches: { data: without(state.watches.data), child: without(state.watches.child) },
  };
}

// ── Watches ──

function tellWatchers(
  self: Process,
  state: ServerState,
  watchers: readonly string[],
  type: EventType,
  path: string,
): void {
  for (const watcher of watchers) {
    const connected = tableGet(state.connections, watcher);
    if (!connected) continue;
    self.note('zookeeper.event', { node: self.id, client: connected.node, type, path });
    say(self, connected, { kind: 'WatcherEvent', type, path });
  }
}

/** Fires the watches on the nodes that a transaction has changed, once each. */
function trigger(self: Process, state: ServerState, changes: readonly Change[]): ServerState {
  let { data, child } = state.watches;
  const fire = (type: EventType, path: string, kinds: readonly (keyof Watches)[]): void => {
    const watchers = kinds.flatMap((kind) => tableGet(kind === 'data' ? data : child, path) ?? []);
    if (watchers.length === 0) return;
    tellWatchers(self, state, [...new Set(watchers)], type, path);
    if (kinds.includes('data')) data = tableRemove(data, path);
    if (kinds.includes('child')) child = tableRemove(child, path);
  };
  for (const change of changes) {
    if (change.type === 'setData') fire('NodeDataChanged', change.path, ['data']);
    if (change.type !== 'create' && change.type !== 'delete') continue;
    if (change.type === 'create') fire('NodeCreated', change.path, ['data']);
    else fire('NodeDeleted', change.path, ['data', 'child']);
    fire('NodeChildrenChanged', parentOf(change.path), ['child']);
  }
  return data === state.watches.data && child === state.watches.child ? state : { ...state, watches: { data, child } };
}

// ── Answers ──

function resultOf({ nodes }: Database, change: Change): Pick<Answer, 'path' | 'stat'> {
  if (change.type === 'create') return { path: change.path };
  return change.type === 'setData' ? { stat: statOf(tableGet(nodes, change.path)!) } : {};
}

/** Each operation of a `multi` reports the node as that operation left it. */
function resultsOf(before: Database, writes: readonly Write[], transaction: Transaction): Answer['results'] {
  const { change } = transaction;
  if (change.type === 'multi') {
    let database = before;
    return change.changes.map((each, at) => {
      database = applied(database, { ...transaction, change: each });
      return { type: writes[at]!.type, error: 'OK', ...resultOf(database, each) };
    });
  }
  return change.type === 'error' && change.errors
    ? change.errors.map((error, at) => ({ type: writes[at]!.type, error }))
    : undefined;
}

export function answer(
  self: Process,
  connected: Connected,
  { xid, operation }: { readonly xid: number; readonly operation: Operation },
  zxid: Zxid,
  result: Partial<Answer> = {},
): void {
  say(
    self,
    connected,
    { kind: 'Response', to: operation.type, xid, zxid, error: 'OK', ...result },
    operation.type === 'ping',
  );
}

/** Confirms a new or resumed session to its client, with the negotiated timeout. */
export function welcome(self: Process, state: ServerState, connected: Connected): ServerState {
  const { session, timeout, node } = connected;
  self.note('zookeeper.session', { node: self.id, client: node, session });
  say(self, connected, { kind: 'ConnectResponse', session, timeout });
  return withConnection(state, { ...connected, isOpen: true });
}

/** @param before the database before the transaction */
function reply(self: Process, state: ServerState, transaction: Transaction, before: Database): ServerState {
  const { session, cxid, zxid, change } = transaction;
  const connected = tableValues(state.connections).find((other) => other.session === session);
  if (!connected) return state;
  if (change.type === 'createSession') return connected.isOpen ? state : welcome(self, state, connected);
  const [first, ...waits] = connected.waits;
  const isAsked = connected.isBusy && first?.xid === cxid;
  if (isAsked) {
    const results =
      first.operation.type === 'multi' ? resultsOf(before, first.operation.operations, transaction) : undefined;
    const error = change.type === 'error' && !results ? change.error : 'OK';
    answer(self, connected, first, zxid, { error, ...resultOf(state.database, change), ...(results && { results }) });
  }
  if (change.type !== 'closeSession') {
    return isAsked ? withConnection(state, { ...connected, isBusy: false, waits }) : state;
  }
  tellTcp(self, 'close', connected.node, connected.connection);
  return withoutConnection(state, connected);
}

/** Completes a `sync`: this server now has everything that the leader had proposed when it was asked. */
export function synced(self: Process, state: ServerState, session: SessionId, cxid: number): ServerState {
  const connected = tableValues(state.connections).find((other) => other.session === session && other.isBusy);
  const [first, ...waits] = connected?.waits ?? [];
  if (!connected || first?.xid !== cxid || first.operation.type !== 'sync') return state;
  answer(self, connected, first, state.delivered, { path: first.operation.path });
  return withConnection(state, { ...connected, isBusy: false, waits });
}

/** Delivers the committed transactions of the log in order, up to `until`. */
export function deliver(self: Process, before: ServerState, until: Zxid): ServerState {
  let state = before;
  for (const transaction of between(state.disk, state.delivered, until)) {
    const { zxid, session, cxid, change } = transaction;
    const { database, delivered } = state;
    self.note('zookeeper.deliver', {
      node: self.id,
      zxid: zxidText(zxid),
      before: zxidText(delivered),
      session,
      cxid,
      change: changeText(change),
      ...(change.type === 'error' && { form: 'error' }),
    });
    state = { ...state, database: applied(database, transaction, self.bug('zookeeper-nodes-stay')), delivered: zxid };
    state = reply(self, trigger(self, state, operationsOf(database, transaction)), transaction, database);
  }
  return state === before ? state : condensed(self, state);
}

/** The server stops serving, so its clients have to reconnect elsewhere. */
export function dismiss(self: Process, state: ServerState): ServerState {
  tableForEach(state.connections, ({ node, connection }) => tellTcp(self, 'close', node, connection));
  return state.connections.size === 0 ? state : tableValues(state.connections).reduce(withoutConnection, state);
}

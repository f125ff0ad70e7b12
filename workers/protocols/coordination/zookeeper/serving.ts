/**
 * Serving clients: a server answers reads from its own tree, and forwards everything else to the leader
 * (`FollowerRequestProcessor`, `CommitProcessor`).
 */
import type { Form } from '../../../core/model/note.ts';
import { tableGet, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { answer, NO_SESSION, nameOfConnection, welcome, withConnection, withoutConnection } from './deliver.ts';
import { placeOf, say, tellTcp } from './ensemble.ts';
import { bringUpToDate, propose } from './leader.ts';
import { lineOf } from './learner.ts';
import { negotiated, touched } from './sessions.ts';
import { sizeOf } from './size.ts';
import type {
  Answer,
  LeaderRequest,
  Connected,
  EventType,
  Message,
  Operation,
  Process,
  ServerState,
  SessionId,
} from './state.ts';
import { statOf } from './tree.ts';
import { zxidText } from './zxid.ts';

/** A server closes a connection on which a longer request arrives (`jute.maxbuffer`, and the length before it). */
const REQUEST_BYTES_MAX = 0xf_ffff + 4;

export function isServing({ reign, following }: ServerState): boolean {
  return reign?.stage === 'broadcast' || following?.stage === 'broadcast';
}

/** Submits a request to the leader, which may be this server itself. */
function submit(self: Process, state: ServerState, session: SessionId, cxid: number, asks: LeaderRequest): ServerState {
  if (!state.reign) {
    say(self, lineOf(state.following!), { kind: 'REQUEST', session, cxid, asks });
    return state;
  }
  return lead(self, state, self.id, session, cxid, asks);
}

/** Handles a request at the leader, whether from its own client or forwarded by another server. */
export function lead(
  self: Process,
  state: ServerState,
  from: NodeId,
  session: SessionId,
  cxid: number,
  asks: LeaderRequest,
): ServerState {
  const after = touched(self, state, [session]);
  if (asks.type !== 'sync') return propose(self, after, session, cxid, asks);
  return bringUpToDate(self, after, from, session, cxid);
}

// ── Sessions ──

/** A unique session id, from the server's number, the time and a counter. */
function newSession(self: Process, { sessionsMade }: ServerState): SessionId {
  const parts = [
    [placeOf(self.config, self.id), 2],
    [Math.floor(self.monotonic / MILLISECOND), 10],
    [sessionsMade % 0x1_0000, 4],
  ] as const;
  return parts.map(([part, width]) => part.toString(16).padStart(width, '0')).join('');
}

function refuse(
  self: Process,
  state: ServerState,
  node: NodeId,
  connection: number,
  form: Form<'zookeeper.refuse'>,
): ServerState {
  self.note('zookeeper.refuse', { node: self.id, client: node, form });
  tellTcp(self, 'close', node, connection);
  return state;
}

export function open(
  self: Process,
  state: ServerState,
  from: NodeId,
  { connection, session, timeout, lastZxidSeen }: Extract<Message, { kind: 'ConnectRequest' }>,
): ServerState {
  if (!isServing(state)) return refuse(self, state, from, connection, 'idle');
  // A client must not connect to a server that is behind the last zxid that the client has seen.
  if (lastZxidSeen > state.delivered && !self.bug('zookeeper-older-server')) {
    return refuse(self, state, from, connection, 'older');
  }
  const connected: Connected = {
    node: from,
    connection,
    session,
    timeout: negotiated(self.config, timeout),
    isOpen: false,
    isBusy: false,
    waits: [],
  };
  if (session === NO_SESSION) {
    const made = newSession(self, state);
    const after = withConnection({ ...state, sessionsMade: state.sessionsMade + 1 }, { ...connected, session: made });
    return submit(self, after, made, 0, { type: 'createSession', timeout: connected.timeout, client: from });
  }
  const after = withConnection(state, connected);
  if (state.reign) {
    return revalidated(
      self,
      touched(self, after, [session]),
      session,
      tableGet(state.database.sessions, session) !== undefined,
    );
  }
  say(self, lineOf(state.following!), { kind: 'REVALIDATE', session, timeout: connected.timeout, valid: null });
  return after;
}

/** Handles the leader's answer on whether a session is still valid. */
export function revalidated(self: Process, state: ServerState, session: SessionId, isValid: boolean): ServerState {
  const connected = tableValues(state.connections).find((other) => other.session === session && !other.isOpen);
  if (!connected) return state;
  if (isValid) return welcome(self, state, connected);
  say(self, connected, { kind: 'ConnectResponse', session: NO_SESSION, timeout: 0 });
  return state;
}

// ── Requests ──

type Result = readonly [ServerState, Partial<Answer>];

function watching(watches: Table<readonly string[]>, path: string, watcher: string): Table<readonly string[]> {
  const watchers = tableGet(watches, path) ?? [];
  return watchers.includes(watcher) ? watches : tableSet(watches, path, [...watchers, watcher]);
}

function watch(state: ServerState, kind: 'data' | 'child', path: string, { node, connection }: Connected): ServerState {
  return {
    ...state,
    watches: { ...state.watches, [kind]: watching(state.watches[kind], path, nameOfConnection(node, connection)) },
  };
}

/** Only `exists` can watch for something that is not there yet. */
function read(
  state: ServerState,
  connected: Connected,
  { type, path, watch: isWatched }: Extract<Operation, { type: 'exists' | 'getData' | 'getChildren' }>,
): Result {
  const node = tableGet(state.database.nodes, path);
  const kind = type === 'getChildren' ? 'child' : 'data';
  const after = isWatched && (node || type === 'exists') ? watch(state, kind, path, connected) : state;
  if (!node) return [after, { error: 'NONODE' }];
  if (type === 'getChildren') return [after, { children: node.children }];
  return [after, type === 'exists' ? { stat: statOf(node) } : { data: node.data, stat: statOf(node) }];
}

/** Restores a reconnected client's watches. Those on nodes that have changed meanwhile fire at once. */
function watchAgain(
  self: Process,
  before: ServerState,
  connected: Connected,
  { relativeZxid, data, exist, child }: Extract<Operation, { type: 'setWatches' }>,
): ServerState {
  let state = before;
  const again = (kind: 'data' | 'child', path: string, event: EventType | null): void => {
    if (event === null) state = watch(state, kind, path, connected);
    else {
      self.note('zookeeper.event', { node: self.id, client: connected.node, type: event, path });
      say(self, connected, { kind: 'WatcherEvent', type: event, path });
    }
  };
  const nodeAt = (path: string) => tableGet(before.database.nodes, path);
  const missedEvent = (path: string, zxid: 'mzxid' | 'pzxid', change: EventType): EventType | null => {
    const node = nodeAt(path);
    if (!node) return 'NodeDeleted';
    return node[zxid] > relativeZxid ? change : null;
  };
  for (const path of data) again('data', path, missedEvent(path, 'mzxid', 'NodeDataChanged'));
  for (const path of exist) again('data', path, nodeAt(path) ? 'NodeCreated' : null);
  for (const path of child) again('child', path, missedEvent(path, 'pzxid', 'NodeChildrenChanged'));
  return state;
}

/** Answers a client's first waiting request, or forwards it to the leader. */
function serveFirst(self: Process, before: ServerState, connected: Connected): ServerState {
  const [first, ...waits] = connected.waits;
  const { xid, operation } = first!;
  switch (operation.type) {
    case 'exists':
    case 'getData':
    case 'getChildren': {
      const [state, result] = read(before, connected, operation);
      self.note('zookeeper.read', {
        node: self.id,
        client: connected.node,
        path: operation.path,
        zxid: zxidText(state.delivered),
      });
      answer(self, connected, first!, state.delivered, result);
      return withConnection(state, { ...connected, waits });
    }
    case 'ping':
      answer(self, connected, first!, before.delivered);
      return withConnection(before, { ...connected, waits });
    case 'setWatches': {
      answer(self, connected, first!, before.delivered);
      return withConnection(watchAgain(self, before, connected, operation), { ...connected, waits });
    }
    default: {
      const asks: LeaderRequest = operation.type === 'sync' ? { type: 'sync' } : operation;
      return submit(self, withConnection(before, { ...connected, isBusy: true }), connected.session, xid, asks);
    }
  }
}

/** Each client's requests are answered in their order: a read waits for the writes before it. */
export function serve(self: Process, before: ServerState): ServerState {
  let state = before;
  for (;;) {
    const ready = tableValues(state.connections).find(
      ({ isOpen, isBusy, waits }) => isOpen && !isBusy && waits.length > 0,
    );
    if (!ready || !isServing(state)) return state;
    state = serveFirst(self, state, ready);
  }
}

export function request(
  self: Process,
  state: ServerState,
  from: NodeId,
  message: Extract<Message, { kind: 'Request' }>,
): ServerState {
  const { connection, xid, operation } = message;
  const connected = tableGet(state.connections, nameOfConnection(from, connection));
  if (!connected) return state;
  if (operation.type !== 'ping' && sizeOf(message) > REQUEST_BYTES_MAX) {
    return refuse(self, withoutConnection(state, connected), from, connection, 'large');
  }
  const { session } = connected;
  const after = withConnection(state, { ...connected, waits: [...connected.waits, { xid, operation }] });
  if (after.reign) return touched(self, after, [session]);
  const { following } = after;
  return following!.touched.includes(session)
    ? after
    : { ...after, following: { ...following!, touched: [...following!.touched, session] } };
}

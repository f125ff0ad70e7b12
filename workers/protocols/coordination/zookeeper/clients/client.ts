/**
 * A client's connection and session (`ClientCnxn.java`): it connects to a server, sends pings, and moves to another
 * server after a read timeout.
 */
import { emptyTable, tableForEach, tableRemove, tableSet } from '../../../../core/util/table.ts';
import { SECOND } from '../../../../core/model/time.ts';
import type { SocketCall } from '../../../shared/layers/socket.ts';
import { NO_SESSION } from '../deliver.ts';
import { newConnection, say, tellTcp } from '../ensemble.ts';
import { secondsOf } from '../sessions.ts';
import type {
  Answer,
  Asked,
  ClientState,
  ErrorName,
  EventType,
  Message,
  Operation,
  Process,
  Purpose,
} from '../state.ts';

/** A program that could not connect waits up to this long before it tries again. */
const PAUSE = SECOND;
/** However long a session may last, a client is never silent for longer (`MAX_SEND_PING_INTERVAL`). */
const PING_MAX = 10 * SECOND;

/** This client's value in a per-client list setting. The last value also holds for all later clients. */
export function valueFor<Value>(self: Process, values: readonly Value[]): Value | undefined {
  return values[Math.min(Math.max(0, self.config.clients.indexOf(self.id)), values.length - 1)];
}

export function startClient(self: Process): ClientState {
  const call: SocketCall = { kind: 'listen' };
  self.tell('tcp', call);
  self.setTimer('connect', valueFor(self, self.config.begins) ?? 0);
  const { sessionTimeout: timeout } = self.config;
  const work = { step: 'rests', own: '', before: '', ahead: 0, value: 0, refused: 0 } as const;
  return {
    role: 'client',
    phase: 'away',
    server: '',
    connection: 0,
    session: NO_SESSION,
    timeout,
    lastZxid: 0,
    lastXid: 0,
    asked: [],
    queued: [],
    lastServer: '',
    heardAt: self.monotonic,
    sentAt: self.monotonic,
    watches: emptyTable(),
    work,
    paused: null,
  };
}

/** The next server of the list; at first the one from `connectTo`, or any. */
function nextServer(self: Process, { server }: ClientState): string {
  const { servers, observers, connectTo } = self.config;
  const all = [...servers, ...observers];
  if (server === '') return valueFor(self, connectTo) ?? all[self.random(all.length)]!;
  return all[(all.indexOf(server) + 1) % all.length]!;
}

export function connect(self: Process, before: ClientState): ClientState {
  const { session, lastZxid, timeout } = before;
  const { servers, observers } = self.config;
  if (servers.length === 0) return before;
  const state: ClientState = {
    ...before,
    phase: 'connecting',
    server: nextServer(self, before),
    connection: newConnection(self),
    heardAt: self.monotonic,
    sentAt: self.monotonic,
  };
  const { server, connection } = state;
  tellTcp(self, 'open', server, connection);
  say(self, lineOf(state), {
    kind: 'ConnectRequest',
    lastZxidSeen: lastZxid,
    timeout: session === NO_SESSION ? self.config.sessionTimeout : timeout,
    session,
  });
  self.note('zookeeper.connect', { node: self.id, server, form: session === NO_SESSION ? null : 'again' });
  // `connectTimeout`: every server can be tried once before the session expires.
  self.setTimer('silence', Math.ceil(timeout / (servers.length + observers.length)));
  return { ...state, lastServer: state.lastServer || server };
}

function lineOf({ server, connection }: ClientState): { readonly node: string; readonly connection: number } {
  return { node: server, connection };
}

export function ask(self: Process, state: ClientState, operation: Operation, purpose: Purpose = 'asked'): ClientState {
  if (state.phase !== 'connected') return state;
  const isPing = operation.type === 'ping';
  const xid = isPing ? -2 : operation.type === 'setWatches' ? -8 : state.lastXid + 1;
  say(self, lineOf(state), { kind: 'Request', xid, operation }, isPing);
  planPing(self, state);
  return {
    ...state,
    lastXid: Math.max(xid, state.lastXid),
    sentAt: self.monotonic,
    asked: isPing ? state.asked : [...state.asked, { xid, operation, purpose }],
  };
}

/** The client library answers a request itself, without a server. */
export function answerLocally(
  self: Process,
  operation: Operation,
  error: ErrorName,
  results: readonly ErrorName[] | null = null,
): void {
  const path = 'path' in operation ? operation.path : null;
  const nothing = { server: null, data: null, version: null, children: null };
  const form = error === 'CONNECTIONLOSS' ? 'lost' : 'local';
  self.note('zookeeper.answer', { node: self.id, asked: operation.type, error, path, results, ...nothing, form });
}

/** Fails all requests that were sent or wait to be sent. A recipe repeats its own requests after it has reconnected. */
function failAll(self: Process, state: ClientState, error: ErrorName): ClientState {
  const sent = state.asked.filter(({ purpose }) => purpose === 'asked').map(({ operation }) => operation);
  for (const operation of [...sent, ...state.queued]) answerLocally(self, operation, error);
  return { ...state, phase: 'away', asked: [], queued: [] };
}

/** A client pauses before each attempt, and a second longer when it has tried all servers (`StaticHostProvider`). */
function planAttempt(self: Process, state: ClientState): void {
  const isRoundOver = nextServer(self, state) === state.lastServer;
  self.setTimer('connect', 1 + self.random(PAUSE) + (isRoundOver ? PAUSE : 0));
}

/** Pings after half of the read timeout, which is two thirds of the session's, so the answer has the other half. */
function planPing(self: Process, { timeout }: ClientState): void {
  self.setTimer('ping', Math.min(PING_MAX, Math.ceil(timeout / 3)), true);
}

export function ping(self: Process, state: ClientState): ClientState {
  return ask(self, state, { type: 'ping' });
}

/** The connection is lost. Pending requests may or may not have been executed (`CONNECTIONLOSS`). */
export function lose(self: Process, state: ClientState, form: 'silent' | null): ClientState {
  if (form === 'silent') tellTcp(self, 'abort', state.server, state.connection);
  for (const timer of ['ping', 'silence']) self.clearTimer(timer);
  if (state.phase === 'closed') return state;
  self.note('zookeeper.disconnected', { node: self.id, server: state.server, open: state.asked.length, form });
  planAttempt(self, state);
  return failAll(self, state, 'CONNECTIONLOSS');
}

/** Registers the client's watches again after a reconnect. */
function watchAgain(self: Process, state: ClientState): ClientState {
  if (state.watches.size === 0) return state;
  const paths: { data: string[]; exist: string[]; child: string[] } = { data: [], exist: [], child: [] };
  tableForEach(state.watches, (kind, name) => paths[kind].push(name.slice(name.indexOf(' ') + 1)));
  return ask(self, state, { type: 'setWatches', relativeZxid: state.lastZxid, ...paths }, 'session');
}

/**
 * Handles the server's ConnectResponse.
 * @returns the state, and whether the session is new, resumed or expired
 */
export function welcomed(
  self: Process,
  before: ClientState,
  { session, timeout }: Extract<Message, { kind: 'ConnectResponse' }>,
): readonly [ClientState, 'new' | 'resumed' | 'expired'] {
  if (session === NO_SESSION) {
    self.note('zookeeper.session-over', { node: self.id, server: before.server });
    tellTcp(self, 'close', before.server, before.connection);
    self.clearTimer('silence');
    self.setTimer('connect', 1 + self.random(PAUSE));
    return [
      {
        ...failAll(self, before, 'SESSIONEXPIRED'),
        session: NO_SESSION,
        timeout: self.config.sessionTimeout,
        watches: emptyTable(),
      },
      'expired',
    ];
  }
  const isResumed = session === before.session;
  self.note('zookeeper.connected', {
    node: self.id,
    server: before.server,
    timeout: secondsOf(timeout),
    form: isResumed ? 'resumed' : null,
  });
  const state: ClientState = { ...before, phase: 'connected', session, timeout, queued: [], lastServer: before.server };
  planPing(self, state);
  const sent = before.queued.reduce((after, operation) => ask(self, after, operation), watchAgain(self, state));
  return [sent, isResumed ? 'resumed' : 'new'];
}

/** The client has heard from its server. */
export function heard(self: Process, state: ClientState): ClientState {
  self.setTimer('silence', Math.ceil((2 * state.timeout) / 3), true);
  return { ...state, heardAt: self.monotonic };
}

const kinds = { exists: 'exist', getData: 'data', getChildren: 'child' } as const;

/** Matches an answer with its request. */
export function answered(before: ClientState, answer: Answer): readonly [ClientState, Asked | null] {
  const lastZxid = Math.max(before.lastZxid, answer.zxid);
  const asked = before.asked.find(({ xid }) => xid === answer.xid);
  if (!asked) return [{ ...before, lastZxid }, null];
  const { operation } = asked;
  const state: ClientState = { ...before, lastZxid, asked: before.asked.filter((other) => other !== asked) };
  if (!('watch' in operation) || !operation.watch || (answer.error !== 'OK' && operation.type !== 'exists')) {
    return [state, asked];
  }
  const kind = operation.type === 'exists' && answer.error === 'OK' ? 'data' : kinds[operation.type];
  return [{ ...state, watches: tableSet(state.watches, `${kind} ${operation.path}`, kind) }, asked];
}

/** A watch fires once. */
export function fired(state: ClientState, { type, path }: Extract<Message, { kind: 'WatcherEvent' }>): ClientState {
  const gone = watchesFiredBy(type);
  return { ...state, watches: gone.reduce((left, kind) => tableRemove(left, `${kind} ${path}`), state.watches) };
}

function watchesFiredBy(type: EventType): readonly string[] {
  if (type === 'NodeChildrenChanged') return ['child'];
  return type === 'NodeDeleted' ? ['data', 'exist', 'child'] : ['data', 'exist'];
}

/** The browser: the page, then all files that it names, on as many connections as the version of HTTP needs. */
import { lookUp } from '../../../core/util/names.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { Found, Lookup } from '../dns/state.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { entryOf, filesOf, HOST, ORDERS, PAGE, sharesConnections } from './paths.ts';
import { bodyLength, told } from './post.ts';
import { LARGEST } from './settings.ts';
import type { BrowserState, Data, File, Get, Process, Request } from './state.ts';
import { giveBack, windowsOf } from './windows.ts';

export function startBrowser(self: Process): BrowserState {
  const state: BrowserState = {
    role: 'browser',
    files: [],
    waiting: [],
    failed: 0,
    streams: {},
    owed: {},
    leaves: false,
  };
  if (!self.config.looksUp) return get(self, state, PAGE, 0);
  const lookup: Lookup = { name: HOST };
  self.note('http.look-up', { node: self.id, name: HOST, path: PAGE });
  self.tell('dns', lookup);
  return { ...state, waiting: [PAGE], lookedUpAt: self.monotonic };
}

/** The lookup is over. The time that it took counts as part of the first request. */
export function lookedUp(self: Process, state: BrowserState, { node }: Found): BrowserState {
  if (node !== self.config.server) {
    self.note('http.unresolved', { node: self.id, name: HOST, path: PAGE });
    return { ...state, waiting: [], failed: 1 };
  }
  const after = get(self, { ...state, waiting: [] }, PAGE, 0);
  return { ...after, files: after.files.map((file) => ({ ...file, askedAt: state.lookedUpAt ?? file.askedAt })) };
}

function requestOf({ config: { posts, postedAs } }: Process, place: Omit<Get, 'kind'>): Request {
  return place.path === ORDERS ? { kind: 'POST', ...place, type: postedAs, body: posts } : { kind: 'GET', ...place };
}

const hasSpare = ({ config: { server, spare } }: Process): boolean => spare !== '' && spare !== server;

/** No stream may be opened after a GOAWAY (RFC 9113, section 6.8), and there is no other server. */
function giveUp(self: Process, state: BrowserState, path: string): BrowserState {
  self.note('http.broken', { node: self.id, server: self.config.server, path, read: 0, form: 'gone' });
  return { ...state, failed: state.failed + 1 };
}

/** @param before the file's state from an earlier attempt, whose connection broke */
function get(self: Process, state: BrowserState, path: string, connection: number, before?: File): BrowserState {
  const { version, spare } = self.config;
  if (state.leaves && !hasSpare(self)) return giveUp(self, state, path);
  const server = state.leaves ? spare : self.config.server;
  // Streams that a client opens have odd numbers (RFC 9113, section 5.1.1).
  const number = lookUp(state.streams, server) ?? 0;
  const stream = version === '2' ? 2 * number + 1 : 1;
  const request = requestOf(self, { version, path, connection, stream });
  const windows = windowsOf(self.config);
  self.note('http.get', {
    node: self.id,
    server,
    path,
    connection: connection + 1,
    ...(request.kind === 'POST' && { form: 'post', length: bodyLength(request), type: request.type }),
  });
  self.send(server, windows ? { ...request, windows } : request);
  const readAfter = entryOf(self.config.readAfter, path);
  if (readAfter > 0) self.setTimer(`take:${path}`, readAfter);
  const file: File = {
    path,
    server,
    connection,
    stream,
    read: 0,
    of: 0,
    askedAt: before?.askedAt ?? self.monotonic,
    doneAt: null,
    kept: 0,
    owed: 0,
    ...(before && { again: true }),
  };
  return { ...state, files: [...state.files, file], streams: { ...state.streams, [server]: number + 1 } };
}

/**
 * A connection has ended. A GET is idempotent, so it is retried automatically. A retry is not retried again, and
 * neither is a POST, which may have been processed with only its response lost (RFC 9110, section 9.2.2). A refused
 * certificate fails the request at once.
 */
export function reconnect(
  self: Process,
  state: BrowserState,
  { peer: server, connection, certificateError }: ConnectionEnded,
): BrowserState {
  const open = state.files.filter(
    (file) => file.server === server && file.connection === connection && file.doneAt === null,
  );
  const begun: BrowserState = {
    ...state,
    files: state.files.filter((file) => !open.includes(file)),
    streams: { ...state.streams, [server]: 0 },
    owed: { ...state.owed, [server]: 0 },
    // A GOAWAY holds for its connection: without a spare, the same server is tried again.
    leaves: state.leaves && hasSpare(self),
  };
  return open.reduce((before, file) => {
    const isUnknown = file.path === ORDERS && !self.bug('post-repeated');
    const lost = isUnknown ? ({ form: 'unknown' } as const) : file.again && ({ form: 'given-up' } as const);
    const failure = certificateError === undefined ? lost : ({ form: 'certificate', error: certificateError } as const);
    const form = failure ?? (file.path === ORDERS && ({ form: 'post' } as const));
    self.note('http.broken', { node: self.id, server, path: file.path, read: file.read, ...form });
    return failure
      ? askNext(self, { ...before, failed: before.failed + 1 }, connection)
      : get(self, before, file.path, connection, file);
  }, begun);
}

/** Requests the next file that waits for a connection, if there is one. */
function askNext(self: Process, state: BrowserState, connection: number): BrowserState {
  const [path, ...waiting] = state.waiting;
  return path === undefined || sharesConnections(self.config)
    ? state
    : get(self, { ...state, waiting }, path, connection);
}

export function receiveAtBrowser(self: Process, state: BrowserState, from: string, message: Data): BrowserState {
  const at = state.files.findIndex(({ path, server }) => path === message.path && server === from);
  const file = state.files[at];
  if (!file) return state;
  const isWhole = isLast(self, message);
  const of = message.chunk && !isWhole ? 0 : Math.max(message.of, message.to);
  const reads = self.monotonic - file.askedAt >= entryOf(self.config.readAfter, file.path);
  const changed: File = {
    ...file,
    read: message.to,
    of,
    doneAt: isWhole ? self.monotonic : null,
    kept: reads ? 0 : file.kept + message.to - message.from,
  };
  const after = giveBack(
    self,
    { ...state, files: state.files.with(at, changed) },
    at,
    reads ? message.to - message.from : 0,
  );
  if (!isWhole) {
    const form = reads ? (message.chunk ? ({ form: 'chunk' } as const) : {}) : ({ form: 'kept' } as const);
    self.note('http.read', { node: self.id, path: file.path, read: message.to, of, ...form });
    return after;
  }
  const { outcome } = message;
  const took = self.monotonic - file.askedAt;
  const worked = entryOf(self.config.making, file.path);
  const parts = outcome && {
    ...told(outcome),
    worked: millisecondsOf(worked, 100),
    way: millisecondsOf(took - worked, 100),
  };
  const lookup = file.path === PAGE && state.lookedUpAt !== undefined && ({ form: 'looked-up' } as const);
  self.note('http.done', { node: self.id, path: file.path, of, took: millisecondsOf(took, 100), ...lookup, ...parts });
  return outcome ? after : goOn(self, after, file);
}

/** Whether this data ends a response: by its length, or as a chunk of length 0 (RFC 9112, section 6.3). */
function isLast(self: Process, { to, of, from, chunk }: Data): boolean {
  if (!chunk) return to === of;
  return chunk === 'last' || (self.bug('short-chunk-ends') && to - from < self.config.pieceBytes);
}

/** A response is complete: the page reveals its files, and each file frees a connection. */
function goOn(self: Process, state: BrowserState, { path, connection }: File): BrowserState {
  const { version, connections, findInterval } = self.config;
  const isPage = path === PAGE;
  const waitsForNone = sharesConnections(self.config);
  const wanted = isPage ? filesOf(self.config) : state.waiting;
  const room = waitsForNone ? (isPage ? (findInterval > 0 ? 1 : wanted.length) : 0) : isPage ? connections : 1;
  let after: BrowserState = { ...state, waiting: wanted.slice(room) };
  for (const [at, file] of wanted.slice(0, room).entries()) {
    after = get(self, after, file, version === '2' ? 0 : isPage ? at % connections : connection);
  }
  if (isPage && waitsForNone && after.waiting.length > 0) self.setTimer('find', findInterval);
  if (after.waiting.length + after.failed === 0 && after.files.every(({ doneAt }) => doneAt !== null)) {
    self.note('http.complete', {
      node: self.id,
      version,
      files: after.files.length,
      took: millisecondsOf(self.monotonic - after.files[0]!.askedAt, 100),
    });
    return self.config.posts === '' ? after : get(self, after, ORDERS, 0);
  }
  return after;
}

/** The browser has read on in the page, up to the name of another file. */
export function find(self: Process, state: BrowserState): BrowserState {
  const [path, ...waiting] = state.waiting;
  if (path === undefined) return state;
  if (waiting.length > 0) self.setTimer('find', self.config.findInterval);
  const { version, connections } = self.config;
  return get(self, { ...state, waiting }, path, version === '2' ? 0 : (state.files.length - 1) % connections);
}

/** The program begins to read a file, starting with its buffered bytes. */
export function take(self: Process, state: BrowserState, path: string): BrowserState {
  const at = state.files.findIndex((file) => file.path === path);
  const file = state.files[at];
  if (!file || file.kept === 0) return state;
  self.note('http.take', { node: self.id, path, kept: file.kept });
  return giveBack(self, { ...state, files: state.files.with(at, { ...file, kept: 0 }) }, at, file.kept);
}

/** Handles GOAWAY: requests that the server will not answer are sent again on another connection. */
export function leave(self: Process, state: BrowserState, last: number): BrowserState {
  const { server } = self.config;
  const isUnanswered = (file: File) =>
    file.server === server && file.doneAt === null && (file.stream > last || self.bug('all-asked-again'));
  const refused = state.files.filter(isUnanswered);
  const args = { node: self.id, last, again: refused.length };
  if (!hasSpare(self)) self.note('http.told-away', { ...args, form: 'alone' });
  else if (refused.some(({ stream }) => stream <= last)) self.note('http.told-away', { ...args, form: 'all' });
  else if (last === LARGEST) self.note('http.told-away', { ...args, form: 'notice' });
  else self.note('http.told-away', refused.length === 0 ? { ...args, form: 'none' } : args);
  const after: BrowserState = { ...state, leaves: true, files: state.files.filter((file) => !refused.includes(file)) };
  const asked = refused.reduce((before, { path }) => get(self, before, path, 0), after);
  // The time of the whole page counts from its first request.
  const page = refused.find(({ path }) => path === PAGE);
  return page ? { ...asked, files: asked.files.map((file) => ({ ...file, askedAt: page.askedAt })) } : asked;
}

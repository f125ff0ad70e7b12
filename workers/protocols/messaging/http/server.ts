/** The server: it writes a piece of each response in turn, so that no file waits for another to finish. */
import type { Json } from '../../../core/util/json.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { bytesOf, entryOf } from './paths.ts';
import { outcomeOf, told } from './post.ts';
import { LARGEST } from './settings.ts';
import type { Answer, Control, Data, Process, Request, ServerState } from './state.ts';
import { roomFor, widen } from './windows.ts';

const idle: ServerState = {
  role: 'server',
  answers: [],
  orders: 0,
  requests: 0,
  newest: 0,
  writing: false,
  windows: null,
  window: null,
  last: null,
  goAwayAt: 0,
  greeted: false,
};

/** @param isBack after a restart, which starts no shutdown @param disk the orders that it had accepted */
export function startServer(self: Process, isBack: boolean, disk: Json = 0): ServerState {
  const state: ServerState = { ...idle, orders: Number(disk) };
  return isBack ? { ...state, goAwayAt: self.config.goAwayAt } : planGoAway(self, state);
}

/** Sets the timer of the shutdown: at the start, and when its time is changed before it has begun. */
export function planGoAway(self: Process, state: ServerState): ServerState {
  const { version, server, goAwayAt, goAwayNotice } = self.config;
  if (version !== '2' || self.id !== server || goAwayAt === state.goAwayAt || state.last !== null) return state;
  if (goAwayAt === 0) self.clearTimer('away');
  else self.setTimer('away', Math.max(0, goAwayAt - goAwayNotice - self.monotonic));
  return { ...state, goAwayAt };
}

export function receiveAtServer(self: Process, state: ServerState, request: Request): ServerState {
  const { last, greeted } = state;
  return answerRequest(self, last === null || greeted ? state : sendGoAway(self, state, last), request);
}

function answerRequest(self: Process, before: ServerState, request: Request): ServerState {
  const { path, connection, stream, windows } = request;
  if (before.last !== null && stream > before.last) {
    self.note('http.ignore', { node: self.id, path, stream, last: before.last });
    return before;
  }
  const state: ServerState =
    windows && before.windows === null ? { ...greet(self, before), windows, window: windows.connection } : before;
  const outcome = request.kind === 'POST' ? outcomeOf(request, state.orders) : undefined;
  const orders = state.orders + (outcome?.location === undefined ? 0 : 1);
  if (orders > state.orders) self.persist(orders);
  const of = outcome?.text.length ?? bytesOf(self.config, path);
  const making = entryOf(self.config.making, path) + buffering(self, request, of);
  self.note('http.answer', { node: self.id, path, of, connection: connection + 1, ...(outcome && told(outcome)) });
  if (making > 0) self.setTimer(`make:${path}`, making);
  const answer: Answer = {
    request,
    ...(outcome && { outcome }),
    number: state.requests,
    written: 0,
    of,
    made: making === 0,
    askedAt: self.monotonic,
    window: state.windows?.stream ?? null,
  };
  if (answer.made) noteStop(self, state, answer);
  const newest = Math.max(state.newest, stream);
  const answers = [...state.answers, answer];
  return goOn(self, { ...state, orders, requests: state.requests + 1, newest, answers }, 0);
}

/** A connection has ended: its pending responses and its settings are dropped. */
export function dropAnswers(self: Process, state: ServerState, { peer, connection }: ConnectionEnded): ServerState {
  if (peer !== self.config.browser) return state;
  const dropped = state.answers.filter(({ request }) => request.connection === connection);
  for (const {
    request: { path },
    written,
    of,
  } of dropped) {
    self.note('http.drop', { node: self.id, browser: peer, path, left: of - written });
    self.clearTimer(`make:${path}`);
  }
  const left = { ...state, answers: state.answers.filter((answer) => !dropped.includes(answer)) };
  if (self.config.version !== '2') return left;
  // A shutdown goes on: on a later connection, no stream is answered.
  const last = state.last === null || state.last === LARGEST ? state.last : 0;
  return { ...left, newest: 0, windows: null, window: null, greeted: false, last };
}

/** A response that needs a `Content-Length` is buffered until its last piece is ready. */
function buffering({ config }: Process, { version }: Request, of: number): number {
  return version === '1.1' && config.body === 'buffered'
    ? (Math.ceil(of / config.pieceBytes) - 1) * config.pieceInterval
    : 0;
}

/** The first bytes of a response are ready. */
export function make(self: Process, state: ServerState, path: string): ServerState {
  const at = state.answers.findIndex(({ request }) => request.path === path);
  const answer = state.answers[at];
  if (!answer) return state;
  const made: Answer = { ...answer, made: true };
  const after: ServerState = { ...state, answers: state.answers.with(at, made) };
  const first = inFront(after, answer);
  self.note('http.made', {
    node: self.id,
    path,
    took: millisecondsOf(self.monotonic - answer.askedAt, 100),
    ...(first && !self.bug('answers-as-ready') ? { before: first.request.path, form: 'waits' } : {}),
  });
  noteStop(self, after, made);
  return goOn(self, after, 0);
}

/** HTTP/1.1 responses are in request order: finds the response that must finish before this one. */
function inFront({ answers }: ServerState, { request: { version, connection }, number }: Answer): Answer | undefined {
  return version === '2'
    ? undefined
    : answers.find((other) => other.request.connection === connection && other.number < number);
}

function isWritable(self: Process, state: ServerState, answer: Answer): boolean {
  return answer.made && roomFor(self, state, answer) > 0 && (self.bug('answers-as-ready') || !inFront(state, answer));
}

/** Resumes writing after a pause, if any response can be written. */
function goOn(self: Process, state: ServerState, pause: number): ServerState {
  if (state.writing || !state.answers.some((answer) => isWritable(self, state, answer))) return state;
  self.setTimer('write', pause);
  return { ...state, writing: true };
}

export function write(self: Process, before: ServerState): ServerState {
  const state: ServerState = { ...before, writing: false };
  const at = state.answers.findIndex((answer) => isWritable(self, state, answer));
  const answer = state.answers[at];
  if (!answer) return state;
  const data = pieceOf(self, state, answer);
  self.send(self.config.browser, data);
  const length = data.to - data.from;
  const written: Answer = {
    ...answer,
    written: data.to,
    window: answer.window === null ? null : answer.window - length,
  };
  const isThrough = data.chunk ? data.chunk === 'last' : data.to === answer.of;
  const others = state.answers.toSpliced(at, 1);
  const after: ServerState = {
    ...state,
    window: state.window === null ? null : state.window - length,
    // The first HTTP/2 response carries the server's SETTINGS.
    greeted: state.greeted || (data.version === '2' && data.stream === 1),
    answers: isThrough ? others : [...others, written],
  };
  if (!isThrough) noteStop(self, after, written);
  return goOn(self, after, self.config.pieceInterval);
}

/** Notes which flow-control window, if any, blocks a response. */
function noteStop(self: Process, state: ServerState, answer: Answer): void {
  if (roomFor(self, state, answer) > 0) return;
  const {
    request: { path },
    of,
    written,
    window,
  } = answer;
  self.note('http.stop', {
    node: self.id,
    path,
    sent: written,
    left: of - written,
    stream: window ?? 0,
    connection: state.window ?? 0,
    ...(window === 0 ? {} : { form: 'connection' }),
  });
}

function pieceOf(self: Process, state: ServerState, answer: Answer): Data {
  const {
    request: { version, path, connection, stream },
    outcome,
    written: from,
    of,
    askedAt,
  } = answer;
  const { body, pieceBytes } = self.config;
  const place = {
    kind: 'Data',
    version,
    path,
    connection,
    stream,
    from,
    ...(stream === 1 && from === 0 && state.greeted && { greeted: true as const }),
    ...(outcome && { outcome }),
  } as const;
  if (version === '1.1' && body === 'buffered') return { ...place, to: of, of };
  const to = Math.min(of, from + pieceBytes, from + roomFor(self, state, answer));
  if (version === '2' || body === 'length') return { ...place, to, of };
  if (from < of) {
    self.note('http.chunk', { node: self.id, path, length: to - from, digits: (to - from).toString(16) });
    return { ...place, to, of: 0, chunk: 'more' };
  }
  const worked = millisecondsOf(self.monotonic - askedAt);
  self.note('http.last-chunk', { node: self.id, path, of, worked });
  return { ...place, to: of, of: 0, chunk: 'last', worked };
}

export function receiveUpdate(
  self: Process,
  state: ServerState,
  update: Extract<Control, { kind: 'WINDOW_UPDATE' }>,
): ServerState {
  const { stream, increment } = update;
  const path = state.answers.find(({ request }) => request.stream === stream)?.request.path ?? null;
  if (stream === 0 || path !== null) {
    self.note('http.room', { node: self.id, path, increment, ...(stream === 0 ? { form: 'connection' } : {}) });
  }
  return goOn(self, widen(state, update), 0);
}

/**
 * Sends GOAWAY: first without a last stream if the server gives notice, then with the newest stream seen (RFC 9113,
 * section 6.8).
 */
export function goAway(self: Process, state: ServerState): ServerState {
  const { goAwayAt, goAwayNotice } = self.config;
  const isNotice = goAwayNotice > 0 && state.last === null;
  const last = isNotice ? LARGEST : state.newest;
  if (isNotice) self.setTimer('away', Math.min(goAwayNotice, goAwayAt));
  // Without a connection there is nobody to tell yet: the next request gets the GOAWAY.
  const isConnected = state.newest > 0 || state.greeted;
  return isConnected ? sendGoAway(self, state, last) : { ...state, last };
}

function sendGoAway(self: Process, state: ServerState, last: number): ServerState {
  const greeted = greet(self, state);
  self.note('http.go-away', { node: self.id, last, ...(last === LARGEST ? { form: 'notice' } : {}) });
  self.send(self.config.browser, { kind: 'GOAWAY', version: '2', connection: 0, last });
  return { ...greeted, last };
}

/** Settings are the first frame of a server (RFC 9113, section 3.4). */
function greet(self: Process, state: ServerState): ServerState {
  if (!state.greeted) self.send(self.config.browser, { kind: 'SETTINGS', version: '2', connection: 0, by: 'server' });
  return { ...state, greeted: true };
}

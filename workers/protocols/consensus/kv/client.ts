/**
 * A client: it retries until the leader answers (dissertation, sections 6.2 and 6.3), and notes each request and its
 * result.
 */
import { isDismissed } from '../../../core/model/members.ts';
import { emptyNumberMap, numberMapSet, numberMapValues } from '../../../core/util/number-map.ts';
import { appended } from '../../../core/util/list.ts';
import type { Self } from '../../../core/model/protocol.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import {
  clientDraft,
  type ClientState,
  type Config,
  type Disk,
  type Message,
  type Operation,
  type Past,
  type Pending,
  type Result,
  type Timer,
} from './state.ts';
import { operationText } from './store.ts';

type Process = Self<Config, Message, Timer>;

/** The number of finished operations that are kept. */
const PAST_MAX = 16;

export function startClient(self: Process, config: Config, disk: Disk | undefined): ClientState {
  const clients = self.peers.filter((peer) => !config.servers.includes(peer));
  const first = Math.max(0, clients.indexOf(self.id)) % Math.max(1, config.servers.length);
  const state: ClientState = {
    role: 'client',
    clientId: config.sessions ? null : 0,
    server: config.servers[first] ?? self.id,
    // Without a session, only the sequence number distinguishes a request from those before a crash.
    sequence: config.servedBy === '' ? 0 : (disk?.requests ?? 0),
    requests: disk?.requests ?? 0,
    worked: 0,
    pending: [],
    waiting: emptyNumberMap(),
    known: config.keys.map(() => null),
    past: [],
    delegated: emptyNumberMap(),
  };
  planNext(self, state, Math.max(0, config.start - self.monotonic));
  return state;
}

function works({ keys, gets, puts, compareAndSets }: Config): boolean {
  return keys.length > 0 && gets + puts + compareAndSets > 0;
}

/** A workload without an end must not keep a run from being quiescent. */
function isEndless(config: Config): boolean {
  return config.count === 0;
}

export function expireAtClient(self: Process, state: ClientState, timer: Timer): ClientState {
  return timer === 'next' ? next(self, state) : overdue(self, state);
}

/** The workload's next operation; before the first one, a session. */
function next(self: Process, state: ClientState): ClientState {
  const { config } = self;
  if (state.clientId === null) return state.pending.some(isRegistration) ? state : register(self, state);
  if (!isEndless(config) && state.worked >= config.count) return state;
  const operation = draw(self, state);
  const after = clientDraft(state);
  after.worked++;
  const begun = begin(self, after, operation, false);
  if (config.loop === 'open') planNext(self, begun);
  return begun;
}

function planNext(self: Process, { worked }: ClientState, delay: Nanoseconds = self.config.interval): void {
  const { config } = self;
  if (works(config) && (isEndless(config) || worked < config.count)) self.setTimer('next', delay, isEndless(config));
}

/** Always two draws for each request, so that a client's n-th request is the same in every run with this seed. */
function draw(self: Process, state: ClientState): Operation {
  const { keys, gets, puts, compareAndSets } = self.config;
  const kind = self.random(gets + puts + compareAndSets);
  const place = self.random(keys.length);
  const key = keys[place]!;
  const value = `${self.id}.${state.requests + 1}`;
  if (kind < gets) return { op: 'get', key };
  return kind < gets + puts
    ? { op: 'put', key, value }
    : { op: 'cas', key, expected: state.known[place] ?? null, value };
}

/** An operation that a person asks for; it waits for the session where there is none yet. */
export function requestAtClient(self: Process, state: ClientState, operation: Operation): ClientState {
  if (state.clientId !== null) return begin(self, state, operation, true);
  const waiting = { ...state, waiting: numberMapSet(state.waiting, state.waiting.size, operation) };
  return state.pending.some(isRegistration) ? waiting : register(self, waiting);
}

function isRegistration({ operation }: Pending): boolean {
  return operation === null;
}

function register(self: Process, state: ClientState): ClientState {
  const sequence = state.sequence + 1;
  self.note('client.register', { node: self.id, client: self.id, server: state.server });
  const registration: Pending = {
    request: 0,
    sequence,
    operation: null,
    server: isDismissed(self, state.server) ? nextServer(self, state.server) : state.server,
    attempt: 1,
    invokedAt: self.monotonic,
    deadline: 0,
    hinted: false,
    byHand: false,
  };
  return send(self, { ...state, sequence }, registration);
}

function begin(self: Process, state: ClientState, operation: Operation, byHand: boolean): ClientState {
  const request = state.requests + 1;
  const sequence = state.sequence + 1;
  const disk: Disk = self.config.servedBy === '' ? { requests: request } : { requests: request, outlasts: true };
  self.persist(disk);
  const { op, key } = operation;
  self.note('client.invoke', {
    node: self.id,
    client: self.id,
    request,
    op,
    key,
    value: askedValue(operation),
    text: operationText(operation),
    server: state.server,
  });
  const after = clientDraft(state);
  after.requests = request;
  after.sequence = sequence;
  return send(self, after, {
    request,
    sequence,
    operation,
    server: state.server,
    attempt: 1,
    invokedAt: self.monotonic,
    deadline: 0,
    hinted: false,
    byHand,
  });
}

/** An invocation's value in the history: the value to write, or for a compare-and-set the expected and new values. */
function askedValue(operation: Operation): string | null | readonly (string | null)[] {
  if (operation.op === 'get') return null;
  return operation.op === 'put' ? operation.value : [operation.expected, operation.value];
}

/** Sends a request, for the first time or again, and waits for its answer. */
function send(self: Process, state: ClientState, asked: Pending): ClientState {
  const { request, sequence, operation, server, attempt, invokedAt, hinted, byHand } = asked;
  const pending: Pending = {
    request,
    sequence,
    operation,
    server,
    attempt,
    invokedAt,
    deadline: self.monotonic + self.config.timeout,
    hinted,
    byHand,
  };
  // A new request has the highest number, so the list stays in order.
  const place = state.pending.findIndex((other) => other.sequence === sequence);
  const after = clientDraft(state);
  after.pending = place < 0 ? appended(state.pending, pending) : state.pending.with(place, pending);
  self.send(pending.server, messageOf(self, after, pending));
  watch(self, after);
  return after;
}

function messageOf(self: Process, state: ClientState, { sequence, attempt, operation }: Pending): Message {
  if (operation === null) return { kind: 'RegisterClient', sequence };
  if (operation.op === 'get' && self.config.reads !== 'log') {
    return { kind: 'ClientQuery', sequence, attempt, key: operation.key };
  }
  const firstUnanswered = state.pending[0]?.sequence ?? sequence;
  return { kind: 'ClientRequest', clientId: state.clientId ?? 0, sequence, firstUnanswered, attempt, operation };
}

/** One timer serves all pending requests: it is set to the earliest deadline. */
function watch(self: Process, { pending }: ClientState): void {
  if (pending.length === 0) self.clearTimer('timeout');
  else {
    self.setTimer(
      'timeout',
      Math.max(0, pending.reduce((earliest, { deadline }) => Math.min(earliest, deadline), Infinity) - self.monotonic),
    );
  }
}

/** A timeout: the client tries the next server, or gives up. */
function overdue(self: Process, state: ClientState): ClientState {
  const unanswered = state.pending.filter(({ deadline }) => deadline <= self.monotonic);
  const after = unanswered.reduce(
    (current, pending) =>
      pending.attempt >= self.config.attempts ? giveUp(self, current, pending) : askNext(self, current, pending),
    state,
  );
  watch(self, after);
  return after;
}

function nextServer(self: Process, last: NodeId): NodeId {
  const servers = self.config.servers.filter((server) => server === last || !isDismissed(self, server));
  return servers[(servers.indexOf(last) + 1) % servers.length] ?? last;
}

function askNext(self: Process, state: ClientState, pending: Pending): ClientState {
  const server = nextServer(self, pending.server);
  const attempt = pending.attempt + 1;
  self.note('client.retry', {
    node: self.id,
    client: self.id,
    request: pending.request,
    server,
    was: pending.server,
    attempt,
    attempts: self.config.attempts,
    timeout: self.config.timeout / MILLISECOND,
    text: textOf(pending),
  });
  return send(self, { ...state, server }, { ...pending, server, attempt, hinted: false });
}

function textOf({ operation }: Pending): string {
  return operation ? operationText(operation) : 'RegisterClient';
}

/** A request has timed out with an unknown outcome. A registration is retried; a get has no effect anyway. */
function giveUp(self: Process, state: ClientState, pending: Pending): ClientState {
  if (pending.operation === null) return askNext(self, state, { ...pending, attempt: 0 });
  return pending.operation.op === 'get'
    ? end(self, state, pending, pending.operation, 'fail', null, 'unanswered')
    : end(self, state, pending, pending.operation, 'info', null);
}

export function receiveAtClient(self: Process, state: ClientState, from: NodeId, message: Message): ClientState {
  switch (message.kind) {
    case 'RegisterClientReply':
    case 'ClientRequestReply':
    case 'ClientQueryReply': {
      const pending = state.pending.find(({ sequence }) => sequence === message.sequence);
      if (!pending) return late(self, state, from);
      return message.status === 'NOT_LEADER'
        ? redirected(self, state, from, pending, message.leaderHint)
        : answered(self, state, from, pending, message);
    }
    default:
      return state;
  }
}

function late(self: Process, state: ClientState, from: NodeId): ClientState {
  self.note('client.late', { node: self.id, client: self.id, server: from });
  return state;
}

/**
 * A redirect is followed at once, but only once per deadline, so that two servers cannot bounce a client between them.
 */
function redirected(
  self: Process,
  state: ClientState,
  from: NodeId,
  pending: Pending,
  leader: NodeId | null,
): ClientState {
  const args = {
    node: self.id,
    client: self.id,
    request: pending.request,
    server: from,
    leader,
    text: textOf(pending),
  };
  if (from !== pending.server) return late(self, state, from);
  if (leader === null || leader === from || pending.hinted || pending.attempt >= self.config.attempts) {
    self.note('client.waits', args);
    return state;
  }
  self.note('client.redirected', args);
  return send(
    self,
    { ...state, server: leader },
    { ...pending, server: leader, attempt: pending.attempt + 1, hinted: true },
  );
}

type Answer = Extract<Message, { kind: 'RegisterClientReply' | 'ClientRequestReply' | 'ClientQueryReply' }>;

function answered(self: Process, state: ClientState, from: NodeId, pending: Pending, answer: Answer): ClientState {
  const after = clientDraft(state);
  after.server = from;
  if (answer.kind === 'RegisterClientReply') {
    return pending.operation === null ? registered(self, after, pending, answer.clientId) : state;
  }
  const { operation } = pending;
  if (operation === null) return state;
  if (answer.status === 'SESSION_EXPIRED') {
    const without = { ...after, clientId: null };
    // After a retry the outcome is unknown: an earlier attempt may have been applied.
    if (pending.attempt !== 1) return register(self, end(self, without, pending, operation, 'info', null));
    return register(self, end(self, without, pending, operation, 'fail', null, 'expired'));
  }
  const result: Result = answer.kind === 'ClientQueryReply' ? { ok: true, value: answer.value } : answer.result;
  return end(self, after, pending, operation, result.ok ? 'ok' : 'fail', result.value);
}

function registered(self: Process, state: ClientState, pending: Pending, clientId: number): ClientState {
  self.note('client.registered', { node: self.id, client: self.id, clientId, server: state.server });
  const alone = settled(self, { ...state, clientId }, pending);
  planNext(self, alone, Math.max(0, self.config.start - self.monotonic));
  return numberMapValues(state.waiting).reduce<ClientState>(
    (current, operation) => begin(self, current, operation, true),
    {
      ...alone,
      waiting: emptyNumberMap(),
    },
  );
}

/** Removes a request from the pending ones. */
function settled(self: Process, state: ClientState, { sequence }: Pending): ClientState {
  const after = clientDraft(state);
  after.pending = state.pending.filter((other) => other.sequence !== sequence);
  watch(self, after);
  return after;
}

const endNotes = { ok: 'client.ok', fail: 'client.fail', info: 'client.info' } as const;

/** In milliseconds, to the hundredth. */
function hundredths(time: Nanoseconds): number {
  return Math.round((100 * time) / MILLISECOND) / 100;
}

/**
 * @param value the value read or written; for a failed compare-and-set, the value found
 * @param form the reason for a failure other than a compare-and-set's mismatch
 */
function end(
  self: Process,
  state: ClientState,
  pending: Pending,
  operation: Operation,
  outcome: Past['outcome'],
  value: string | null,
  form?: Past['form'],
): ClientState {
  const { request, attempt, invokedAt, byHand } = pending;
  const { op, key } = operation;
  const took: Nanoseconds = self.monotonic - invokedAt;
  const said = outcome === 'ok' && op === 'get' ? value : askedValue(operation);
  const text = outcome === 'ok' && op === 'get' ? operationText(operation, value) : operationText(operation);
  const args = {
    node: self.id,
    client: self.id,
    request,
    op,
    key,
    value: said,
    text,
    server: state.server,
    attempt,
    took: hundredths(took),
  };
  self.note(endNotes[outcome], form ? { ...args, form } : args);
  // Even a failed compare-and-set reports the value that it found.
  const hasLearnt = outcome === 'ok' || (outcome === 'fail' && op === 'cas');
  const ended = clientDraft(state);
  if (hasLearnt) ended.known = state.known.map((before, at) => (self.config.keys[at] === key ? value : before));
  ended.past = appended(state.past.slice(1 - PAST_MAX), {
    request,
    operation,
    outcome,
    ...(form && { form }),
    value,
    attempts: attempt,
    took,
  });
  const after = settled(self, ended, pending);
  if (!byHand && self.config.loop === 'closed') planNext(self, after);
  return after;
}

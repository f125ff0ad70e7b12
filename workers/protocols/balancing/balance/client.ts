/**
 * A client: requests come at times that depend on nothing but the seed (open loop), or each after the answer before it
 * (closed loop).
 */
import {
  emptyNumberMap,
  numberMapFirst,
  numberMapGet,
  numberMapRemove,
  numberMapSet,
} from '../../../core/util/number-map.ts';
import { arrivalGap, hasMadeAll } from '../../shared/requests/arrivals.ts';
import type { Self } from '../../../core/model/protocol.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { timeOf } from '../../../core/model/trace.ts';
import { clientWith } from './copies.ts';
import type { BalancerConfig, ClientState, Config, Disk, Message, State, Timer } from './state.ts';
import { variate } from '../../shared/variates.ts';

type Process = Self<Config, Message, Timer>;

/** All nodes that are neither balancer nor server, in their order. */
export function clientsOf({
  config,
  peers,
}: Pick<Self<BalancerConfig, Message, Timer>, 'config' | 'peers'>): readonly NodeId[] {
  const others = new Set([...config.servers, ...config.balancers]);
  return peers.filter((peer) => !others.has(peer));
}

export function startClient(self: Process, config: Config, disk: Disk | undefined): State {
  const begun = disk?.begun ?? 0;
  const known = disk?.ended ?? 0;
  const clients = clientsOf(self);
  const state: ClientState = {
    role: 'client',
    place: clients.indexOf(self.id),
    clients: clients.length,
    begun,
    since: Math.max(config.start, self.now),
    pending: emptyNumberMap(),
    done: 0,
    failed: 0,
  };
  if (begun > known) {
    self.note('balance.forgotten', { node: self.id, client: self.id, requests: begun - known });
    write(self, { begun, ended: begun });
  }
  planNext(self, state);
  return state;
}

/** After a change of settings, the next request is planned anew, counted from the previous one. */
export function reconfigureClient(self: Process, state: ClientState): ClientState {
  self.clearTimer('next');
  // In a closed loop it waits for an answer first.
  if (self.config.loop === 'open' || state.pending.size === 0) planNext(self, state);
  if (self.config.timeout === 0) self.clearTimer('timeout');
  watch(self, state);
  return state;
}

function write(self: Process, disk: Disk): void {
  self.persist(disk);
}

function planNext(self: Process, state: ClientState): void {
  const { begun } = state;
  const { requests, loop, arrivals, trace, rate } = self.config;
  if (loop === 'open' && (arrivals === 'trace' ? traced(state, begun) >= trace.length : rate <= 0)) return;
  if (!hasMadeAll(requests, state)) self.setTimer('next', Math.max(0, dueOf(self, state) - self.now));
}

/** When its next request comes. */
function dueOf(self: Process, state: ClientState): Nanoseconds {
  const { loop, arrivals, trace, think } = self.config;
  if (loop === 'closed') return state.since + (state.begun === 0 ? 0 : think);
  return arrivals === 'trace'
    ? timeOf(trace[traced(state, state.begun)]!)
    : state.since + arrivalGap(self, self.config, state);
}

/** Which entry of the trace is this client's next one. */
function traced({ place, clients }: ClientState, begun: number): number {
  return begun * clients + place;
}

export function expireAtClient(self: Process, state: ClientState, timer: Timer): State {
  if (timer === 'timeout') return overdue(self, state);
  const after = ask(self, clientWith(state, { since: self.now }));
  if (self.config.loop === 'open') planNext(self, after);
  return after;
}

/** What the trace says of the next request. */
function toldOf(
  { config: { loop, arrivals, trace } }: Process,
  state: ClientState,
): { readonly key?: string; readonly work?: Nanoseconds } {
  const entry = loop === 'open' && arrivals === 'trace' ? trace[traced(state, state.begun)] : undefined;
  return typeof entry === 'object' ? entry : {};
}

/** Sends the next request. What it is depends on the client and its number alone. */
export function ask(self: Process, state: ClientState): ClientState {
  const { balancers, keys, service, serviceMean, serviceShape } = self.config;
  const request = state.begun + 1;
  const told = toldOf(self, state);
  const key = told.key ?? (keys === 0 ? self.id : `user-${self.draw(['key', request], keys) + 1}`);
  const demand =
    told.work ?? variate(service, serviceMean, serviceShape, (n, below) => self.draw(['demand', request, n], below));
  const to = balancers[state.place % balancers.length] ?? self.id;
  write(self, { begun: request, ended: request - 1 - state.pending.size });
  self.note('balance.arrive', { node: self.id, client: self.id, request, key, work: demand / MILLISECOND, to });
  self.send(to, {
    kind: 'Request',
    client: self.id,
    request,
    attempt: 1,
    leg: 1,
    stream: request,
    key,
    demand,
    bytes: bytesOf(self, 'body', request),
    answer: bytesOf(self, 'answer', request),
  });
  const after = clientWith(state, {
    begun: request,
    pending: numberMapSet(state.pending, request, { request, at: self.now }),
  });
  watch(self, after);
  return after;
}

/** Bytes of a request's body, or of its answer's: they depend on the client and the request's number alone, too. */
function bytesOf(self: Process, part: 'body' | 'answer', request: number): number {
  const { requestBytes, responseBytes, sizes, sizesShape } = self.config;
  return variate(sizes, part === 'body' ? requestBytes : responseBytes, sizesShape, (n, below) =>
    self.draw([part, request, n], below),
  );
}

/** One timer serves all pending requests, because the oldest has the earliest deadline. */
function watch(self: Process, { pending }: ClientState): void {
  if (self.config.timeout === 0) return;
  const oldest = numberMapFirst(pending);
  if (oldest) self.setTimer('timeout', Math.max(0, oldest.at + self.config.timeout - self.now));
  else self.clearTimer('timeout');
}

function overdue(self: Process, state: ClientState): ClientState {
  let after = state;
  for (;;) {
    const oldest = numberMapFirst(after.pending);
    if (!oldest || oldest.at + self.config.timeout > self.now) break;
    self.note('balance.fail', {
      node: self.id,
      client: self.id,
      request: oldest.request,
      status: 0,
      reason: 'timeout',
      form: 'unanswered',
      took: (self.now - oldest.at) / MILLISECOND,
    });
    after = ended(self, after, oldest.request, false);
  }
  watch(self, after);
  return after;
}

const reasons: { readonly [status: number]: string } = { 429: 'rate-limit', 503: 'overload', 504: 'timeout' };

export function receiveAtClient(self: Process, state: ClientState, message: Message): ClientState {
  if (message.kind !== 'Response') return state;
  const { request, status, server, attempt } = message;
  const pending = numberMapGet(state.pending, request);
  if (!pending) {
    self.note('balance.late', { node: self.id, client: self.id, request });
    return state;
  }
  const took = (self.now - pending.at) / MILLISECOND;
  const isDone = status === 200;
  const reason = reasons[status] ?? 'error';
  if (isDone) self.note('balance.done', { node: self.id, client: self.id, request, target: server, attempt, took });
  else self.note('balance.fail', { node: self.id, client: self.id, request, status, reason, form: reason, took });
  const after = ended(self, state, request, isDone);
  watch(self, after);
  return after;
}

function ended(self: Process, state: ClientState, request: number, isDone: boolean): ClientState {
  const isClosed = self.config.loop === 'closed';
  const changes = {
    since: isClosed ? self.now : state.since,
    pending: numberMapRemove(state.pending, request),
    done: state.done + (isDone ? 1 : 0),
    failed: state.failed + (isDone ? 0 : 1),
  };
  const after = clientWith(state, changes);
  write(self, { begun: after.begun, ended: after.begun - after.pending.size });
  if (isClosed) planNext(self, after);
  return after;
}

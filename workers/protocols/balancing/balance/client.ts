/**
 * A client. In an open loop, it sends requests at times that depend only on the seed. In a closed loop, it sends each
 * request after the answer to the previous one.
 */
import type { Form } from '../../../core/model/note.ts';
import { emptyNumberMap, numberMapGet, numberMapRemove, numberMapSet } from '../../../core/util/number-map.ts';
import { timeOutCalls, watchTimeout } from '../../shared/requests/calls.ts';
import { drawKey, hasMadeAll, planRequest, planThinking, tracedRequest } from '../../shared/requests/clients.ts';
import type { Self } from '../../../core/model/protocol.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { clientWith } from './copies.ts';
import type { BalancerConfig, ClientState, Config, Disk, Message, PendingRequest, State, Timer } from './state.ts';
import { variate } from '../../shared/variates.ts';

type Process = Self<Config, Message, Timer>;

/** The clients: all nodes that are neither balancer nor server, in their order. */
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

/**
 * Reschedules a client's next request after a change of settings. The interval still counts from the previous request.
 */
export function reconfigureClient(self: Process, state: ClientState): ClientState {
  self.clearTimer('next');
  // In a closed loop the client waits for an answer first.
  if (self.config.loop === 'open' || state.pending.size === 0) planNext(self, state);
  if (self.config.timeout === 0) self.clearTimer('timeout');
  watchTimeout(self, self.config.timeout, state.pending);
  return state;
}

function write(self: Process, disk: Disk): void {
  self.persist(disk);
}

function planNext(self: Process, state: ClientState): void {
  const { config, now } = self;
  const { loop, arrivals, trace, think } = config;
  const { begun, since } = state;
  if (loop === 'open') {
    planRequest(self, now, config, arrivals === 'trace' ? { trace, start: 0, catchesUp: true } : null, state);
  } else if (!hasMadeAll(config, state)) {
    planThinking(self, now, 'next', { id: begun, since, distribution: 'constant', mean: begun === 0 ? 0 : think });
  }
}

export function expireAtClient(self: Process, state: ClientState, timer: Timer): State {
  if (timer === 'timeout') {
    return timeOutCalls(
      self,
      self.config.timeout,
      state,
      ({ pending }) => pending,
      (after, call) => giveUp(self, after, call),
    );
  }
  const after = sendNextRequest(self, clientWith(state, { since: self.now }));
  if (self.config.loop === 'open') planNext(self, after);
  return after;
}

/** Sends the next request, whose content depends only on the client and the request's number. */
export function sendNextRequest(self: Process, state: ClientState): ClientState {
  const { balancers, loop, arrivals, trace, service, serviceMean, serviceShape } = self.config;
  const request = state.begun + 1;
  const told = loop === 'open' && arrivals === 'trace' ? tracedRequest(trace, state) : {};
  const key = told.key ?? drawKey(self, self.config, 'key', request);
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
  watchTimeout(self, self.config.timeout, after.pending);
  return after;
}

/** The body size of a request or of its answer, which also depends only on the client and the request's number. */
function bytesOf(self: Process, part: 'body' | 'answer', request: number): number {
  const { requestBytes, responseBytes, sizes, sizesShape } = self.config;
  return variate(sizes, part === 'body' ? requestBytes : responseBytes, sizesShape, (n, below) =>
    self.draw([part, request, n], below),
  );
}

function giveUp(self: Process, state: ClientState, { request, at }: PendingRequest): ClientState {
  const took = (self.now - at) / MILLISECOND;
  const args = {
    node: self.id,
    client: self.id,
    request,
    status: 0,
    reason: 'timeout',
    form: 'unanswered',
    took,
  } as const;
  self.note('balance.fail', args);
  return ended(self, state, request, false);
}

const reasons: { readonly [status: number]: Form<'balance.fail'> } = {
  429: 'rate-limit',
  503: 'overload',
  504: 'timeout',
};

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
  watchTimeout(self, self.config.timeout, after.pending);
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

/** A balancer's event handlers. They end each attempt on a response, a timeout or a closed connection. */
import { timeOutCalls } from '../../../shared/requests/calls.ts';
import { emptyQueue } from '../../../shared/requests/queue.ts';
import {
  emptyNumberMap,
  numberMapFirst,
  numberMapGet,
  numberMapRemove,
  numberMapSet,
  numberMapValues,
} from '../../../../core/util/number-map.ts';
import { emptyTable } from '../../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { observeLatency } from '../../policies/peak-ewma.ts';
import { policyOf } from '../../policies/policies.ts';
import { addBootedServers, reconfigureScale, startScale, syncScale } from './autoscale.ts';
import { availability, syncPolicyMembers, updateAvailableServers, serverWeight } from './available.ts';
import { nextBacklogTimeout, planBacklogTimeout, takeFromBacklog } from './backlog.ts';
import { connectLimit, handshakeWith, planHandshake } from './connecting.ts';
import { countAttempt, reviewFails } from './fails.ts';
import { failedAt, sendDueRetries } from './retries.ts';
import { failures, ownStatuses, type ConnectionFailure } from '../programs.ts';
import { policyIn } from './choosing.ts';
import { copyBalancer, copyKnown, knownWith } from '../copies.ts';
import { admitByTokenBucket, admitWaiting, armTimeout, replyToClient, sendRequest, watchRetry } from './forwarding.ts';
import { checkAll, checkAnswered, checkFailed, checkOne, knowsNothing, planChecks } from './health.ts';
import { recordServerResult, planSweep, sweepOutliers } from './outliers.ts';
import { reconfigureKeyAssignment, startKeyAssignment } from './key-assignment.ts';
import type {
  BalancerConfig,
  BalancerState,
  ForwardedRequest,
  Message,
  PendingRetry,
  Process,
  Timer,
} from '../state.ts';
import { traced } from './traced.ts';

export function startBalancer(self: Process, config: BalancerConfig): BalancerState {
  const servers = config.servers.map((_server, index) => knowsNothing(config, index, self.now));
  planChecks(self, self.now, servers);
  const scale = startScale(self);
  planSweep(self, self.now, servers);
  const policy = policyIn(self);
  return syncPolicyMembers({
    role: 'balancer',
    policy,
    memory: policyOf(policy).initial(config.servers.length),
    servers,
    streams: 0,
    underway: emptyNumberMap(),
    connecting: emptyNumberMap(),
    backlog: emptyNumberMap(),
    backlogged: 0,
    changes: 0,
    again: [],
    retrying: 0,
    checks: 0,
    checkedAt: self.now,
    sweptAt: self.now,
    waiting: emptyQueue(),
    scale,
    bucket: { level: config.rateBurst, at: self.now },
    held: emptyTable(),
    placing: startKeyAssignment(self),
    chosen: { to: null, among: [] },
    eased: [],
    ...availability(self, { servers, scale }),
  });
}

/** Takes in the servers that have joined. The policy begins anew, as after a reload of nginx. */
export function withJoinedServers(self: Process, state: BalancerState): BalancerState {
  const { config, now } = self;
  const count = config.servers.length;
  if (count === state.servers.length) return state;
  const servers = config.servers.map((_server, index) => state.servers[index] ?? knowsNothing(config, index, now));
  const grown = { ...state, servers, memory: policyOf(state.policy).initial(count) };
  const starting = servers.slice(state.servers.length).map(() => now);
  return state.scale.on ? grown : addBootedServers(self, { ...grown, scale: { ...state.scale, starting } });
}

/** Whether a server gets no new requests, and has answered those that it had. */
export function isDrained({ servers, open }: BalancerState, node: NodeId): boolean {
  const known = servers.find(({ server }) => server === node);
  return !known || (known.active + known.bound === 0 && !open.includes(known.index));
}

/** Resets the timers after a change of settings. The other settings take effect with the next request. */
export function reconfigureBalancer(self: Process, state: BalancerState): BalancerState {
  planChecks(self, state.checkedAt, state.servers);
  planSweep(self, state.sweptAt, state.servers);
  if (self.config.attemptTimeout === 0) self.clearTimer('timeout');
  armTimeout(self, state);
  const scale = reconfigureScale(self, state.scale);
  const servers = state.servers.map((known, index) => ({
    ...known,
    weight: serverWeight(self.config, index),
    isBackup: self.config.backups.includes(known.server),
  }));
  const policy = policyIn(self);
  const memory = policy === state.policy ? state.memory : policyOf(policy).initial(servers.length);
  const placing = reconfigureKeyAssignment(self, state.placing);
  const reconfigured = updateAvailableServers(self, state, { ...state, policy, memory, scale, servers, placing });
  return admitWaiting(
    self,
    servers.reduce((after, { index }) => reviewFails(self, after, index), reconfigured),
  );
}

export function receiveAtBalancer(self: Process, state: BalancerState, from: NodeId, message: Message): BalancerState {
  switch (message.kind) {
    case 'Request': {
      const { client, request, key, demand, bytes, answer, stream } = message;
      const asked: PendingRetry = {
        client,
        request,
        key,
        demand,
        bytes,
        answer,
        asked: stream,
        attempt: 1,
        due: self.now,
        context: message.context ?? null,
        history: null,
      };
      const { scale } = state;
      return admitByTokenBucket(
        self,
        scale.on ? { ...state, scale: { ...scale, requests: scale.requests + 1 } } : state,
        asked,
      );
    }
    case 'Response':
      return admitWaiting(self, answered(self, state, message));
    case 'HealthReply':
      return admitWaiting(
        self,
        checkAnswered(self, state, self.config.servers.indexOf(from), message.number, message.queue),
      );
    case 'Reset':
      return disconnectBalancer(self, state, from);
    case 'HealthCheck':
      return state;
  }
}

export function expireAtBalancer(self: Process, state: BalancerState, timer: Timer): BalancerState {
  switch (timer) {
    case 'timeout':
      return admitWaiting(self, overdue(self, state));
    case 'retry':
      return sendDueRetries(self, state);
    case 'health':
      return admitWaiting(self, closeDownConnections(self, state, checkAll(self, state)));
    case 'sweep':
      return sweepOutliers(self, state);
    case 'scale':
      return updateAvailableServers(self, state, syncScale(self, state));
    case 'boot':
      return admitWaiting(self, updateAvailableServers(self, state, addBootedServers(self, state)));
    case 'backlog':
      return expireBacklogs(self, state);
    default:
      return admitWaiting(self, expireNumbered(self, state, timer));
  }
}

/** Handles a timer whose name carries the number of a server or of a request's stream, such as `check:2`. */
function expireNumbered(self: Process, state: BalancerState, timer: Timer): BalancerState {
  const [name, number] = timer.split(':');
  if (name === 'check') return closeDownConnections(self, state, checkOne(self, state, Number(number)));
  if (name === 'resume') return reviewFails(self, state, Number(number));
  if (name === 'timeout') return expireRetryTime(self, state, Number(number));
  return name === 'connect' ? connectAgain(self, state, numberMapGet(state.connecting, Number(number))!) : state;
}

/** Handles a reset or closed connection. If the peer is a server, its requests in flight and its health check fail. */
export function disconnectBalancer(self: Process, state: BalancerState, peer: NodeId): BalancerState {
  const index = self.config.servers.indexOf(peer);
  return index < 0 ? state : admitWaiting(self, checkFailed(self, failAllAt(self, state, index), index));
}

/** Retries a TCP handshake that has had no answer, or fails the attempt if the connect timeout has passed. */
function connectAgain(self: Process, state: BalancerState, asked: ForwardedRequest): BalancerState {
  if (self.now - asked.at >= connectLimit(self.config)) return endedBadly(self, state, asked, 'connect-timeout');
  const handshake = handshakeWith(self, asked.server);
  if (handshake === 'unanswered') {
    planHandshake(self, asked);
    return state;
  }
  // The request was waiting for its TCP handshake, and is sent only now. It gets a new stream number, because requests
  // in flight are sorted by that number and must be in the order in which they time out.
  const stream = state.streams + 1;
  const history = asked.history ?? { tried: [], since: asked.at };
  const sent = { ...asked, stream, at: self.now, history, isRefused: handshake === 'refused' };
  sendRequest(self, sent);
  watchRetry(self, sent);
  const connecting = numberMapRemove(state.connecting, asked.stream);
  const after = { ...state, streams: stream, connecting, underway: numberMapSet(state.underway, stream, sent) };
  armTimeout(self, after);
  return after;
}

function expireBacklogs(self: Process, state: BalancerState): BalancerState {
  let after = state;
  for (let next; (next = nextBacklogTimeout(self.config, after)) && next.due <= self.now;) {
    const { asked, rest } = takeFromBacklog(after, next.from);
    const { client, request } = asked;
    self.note('balance.expire', traced({ node: self.id, client, request, waited: next.limit / MILLISECOND }, asked));
    after = replyToClient(self, rest, asked, 503, '', 0);
  }
  planBacklogTimeout(self, after);
  return after;
}

function overdue(self: Process, state: BalancerState): BalancerState {
  const giveUp = (before: BalancerState, asked: ForwardedRequest): BalancerState => timeOut(self, before, asked);
  return timeOutCalls(self, self.config.attemptTimeout, state, ({ underway }) => underway, giveUp);
}

function timeOut(self: Process, state: BalancerState, asked: ForwardedRequest): BalancerState {
  const { client, request, attempt, server, at } = asked;
  const [target, waited] = [self.config.servers[server]!, (self.now - at) / MILLISECOND];
  self.note('balance.timeout', traced({ node: self.id, client, request, attempt, server, target, waited }, asked));
  return failedWithoutResponse(self, state, asked, 'timeout');
}

function expireRetryTime(self: Process, state: BalancerState, stream: number): BalancerState {
  const asked = numberMapGet(state.underway, stream) ?? numberMapGet(state.connecting, stream);
  if (!asked) return state;
  self.clearTimer(`connect:${stream}`);
  const after = timeOut(self, state, asked);
  armTimeout(self, after);
  return after;
}

/**
 * Frees the slots of the requests whose clients have given up, as a proxy does when a client closes its connection.
 * Without that, a request whose packet was lost would keep its slot for ever.
 * @param timeout the clients' timeout; 0: none
 */
export function dropAbandoned(self: Process, state: BalancerState, timeout: Nanoseconds): BalancerState {
  if (timeout === 0) return state;
  let after = state;
  for (let oldest; (oldest = numberMapFirst(after.underway)) && oldest.at + timeout <= self.now;) {
    const { client, request, server } = oldest;
    self.note('balance.abandoned', { node: self.id, client, request, server, target: self.config.servers[server]! });
    after = settled(self, after, oldest);
  }
  if (after === state) return state;
  armTimeout(self, after);
  return admitWaiting(self, after);
}

/** Closes the connections to servers that have just been marked down: their requests fail. */
function closeDownConnections(self: Process, before: BalancerState, after: BalancerState): BalancerState {
  const gone = self.config.closeOnDown
    ? after.servers.filter(({ index, healthy }) => !healthy && before.servers[index]!.healthy)
    : [];
  return gone.reduce((state, { index }) => failAllAt(self, state, index), after);
}

/** Fails all requests in flight at a server whose connection has ended. */
function failAllAt(self: Process, after: BalancerState, index: number): BalancerState {
  const lost = numberMapValues(after.underway).filter(({ server }) => server === index);
  const rest = lost.reduce(
    (state, asked) => endedBadly(self, state, asked, asked.isRefused ? 'refused' : 'reset'),
    after,
  );
  armTimeout(self, rest);
  return rest;
}

function endedBadly(
  self: Process,
  state: BalancerState,
  asked: ForwardedRequest,
  failure: Exclude<ConnectionFailure, 'timeout'>,
): BalancerState {
  const { like, servers, ejectAfter: limit } = self.config;
  const { client, request, server } = asked;
  const [target, status] = [servers[server]!, ownStatuses[like][failure]];
  self.note(
    'balance.bad',
    traced({ node: self.id, client, request, server, target, status, limit, form: failure }, asked),
  );
  return failedWithoutResponse(self, state, asked, failure);
}

function failedWithoutResponse(
  self: Process,
  state: BalancerState,
  asked: ForwardedRequest,
  failure: ConnectionFailure,
): BalancerState {
  const after = recordServerResult(self, settled(self, state, asked), asked.server, true);
  return failedAt(self, after, asked, { failure, status: ownStatuses[self.config.like][failure], queue: 0 });
}

/**
 * Updates the balancer's bookkeeping when a forwarded request has ended. As in Finagle, the duration counts as a
 * latency sample even if the request failed.
 * @param known the balancer's current record of the request's server
 */
function settled(
  { now, config }: Process,
  state: BalancerState,
  { stream, server, attempt, at }: ForwardedRequest,
  known = state.servers[server]!,
): BalancerState {
  const { latency, latencyAt } = observeLatency(known, now - at, now, config.decay);
  const after = copyBalancer(state);
  const lessBusy = copyKnown(known);
  lessBusy.active--;
  lessBusy.latency = latency;
  lessBusy.latencyAt = latencyAt;
  lessBusy.changed = ++after.changes;
  after.servers = state.servers.with(server, lessBusy);
  if (state.connecting.size > 0) after.connecting = numberMapRemove(state.connecting, stream);
  after.underway = numberMapRemove(state.underway, stream);
  if (attempt > 1) after.retrying--;
  return after;
}

function answered(
  self: Process,
  state: BalancerState,
  { stream, status, queue, server, client, request, bytes }: Extract<Message, { kind: 'Response' }>,
): BalancerState {
  const underway = numberMapGet(state.underway, stream);
  // Stream numbers begin again after a restart, so an old response may carry the number of a new request.
  if (!underway || underway.client !== client || underway.request !== request) {
    self.note('balance.late', { node: self.id, client, request });
    return state;
  }
  // A server that is shutting down refuses new connections. Its 503 is counted as a refused connection, not as an error
  // response.
  if (status === 503 && handshakeWith(self, underway.server) === 'refused') {
    const refused = endedBadly(self, state, underway, 'refused');
    armTimeout(self, refused);
    return refused;
  }
  const last = state.servers[underway.server]!;
  const known = self.config.reports && queue !== last.queue ? knownWith(last, { queue }) : last;
  if (status >= 500) {
    self.note(
      'balance.bad',
      traced(
        {
          node: self.id,
          client,
          request,
          server: underway.server,
          target: server,
          status,
          limit: self.config.ejectAfter,
        },
        underway,
      ),
    );
  }
  const isError = status >= 500 && !self.bug('errors-ignored');
  const after = recordServerResult(self, settled(self, state, underway, known), underway.server, isError);
  armTimeout(self, after);
  if (status === 200) {
    return replyToClient(
      self,
      countAttempt(self, after, underway.server, false),
      underway,
      status,
      server,
      queue,
      bytes,
    );
  }
  const failure = failures.find((each) => each === String(status)) ?? '500';
  return failedAt(self, after, underway, { failure, status, queue });
}

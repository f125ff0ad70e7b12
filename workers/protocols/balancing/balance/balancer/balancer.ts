/** A balancer's handlers, and how a forwarded request ends: with a response, a timeout or a retry. */
import { emptyQueue } from '../../../shared/requests/queue.ts';
import {
  emptyNumberMap,
  numberMapFirst,
  numberMapGet,
  numberMapRemove,
  numberMapValues,
} from '../../../../core/util/number-map.ts';
import { emptyTable } from '../../../../core/util/table.ts';
import type { Self } from '../../../../core/model/protocol.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { observed } from '../../policies/peak-ewma.ts';
import { policyOf } from '../../policies/policies.ts';
import { readied, reconfigureScale, startScale, syncScale } from './autoscale.ts';
import { availability, reopened, weightOf } from './available.ts';
import { policyIn } from './choosing.ts';
import { balancerWith, knownWith } from '../copies.ts';
import { admitted, admitWaiting, armTimeout, dispatch, reply } from './forwarding.ts';
import { checkAll, checkAnswered, knowsNothing, planChecks } from './health.ts';
import { drawBackOff, retriesAllowed } from '../../../shared/requests/limits.ts';
import { judged, planSweep, sweep } from './outliers.ts';
import { reconfigureKeyAssignment, startKeyAssignment } from './key-assignment.ts';
import type {
  PendingRetry,
  BalancerState,
  BalancerConfig,
  Message,
  Status,
  Timer,
  ForwardedRequest,
} from '../state.ts';

type Process = Self<BalancerConfig, Message, Timer>;

export function startBalancer(self: Process, config: BalancerConfig): BalancerState {
  planChecks(self, self.now);
  const servers = config.servers.map((_server, index) => knowsNothing(config, index));
  const scale = startScale(self);
  planSweep(self, self.now, servers);
  const policy = policyIn(self);
  return {
    role: 'balancer',
    policy,
    memory: policyOf(policy).initial(config.servers.length),
    servers,
    streams: 0,
    underway: emptyNumberMap(),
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
    isEased: false,
    ...availability(self, { servers, scale }),
  };
}

/** After a change of settings, timers are set anew. Everything else is read with the next request. */
export function reconfigureBalancer(self: Process, state: BalancerState): BalancerState {
  planChecks(self, state.checkedAt);
  planSweep(self, state.sweptAt, state.servers);
  if (self.config.attemptTimeout === 0) self.clearTimer('timeout');
  armTimeout(self, state);
  const scale = reconfigureScale(self, state.scale);
  const servers = state.servers.map((known, index) => ({ ...known, weight: weightOf(self.config, index) }));
  const policy = policyIn(self);
  const memory = policy === state.policy ? state.memory : policyOf(policy).initial(servers.length);
  const placing = reconfigureKeyAssignment(self, state.placing);
  const reconfigured = { ...state, policy, memory, scale, servers, placing };
  return admitWaiting(self, reopened(self, state, reconfigured));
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
      };
      const { scale } = state;
      return admitted(self, scale.on ? { ...state, scale: { ...scale, requests: scale.requests + 1 } } : state, asked);
    }
    case 'Response':
      return admitWaiting(self, answered(self, state, message));
    case 'HealthReply':
      return checkAnswered(self, state, self.config.servers.indexOf(from), message.number, message.queue);
    case 'HealthCheck':
      return state;
  }
}

export function expireAtBalancer(self: Process, state: BalancerState, timer: Timer): BalancerState {
  switch (timer) {
    case 'timeout':
      return admitWaiting(self, overdue(self, state));
    case 'retry':
      return sendAgain(self, state);
    case 'health':
      return admitWaiting(self, closed(self, state, checkAll(self, state)));
    case 'sweep':
      return sweep(self, state);
    case 'scale':
      return reopened(self, state, syncScale(self, state));
    case 'boot':
      return reopened(self, state, readied(self, state));
    default:
      return state;
  }
}

function overdue(self: Process, state: BalancerState): BalancerState {
  let after = state;
  for (;;) {
    const oldest = numberMapFirst(after.underway);
    if (!oldest || oldest.at + self.config.attemptTimeout > self.now) break;
    self.note('balance.timeout', {
      node: self.id,
      client: oldest.client,
      request: oldest.request,
      attempt: oldest.attempt,
      server: oldest.server,
      target: self.config.servers[oldest.server]!,
      waited: (self.now - oldest.at) / MILLISECOND,
    });
    after = failedAt(self, judged(self, settled(self, after, oldest), oldest.server, true), oldest, 504, 0);
  }
  armTimeout(self, after);
  return after;
}

/** Closes the connections to servers that have just been marked down: their requests fail. */
function closed(self: Process, before: BalancerState, after: BalancerState): BalancerState {
  const gone = self.config.closeOnDown
    ? after.servers.filter(({ index, healthy }) => !healthy && before.servers[index]!.healthy)
    : [];
  return gone.reduce((state, { index }) => failAllAt(self, state, index), after);
}

/** The connection to a server has ended: the requests under way there fail. */
export function failAllAt(self: Process, after: BalancerState, index: number): BalancerState {
  const { ejectAfter } = self.config;
  const lost = numberMapValues(after.underway).filter(({ server }) => server === index);
  const rest = lost.reduce((state, asked) => {
    const { client, request, server } = asked;
    self.note('balance.bad', {
      node: self.id,
      client,
      request,
      server,
      target: self.config.servers[server]!,
      status: 502,
      limit: ejectAfter,
    });
    return failedAt(self, judged(self, settled(self, state, asked), server, true), asked, 502, 0);
  }, after);
  armTimeout(self, rest);
  return rest;
}

/**
 * Removes a forwarded request. Its duration is a latency sample whatever its outcome (Finagle).
 * @param known what is known of its server now
 */
function settled(
  { now, config }: Process,
  state: BalancerState,
  { stream, server, attempt, at }: ForwardedRequest,
  known = state.servers[server]!,
): BalancerState {
  const { latency, latencyAt } = observed(known, now - at, now, config.decay);
  const lessBusy = knownWith(known, { active: known.active - 1, latency, latencyAt });
  const changes = {
    servers: state.servers.with(server, lessBusy),
    underway: numberMapRemove(state.underway, stream),
    retrying: state.retrying - (attempt > 1 ? 1 : 0),
  };
  return balancerWith(state, changes);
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
  const last = state.servers[underway.server]!;
  const known = self.config.reports && queue !== last.queue ? knownWith(last, { queue }) : last;
  if (status >= 500) {
    self.note('balance.bad', {
      node: self.id,
      client,
      request,
      server: underway.server,
      target: server,
      status,
      limit: self.config.ejectAfter,
    });
  }
  const isError = status >= 500 && !self.bug('errors-ignored');
  const after = judged(self, settled(self, state, underway, known), underway.server, isError);
  armTimeout(self, after);
  if (status === 200) return reply(self, after, underway, status, server, queue, bytes);
  return failedAt(self, after, underway, status, queue);
}

/** An attempt has failed: the request is retried if attempts and budget allow, or else the client is told. */
function failedAt(
  self: Process,
  state: BalancerState,
  asked: ForwardedRequest,
  status: Status,
  queue: number,
): BalancerState {
  const { attempts, backOff, retryBudget } = self.config;
  const { client, request, attempt } = asked;
  if (attempt >= attempts) return reply(self, state, asked, status, self.config.servers[asked.server]!, queue);
  const retries = state.retrying + state.again.length;
  const allowed = retriesAllowed(state.underway.size + state.waiting.size, retryBudget);
  if (retries >= allowed && !self.bug('no-retry-budget')) {
    self.note('balance.budget', { node: self.id, client, request, retries, allowed });
    return reply(self, state, asked, status, self.config.servers[asked.server]!, queue);
  }
  const delay = drawBackOff(self, backOff, attempt, ['back-off', client, request, attempt]);
  self.note('balance.retry', {
    node: self.id,
    client,
    request,
    attempt: attempt + 1,
    attempts,
    target: self.config.servers[asked.server]!,
    delay: delay / MILLISECOND,
    retries: retries + 1,
    allowed: allowed === Infinity ? '∞' : allowed,
  });
  const again: PendingRetry = {
    client,
    request,
    key: asked.key,
    demand: asked.demand,
    bytes: asked.bytes,
    answer: asked.answer,
    asked: asked.asked,
    attempt: attempt + 1,
    due: self.now + delay,
    context: asked.context,
  };
  const after = { ...state, again: [...state.again, again].sort((a, b) => a.due - b.due) };
  planRetry(self, after);
  return after;
}

function planRetry(self: Process, { again }: BalancerState): void {
  if (again[0]) self.setTimer('retry', Math.max(0, again[0].due - self.now));
}

function sendAgain(self: Process, state: BalancerState): BalancerState {
  const due = state.again.filter((again) => again.due <= self.now);
  const waiting: BalancerState = { ...state, again: state.again.filter((again) => again.due > self.now) };
  planRetry(self, waiting);
  return due.reduce((current, again) => dispatch(self, current, again), waiting);
}

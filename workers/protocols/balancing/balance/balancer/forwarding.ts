/** A request's way through a balancer: rate limit, circuit breaker, choice of a server, and the reply. */
import { watchTimeout } from '../../../shared/requests/calls.ts';
import { dequeue, enqueue } from '../../../shared/requests/queue.ts';
import { numberMapSet } from '../../../../core/util/number-map.ts';
import { tableSet } from '../../../../core/util/table.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { withDecayedLatency } from '../../policies/peak-ewma.ts';
import { policyOf } from '../../policies/policies.ts';
import type { Explanation } from '../../policies/policy.ts';
import { ownStatuses } from '../programs.ts';
import { serverHasRoom, syncPolicyMembers } from './available.ts';
import { addToBacklog, ANY_SERVER, nextInBacklogs, planBacklogTimeout, takeFromBacklog } from './backlog.ts';
import { chooseServer, eligibleServers, goesByKey, type Chosen } from './choosing.ts';
import { beginConnecting, handshakeWith } from './connecting.ts';
import { countChoice } from './fails.ts';
import { balancerWith, copyBalancer, copyKnown, knownWith } from '../copies.ts';
import { keyAssignmentAfter } from './key-assignment.ts';
import { takeToken } from '../../../shared/requests/token-bucket.ts';
import type {
  BalancerConfig,
  BalancerState,
  ForwardedRequest,
  Known,
  PendingRetry,
  Process,
  Status,
} from '../state.ts';
import { traced } from './traced.ts';

/** Rate limiting by a token bucket: a request without a token gets 429. */
export function admitByTokenBucket(self: Process, state: BalancerState, asked: PendingRetry): BalancerState {
  const { rateLimit, rateBurst } = self.config;
  if (rateLimit === 0) return dispatchRequest(self, state, asked);
  const { bucket, granted } = takeToken(state.bucket, self.now, rateLimit, rateBurst);
  const after = { ...state, bucket };
  if (granted) return dispatchRequest(self, after, asked);
  self.note(
    'balance.limit',
    traced({ node: self.id, client: asked.client, request: asked.request, limit: rateLimit }, asked),
  );
  return replyToClient(self, after, asked, 429, '', 0);
}

/** The circuit breaker's limit on the requests in flight at all servers together. */
function roomOf({ config: { connectionsMax } }: Process): number {
  return connectionsMax === 0 ? Infinity : connectionsMax;
}

/** Forwards a request, unless the circuit breaker's limits make it wait or refuse it. */
export function dispatchRequest(self: Process, state: BalancerState, asked: PendingRetry): BalancerState {
  const { pendingMax } = self.config;
  if (state.underway.size + state.connecting.size < roomOf(self) || asked.staysAt !== undefined) {
    return sendOn(self, state, asked);
  }
  const { client, request } = asked;
  const waiting = state.waiting.size;
  if (waiting >= pendingMax) {
    self.note(
      'balance.overflow',
      traced({ node: self.id, client, request, underway: state.underway.size, waiting }, asked),
    );
    return replyToClient(self, state, asked, 503, '', 0);
  }
  self.note(
    'balance.wait',
    traced({ node: self.id, client, request, underway: state.underway.size, waiting: waiting + 1 }, asked),
  );
  const streams = state.streams + 1;
  return { ...state, streams, waiting: enqueue(state.waiting, 'FIFO', asked, streams, 0) };
}

/** Forwards waiting requests, oldest first, while there is room. */
export function admitWaiting(self: Process, state: BalancerState): BalancerState {
  const room = roomOf(self);
  let after = state.backlogged > 0 ? serveBacklogs(self, state) : state;
  while (after.waiting.size > 0 && after.underway.size + after.connecting.size < room) {
    const { job, rest } = dequeue(after.waiting, 'FIFO');
    after = sendOn(self, balancerWith(after, { waiting: rest }), job);
  }
  return after;
}

/** A choice of a given server that bypasses the policy. */
function choiceOfServer({ memory }: BalancerState, server: number, how: 'same' | 'queued'): Chosen {
  return { server, state: memory, why: () => ({ steps: [`i = ${server}`] }), how };
}

function serveBacklogs(self: Process, state: BalancerState): BalancerState {
  let after = state;
  for (let next; (next = nextInBacklogs(self.config, after));) {
    const { asked, rest } = takeFromBacklog(after, next.from);
    after =
      next.to === ANY_SERVER
        ? sendOn(self, rest, asked)
        : forward(self, rest, asked, choiceOfServer(rest, next.to, 'queued'));
  }
  planBacklogTimeout(self, after);
  return after;
}

/** Chooses the priority level, primaries or backups, at random. With hashing, a key always gets the same level. */
function sendOn(self: Process, state: BalancerState, asked: PendingRetry): BalancerState {
  const { spill, open, panic, memory } = state;
  if (!spill) return sendToLevel(self, state, asked);
  const of = goesByKey(state.policy) ? [asked.key] : [asked.client, asked.request, asked.attempt];
  if (self.draw(['priority', ...of], 100) >= spill.percent) return sendToLevel(self, state, asked);
  const own = spill.memory ?? policyOf(state.policy).initial(state.servers.length);
  const backups = syncPolicyMembers(balancerWith(state, { open: spill.open, panic: spill.panic, memory: own }));
  const after = sendToLevel(self, backups, asked);
  return balancerWith(after, { open, panic, memory, spill: { ...spill, memory: after.memory } });
}

/** Chooses one of the available servers, and sends the request there, or queues it if all are full. */
function sendToLevel(self: Process, state: BalancerState, asked: PendingRetry): BalancerState {
  const { config } = self;
  const { staysAt } = asked;
  if (staysAt !== undefined) {
    const known = state.servers[staysAt]!;
    const servers = state.servers.with(staysAt, knownWith(known, { bound: known.bound - 1 }));
    return forward(self, balancerWith(state, { servers }), asked, choiceOfServer(state, staysAt, 'same'));
  }
  const offer = eligibleServers(self, state, asked);
  const choice = chooseServer(self, state, asked, offer);
  const { candidates, pool } = offer;
  if (!choice) {
    const isFull = config.queueWhenFull && pool.open.some((one) => !serverHasRoom(config, state.servers[one.index]!));
    if (!isFull) return refuseForNoServer(self, state, asked, candidates.length);
    // All servers are full, so the request is queued. HAProxy searches for a server only if the queue is empty, so only
    // then does the policy's state advance as after a failed search.
    const passed = state.backlog.size > 0 ? undefined : policyOf(state.policy).passOver?.(state.memory, pool);
    return addToBacklog(self, balancerWith(state, { memory: passed ?? state.memory }), asked, ANY_SERVER);
  }
  if (config.queueWhenFull && !serverHasRoom(config, state.servers[choice.server]!)) {
    return addToBacklog(self, balancerWith(state, { memory: choice.state }), asked, choice.server);
  }
  return countChoice(self, forward(self, state, asked, choice, candidates), choice);
}

/** How many of the servers that a policy sampled but did not choose are kept for the page to show. */
const AMONG_MAX = 8;

/**
 * Sends a request to the chosen server.
 * @param candidates the servers among which the policy chose, if the policy made the choice
 */
function forward(
  self: Process,
  state: BalancerState,
  asked: PendingRetry,
  choice: Chosen,
  candidates: readonly Known[] = [],
): BalancerState {
  const { config } = self;
  const { client, request, attempt, key, demand, bytes, answer, context, history } = asked;
  const { server, drawn = [] } = choice;
  const target = config.servers[server]!;
  notePick(self, state, asked, choice);
  const stream = state.streams + 1;
  const handshake = handshakeWith(self, server);
  const servers = state.policy === 'peak-ewma' ? withDecayedLatencies(self, state.servers, drawn) : state.servers;
  const busier = copyKnown(servers[server]!);
  busier.active++;
  busier.picked++;
  if (choice.how !== 'same') busier.changed = state.changes + 1;
  const underway: ForwardedRequest = {
    client,
    request,
    attempt,
    key,
    demand,
    bytes,
    answer,
    server,
    at: self.now,
    stream,
    asked: asked.asked,
    context: context ?? null,
    history,
    isRefused: handshake === 'refused',
  };
  const isOpen = handshake !== 'unanswered';
  if (isOpen) sendRequest(self, underway);
  else beginConnecting(self, underway);
  watchRetry(self, underway);
  const after = copyBalancer(state);
  after.memory = choice.state;
  after.streams = stream;
  after.changes++;
  after.servers = servers.with(server, busier);
  if (isOpen) after.underway = numberMapSet(state.underway, stream, underway);
  else after.connecting = numberMapSet(state.connecting, stream, underway);
  if (attempt > 1) after.retrying++;
  if (config.sticky) after.held = tableSet(state.held, key, server);
  if (candidates.length > 0) after.placing = keyAssignmentAfter(state.placing, state.policy, candidates);
  after.eased =
    config.slowStart > 0 ? candidates.filter(({ index, weight }) => weight !== state.servers[index]!.weight) : [];
  after.chosen = { to: target, among: runnersUp(config, drawn, server) };
  armTimeout(self, after);
  return after;
}

export function sendRequest(self: Process, forwarded: ForwardedRequest): void {
  const { client, request, attempt, stream, key, demand, bytes, answer, context, server } = forwarded;
  self.send(
    self.config.servers[server]!,
    context
      ? { kind: 'Request', client, request, attempt, leg: 2, stream, key, demand, bytes, answer, context }
      : { kind: 'Request', client, request, attempt, leg: 2, stream, key, demand, bytes, answer },
  );
}

function refuseForNoServer(
  self: Process,
  state: BalancerState,
  asked: PendingRetry,
  candidates: number,
): BalancerState {
  self.note(
    'balance.nobody',
    traced(
      {
        node: self.id,
        client: asked.client,
        request: asked.request,
        out: state.servers.length - candidates,
        servers: state.servers.length,
        threshold: self.config.panicThreshold,
        ...(self.config.panicThreshold === 0 && { form: 'plain' }),
      },
      asked,
    ),
  );
  return replyToClient(
    self,
    { ...state, chosen: { to: null, among: [] } },
    asked,
    ownStatuses[self.config.like].nobody,
    '',
    0,
  );
}

function arithmeticOf({ steps, after }: Explanation, target: NodeId): readonly string[] {
  const decided = steps.with(steps.length - 1, `${steps.at(-1)!} → ${target}`);
  return after ? [...decided, after] : decided;
}

function notePick(
  self: Process,
  state: BalancerState,
  { client, request, attempt, key, context }: PendingRetry,
  { server, why, how: instead }: Chosen,
): void {
  const { config } = self;
  const target = config.servers[server]!;
  if (state.panic) self.note('balance.panic', { node: self.id, threshold: config.panicThreshold });
  const arithmetic = self.isUnwatched ? [] : arithmeticOf(why(), target);
  const how = instead ?? state.policy;
  const args = { node: self.id, client, request, attempt, key, server, target, policy: config.policy, how, arithmetic };
  self.note('balance.pick', traced(instead ? { ...args, form: instead } : args, { context }));
}

/** The servers that a sampling policy, such as power of two choices, considered and did not choose. */
function runnersUp({ servers }: BalancerConfig, drawn: readonly number[], chosen: number): readonly NodeId[] {
  return drawn
    .filter((index) => index !== chosen)
    .slice(0, AMONG_MAX)
    .map((index) => servers[index]!);
}

/**
 * The servers, with the peak EWMA latency of each sampled server (`drawn`) decayed to the current time. The decayed
 * value is stored, because the next latency sample is compared with it.
 */
function withDecayedLatencies(
  { now, config }: Process,
  servers: BalancerState['servers'],
  drawn: readonly number[],
): BalancerState['servers'] {
  return drawn.reduce(
    (after, index) => after.with(index, withDecayedLatency(after[index]!, now, config.decay)),
    servers,
  );
}

export function armTimeout(self: Process, { underway }: BalancerState): void {
  watchTimeout(self, self.config.attemptTimeout, underway);
}

/** Envoy's route timeout covers all attempts, so it also ends a retry that is under way. */
export function watchRetry(self: Process, { stream, attempt, history }: ForwardedRequest): void {
  const { like, retryTime } = self.config;
  if (attempt === 1 || like !== 'envoy' || retryTime === 0) return;
  self.setTimer(`timeout:${stream}`, Math.max(0, history!.since + retryTime - self.now), true);
}

export function replyToClient(
  self: Process,
  state: BalancerState,
  { client, request, attempt, asked, context }: PendingRetry | ForwardedRequest,
  status: Status,
  server: NodeId,
  queue: number,
  bytes = 0,
): BalancerState {
  const args = { node: self.id, client, request, status, attempt, target: server };
  self.note('balance.reply', traced(status === 200 ? args : { ...args, form: 'failed' }, { context }));
  self.send(context?.via ?? client, {
    kind: 'Response',
    client,
    request,
    attempt,
    leg: 4,
    stream: asked,
    status,
    server,
    queue,
    bytes,
  });
  return state;
}

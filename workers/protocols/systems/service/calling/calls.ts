/** A call to another part, from its first attempt to its outcome: pool, timeout, hedge, retries and fallback. */
import { UNLIMITED } from '../../../../core/model/setting.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { extended } from '../../../../core/util/json.ts';
import { numberMapFirst, numberMapGet, numberMapRemove, numberMapSet } from '../../../../core/util/number-map.ts';
import { nextSynAfter, type RequestContext } from '../../../balancing/balancer.ts';
import type { StoreOperation } from '../../../shared/layers/application.ts';
import { judgeRetry } from '../../../shared/requests/calls.ts';
import { breakerAdmits, breakerCounts, isBreakerClosed } from './breaker.ts';
import { CACHE_GET } from '../cache.ts';
import { accepts, connect } from './connecting.ts';
import { groupOfCall, isToDatabase } from '../endpoints.ts';
import { nextId } from '../ids.ts';
import { isServed } from '../outcome.ts';
import {
  capPool,
  hasFreeConnection,
  joinPoolQueue,
  leavePoolQueue,
  poolFor,
  releaseHeld,
  returnConnection,
  sizeOfPool,
  takeConnection,
} from './pools.ts';
import { doubtPrimary, followPrimary, nodeFor, scopeFor } from './routing.ts';
import type { Call, HttpRequest, Instance, Outcome, Process, Redirect, Scope, Target } from '../state.ts';
import { spanOf } from '../trace.ts';
import { expectEffect, ruleOutEffect } from './undos.ts';

/** The final outcome of a call, and the job that waits for it. */
export type Ended = { readonly job: number; readonly outcome: Outcome };

const noNodes: readonly NodeId[] = [];

export function isLate(self: Process, { deadline }: Scope): boolean {
  return deadline !== null && deadline <= self.monotonic;
}

/**
 * @param job the job that waits for the call; 0: none
 * @param node the instance to call, in a fan-out
 * @returns the call's outcome if the call cannot be sent, otherwise null
 */
export function beginCall(
  self: Process,
  instance: Instance,
  job: number,
  scope: Scope,
  target: number,
  node: NodeId | null = null,
  fills: Call['fills'] = null,
): Ended | null {
  const called = self.config.calls[target]!;
  const { endpoint, route } = called;
  const group = groupOfCall(self.config, called);
  // A call that is counted in a group gets an id of its own; any other shares the id of its first attempt.
  const first = called.group === undefined ? instance.ids + 1 : nextId(self, instance);
  const call = {
    id: 0,
    job,
    scope,
    target,
    node,
    isPinned: node !== null,
    attempt: 1,
    at: null,
    first,
    twin: 0,
    since: self.monotonic,
    tried: noNodes,
    fills,
  };
  if (group !== undefined) self.note('service.endpoint', { node: self.id, endpoint: group, call: first });
  // A write skips the lookup in a look-aside cache.
  const isPassedBy = scope.write && route === 'key' && endpoint === CACHE_GET;
  return isPassedBy ? conclude(self, instance, call, 'miss') : attempt(self, instance, call);
}

/** Ends a call after its last attempt. Its job continues, unless the call has a fallback or caches to fill. */
function conclude(
  self: Process,
  instance: Instance,
  { job, scope, target, first, fills }: Call,
  outcome: Outcome,
): Ended | null {
  const { calls } = self.config;
  const { part, otherwise, afterwards, optional } = calls[target]!;
  const group = groupOfCall(self.config, calls[target]!);
  if (group !== undefined) {
    const args = { node: self.id, endpoint: group, call: first };
    self.note(
      'service.endpoint-end',
      outcome === 'ok' ? args : extended(args, { form: outcome === 'timeout' ? outcome : 'error' }),
    );
  }
  // The job waits for each fill, and ignores its failure.
  if (outcome === 'ok' || fills) {
    const [next, ...later] = fills ?? afterwards?.filter((place) => place < target) ?? [];
    if (next === undefined) return { job, outcome: 'ok' };
    return beginCall(self, instance, job, scopeFor(self, scope, calls[next]!), next, null, later);
  }
  const about = { node: self.id, part, trace: scope.trace };
  if (otherwise !== undefined && otherwise > target && otherwise < calls.length) {
    const instead = calls[otherwise]!;
    if (outcome !== 'miss') self.note('service.fallback', { ...about, instead: instead.part });
    return beginCall(self, instance, job, scopeFor(self, scope, instead), otherwise);
  }
  if (optional) self.note('service.without', about);
  return { job, outcome: optional ? 'ok' : outcome };
}

function attempt(self: Process, instance: Instance, call: Call): Ended | null {
  const { job, scope, target, isPinned, first, twin, since, tried, fills } = call;
  const { part, nodes, route, pool = 0 } = self.config.calls[target]!;
  if (isLate(self, scope)) return conclude(self, instance, call, 'timeout');
  const id = nextId(self, instance);
  if (!breakerAdmits(self, instance, target, id)) {
    self.note('service.breaker-refuses', { node: self.id, part, trace: scope.trace });
    return conclude(self, instance, call, 'breaker');
  }
  // The connection that the job holds goes to this call, ahead of those that wait.
  const held =
    pool > 0 ? (call.node ? [call.node] : nodes).find((each) => releaseHeld(instance, each, job)) : undefined;
  const node = route === 'kv' ? self.id : (held ?? call.node ?? nodeFor(self, instance, call, id));
  const own = pool > 0 && held === undefined ? poolFor(instance, node) : undefined;
  const mustWait = own !== undefined && (!hasFreeConnection(self, instance, node, pool) || own.waiting.size > 0);
  const at = mustWait ? null : self.monotonic;
  const numbered = {
    id,
    job,
    scope,
    target,
    node,
    isPinned,
    attempt: call.attempt,
    at,
    first,
    twin,
    since,
    tried,
    fills,
  };
  keep(instance, numbered);
  if (!mustWait) send(self, instance, numbered);
  else {
    joinPoolQueue(self, instance, numbered);
    const size = sizeOfPool(self, own, pool);
    self.note('service.pool-wait', {
      node: self.id,
      part,
      trace: scope.trace,
      pool: size,
      waiting: own.waiting.size + 1,
    });
  }
  return null;
}

/** The call's own timeout, or the time to the deadline if that is shorter; 0: none. */
export function timeoutFor(
  self: Process,
  { deadline }: Scope,
  { timeout = self.config.timeout }: Pick<Target, 'timeout'>,
): Nanoseconds {
  if (deadline === null) return timeout;
  return Math.min(timeout === 0 ? Infinity : timeout, Math.max(1, deadline - self.monotonic));
}

function send(self: Process, instance: Instance, call: Call): void {
  const { id, scope } = call;
  const called = self.config.calls[call.target]!;
  const { part, route, endpoint, pool = 0, hedge = self.config.hedge } = called;
  const { trace, parent, key, write } = scope;
  const node = call.node!;
  const timeout = timeoutFor(self, scope, called);
  if (timeout > 0) self.setTimer(`wait:${id}`, timeout);
  if (hedge > 0 && call.twin === 0 && !write) self.setTimer(`hedge:${id}`, hedge);
  const args = {
    node: self.id,
    to: route === 'kv' ? part : node,
    part,
    trace,
    span: spanOf(self.id, id),
    parent,
    attempt: call.attempt,
  };
  const form = call.twin !== 0 ? 'hedge' : call.attempt > 1 ? 'again' : null;
  const named = endpoint === undefined ? args : extended(args, { endpoint });
  self.note('service.call', form === null ? named : extended(named, { form }));
  if (pool > 0) takeConnection(instance, node);
  if (route !== 'kv') return transmit(self, instance, call, timeout);
  expectEffect(self, instance, call);
  self.tell('kv', { kind: write ? 'write' : 'read', ref: id, key } satisfies StoreOperation);
}

/** Sends the request, if there is a connection. A request that times out without one never arrives. */
function transmit(self: Process, instance: Instance, call: Call, timeout: Nanoseconds): void {
  const { id, target, scope } = call;
  const { trace, key, write } = scope;
  const { endpoint, pool = 0 } = self.config.calls[target]!;
  const node = call.node!;
  const handshake = connect(self, instance, call);
  if (handshake !== 'accepted') {
    const waited = self.monotonic - call.at!;
    const wait = handshake === 'refused' ? 0 : Math.max(0, nextSynAfter(waited) - waited);
    self.note('service.connect', { node: self.id, to: node, trace, form: handshake });
    return self.setTimer(`${wait > 0 ? 'connect' : 'refused'}:${id}`, wait);
  }
  const context: { -readonly [Key in keyof RequestContext]: RequestContext[Key] } = { trace, write, timeout };
  if (endpoint !== undefined) context.endpoint = endpoint;
  const open = Math.min(pool, self.config.poolMin || (pool === UNLIMITED ? 1 : pool));
  if (pool > 0) context.pool = [poolFor(instance, node).inUse, open];
  expectEffect(self, instance, call);
  const request: HttpRequest = {
    kind: 'Request',
    client: self.id,
    request: id,
    attempt: 1,
    leg: 1,
    stream: id,
    key,
    demand: 0,
    bytes: 0,
    answer: 0,
    context,
  };
  const outbox = listOutboxRows(self, call);
  self.send(node, outbox ? { ...request, outbox } : request);
}

/** The messages that a call stores in an outbox, if any. */
export function listOutboxRows({ config }: Process, { scope, target }: Call): Scope['announcements'] {
  return config.outbox && scope.write && isToDatabase(config.calls[target]!) ? scope.announcements : undefined;
}

/** Sends a SYN again. A call that waits in a pool turns to the next server instead, if its own is down. */
export function connectAgain(self: Process, instance: Instance, id: number): void {
  const call = numberMapGet(instance.calls, id)!;
  if (call.at !== null) {
    return transmit(self, instance, call, timeoutFor(self, call.scope, self.config.calls[call.target]!));
  }
  leavePoolQueue(self, instance, call.node!, id);
  const isDown = !accepts(self, call.node!);
  if (isDown) doubtPrimary(self, instance, call);
  const moved = isDown ? { ...call, node: nodeFor(self, instance, call, id), isPinned: false } : call;
  instance.calls = numberMapSet(instance.calls, id, moved);
  joinPoolQueue(self, instance, moved);
}

function keep(instance: Instance, call: Call): void {
  instance.calls = numberMapSet(instance.calls, call.id, call);
  if (call.attempt > 1) instance.retrying++;
}

function take(instance: Instance, id: number): Call | undefined {
  const call = numberMapGet(instance.calls, id);
  if (!call) return undefined;
  instance.calls = numberMapRemove(instance.calls, id);
  if (call.attempt > 1) instance.retrying--;
  return call;
}

/** Frees an attempt's resources, and records its end. */
function close(self: Process, instance: Instance, call: Call, form: Outcome | 'cancelled'): void {
  const { id, job, scope, node, at } = call;
  const { part, route, pool = 0, hold, hedge = self.config.hedge } = self.config.calls[call.target]!;
  if (at === null) return endPoolWait(self, instance, call, form === 'timeout');
  self.clearTimer(`wait:${id}`);
  if (form !== 'ok') self.clearTimer(`connect:${id}`);
  if (hedge > 0) self.clearTimer(`hedge:${id}`);
  const args = {
    node: self.id,
    to: route === 'kv' ? part : node!,
    part,
    trace: scope.trace,
    span: spanOf(self.id, id),
    took: (self.monotonic - at) / MILLISECOND,
  };
  self.note('service.return', form === 'ok' ? args : extended(args, { form }));
  const isHeld = hold && form === 'ok' && numberMapGet(instance.calling, job) !== undefined;
  if (pool > 0) returnConnection(instance, node!, isHeld ? job : 0);
}

function endPoolWait(
  self: Process,
  instance: Instance,
  { id, node, scope, target, since }: Call,
  hasTimedOut: boolean,
): void {
  leavePoolQueue(self, instance, node!, id);
  const { trace, parent } = scope;
  const args = {
    node: self.id,
    part: self.config.calls[target]!.part,
    trace,
    parent,
    waited: (self.monotonic - since) / MILLISECOND,
  };
  self.note('service.pool', hasTimedOut ? { ...args, form: 'timeout' } : args);
}

/** Gives the free connections to a node to the calls that wait for one. */
export function fillPool(self: Process, instance: Instance, node: NodeId): void {
  for (let next; (next = numberMapFirst(poolFor(instance, node).waiting));) {
    const waiting = numberMapGet(instance.calls, next)!;
    if (!hasFreeConnection(self, instance, node, self.config.calls[waiting.target]!.pool!)) return;
    endPoolWait(self, instance, waiting, false);
    const call = { ...waiting, at: self.monotonic };
    instance.calls = numberMapSet(instance.calls, call.id, call);
    send(self, instance, call);
  }
}

/**
 * Handles the end of an attempt.
 * @returns the call's outcome, or null if the call continues or had already ended
 */
export function settle(
  self: Process,
  instance: Instance,
  id: number,
  outcome: Outcome,
  { primary, granted }: Redirect = {},
): Ended | null {
  const call = take(instance, id);
  if (!call) {
    self.note('service.late', { node: self.id });
    return null;
  }
  const isAnswered = isServed(outcome);
  close(self, instance, call, outcome);
  ruleOutEffect(instance, call, outcome);
  breakerCounts(self, instance, call.target, id, isAnswered || (primary ?? granted) !== undefined);
  const twin = call.twin === 0 ? undefined : numberMapGet(instance.calls, call.twin);
  if (twin && !isAnswered) return null;
  if (twin) close(self, instance, take(instance, twin.id)!, 'cancelled');
  if (isAnswered) return conclude(self, instance, call, outcome);
  if (granted !== undefined) {
    capPool(self, instance, call.node!, granted);
    return attempt(self, instance, { ...call, twin: 0 });
  }
  if (primary !== undefined && !call.isPinned) {
    followPrimary(self, instance, call, primary);
    return attempt(self, instance, { ...call, node: primary, isPinned: true, twin: 0 });
  }
  if (call.at !== null && (outcome === 'timeout' || outcome === 'connection')) doubtPrimary(self, instance, call);
  const isWanted = call.job === 0 || numberMapGet(instance.calling, call.job) !== undefined;
  return isWanted && planRetry(self, instance, call, id) ? null : conclude(self, instance, call, outcome);
}

/** A call has had no answer for the time of `hedge`: another instance is asked too, and the first answer counts. */
export function hedgeCall(self: Process, instance: Instance, id: number): void {
  const call = numberMapGet(instance.calls, id);
  if (!call || isLate(self, call.scope) || !isBreakerClosed(self, instance, call.target)) return;
  attempt(self, instance, { ...call, node: call.isPinned ? call.node : null, twin: id, since: self.monotonic });
  instance.calls = numberMapSet(instance.calls, id, { ...call, twin: instance.ids });
}

function planRetry(self: Process, instance: Instance, call: Call, id: number): boolean {
  const { retryBudget, backOff, calls } = self.config;
  const { part, route, retries = self.config.retries } = calls[call.target]!;
  if (call.attempt > retries || isLate(self, call.scope)) return false;
  const about = { node: self.id, part };
  const load = { attempt: call.attempt, retrying: instance.retrying, others: instance.calls.size - instance.retrying };
  const { isAllowed, allowed, delay } = judgeRetry(self, { retryBudget, backOff }, load, ['back-off', id]);
  if (!isAllowed) {
    self.note('service.budget', { ...about, retries: instance.retrying, allowed });
    return false;
  }
  const waitId = nextId(self, instance);
  const isFanOut = call.isPinned && ['random', 'key'].includes(route);
  keep(instance, {
    ...call,
    id: waitId,
    node: isFanOut ? call.node : null,
    isPinned: isFanOut,
    attempt: call.attempt + 1,
    at: null,
    twin: 0,
    since: self.monotonic + delay,
    tried: [...call.tried, call.node!],
  });
  self.setTimer(`back-off:${waitId}`, delay);
  self.note('service.retry', {
    ...about,
    attempt: call.attempt + 1,
    attempts: retries + 1,
    delay: delay / MILLISECOND,
  });
  return true;
}

/** Sends a retry whose back-off is over. */
export function retry(self: Process, instance: Instance, id: number): Ended | null {
  return attempt(self, instance, take(instance, id)!);
}

/** A call to another part, from its first attempt to its outcome: timeout, retries and circuit breaker. */
import { extended } from '../../../core/util/json.ts';
import { numberMapGet, numberMapRemove, numberMapSet } from '../../../core/util/number-map.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { StoreOperation } from '../../shared/layers/application.ts';
import { drawBackOff, retriesAllowed } from '../../shared/requests/limits.ts';
import { breakerAdmits, breakerCounts } from './breaker.ts';
import { nextId } from './ids.ts';
import { doubtPrimary, followPrimary, nodeFor } from './routing.ts';
import type { Call, Instance, Outcome, Process, Scope } from './state.ts';
import { spanOf } from './trace.ts';

/** A call that has ended for good, as its job needs to know it. */
export type Ended = { readonly job: number; readonly outcome: Outcome };

export function isLate(self: Process, { deadline }: Scope): boolean {
  return deadline !== null && deadline <= self.monotonic;
}

/** @returns the call's end if the call cannot go out, otherwise null */
export function attempt(self: Process, instance: Instance, call: Call): Ended | null {
  const { job, scope, target } = call;
  const { part, route } = self.config.calls[target]!;
  if (isLate(self, scope)) return { job, outcome: 'timeout' };
  const id = nextId(self, instance);
  if (!breakerAdmits(self, instance, target, id)) {
    self.note('service.breaker-refuses', { node: self.id, part, trace: scope.trace });
    return { job, outcome: 'breaker' };
  }
  const node = route === 'kv' ? self.id : (call.node ?? nodeFor(self, instance, call, id));
  const timeout = timeoutFor(self, scope);
  keep(instance, { id, job, scope, target, node, isPinned: call.isPinned, attempt: call.attempt, at: self.monotonic });
  if (timeout > 0) self.setTimer(`wait:${id}`, timeout);
  const args = {
    node: self.id,
    to: route === 'kv' ? part : node,
    part,
    trace: scope.trace,
    span: spanOf(self.id, id),
    parent: scope.parent,
    attempt: call.attempt,
  };
  self.note('service.call', call.attempt > 1 ? extended(args, { form: 'again' }) : args);
  if (route === 'kv') {
    self.tell('kv', { kind: scope.write ? 'write' : 'read', ref: id, key: scope.key } satisfies StoreOperation);
  } else send(self, node, id, scope, timeout);
  return null;
}

/** The caller's own timeout, or the time to the deadline if that is shorter; 0: none. */
function timeoutFor(self: Process, { deadline }: Scope): Nanoseconds {
  const { timeout } = self.config;
  if (deadline === null) return timeout;
  return Math.min(timeout === 0 ? Infinity : timeout, deadline - self.monotonic);
}

function send(self: Process, to: NodeId, id: number, { trace, key, write }: Scope, timeout: Nanoseconds): void {
  self.send(to, {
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
    context: { trace, write, timeout },
  });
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

/**
 * An attempt has ended.
 * @param primary where a replica has sent the write instead; following it is no retry
 * @returns the call's end, or null if the call goes on or had ended before
 */
export function settle(
  self: Process,
  instance: Instance,
  id: number,
  outcome: Outcome,
  primary?: NodeId,
): Ended | null {
  const call = take(instance, id);
  if (!call) {
    self.note('service.late', { node: self.id });
    return null;
  }
  const { job, scope, target } = call;
  self.clearTimer(`wait:${id}`);
  const args = {
    node: self.id,
    part: self.config.calls[target]!.part,
    trace: scope.trace,
    span: spanOf(self.id, id),
    took: (self.monotonic - call.at!) / MILLISECOND,
  };
  self.note('service.return', outcome === 'ok' ? args : extended(args, { form: outcome }));
  breakerCounts(self, instance, target, id, outcome === 'ok' || primary !== undefined);
  if (outcome === 'ok') return { job, outcome };
  if (primary !== undefined && !call.isPinned) {
    followPrimary(self, instance, target, primary);
    return attempt(self, instance, { ...call, node: primary, isPinned: true });
  }
  if (outcome === 'timeout' || outcome === 'connection') doubtPrimary(self, instance, call);
  return planRetry(self, instance, call, id) ? null : { job, outcome };
}

function planRetry(self: Process, instance: Instance, call: Call, id: number): boolean {
  const { retries, retryBudget, backOff, calls } = self.config;
  const isWanted = call.job === 0 || numberMapGet(instance.calling, call.job) !== undefined;
  if (call.attempt > retries || !isWanted || isLate(self, call.scope)) return false;
  const about = { node: self.id, part: calls[call.target]!.part };
  const allowed = retriesAllowed(instance.calls.size - instance.retrying, retryBudget);
  if (instance.retrying >= allowed) {
    self.note('service.budget', { ...about, retries: instance.retrying, allowed });
    return false;
  }
  const delay = drawBackOff(self, backOff, call.attempt, ['back-off', id]);
  const waitId = nextId(self, instance);
  const isFanOut = call.isPinned && ['random', 'key'].includes(calls[call.target]!.route);
  keep(instance, {
    ...call,
    id: waitId,
    node: isFanOut ? call.node : null,
    isPinned: isFanOut,
    attempt: call.attempt + 1,
    at: null,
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

/** The back-off of a retry is over. */
export function retry(self: Process, instance: Instance, id: number): Ended | null {
  return attempt(self, instance, take(instance, id)!);
}

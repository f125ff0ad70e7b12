/**
 * A job's way through the steps of its endpoint: work, calls and publications. Clients have no work; a cache calls only
 * after a miss; a database keeps its worker, a connection, until it answers or the caller releases it.
 */
import type { NodeId } from '../../../../core/model/topology.ts';
import { numberMapGet, numberMapRemove, numberMapSet } from '../../../../core/util/number-map.ts';
import { tableGet, tableRemove, tableSet } from '../../../../core/util/table.ts';
import type { StoreOperation } from '../../../shared/layers/application.ts';
import { listAnnouncements } from './announcements.ts';
import { answer, releaseWorker } from './answer.ts';
import { CACHE_GET, CACHE_SET, invalidated, LEASE_TIME, lookedUp, stored } from '../cache.ts';
import { beginCall, type Ended } from '../calling/calls.ts';
import { listSteps } from '../endpoints.ts';
import { beginWork, happens, queueForWork } from './jobs.ts';
import { publishMessage } from './messages.ts';
import { fanOutOf, isCallMade, scopeFor } from '../calling/routing.ts';
import { endCallOfFailed, endJob, failAfterCalls, joinSaga } from './saga.ts';
import type { Config, Instance, Job, Outcome, Process, Scope } from '../state.ts';

export function finishWork(self: Process, instance: Instance, id: number): void {
  const { job } = numberMapGet(instance.busy, id)!;
  const { config } = self;
  if (instance.role !== 'database' && !config.blocking) releaseWorker(instance, id);
  const isFirst = job.step === 0;
  const ofStep = listSteps(config, job.endpoint)[job.step]?.errors ?? 0;
  const hasFailed =
    (isFirst && happens(self, config.errors, 'error', id)) ||
    (ofStep > 0 && happens(self, ofStep, `error ${job.step}`, id));
  if (hasFailed) return endJob(self, instance, job, 'error');
  if (instance.role === 'cache') return askCache(self, instance, job);
  const { write, key } = job.scope;
  const needsPrimary = config.replication !== '' && (write || config.readsAtPrimary);
  if (!needsPrimary || !isFirst) return takeSteps(self, instance, job, job.step + 1);
  instance.calling = numberMapSet(instance.calling, id, { job, next: 1, open: 1 });
  self.tell(config.replication, { kind: write ? 'write' : 'read', ref: id, key } satisfies StoreOperation);
}

/** Runs a job's steps from `first` until it has to wait; after the last step the job is done. */
export function takeSteps(self: Process, instance: Instance, job: Job, first: number): void {
  const steps = listSteps(self.config, job.endpoint);
  for (let at = first; at < steps.length; at++) {
    const { work, calls, publish } = steps[at]!;
    if (work !== undefined && instance.role !== 'clients') return resumeWork(self, instance, job, at);
    let open = Number(publish !== undefined && publishMessage(self, instance, job, at));
    let failure: Outcome | undefined;
    for (const target of calls ?? []) {
      for (const ended of callPart(self, instance, job, target)) {
        if (ended === null) open++;
        else if (ended.outcome !== 'ok') failure ??= ended.outcome;
      }
    }
    if (failure) return fail(self, instance, job, failure, open);
    if (open === 0) continue;
    instance.calling = numberMapSet(instance.calling, job.id, { job, next: at + 1, open });
    return;
  }
  finish(self, instance, job, 'ok');
}

/** A job that has released its worker queues for one again, behind the jobs that have arrived meanwhile. */
function resumeWork(self: Process, instance: Instance, before: Job, step: number): void {
  const job = { ...before, step, queuedAt: self.monotonic };
  instance.calling = numberMapRemove(instance.calling, job.id);
  if (numberMapGet(instance.busy, job.id)) beginWork(self, instance, job);
  else queueForWork(self, instance, job);
}

function canBeUndone(config: Config, place: number): boolean {
  const { undo, otherwise = place } = config.calls[place] ?? {};
  return undo !== undefined || (otherwise > place && canBeUndone(config, otherwise));
}

/** The job's scope, with what a dual write and a saga add to it for one call. */
function scopeOfCall(self: Process, instance: Instance, job: Job, target: number): Scope {
  const mayAnnounce = instance.role === 'service' && self.config.broker !== '';
  const announcements = mayAnnounce ? listAnnouncements(self, job, target) : [];
  const scope = announcements.length > 0 ? { ...job.scope, announcements } : job.scope;
  if (!canBeUndone(self.config, target)) return scope;
  joinSaga(instance, job);
  return { ...scope, saga: job.id };
}

/** @returns for each call that the job waits for, its end, or null while it is under way */
function callPart(self: Process, instance: Instance, job: Job, target: number): readonly (Ended | null)[] {
  const called = self.config.calls[target];
  if (!called || !isCallMade(self, job.id, target)) return [];
  const { async = self.config.async } = called;
  const own = scopeOfCall(self, instance, job, target);
  // Nobody waits for an asynchronous call, so the caller's deadline does not bind it.
  const scope = scopeFor(self, async ? { ...own, deadline: null } : own, called);
  const ends = fanOutOf(self, instance, target, job.id).map((node) =>
    beginCall(self, instance, async ? 0 : job.id, scope, target, node),
  );
  return async ? [] : ends;
}

/**
 * A job learns the outcome of one of its calls. The first failure fails the job.
 * @param primary where a write that this replica cannot take has to go
 */
export function callEnded(self: Process, instance: Instance, ended: Ended | null, primary?: NodeId): void {
  const calling = ended && numberMapGet(instance.calling, ended.job);
  if (!ended || !calling) return;
  const { job, next, open } = calling;
  if (numberMapGet(instance.sagas, job.id)?.failure) return endCallOfFailed(self, instance, job.id, ended.outcome);
  if (ended.outcome !== 'ok') return fail(self, instance, job, ended.outcome, open - 1, primary);
  if (open === 1) return takeSteps(self, instance, job, next);
  instance.calling = numberMapSet(instance.calling, job.id, { job, next, open: open - 1 });
}

/** @param open the calls of the step that are still under way */
function fail(self: Process, instance: Instance, job: Job, outcome: Outcome, open: number, primary?: NodeId): void {
  if (numberMapGet(instance.sagas, job.id)) failAfterCalls(self, instance, job, outcome, open);
  else finish(self, instance, job, outcome, primary);
}

function finish(self: Process, instance: Instance, job: Job, outcome: Outcome, primary?: NodeId): void {
  instance.calling = numberMapRemove(instance.calling, job.id);
  endJob(self, instance, job, outcome, primary === undefined ? undefined : { primary });
  if (instance.role === 'cache') updateCache(self, instance, job, outcome);
}

/** A look-aside cache reports a miss, and its caller fills it. A read-through cache fetches the value itself. */
function askCache(self: Process, instance: Instance, job: Job): void {
  const { key, write, trace } = job.scope;
  if (job.endpoint === CACHE_SET) return finish(self, instance, job, 'ok');
  if (write) return takeSteps(self, instance, job, 1);
  const { cache, isHit } = lookedUp(instance.cache, key, self);
  const isAside = job.endpoint === CACHE_GET;
  const waiting = tableGet(cache.fetching, key);
  const form = isHit ? 'hit' : waiting ? 'joined' : isAside ? 'absent' : 'miss';
  self.note('service.cache', { node: self.id, trace, key, hits: cache.hits, misses: cache.misses, form });
  const isShared = form === 'joined' || (!isHit && self.config.coalescing);
  instance.cache = isShared
    ? { ...cache, fetching: tableSet(cache.fetching, key, waiting ? [...waiting, job] : []) }
    : cache;
  if (form === 'absent' && isShared) self.setTimer(`lease:${key}`, LEASE_TIME);
  if (form === 'miss') takeSteps(self, instance, job, 1);
  else if (form !== 'joined') answer(self, instance, job, isHit ? 'ok' : 'miss');
}

/** The caller that missed first has not filled the key in time, so the callers that waited for it miss too. */
export function expireLease(self: Process, instance: Instance, key: string): void {
  const { cache } = instance;
  instance.cache = { ...cache, fetching: tableRemove(cache.fetching, key) };
  for (const job of tableGet(cache.fetching, key) ?? []) answer(self, instance, job, 'miss');
}

/** Caches the key after a read, invalidates it after a write, and answers the jobs that waited for that key. */
function updateCache(self: Process, instance: Instance, { scope, endpoint }: Job, outcome: Outcome): void {
  const { key, write } = scope;
  const { cache } = instance;
  if (write) {
    instance.cache = invalidated(cache, key, self);
    return;
  }
  if (endpoint === CACHE_SET && tableGet(cache.fetching, key)) self.clearTimer(`lease:${key}`);
  const kept = outcome === 'ok' ? stored(cache, key, self) : cache;
  instance.cache = { ...kept, fetching: tableRemove(cache.fetching, key) };
  for (const other of tableGet(cache.fetching, key) ?? []) answer(self, instance, other, outcome);
}

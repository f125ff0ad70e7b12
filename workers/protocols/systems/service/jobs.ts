/**
 * A request's way through an instance: rate limit, queue, work, calls, messages, answer. Clients have no work; a cache
 * calls only after a miss; a database keeps its worker, a connection, until the caller releases it.
 */
import { dequeue, enqueue, slowdown } from '../../shared/requests/queue.ts';
import { numberMapGet, numberMapRemove, numberMapSet } from '../../../core/util/number-map.ts';
import { tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { extended } from '../../../core/util/json.ts';
import type { Handled, Publish, StoreOperation } from '../../shared/layers/application.ts';
import { variate } from '../../shared/variates.ts';
import { takeToken } from '../../shared/requests/limits.ts';
import type { Status } from '../../balancing/balance/state.ts';
import { lookedUp, stored, without } from './cache.ts';
import { attempt, isLate, type Ended } from './calls.ts';
import { fanOutOf, scopeFor } from './routing.ts';
import { planThinking } from './thinking.ts';
import type { HttpResponse, Instance, Job, Outcome, Process } from './state.ts';

/** Queues a job, or refuses it. A message is never refused: the broker's client limits how many come. */
export function admit(self: Process, instance: Instance, job: Job): void {
  const { rateLimit, rateBurst, queueLimit, discipline } = self.config;
  const isCall = job.source.kind === 'call';
  if (isCall && instance.isStopping) return answer(self, instance, job, 'overload');
  if (isCall && rateLimit > 0) {
    const { bucket, granted } = takeToken(instance.bucket, self.monotonic, rateLimit, rateBurst);
    instance.bucket = bucket;
    if (!granted) return answer(self, instance, job, 'rate-limit');
  }
  const mustWait = instance.busy.size >= instance.workers;
  if (isCall && mustWait && instance.waiting.size >= queueLimit) return answer(self, instance, job, 'overload');
  if (!mustWait && instance.waiting.size === 0) return beginWork(self, instance, job);
  const work = discipline === 'priority' ? drawWork(self, job) : 0;
  instance.waiting = enqueue(instance.waiting, discipline, job, job.id, work);
  if (mustWait) self.note('service.queue', { node: self.id, trace: job.scope.trace, waiting: instance.waiting.size });
}

/** Idle workers take up the jobs that wait. Called at the end of each event. */
export function fillWorkers(self: Process, instance: Instance): void {
  while (instance.busy.size < instance.workers && instance.waiting.size > 0) {
    const { job, rest } = dequeue(instance.waiting, self.config.discipline);
    instance.waiting = rest;
    beginWork(self, instance, job);
  }
}

function drawWork(self: Process, { id }: Job): Nanoseconds {
  const { distribution, work, shape } = self.config;
  return variate(distribution, work, shape, (n, below) => self.draw(['work', id, n], below));
}

function beginWork(self: Process, instance: Instance, job: Job): void {
  if (isLate(self, job.scope)) return answer(self, instance, job, 'timeout');
  const now = self.monotonic;
  const takes = Math.round(drawWork(self, job) * slowdown(self.config, instance.bootedAt, now));
  instance.busy = numberMapSet(instance.busy, job.id, { job, from: now, until: now + takes, isAnswered: false });
  self.setTimer(`work:${job.id}`, takes);
  self.note('service.work', {
    node: self.id,
    part: instance.part,
    trace: job.scope.trace,
    parent: job.scope.parent,
    waited: (now - job.arrivedAt) / MILLISECOND,
    takes: takes / MILLISECOND,
  });
}

export function releaseWorker(instance: Instance, job: number): void {
  instance.busy = numberMapRemove(instance.busy, job);
}

/** A share is drawn in so many parts. */
const PARTS = 1_000_000_000;

export function happens(self: Process, share: number, purpose: string, id: number): boolean {
  return share > 0 && self.draw([purpose, id], PARTS) < share * PARTS;
}

export function finishWork(self: Process, instance: Instance, id: number): void {
  const { job } = numberMapGet(instance.busy, id)!;
  const { errors, blocking, replication } = self.config;
  if (instance.role !== 'database' && !blocking) releaseWorker(instance, id);
  if (happens(self, errors, 'error', id)) return answer(self, instance, job, 'error');
  if (instance.role === 'cache') return lookUpInCache(self, instance, job);
  if (replication === '' || !job.scope.write) return beginCalls(self, instance, job);
  instance.calling = numberMapSet(instance.calling, id, { job, next: 0, open: 1 });
  self.tell(replication, { kind: 'write', ref: id, key: job.scope.key } satisfies StoreOperation);
}

function lookUpInCache(self: Process, instance: Instance, job: Job): void {
  const { key, write, trace } = job.scope;
  if (write) return beginCalls(self, instance, job);
  const { cache, isHit } = lookedUp(instance.cache, key, self.monotonic);
  const waiting = tableGet(cache.fetching, key);
  const form = isHit ? 'hit' : waiting ? 'joined' : 'miss';
  self.note('service.cache', { node: self.id, trace, key, hits: cache.hits, misses: cache.misses, form });
  const isShared = !isHit && (waiting !== undefined || self.config.coalescing);
  instance.cache = isShared
    ? { ...cache, fetching: tableSet(cache.fetching, key, waiting ? [...waiting, job] : []) }
    : cache;
  if (isHit) answer(self, instance, job, 'ok');
  else if (!waiting) beginCalls(self, instance, job);
}

/** What was read is kept, what was written is invalidated, and those who waited for the same key are answered. */
function updateCache(self: Process, instance: Instance, { scope: { key, write } }: Job, outcome: Outcome): void {
  const { cache } = instance;
  if (write) {
    instance.cache = without(cache, key);
    return;
  }
  const kept = outcome === 'ok' ? stored(cache, key, self.monotonic, self.config) : cache;
  instance.cache = { ...kept, fetching: tableRemove(cache.fetching, key) };
  for (const other of tableGet(cache.fetching, key) ?? []) answer(self, instance, other, outcome);
}

export function beginCalls(self: Process, instance: Instance, job: Job): void {
  const { calls, async } = self.config;
  if (!async) return callFrom(self, instance, job, 0);
  // Nobody waits for these calls, so the caller's deadline does not bind them.
  const detached = { ...job, scope: { ...job.scope, deadline: null } };
  for (const target of calls.keys()) callPart(self, instance, detached, target, 0);
  finish(self, instance, job, 'ok');
}

/** Calls the next part, or all that are left at once; after the last one the job is done. */
function callFrom(self: Process, instance: Instance, job: Job, first: number): void {
  const { calls, parallel } = self.config;
  if (first >= calls.length) return finish(self, instance, job, 'ok');
  const next = parallel ? calls.length : first + 1;
  const results = callPart(self, instance, job, first, job.id);
  for (let target = first + 1; target < next; target++) results.push(...callPart(self, instance, job, target, job.id));
  if (results.length === 0) return callFrom(self, instance, job, next);
  const refused = results.find((result) => result !== null);
  if (refused) return finish(self, instance, job, refused.outcome);
  instance.calling = numberMapSet(instance.calling, job.id, { job, next, open: results.length });
}

const SHARE_STEPS = 1_000_000;

/** @returns nothing where this request is not among those that make the call */
function callPart(self: Process, instance: Instance, job: Job, target: number, waiter: number): (Ended | null)[] {
  const called = self.config.calls[target]!;
  const { share = 1 } = called;
  if (share < 1 && self.draw(['call', target, job.id], SHARE_STEPS) >= share * SHARE_STEPS) return [];
  const scope = scopeFor(self, job.scope, called);
  return fanOutOf(self, called, job.id).map((node) =>
    attempt(self, instance, { id: 0, job: waiter, scope, target, node, isPinned: node !== null, attempt: 1, at: null }),
  );
}

/**
 * A job learns the outcome of one of its calls. The first failure fails the job.
 * @param primary where a write that this replica cannot take has to go
 */
export function callEnded(self: Process, instance: Instance, ended: Ended | null, primary?: NodeId): void {
  const calling = ended && numberMapGet(instance.calling, ended.job);
  if (!ended || !calling) return;
  const { job, next, open } = calling;
  if (ended.outcome !== 'ok') return finish(self, instance, job, ended.outcome, primary);
  if (open === 1) return callFrom(self, instance, job, next);
  instance.calling = numberMapSet(instance.calling, job.id, { job, next, open: open - 1 });
}

function finish(self: Process, instance: Instance, job: Job, outcome: Outcome, primary?: NodeId): void {
  const { broker, publishes } = self.config;
  const { key, trace, parent } = job.scope;
  instance.calling = numberMapRemove(instance.calling, job.id);
  if (outcome === 'ok') {
    for (const to of publishes) self.tell(broker, { kind: 'publish', to, key, trace, parent } satisfies Publish);
  }
  answer(self, instance, job, outcome, primary);
  if (instance.role === 'cache') updateCache(self, instance, job, outcome);
}

const statuses: { readonly [outcome in Outcome]: Status } = {
  ok: 200,
  'rate-limit': 429,
  error: 500,
  connection: 502,
  overload: 503,
  breaker: 503,
  timeout: 504,
};

/** What a caller makes of a status. */
export function outcomeOf(status: number): Outcome {
  if (status === statuses.ok) return 'ok';
  const known = ['rate-limit', 'connection', 'overload', 'timeout'] as const;
  return known.find((outcome) => statuses[outcome] === status) ?? 'error';
}

function answer(self: Process, instance: Instance, job: Job, outcome: Outcome, primary?: NodeId): void {
  const { source, scope, id } = job;
  const isOk = outcome === 'ok';
  const connection = instance.role === 'database' ? numberMapGet(instance.busy, id) : undefined;
  if (connection) {
    instance.busy = numberMapSet(instance.busy, id, {
      job,
      from: connection.from,
      until: connection.until,
      isAnswered: true,
    });
  } else releaseWorker(instance, id);
  if (isOk) instance.done++;
  else instance.failed++;
  const took = (self.monotonic - job.arrivedAt) / MILLISECOND;
  const about: NoteArgs = isOk
    ? { node: self.id, trace: scope.trace, took }
    : { node: self.id, trace: scope.trace, took, form: outcome };
  if (source.kind === 'user') {
    if (self.config.calls.length > 0 && (isOk || !self.bug('failure-unreported'))) {
      self.note(
        isOk ? 'service.done' : 'service.fail',
        isOk
          ? { node: self.id, trace: scope.trace, took, part: instance.part }
          : extended(about, { part: instance.part }),
      );
    }
    return planThinking(self, instance, id);
  }
  if (source.kind === 'message') {
    const { origin, number } = source;
    if (!isOk) self.note('service.skip', { node: self.id, trace: scope.trace, took, origin, number });
    self.tell(self.config.broker, { kind: 'handled', origin, number } satisfies Handled);
    return;
  }
  self.note(isOk ? 'service.answer' : 'service.refuse', about);
  const response: { -readonly [Key in keyof HttpResponse]: HttpResponse[Key] } = {
    kind: 'Response',
    client: source.client,
    request: source.request,
    attempt: source.attempt,
    leg: 3,
    stream: source.stream,
    status: statuses[outcome],
    server: self.id,
    queue: instance.waiting.size + instance.busy.size,
    bytes: isOk ? self.config.responseBytes : 0,
  };
  if (connection) response.connection = id;
  if (primary !== undefined) response.primary = primary;
  self.send(source.from, response);
}

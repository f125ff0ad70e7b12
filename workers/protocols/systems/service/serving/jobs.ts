/** A job's rate limit, its wait for a worker, and its random service time. `steps.ts` has the steps after the work. */
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { numberMapSet } from '../../../../core/util/number-map.ts';
import { drawMeasuredTime } from '../../../shared/measured-times.ts';
import { takeToken } from '../../../shared/requests/token-bucket.ts';
import { dequeue, enqueue, slowdown } from '../../../shared/requests/queue.ts';
import { variate, type Draws } from '../../../shared/variates.ts';
import { answer } from './answer.ts';
import { endJob } from './saga.ts';
import { isLate } from '../calling/calls.ts';
import { listSteps } from '../endpoints.ts';
import { nextId } from '../ids.ts';
import type { Instance, Job, Process, Scope, Source } from '../state.ts';

export function createJob(self: Process, id: number, source: Source, scope: Scope, endpoint: string): Job {
  return { id, source, scope, arrivedAt: self.monotonic, endpoint, step: 0, queuedAt: self.monotonic };
}

/** Queues a job, or refuses it. A message is never refused: the broker's client limits how many come. */
export function admit(self: Process, instance: Instance, job: Job): void {
  const { rateLimit, rateBurst, queueLimit } = self.config;
  if (job.source.kind !== 'call') return queueForWork(self, instance, job);
  if (instance.isStopping) return answer(self, instance, job, 'overload');
  if (rateLimit > 0) {
    const { bucket, granted } = takeToken(instance.bucket, self.monotonic, rateLimit, rateBurst);
    instance.bucket = bucket;
    if (!granted) return answer(self, instance, job, 'rate-limit');
  }
  const isFull = instance.busy.size >= instance.workers && instance.waiting.size >= queueLimit;
  if (isFull) answer(self, instance, job, 'overload');
  else queueForWork(self, instance, job);
}

export function queueForWork(self: Process, instance: Instance, job: Job): void {
  const { discipline } = self.config;
  const mustWait = instance.busy.size >= instance.workers;
  if (!mustWait && instance.waiting.size === 0) return beginWork(self, instance, job);
  const work = discipline === 'priority' ? drawWork(self, job) : 0;
  const place = job.step === 0 ? job.id : nextId(self, instance);
  instance.waiting = enqueue(instance.waiting, discipline, job, place, work);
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

function drawWork(self: Process, { id, endpoint, step }: Job): Nanoseconds {
  const { distribution, shape } = self.config;
  const { work = 0, percentiles } = listSteps(self.config, endpoint)[step] ?? {};
  const draws: Draws = (n, below) => self.draw(step === 0 ? ['work', id, n] : ['work', id, n, step], below);
  return percentiles && percentiles.length > 1
    ? drawMeasuredTime(percentiles, draws)
    : variate(distribution, work, shape, draws);
}

/** Work goes to the core that is free first. @returns how long it takes, with the wait for that core */
function runOnCore(instance: Instance, now: Nanoseconds, work: Nanoseconds): Nanoseconds {
  const { cores } = instance;
  if (cores.length === 0 || work === 0) return work;
  const free = Math.min(...cores);
  const end = Math.max(now, free) + work;
  instance.cores = cores.with(cores.indexOf(free), end);
  return end - now;
}

export function beginWork(self: Process, instance: Instance, job: Job): void {
  if (isLate(self, job.scope)) return endJob(self, instance, job, 'timeout');
  if (job.source.kind === 'check' && job.endpoint === '') return answer(self, instance, job, 'ok');
  const now = self.monotonic;
  const work = Math.round(drawWork(self, job) * slowdown(self.config, instance.bootedAt, now));
  const takes = runOnCore(instance, now, work);
  instance.busy = numberMapSet(instance.busy, job.id, { job, from: now, until: now + takes, isAnswered: false });
  self.setTimer(`work:${job.id}`, takes);
  self.note('service.work', {
    node: self.id,
    part: instance.part,
    trace: job.scope.trace,
    parent: job.scope.parent,
    waited: (now - job.queuedAt) / MILLISECOND,
    takes: takes / MILLISECOND,
  });
}

/** The resolution of a random draw against a probability. */
const PARTS = 1_000_000_000;

export function happens(self: Process, share: number, purpose: string, id: number): boolean {
  return share > 0 && self.draw([purpose, id], PARTS) < share * PARTS;
}

/** The end of a job: the response to a caller, the acknowledgement of a message, or a user's result. */
import { MILLISECOND } from '../../../../core/model/time.ts';
import { numberMapGet, numberMapRemove, numberMapSet } from '../../../../core/util/number-map.ts';
import { endMessage } from './messages.ts';
import { storeRows } from './outbox.ts';
import { releaseAllHeld } from '../calling/pools.ts';
import { isServed, statuses } from '../outcome.ts';
import type { HttpResponse, Instance, Job, Outcome, Process, Redirect, Source } from '../state.ts';
import { startThinking } from './thinking.ts';

export function releaseWorker(instance: Instance, job: number): void {
  instance.busy = numberMapRemove(instance.busy, job);
}

export function answerCheck(
  self: Process,
  { waiting, busy, isStopping }: Instance,
  { from, number }: Extract<Source, { kind: 'check' }>,
  isOk: boolean,
): void {
  const reply = { kind: 'HealthReply', number, queue: waiting.size + busy.size } as const;
  if (!isStopping) self.sendInBackground(from, isOk ? reply : { ...reply, isFailing: true });
}

function answerUser(
  self: Process,
  instance: Instance,
  { id, scope: { trace }, arrivedAt }: Job,
  outcome: Outcome,
): void {
  const [node, took, { part }] = [self.id, (self.monotonic - arrivedAt) / MILLISECOND, instance];
  if (self.config.calls.length > 0) {
    if (isServed(outcome)) self.note('service.done', { node, trace, took, part });
    else if (!self.bug('failure-unreported')) self.note('service.fail', { node, trace, took, form: outcome, part });
  }
  startThinking(self, instance, id);
}

export function answer(self: Process, instance: Instance, job: Job, outcome: Outcome, redirect?: Redirect): void {
  const { source, scope, id } = job;
  const isOk = isServed(outcome);
  const isLent = instance.role === 'database' && source.kind === 'call' && !source.isPooled;
  const connection = isLent ? numberMapGet(instance.busy, id) : undefined;
  if (connection) {
    instance.busy = numberMapSet(instance.busy, id, {
      job,
      from: connection.from,
      until: connection.until,
      isAnswered: true,
    });
  } else releaseWorker(instance, id);
  releaseAllHeld(instance, id);
  if (source.kind === 'check') return answerCheck(self, instance, source, isOk);
  if (source.kind === 'probe') {
    if (isOk && instance.openProbe === id) instance.openProbe = null;
    return;
  }
  if (isOk) instance.done++;
  else instance.failed++;
  const took = (self.monotonic - job.arrivedAt) / MILLISECOND;
  const about = isOk
    ? { node: self.id, trace: scope.trace, took }
    : { node: self.id, trace: scope.trace, took, form: outcome };
  if (source.kind === 'user') return answerUser(self, instance, job, outcome);
  if (source.kind === 'message') return endMessage(self, instance, job, source, isOk);
  if (outcome === 'ok') instance.served = [...instance.served, scope.parent];
  if (isOk && scope.announcements) storeRows(self, instance, source.from, scope.announcements);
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
    bytes: outcome === 'ok' ? self.config.responseBytes : 0,
  };
  if (connection) response.connection = id;
  self.send(source.from, redirect ? { ...response, ...redirect } : response);
}

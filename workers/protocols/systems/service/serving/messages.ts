/** A service's side of a broker: publishes, for which a request may wait, and what becomes of a message that fails. */
import { MILLISECOND } from '../../../../core/model/time.ts';
import { numberMapGet, numberMapRemove, numberMapSet } from '../../../../core/util/number-map.ts';
import { tableGet, tableRemove, tableSet } from '../../../../core/util/table.ts';
import type { Handled, Publish, PublishReport } from '../../../shared/layers/application.ts';
import { timeoutFor, type Ended } from '../calling/calls.ts';
import { listSteps } from '../endpoints.ts';
import { nextId } from '../ids.ts';
import { announcementId } from './announcements.ts';
import { endRelay, publishRow } from './outbox.ts';
import type { Instance, Job, Outcome, Process, Source } from '../state.ts';

function messageOf({ scope: { key, trace, parent } }: Job, to: string): Publish {
  return { kind: 'publish', to, key, trace, parent };
}

/** @returns whether the job waits for the result. It need not for a message that is safe in an outbox. */
export function publishMessage(self: Process, instance: Instance, job: Job, step: number): boolean {
  const { publish: topic, broker = self.config.broker } = listSteps(self.config, job.endpoint)[step]!;
  if (topic === undefined) return false;
  const row = job.stored?.find(({ message }) => message.id === announcementId(self, job, step));
  if (row) {
    publishRow(self, instance, row);
    return false;
  }
  const { waitForPublish } = self.config;
  self.tell(broker, waitForPublish ? { ...messageOf(job, topic), ref: job.id } : messageOf(job, topic));
  const timeout = waitForPublish ? timeoutFor(self, job.scope, self.config) : 0;
  if (timeout > 0) self.setTimer(`publish:${job.id}`, timeout);
  return waitForPublish;
}

export function hearOfPublish(self: Process, instance: Instance, broker: string, notice: PublishReport): Ended | null {
  const key = `${broker} ${notice.number}`;
  if (notice.kind === 'numbered') {
    instance.publishing = tableSet(instance.publishing, key, notice.ref);
    return null;
  }
  const ref = tableGet(instance.publishing, key) ?? 0;
  instance.publishing = tableRemove(instance.publishing, key);
  if (typeof ref === 'number') return endPublish(self, instance, ref, notice.ok ? 'ok' : 'error');
  endRelay(self, instance, ref, notice.ok);
  return null;
}

/** After a timeout the client still has the message, so the broker may get it although the request has failed. */
export function endPublish(
  self: Process,
  instance: Instance,
  job: number,
  outcome: Extract<Outcome, 'ok' | 'error' | 'timeout'>,
): Ended | null {
  const trace = numberMapGet(instance.calling, job)?.job.scope.trace;
  if (trace === undefined) return null;
  self.clearTimer(`publish:${job}`);
  if (outcome !== 'ok') self.note('service.unpublished', { node: self.id, trace, form: outcome });
  return { job, outcome };
}

/** A message stays unacknowledged during its retries, so it holds up its partition, as with Spring's listeners. */
export function endMessage(
  self: Process,
  instance: Instance,
  job: Job,
  source: Extract<Source, { kind: 'message' }>,
  isOk: boolean,
): void {
  const { broker, messageRetries, messageBackOff, deadLetter, publishesDeadLetters } = self.config;
  const { origin, number, attempt } = source;
  const about = { node: self.id, trace: job.scope.trace };
  if (!isOk && attempt <= messageRetries) {
    const again = { ...job, id: nextId(self, instance), step: 0, source: { ...source, attempt: attempt + 1 } };
    instance.calling = numberMapSet(instance.calling, again.id, { job: again, next: 0, open: 0 });
    self.setTimer(`message:${again.id}`, messageBackOff);
    const delay = messageBackOff / MILLISECOND;
    return self.note('service.retry-message', { ...about, attempt: attempt + 1, attempts: messageRetries + 1, delay });
  }
  if (!isOk) {
    const args = { ...about, took: (self.monotonic - job.arrivedAt) / MILLISECOND, origin, number };
    self.note('service.skip', deadLetter === '' ? args : { ...args, form: 'dead-letter', to: deadLetter });
    if (publishesDeadLetters) self.tell(broker, messageOf(job, deadLetter));
  }
  self.tell(broker, { kind: 'handled', origin, number } satisfies Handled);
}

/** The job of a message whose back-off is over. */
export function takeRetriedMessage(self: Process, instance: Instance, id: number): Job {
  const { job } = numberMapGet(instance.calling, id)!;
  instance.calling = numberMapRemove(instance.calling, id);
  return { ...job, queuedAt: self.monotonic };
}

/**
 * A saga (Garcia-Molina and Salem, 1987): a job that fails first undoes its earlier steps, the last one first. The saga
 * is in the instance's memory, so a crash leaves its steps as they are.
 */
import { numberMapGet, numberMapRemove, numberMapSet } from '../../../../core/util/number-map.ts';
import { answer } from './answer.ts';
import { beginCall } from '../calling/calls.ts';
import { fanOutOf, scopeFor } from '../calling/routing.ts';
import type { Instance, Job, Outcome, Process, Redirect, Saga } from '../state.ts';

const newSaga: Saga = { made: [], failure: null, undoing: null, undone: 0, left: 0 };

export function joinSaga(instance: Instance, { id }: Job): void {
  if (!numberMapGet(instance.sagas, id)) instance.sagas = numberMapSet(instance.sagas, id, newSaga);
}

/** Answers a job that has no open call; a saga that has failed only after its undos. */
export function endJob(self: Process, instance: Instance, job: Job, outcome: Outcome, redirect?: Redirect): void {
  const saga = numberMapGet(instance.sagas, job.id);
  if (!saga) return answer(self, instance, job, outcome, redirect);
  if (outcome === 'ok') return endSaga(self, instance, job, saga);
  undoNext(self, instance, job, { ...saga, failure: outcome });
}

/** Fails a saga once its `open` calls have ended, because an undo must not overtake its step. */
export function failAfterCalls(self: Process, instance: Instance, job: Job, failure: Outcome, open: number): void {
  if (open === 0) return endJob(self, instance, job, failure);
  instance.sagas = numberMapSet(instance.sagas, job.id, { ...numberMapGet(instance.sagas, job.id)!, failure });
  instance.calling = numberMapSet(instance.calling, job.id, { job, next: 0, open });
}

/** A call of a saga that has failed ends: an undo, or a step that was still open. */
export function endCallOfFailed(self: Process, instance: Instance, id: number, outcome: Outcome): void {
  const calling = numberMapGet(instance.calling, id)!;
  const before = numberMapGet(instance.sagas, id)!;
  const { undoing } = before;
  const saga = undoing && outcome !== 'ok' ? { ...before, undoing: { ...undoing, hasFailed: true } } : before;
  if (calling.open === 1) return undoNext(self, instance, calling.job, countUndo(self, calling.job, saga));
  instance.sagas = numberMapSet(instance.sagas, id, saga);
  instance.calling = numberMapSet(instance.calling, id, { ...calling, open: calling.open - 1 });
}

function countUndo(self: Process, { scope }: Job, saga: Saga): Saga {
  const { undoing, undone, left } = saga;
  if (!undoing) return saga;
  if (!undoing.hasFailed) return { ...saga, undoing: null, undone: undone + 1 };
  self.note('service.undo-failed', { node: self.id, trace: scope.trace, part: self.config.calls[undoing.undo]!.part });
  return { ...saga, undoing: null, left: left + 1 };
}

/** An undo that fails does not stop those of the earlier steps. None is bound by the request's deadline. */
function undoNext(self: Process, instance: Instance, job: Job, saga: Saga): void {
  const undo = saga.made.at(-1)?.undo;
  if (undo === undefined) return endSaga(self, instance, job, saga);
  const { calls } = self.config;
  const step = calls.find((call) => call.undo === undo)!.part;
  self.note('service.undo', { node: self.id, trace: job.scope.trace, step, part: calls[undo]!.part });
  const scope = scopeFor(self, { ...job.scope, write: true, deadline: null, saga: job.id, undo }, calls[undo]!);
  const ends = fanOutOf(self, instance, undo, job.id).map((node) =>
    beginCall(self, instance, job.id, scope, undo, node),
  );
  const open = ends.filter((ended) => ended === null).length;
  const undoing = { undo, hasFailed: ends.some((ended) => ended && ended.outcome !== 'ok') };
  const after = { ...saga, made: saga.made.filter((each) => each.undo !== undo), undoing };
  if (open === 0) return undoNext(self, instance, job, countUndo(self, job, after));
  instance.sagas = numberMapSet(instance.sagas, job.id, after);
  instance.calling = numberMapSet(instance.calling, job.id, { job, next: 0, open });
}

function endSaga(self: Process, instance: Instance, job: Job, { failure, undone, left }: Saga): void {
  const { id, scope } = job;
  instance.sagas = numberMapRemove(instance.sagas, id);
  instance.calling = numberMapRemove(instance.calling, id);
  const form = failure === null ? 'done' : left > 0 ? 'left' : undone > 0 ? 'undone' : 'empty';
  self.note('service.saga', { node: self.id, trace: scope.trace, parent: scope.parent, job: id, undone, left, form });
  answer(self, instance, job, failure ?? 'ok');
}

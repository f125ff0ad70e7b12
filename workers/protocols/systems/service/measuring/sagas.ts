/** Counts the steps that were carried out for a saga which then failed or crashed, and whose undo was not. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Metric, WorldView } from '../../../../core/model/invariant.ts';
import { isNote, type Notes } from '../../../../core/model/note.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { numberMapGet } from '../../../../core/util/number-map.ts';
import { emptyTable, tableGet, tableRemove, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { configOf } from '../../../shared/folds/access.ts';
import { eachNote } from '../../../shared/folds/notes.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { service } from '../protocol.ts';
import { serviceSettings } from '../settings.ts';
import { spanOf } from '../trace.ts';
import { findCall, instanceAt, listServed } from './reading.ts';

/** An attempt of a step or of its undo, either named by the undo's index. `part` is the callee. */
type Attempt = { readonly saga: string; readonly undo: number; readonly isUndo: boolean; readonly part: string };
type Effects = { readonly node: NodeId; readonly job: number; readonly carriedOut: readonly Attempt[] };

/** Both are by span. A saga stays until it is known to have left nothing behind. */
export type Sagas = { readonly attempts: Table<Attempt>; readonly open: Table<Effects> };

function seeCall(sagas: Sagas, args: Notes['service.call'], worldView: WorldView): Sagas {
  const { node, span, part } = args;
  const call = findCall(worldView, args);
  const job = call?.scope.saga;
  if (!call || job === undefined) return sagas;
  const undo = call.scope.undo ?? configOf(service, worldView, node)!.calls[call.target]!.undo;
  if (undo === undefined) return sagas;
  const saga = spanOf(node, job);
  // The retry of an asynchronous call can outlive its saga.
  const isOver = call.attempt > 1 && !tableGet(sagas.open, saga);
  if (isOver) return sagas;
  return {
    attempts: tableSet(sagas.attempts, span, { saga, undo, isUndo: call.scope.undo !== undefined, part }),
    open: tableSet(sagas.open, saga, tableGet(sagas.open, saga) ?? { node, job, carriedOut: [] }),
  };
}

function seeCarriedOut(sagas: Sagas, span: string): Sagas {
  const attempt = tableGet(sagas.attempts, span);
  if (!attempt) return sagas;
  const effects = tableGet(sagas.open, attempt.saga);
  const after = effects && { ...effects, carriedOut: [...effects.carriedOut, attempt] };
  return {
    attempts: tableRemove(sagas.attempts, span),
    open: after ? tableSet(sagas.open, attempt.saga, after) : sagas.open,
  };
}

function see(before: Sagas, event: TapeEvent, worldView: WorldView): Sagas {
  let sagas = before;
  for (const span of listServed(event, worldView)) sagas = seeCarriedOut(sagas, span);
  for (const effect of event.effects) {
    if (isNote(effect, 'service.call')) sagas = seeCall(sagas, effect.args, worldView);
    // A Raft store sends no response of this protocol.
    else if (isNote(effect, 'service.return') && !effect.args.form) sagas = seeCarriedOut(sagas, effect.args.span);
    else if (isNote(effect, 'service.saga') && effect.args.form !== 'left') {
      sagas = { ...sagas, open: tableRemove(sagas.open, spanOf(effect.args.node, effect.args.job)) };
    }
  }
  return sagas;
}

/** The callee of each step that is left. */
export function listNotUndone({ open }: Sagas, worldView: WorldView): string[] {
  return tableValues(open).flatMap(({ node, job, carriedOut }) => {
    const instance = instanceAt(worldView, node);
    if (instance && numberMapGet(instance.sagas, job)) return [];
    const left = carriedOut.filter(({ undo }) => !carriedOut.some((each) => each.isUndo && each.undo === undo));
    return [...new Map(left.map(({ undo, part }) => [undo, part])).values()];
  });
}

const hasSaga = (scenario: Scenario): boolean =>
  [...configsOf(scenario, service.name, serviceSettings).values()].some(({ calls }) =>
    calls.some(({ undo }) => undo !== undefined),
  );

export const stepsUndone: Metric<number> = {
  name: 'stepsUndone',
  concerns: hasSaga,
  on: ['service.saga'],
  initial: 0,
  step: eachNote('service.saga', (count, { undone }) => count + undone),
  read: (count) => count,
};

export const stepsNotUndone: Metric<Sagas> = {
  name: 'stepsNotUndone',
  concerns: hasSaga,
  on: ['service.call', 'service.return', 'service.answer', 'service.saga'],
  initial: { attempts: emptyTable(), open: emptyTable() },
  step: see,
  read: (sagas, worldView) => listNotUndone(sagas, worldView).length,
};

/** Runs each part's share of an action alone, such as of the crash of a zone, to find which parts do harm. */
import type { PartAlone } from '../../core/contract/answer.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { inOrder, type AddressedIntervention } from '../../core/model/intervention.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { replayUntil } from '../../core/tape/replay.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import { grouped } from '../../core/util/list.ts';
import { countHarmedUnits, findEffect } from '../runs/effect/effect.ts';
import { nameUnit } from '../runs/effect/words.ts';
import { WorkRecorder } from '../runs/recorder.ts';
import { forkKernel, kernelOf, runTo } from '../runs/run.ts';
import { findParting, listPartsHit } from './parting.ts';
import { listNewConditions } from './differences.ts';

/**
 * @param until the end of the answer's comparison
 * @returns the worst part first; nothing unless the changed run only adds an action that hits several parts
 */
export function* runPartsAlone(unchanged: Setup, changed: Setup, until: Nanoseconds): Pausable<PartAlone[]> {
  const from = findParting(unchanged, changed);
  const shares = listPartsHit(unchanged, changed);
  if (!from || shares.length === 0) return [];

  // Only the work and the conditions are read, so the kernels need no other metric.
  const start = kernelOf(unchanged, unchanged.interventions, { isUnwatched: true, skipsSelfTests: true, metrics: [] });
  yield* runTo(start, from);
  function* runWith(added: readonly AddressedIntervention[]) {
    const kernel = forkKernel(start, { interventions: inOrder([...unchanged.interventions, ...added]) });
    const recorder = new WorkRecorder(kernel, { from: from!.time, to: Infinity });
    yield* replayUntil(kernel, until, () => false);
    return { work: recorder.read(until), conditions: kernel.folds.conditions(kernel.world, until) };
  }

  const usual = yield* runWith([]);
  const parts: PartAlone[] = [];
  for (const share of shares) {
    const { work, conditions } = yield* runWith(share.interventions);
    const byUnit = grouped(findEffect(usual.work, work).findings, ({ group }) => group.unit);
    const units = [...byUnit].flatMap(([unit, findings]) => {
      const count = countHarmedUnits(findings);
      return count > 0 ? { count, name: nameUnit(unit, count) } : [];
    });
    const harmed = units.reduce((sum, { count }) => sum + count, 0);
    parts.push({ target: share.part, harmed, units, conditions: listNewConditions(conditions, usual.conditions) });
  }
  return parts.sort((a, b) => b.harmed - a.harmed);
}

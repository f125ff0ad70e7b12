/** The figures of the run without a failure, from which remedies take their values. */
import type { WeakSpotPlan } from '../../../core/contract/weak-spots.ts';
import { isNote } from '../../../core/model/note.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { partName } from '../../../protocols/systems/service/load/locate.ts';
import { unloadedTime } from '../../../protocols/systems/service/measuring/unloaded.ts';
import type { Runnable } from '../../runs/run.ts';
import { runUntil, startKernel } from '../period.ts';

export type HealthyRun = ReturnType<typeof measureHealthyRun>;

export function measureHealthyRun(subject: Runnable, { terms: { baseline }, trials }: WeakSpotPlan) {
  const atStart = (trials[0] ?? subject.scenario).interventions.filter(({ at }) => at.time === 0);
  const kernel = startKernel(subject, atStart);
  const length = (baseline.fromMs + baseline.forMs) * MILLISECOND;
  const times = new Map<string, Nanoseconds[]>();
  // A balancer notes no time of its calls, so the callee's own times count too.
  const report = runUntil(kernel, length, ({ effects }) => {
    for (const effect of effects) {
      if (!isNote(effect, ['service.return', 'service.answer'])) continue;
      const part = effect.key === 'service.return' ? effect.args.part : partName(kernel.worldView, effect.args.node);
      (times.get(part) ?? times.set(part, []).get(part)!).push(effect.args.took * MILLISECOND);
    }
  });
  const { parts = [], flows = [] } = kernel.folds.system(kernel.world, 'whole', report) ?? {};
  const instancesOf = (part: string): number => parts.find(({ name }) => name === part)?.instances ?? 1;
  const p99Of = (part: string): Nanoseconds => {
    const sorted = times.get(part)?.toSorted((a, b) => a - b) ?? [];
    return sorted[Math.floor(0.99 * sorted.length)] ?? unloadedTime(subject.scenario, part);
  };
  const rateOf = (part: string): number => flows.reduce((sum, { to, rate }) => sum + (to === part ? rate : 0), 0);
  return { p99Of, instancesOf, rateOf };
}

/** A run's figures under the names that lessons and expectations use. */
import type { Kernel } from '../core/kernel/kernel.ts';
import { judgeExpectations, type JudgedExpectation } from '../core/model/expectation.ts';
import { summaryFields, type WorkSummary } from '../core/model/headline.ts';
import { partFigures } from '../core/model/presentation/system.ts';
import type { Nanoseconds } from '../core/model/time.ts';
import { lookUp } from '../core/util/names.ts';
import { protocolsOf } from '../core/kernel/protocols.ts';

export type Figures = { readonly [name: string]: number | string | null };

/** A headline in the format of `--json`. */
export function publishedSummary(summary: WorkSummary): WorkSummary {
  return Object.fromEntries(summaryFields.map((field) => [field, summary[field]])) as WorkSummary;
}

/** The metrics, the headline, the number of `outages`, and each `GROUP.FIGURE`. */
export function readFigures({ world, folds }: Kernel, time: Nanoseconds = world.time): Figures {
  const { headline, groups, outages } = folds.report(world, time)!;
  const { done, failed, overdue, pending } = headline;
  return {
    ...folds.metricValues(world, time),
    ...publishedSummary(headline),
    outages: outages.length,
    ...Object.fromEntries(
      groups.flatMap((group) => summaryFields.map((field) => [`${group.name}.${field}`, group[field]])),
    ),
    // Lessons of 0.3.0 may use these names.
    time,
    delivered: done,
    lost: failed,
    underWay: overdue + pending,
    key: headline.metrics[folds.subject.keyMetric ?? ''] ?? null,
  };
}

export const isRecorded = ({ scenario, registry }: Pick<Kernel['setup'], 'scenario' | 'registry'>): boolean =>
  protocolsOf(scenario, registry).some(({ presenter }) => presenter.recorded);

/** Recorded packets can all arrive while the requests in them, which could not be read, fail. */
export function hasUnreadRequests({ folds, setup }: Kernel): boolean {
  return folds.subject.unit === 'packets' && isRecorded(setup);
}

/** @param replaced figures that override those of the whole run */
export function judgeRun(kernel: Kernel, time: Nanoseconds, replaced: Figures = {}): JudgedExpectation[] {
  const { expect = [] } = kernel.setup.scenario;
  if (expect.length === 0) return [];
  if (kernel.halt || hasUnreadRequests(kernel)) return judgeExpectations(expect, () => null);
  const { world, folds } = kernel;
  const ofParts = partFigures(folds.system(world, 'whole', folds.report(world, time)!));
  const figures = { ...ofParts, ...readFigures(kernel, time), ...replaced };
  return judgeExpectations(expect, (name) => lookUp(figures, name));
}

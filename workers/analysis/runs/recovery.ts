/** The one rule for whether a run has recovered from a fault. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { RunOutage, WorkReport } from '../../core/model/headline.ts';
import type { Nanoseconds } from '../../core/model/time.ts';

export function outagesSince({ outages }: WorkReport, from: Nanoseconds): readonly RunOutage[] {
  return outages.filter(({ to }) => to === null || to > from);
}

/** How much of a period lies in outages. */
export function sumOutages(outages: readonly RunOutage[], from: Nanoseconds, to: Nanoseconds): Nanoseconds {
  const lengths = outages.map((outage) => Math.min(to, outage.to ?? to) - Math.max(from, outage.from));
  return lengths.reduce((sum, length) => sum + Math.max(0, length), 0);
}

export function isOfferedSince({ world, folds }: Kernel, since: Nanoseconds, now: Nanoseconds): boolean {
  const windows = folds.countsByWindow(world, now).slice(Math.ceil(since / folds.subject.window));
  return windows.some(({ offered }) => offered > 0);
}

/**
 * An outage also ends when the work does, which is no recovery: new work must follow it, or the nodes must agree again.
 * @param report of the kernel's present state
 * @returns the end of the last outage, or `from` if there is none after it; Infinity if the run has not recovered
 */
export function recoveredAt(kernel: Kernel, report: WorkReport, from: Nanoseconds): Nanoseconds {
  const { agreement, time } = report.headline;
  const end = Math.max(from, ...outagesSince(report, from).map(({ to }) => to ?? Infinity));
  const hasAgreed = (agreement?.value ?? null) !== null;
  return end === from || hasAgreed || isOfferedSince(kernel, end, time) ? end : Infinity;
}

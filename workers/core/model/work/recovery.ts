/** The one rule for whether a run has recovered from a fault. */
import type { RunOutage, WorkReport } from '../headline.ts';
import { SECOND, type Nanoseconds } from '../time.ts';

/** A repair can cause an outage of its own, such as an election, so a fault is over only after so long without one. */
export const CALM = 2 * SECOND;

/** The outages that last beyond `from`, but none from the first calm after the repair on: those have another cause. */
export function outagesSince({ outages }: WorkReport, from: Nanoseconds, repair = Infinity): readonly RunOutage[] {
  const firstUnrelated = outages.find((outage, at) => outage.from > CALM + Math.max(repair, outages[at - 1]?.to ?? 0));
  return outages.filter((outage) => (outage.to ?? Infinity) > from && outage.from < (firstUnrelated?.from ?? Infinity));
}

/**
 * An outage also ends when the work does, which is no recovery: new work must be done after it, or the nodes must
 * agree again and not fail all the work that comes then.
 * @returns `at`: the end of the last outage, or `from` if there is none; Infinity if the run shows no recovery.
 * `isLasting`: it shows the opposite, which nodes that agree and get no more work do not
 */
export function findRecovery(report: WorkReport, from: Nanoseconds, repair = Infinity) {
  const { agreement, lastOfferedAt, lastDoneAt } = report.headline;
  const outages = outagesSince(report, from, repair);
  const end = Math.max(from, ...outages.map(({ to }) => to ?? Infinity));
  const agreedAt = agreement?.value ? Math.max(from, agreement.since) : null;
  const agreesWithoutWork = agreedAt !== null && lastOfferedAt <= agreedAt;
  const hasServedSinceAgreement = agreedAt !== null && (lastDoneAt ?? 0) > agreedAt;
  const hasNewWork = Math.min(lastOfferedAt, lastDoneAt ?? 0) >= end && !outages.some(({ hasStopped }) => hasStopped);
  const hasRecovered = end === from || hasNewWork || agreesWithoutWork || hasServedSinceAgreement;
  return { at: hasRecovered ? end : Infinity, isLasting: end === Infinity && !agreesWithoutWork };
}

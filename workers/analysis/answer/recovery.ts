/** Tells whether the harm of a change is over at the end of the runs. */
import type { Finding } from '../../core/contract/effect.ts';
import { formatFigure, type AnswerSentence } from '../../core/model/presentation/answer.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { countBad, isUnserved } from '../runs/effect/effect.ts';
import { isOfferedSince, outagesSince, recoveredAt, sumOutages } from '../runs/recovery.ts';
import type { TwoRuns } from './two-runs.ts';

const formatSpan = (span: Nanoseconds): string => formatFigure('Ms', span / MILLISECOND);

/** Where the run without the change has bad work too, only a clear harm makes an outage the change's doing. */
export function tellRecovery(runs: TwoRuns, findings: readonly Finding[]): AnswerSentence[] {
  const { without, with: changed, from, until } = runs;
  const report = changed.report(until);
  const outages = outagesSince(report, from);
  const end = recoveredAt(changed.kernel, report, from);
  const usual = outagesSince(without.report(until), end < Infinity ? from : until);
  const isNew = usual.length === 0 && findings.every((finding) => countBad(finding.without) === 0);
  const last = outages.at(-1);
  if (!last || !(isNew || findings.some(isUnserved))) return [];
  if (end < Infinity) {
    // A new leader is no recovery for clients whose work has all failed.
    if (findings.some((finding) => isUnserved(finding) && finding.with.failed === finding.with.offered)) return [];
    return [{ key: 'answer.outage.ends', args: { time: formatSpan(sumOutages(outages, from, end)) } }];
  }
  // A cluster that agrees again, and is given no more work, may well have recovered.
  const { agreement } = report.headline;
  const isUntested = agreement?.value && !isOfferedSince(changed.kernel, Math.max(from, agreement.since), until);
  return last.to === null && !isUntested ? [{ key: 'answer.outage.lasts', args: { time: formatSpan(until) } }] : [];
}

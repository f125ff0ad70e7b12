/** Tells whether the harm of a change is over at the end of the runs. */
import type { Finding } from '../../core/contract/effect.ts';
import type { AnswerSentence } from '../../core/model/presentation/answer.ts';
import { sumOutages } from '../../core/model/work/outages.ts';
import { countBad, isUnserved } from '../runs/effect/effect.ts';
import { formatDelay } from '../runs/effect/words.ts';
import { CALM, findRecovery, outagesSince } from '../../core/model/work/recovery.ts';
import type { TwoRuns } from './two-runs.ts';

/** Whether work still waits, fails or stays away at the end. That denies a recovery, even without an outage. */
function leavesHarm({ without, with: changed, from, until }: TwoRuns, findings: readonly Finding[]): boolean {
  const report = changed.report(until);
  const { done, failed } = changed.workSince(until);
  return (
    (failed > 0 && done === 0) ||
    outagesSince(report, from).some(({ overdue }) => overdue > 0) ||
    report.headline.recent.failed > without.report(until).headline.recent.failed ||
    findings.some((each) => each.kind === 'missing' && each.with.offered === 0)
  );
}

/** Whether the change ends an outage that would have lasted, and leaves no failures. */
function endsOutage({ without, with: changed, from, until }: TwoRuns): boolean {
  const report = changed.report(until);
  const last = outagesSince(report, from).at(-1);
  const hasEnded = last !== undefined && last.from < from && last.to !== null;
  return hasEnded && report.headline.recent.failed === 0 && findRecovery(without.report(until), from).isLasting;
}

/** Says whether the change's outage lasts or when it ends; nothing if the outage is not clearly the change's doing. */
export function tellRecovery(runs: TwoRuns, findings: readonly Finding[]): AnswerSentence[] {
  const { without, with: changed, from, until } = runs;
  const report = changed.report(until);
  const { at, isLasting } = findRecovery(report, from);
  const usualReport = without.report(until);
  const hasOutageAnyway = outagesSince(usualReport, isLasting ? until : from).length > 0;
  const mayBeChance = report.headline.state !== 'stalled' && findings.some((each) => countBad(each.without) > 0);
  const isNew = !hasOutageAnyway && !mayBeChance;
  if (!isNew && !endsOutage(runs) && !findings.some(isUnserved)) return [];
  if (isLasting) return [{ key: 'answer.outage.lasts', args: { time: formatDelay(until) } }];
  const outages = outagesSince(report, from);
  // An outage that has only just ended may be one of many.
  if (at === from || at > until - CALM || leavesHarm(runs, findings)) return [];
  // The length of an outage that an earlier fault has begun is not this change's doing.
  const hadBegun = usualReport.outages.some((usual) => usual.from < from && (usual.to ?? until) >= outages[0]!.from);
  if (hadBegun) return [{ key: 'answer.outage.ends-at', args: { time: formatDelay(at) } }];
  const length = sumOutages(outages, 0, at);
  return [{ key: 'answer.outage.ends', args: { count: outages.length, time: formatDelay(length) } }];
}

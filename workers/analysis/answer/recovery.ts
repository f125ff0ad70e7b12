/** Tells whether the harm of a change is over at the end of the runs. */
import type { Finding } from '../../core/contract/effect.ts';
import { formatFigure, type AnswerSentence } from '../../core/model/presentation/answer.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { countBad, findEffect, isSameGroup, isUnserved } from '../runs/effect/effect.ts';
import { isOfferedSince, outagesSince, recoveredAt } from '../runs/recovery.ts';
import { readWork, type TwoRuns } from './two-runs.ts';

const formatSpan = (from: Nanoseconds, to: Nanoseconds): string => formatFigure('Ms', (to - from) / MILLISECOND);

/** The end of an outage that only the changed run has, or that only the changed run ends in one. */
function tellOutage({ without, with: changed, from, until }: TwoRuns): AnswerSentence | null {
  const report = changed.report(until);
  const outages = outagesSince(report, from);
  const end = recoveredAt(changed.kernel, report, from);
  const usual = outagesSince(without.report(until), end < Infinity ? from : until);
  if (outages.length === 0 || usual.length > 0) return null;
  if (end < Infinity) {
    return { key: 'answer.outage.ends', args: { time: formatSpan(Math.max(from, outages[0]!.from), end) } };
  }
  // A cluster that agrees again, and is given no more work, may well have recovered.
  const isUntested =
    report.headline.agreement?.value && !isOfferedSince(changed.kernel, changed.tail?.from ?? from, until);
  return outages.at(-1)!.to === null && !isUntested
    ? { key: 'answer.outage.lasts', args: { time: formatSpan(0, until) } }
    : null;
}

/** The finding about a group in the last stretch of the runs, if it had work there. */
function judgeTail(runs: TwoRuns, { group }: Finding): Finding | undefined {
  if (!runs.without.tail || !runs.with.tail) return undefined;
  const { findings } = findEffect(...readWork(runs, ({ tail }) => tail!.work));
  return findings.find((each) => isSameGroup(each.group, group) && each.with.judged > 0);
}

/** The live metrics allow a longer wait than the rule, so work may still be late after their outage has ended. */
export function tellRecovery(runs: TwoRuns, harm: Finding | undefined): AnswerSentence[] {
  const [outage, tail] = [tellOutage(runs), harm && judgeTail(runs, harm)];
  if (!tail) return outage ? [outage] : [];
  if (outage && (outage.key === 'answer.outage.lasts' || !isUnserved(tail))) return [outage];
  const time = formatSpan(runs.with.tail!.from, runs.until);
  return [{ key: 'answer.tail', args: { time, now: countBad(tail.with), all: tail.with.judged } }];
}

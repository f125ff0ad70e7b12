/** Tells whether the harm of a change is over at the end of the runs. */
import type { Finding } from '../../core/contract/effect.ts';
import type { RunOutage, WorkReport } from '../../core/model/headline.ts';
import type { AnswerSentence } from '../../core/model/presentation/answer.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { mergeOutages, sumOutagesOnClock } from '../../core/model/work/outages.ts';
import { isNotable, isUnserved } from '../runs/effect/effect.ts';
import { formatDelay } from '../runs/effect/words.ts';
import { CALM, findRecovery, outagesSince } from '../../core/model/work/recovery.ts';
import { countBad } from '../../core/model/work/counts.ts';
import type { RunWatch } from './run-watch.ts';
import type { TwoRuns } from './two-runs.ts';

type Reports = readonly [usual: WorkReport, changed: WorkReport];

function withoutGroups(report: WorkReport, names: readonly string[]): WorkReport {
  const periods = report.periods.filter(({ group }) => group !== null && !names.includes(group));
  const uncounted = { failed: 0, late: 0, overdue: 0, cause: null, groups: [], layer: '' };
  return { ...report, outages: mergeOutages(periods.map((period) => ({ ...period, ...uncounted }))) };
}

/** The other groups whose outage lasts in both runs. That would hide the recovery of the `told` one. */
function listOthersStuck({ without, until }: TwoRuns, told: Finding | undefined): string[] {
  const stuck = without.report(until).periods.flatMap(({ group, to }) => (to === null && group !== null ? group : []));
  return !told?.group.name || stuck.includes(told.group.name) ? [] : stuck;
}

/** Whether two runs have about the same outage, and both get over it. */
function areAlike(a: RunOutage, b: RunOutage): boolean {
  if (a.to === null || b.to === null) return false;
  const inBoth = Math.min(a.to, b.to) - Math.max(a.from, b.from);
  return !isNotable(inBoth, Math.max(a.to, b.to) - Math.min(a.from, b.from));
}

/** The reports without the groups that are `leftOut`, and without the outages that come and go in both runs. */
function readReports({ without, with: changed, until }: TwoRuns, leftOut: readonly string[]): Reports {
  const read = (run: RunWatch) => (leftOut.length > 0 ? withoutGroups(run.report(until), leftOut) : run.report(until));
  const withoutShared = (own: WorkReport, other: WorkReport): WorkReport => ({
    ...own,
    outages: own.outages.filter((outage) => !other.outages.some((each) => areAlike(outage, each))),
  });
  const [usual, report] = [read(without), read(changed)];
  return [withoutShared(usual, report), withoutShared(report, usual)];
}

/** Whether work still waits, fails or stays away at the end. That denies a recovery, even without an outage. */
function leavesHarm({ with: changed, from, until }: TwoRuns, [usual, report]: Reports, findings: readonly Finding[]) {
  const { done, failed } = changed.workSince(until);
  return (
    (failed > 0 && done === 0) ||
    outagesSince(report, from).some(({ overdue }) => overdue > 0) ||
    report.headline.recent.failed > usual.headline.recent.failed ||
    findings.some((each) => each.kind === 'missing' && each.with.offered === 0)
  );
}

/** Whether the change ends an outage that would have lasted, and leaves no failures. */
function endsOutage([usual, report]: Reports, from: Nanoseconds): boolean {
  const last = outagesSince(report, from).at(-1);
  const hasEnded = last !== undefined && last.from < from && last.to !== null;
  return hasEnded && report.headline.recent.failed === 0 && findRecovery(usual, from).isLasting;
}

/** Says whether the change's outage lasts or when it ends; nothing if the outage is not clearly the change's doing. */
export function tellRecovery(runs: TwoRuns, findings: readonly Finding[], told: Finding | undefined): AnswerSentence[] {
  const { from, until } = runs;
  const stuck = listOthersStuck(runs, told);
  const reports = readReports(runs, stuck);
  const [usualReport, report] = reports;
  const { at, isLasting } = findRecovery(report, from);
  const hasOutageAnyway = outagesSince(usualReport, isLasting ? until : from).length > 0;
  const mayBeChance = report.headline.state !== 'stalled' && findings.some((each) => countBad(each.without) > 0);
  const isNew = !hasOutageAnyway && !mayBeChance;
  if (!isNew && !endsOutage(reports, from) && !findings.some(isUnserved)) return [];
  if (isLasting) return [{ key: 'answer.outage.lasts', args: { time: formatDelay(until) } }];
  const outages = outagesSince(report, from);
  // An outage that has only just ended may be one of many.
  if (at === from || at > until - CALM || leavesHarm(runs, reports, findings)) return [];
  // The length of an outage that an earlier fault has begun is not this change's doing.
  const hadBegun = usualReport.outages.some((usual) => usual.from < from && (usual.to ?? until) >= outages[0]!.from);
  const group = stuck.length > 0 && { group: told!.group.name, form: 'group' };
  if (hadBegun) return [{ key: 'answer.outage.ends-at', args: { ...group, time: formatDelay(at) } }];
  const length = sumOutagesOnClock(outages, 0, until);
  return [{ key: 'answer.outage.ends', args: { ...group, count: outages.length, time: formatDelay(length) } }];
}

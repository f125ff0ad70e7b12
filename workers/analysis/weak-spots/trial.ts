/** Tries one failure on a copy of the settled run, and follows the run until it has recovered. */
import type { Finding, RunRecord } from '../../core/contract/effect.ts';
import type { Spot, FailureTrial, TrialTerms } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { addedConditions } from '../../core/model/condition.ts';
import { parseExpectation } from '../../core/model/expectation.ts';
import { shareFields, type RunOutage, type WorkReport } from '../../core/model/headline.ts';
import type { Violation } from '../../core/model/invariant.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { sumOutages } from '../../core/model/work/outages.ts';
import { writeEventsLine } from '../../io/scenarios/short/events-line.ts';
import { listParts } from '../../protocols/systems/service/load/parts.ts';
import { lookUp } from '../../core/util/names.ts';
import { readFigures, type Figures } from '../figures.ts';
import {
  badShareOf,
  countHarmedUnits,
  countUnits,
  findEffect,
  findGroup,
  isSameGroup,
  isUnserved,
} from '../runs/effect/effect.ts';
import { splitByPart } from '../runs/alone.ts';
import { WorkRecorder, type Period } from '../runs/recorder.ts';
import { countBad } from '../../core/model/work/counts.ts';
import type { Runnable } from '../runs/run.ts';
import { findGrowingQueue, listMissed, readMetric, runToRepair, runUntil, watchPeriod } from './period.ts';
import { awaitRecovery, PATIENCE } from './recovery.ts';
import { shortTrialOf } from './report/progress.ts';
import { costOf, failedShareOf, findMostHarmed, TOLERANCE } from './report/shares.ts';
import { countBadWrites } from './bad-writes.ts';
import { describeCause, listLongest, repeatsFailure } from './cause.ts';
import { measureShares } from './expected-shares.ts';
import { severityOf } from './report/ranking.ts';
import { measureUsual, startTrial, type Usual } from './settled.ts';
import type { TrialState } from './system/counters.ts';
import { findSaturated, listStretches, observe } from './system/observation.ts';

/** The run's figures with each share lowered to its value during the failure, which a long run would dilute. */
function figuresDuring(whole: Figures, findings: readonly Finding[]): Figures {
  const lowered = (prefix: string, cost: number) =>
    shareFields.flatMap((field) => {
      const value = lookUp(whole, prefix + field);
      return typeof value === 'number' ? [[prefix + field, Math.min(value, 1 - cost)] as const] : [];
    });
  return Object.fromEntries([
    ...lowered('', failedShareOf(findings)),
    ...findings.flatMap((finding) => lowered(`${finding.group.name}.`, costOf(finding))),
    // A clear harm fails this check, also where it is too thin for an outage.
    ['outages', whole['outages'] || Number(findings.some(isUnserved))],
  ]);
}

/**
 * A slower design must not gain by its longer deadline, so a harmed group gets the other design's if that is shorter.
 * Its run without the failure keeps its counts: work that is always that slow would hide any failure.
 */
function underShorterDeadlines(work: RunRecord, otherWork: RunRecord, findings: readonly Finding[]): RunRecord {
  const groups = work.groups.map((group) => {
    const isHarmed = findings.some((finding) => finding.size > 0 && isSameGroup(finding.group, group));
    const other = isHarmed && findGroup(otherWork, group);
    return other ? { ...group, overdueAfter: Math.min(group.overdueAfter, other.overdueAfter) } : group;
  });
  return { ...work, groups };
}

const isAboutMomentaryFigure = (expectation: string): boolean =>
  /^(state|instances|waiting|pending|overdue)$/.test(parseExpectation(expectation)!.figure);

const isAboutSpeed = (expectation: string): boolean =>
  /^(delay|throughput)/.test(parseExpectation(expectation)!.figure);

/** The last unhealthy state of the run and of each group. An outage can end before the repair, or begin after it. */
function statesSince({ periods }: WorkReport, from: Nanoseconds): Figures {
  const since = periods.filter(({ to }) => (to ?? Infinity) > from);
  return Object.fromEntries(since.map(({ group, state }) => [group === null ? 'state' : `${group}.state`, state]));
}

function judgeExpectations(
  kernel: Kernel,
  { baseline }: TrialTerms,
  until: Nanoseconds,
  findings: readonly Finding[],
  missedAtRepair: readonly string[],
) {
  const missed = listMissed(kernel, until, figuresDuring(readFigures(kernel, until), findings));
  const missedInOutage = listMissed(kernel, until, statesSince(runUntil(kernel, until), baseline.fromMs * MILLISECOND));
  const missedDuring = [...new Set([...missedAtRepair, ...missedInOutage])].filter(isAboutMomentaryFigure);
  const { expect = [] } = kernel.setup.scenario;
  const shares = measureShares(expect, findings);
  const isOnlySpeedMet = expect.length > 0 && expect.every(isAboutSpeed) && missed.length === 0;
  return {
    missed,
    ...(shares.length > 0 && { shares }),
    ...(isOnlySpeedMet && failedShareOf(findings) > 0.5 && { escapesExpectations: true }),
    ...(missed.some((text) => !baseline.missed.includes(text)) && { breaksExpectation: true }),
    ...(missedDuring.length > 0 && { missedDuring }),
  };
}

function findFirstSince(violations: readonly Violation[], from: Nanoseconds): string | null {
  return violations.find(({ time }) => time >= from)?.invariant ?? null;
}

function countHarmed(whole: RunRecord, finding: Finding | undefined): number {
  const group = finding && findGroup(whole, finding.group);
  if (!group) return 0;
  const counts = countUnits(group, finding.lateAfterMs * MILLISECOND);
  return Math.max(0, Math.round(countBad(counts) - badShareOf(finding.without) * counts.judged));
}

const haveEndedBefore = (outages: readonly RunOutage[], time: Nanoseconds): boolean =>
  outages.length > 0 && outages.every(({ to }) => to !== null && to < time);

/** Why a longer failure might do harm. */
function listDoubts({ reactsAfterMs, isPreliminary }: FailureTrial, saturated: string | undefined) {
  return {
    ...(isPreliminary && { isPreliminary }),
    ...(reactsAfterMs && { reactsAfterMs }),
    ...(saturated && { saturated }),
  };
}

/** Runs a trial until it has recovered. @param kernel paused just before the failure */
function measureHarm(kernel: Kernel, terms: TrialTerms, trial: FailureTrial, usual: Usual, period: Period) {
  const { unit, fromMs, forMs } = terms.baseline;
  const { duration } = trial;
  const whole = new WorkRecorder(kernel, { from: period.from, to: Infinity });
  const early = new WorkRecorder(kernel, { ...period, to: (fromMs + forMs) * MILLISECOND });
  const observations = [observe(kernel, period.from)];
  const { recorder, finish } = watchPeriod(kernel, period, terms.deadline);
  const growingQueue = findGrowingQueue(runToRepair(kernel, period));
  const isWellAtRepair = runUntil(kernel, period.to - 1).outages.at(-1)?.to !== null;
  observations.push(observe(kernel, period.to));
  const missedAtRepair = listMissed(kernel, period.to - 1);
  const { delayP99Ms } = finish();
  const { until, outages, recovery } = awaitRecovery(kernel, period, terms, trial);
  const work = recorder.read(until);
  const compareWith = (without: RunRecord) => (unit === 'time' ? [] : findEffect(without, work).findings);
  const ownFindings = compareWith(usual.work);
  const findings = compareWith(underShorterDeadlines(usual.work, terms.otherWork ?? usual.work, ownFindings));
  const harms = findings.filter(({ size }) => size > 0);
  const reachesClients = harms.some(({ group }) => group.kind !== 'background');
  const outageShare = sumOutages(outages, period.from, period.to) / (period.to - period.from);
  const isExercised = unit === 'time' || (trial.isReached && findings.every(({ kind }) => kind !== 'not-tested'));
  if ((recovery ?? Infinity) > Math.min(duration, PATIENCE)) observations.push(observe(kernel, until));
  const costly = findings.filter((finding) => costOf(finding) > 0);
  const writes = countBadWrites(kernel, usual, until / (period.to + terms.deadline));
  const loss = findFirstSince(kernel.world.losses, period.from);
  const failure = { ...trial.failure, ...writes, loss };
  const doubts = listDoubts(trial, findSaturated(observations, failure));
  const spot: Spot = {
    ...failure,
    cause: null,
    reason: null,
    seed: kernel.setup.seed,
    findings,
    tested: harms.length > 0 || (isExercised && Object.keys(doubts).length === 0),
    forMs: duration / MILLISECOND,
    ...doubts,
    harmed: countHarmed(whole.read(until), findMostHarmed(findings)),
    handledAgain: readMetric(kernel, 'messagesHandledAgain'),
    mendsItself: isWellAtRepair && haveEndedBefore(outages, period.to),
    growingQueue: harms.length + costly.length > 0 ? growingQueue : null,
    failedShare: unit === 'time' ? outageShare : failedShareOf(findings),
    earlyShare: harms.length > 0 ? failedShareOf(findEffect(terms.work, early.read(until)).findings) : 0,
    delayP99Ms,
    addedDelayMs: reachesClients ? Math.max(0, (delayP99Ms ?? 0) - (usual.delayP99Ms ?? Infinity)) : 0,
    recoversAfterMs: recovery === null ? null : recovery / MILLISECOND,
    untilMs: until / MILLISECOND,
    outageMs: Math.max(0, sumOutages(outages, period.from, until) - usual.outage) / MILLISECOND,
    groups: [...new Set(outages.flatMap(({ groups }) => groups))],
    ...judgeExpectations(kernel, terms, until, ownFindings, missedAtRepair),
    violation: findFirstSince(kernel.world.violations, period.from),
    events: writeEventsLine(trial.interventions, kernel.setup.registry, trial.updated),
  };
  return { spot, stretches: listStretches(observations), until };
}

/** Runs each part's share of a failure by itself. @returns nothing unless the failure hits several parts */
function tryAlone(
  subject: Runnable,
  terms: TrialTerms,
  whole: FailureTrial,
  spot: Spot,
): Pick<Spot, 'alone' | 'aloneForMs'> {
  // A long trial for each part would take longer than all other failures together.
  const showsEarly = (spot.earlyShare ?? 0) > Math.min(TOLERANCE, spot.failedShare / 2);
  const trial = (showsEarly && shortTrialOf(whole, terms)) || whole;
  const period = periodOf(terms, trial);
  const earlier = trial.interventions.filter(({ at }) => at.time < period.from);
  const shares = splitByPart(trial.interventions.slice(earlier.length), subject.scenario);
  if (shares.length === 0) return {};
  const [end, { work }] = [period.to + terms.deadline, measureUsual(subject, terms, trial)];
  const harms = shares.map(({ part, interventions }) => {
    const kernel = startTrial(subject, { ...trial, interventions: [...earlier, ...interventions] }, period.from);
    const recorder = new WorkRecorder(kernel, period);
    runUntil(kernel, end);
    return { target: part, harmed: countHarmedUnits(findEffect(work, recorder.read(end)).findings) };
  });
  return { alone: harms.sort((a, b) => b.harmed - a.harmed), aloneForMs: trial.duration / MILLISECOND };
}

const periodOf = ({ baseline }: TrialTerms, { duration }: FailureTrial): Period => ({
  from: baseline.fromMs * MILLISECOND,
  to: baseline.fromMs * MILLISECOND + duration,
});

/** Only measures a failure's harm, and counts the events of its run. @throws InputError where the run halts */
export function sampleFailure(subject: Runnable, terms: TrialTerms, trial: FailureTrial) {
  const period = periodOf(terms, trial);
  const kernel = startTrial(subject, trial, period.from);
  const { spot } = measureHarm(kernel, terms, trial, measureUsual(subject, terms, trial), period);
  return { spot, events: kernel.world.event };
}

/** Whether no packet would meet a trial's cut. */
function cutsIdleLink({ failure: { kind, target, alike } }: FailureTrial, { idleLinks }: Usual): boolean {
  return kind === 'link' && [target, ...alike].every((link) => idleLinks.includes(link));
}

/** `usual`: the run without the failure, if that is known. `skipsAlone`: no part's share is run by itself. */
type Shortcuts = { readonly usual?: Usual | undefined; readonly skipsAlone?: true };

/** @throws InputError where the run halts */
export function tryFailure(subject: Runnable, terms: TrialTerms, trial: FailureTrial, shortcuts: Shortcuts = {}): Spot {
  const usual = shortcuts.usual ?? measureUsual(subject, terms, trial);
  const short = cutsIdleLink(trial, usual) && shortTrialOf(trial, terms);
  if (short) return tryFailure(subject, terms, short);
  const period = periodOf(terms, trial);
  const kernel = startTrial(subject, trial, period.from);
  const { spot, stretches, until } = measureHarm(kernel, terms, trial, usual, period);
  if (severityOf(spot) === 0) return spot;
  const alone = shortcuts.skipsAlone || trial.isPreliminary ? {} : tryAlone(subject, terms, trial, spot);
  const { folds, world, worldView } = kernel;
  const conditions = folds.conditions(world, until);
  const added = addedConditions(conditions, usual.conditions).filter((each) => !repeatsFailure(each, spot));
  const system: TrialState | null = stretches && {
    ...stretches,
    failure: { ...spot, ...alone },
    worldView,
    parts: listParts(worldView),
    subject,
  };
  const cause = describeCause(listLongest(added, period.from, until), system);
  return {
    ...spot,
    cause,
    reason: cause?.text.en ?? null,
    conditions: listLongest(conditions, period.from, until).map(({ kind, part, text, settings, from, to }) => {
      return { kind, part, text: text.en, settings, from, to };
    }),
    ...alone,
  };
}

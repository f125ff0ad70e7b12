/** Tries one failure on a copy of the settled run, and follows the run until it has recovered. */
import type { Finding, RunRecord } from '../../core/contract/effect.ts';
import type { Spot, FailureTrial, TrialTerms } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { addedConditions } from '../../core/model/condition.ts';
import { parseExpectation } from '../../core/model/expectation.ts';
import { shareFields, type RunOutage, type WorkReport } from '../../core/model/headline.ts';
import type { Violation } from '../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { sumOutages } from '../../core/model/work/outages.ts';
import { writeEventsLine } from '../../io/scenarios/short/events-line.ts';
import { listParts } from '../../protocols/systems/service/load/parts.ts';
import { getOrInsert } from '../../core/util/map.ts';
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
import { CALM, findRecovery, outagesSince } from '../../core/model/work/recovery.ts';
import { countBad } from '../../core/model/work/counts.ts';
import { forkKernel, type Runnable } from '../runs/run.ts';
import { DURATION_STEP, listMissed, readMetric, runPeriod, runUntil, startKernel } from './period.ts';
import { costOf, failedShareOf, findMostHarmed } from './report/shares.ts';
import { countBadWrites } from './bad-writes.ts';
import { describeCause, listLongest, repeatsFailure } from './cause.ts';
import { measureShares } from './expected-shares.ts';
import { severityOf } from './report/ranking.ts';
import type { TrialState } from './system/counters.ts';
import { countPendingInstances, withSpareNodes } from './system/faults.ts';
import { findSaturated, listStretches, observe } from './system/observation.ts';

/** An outage is watched for this long after the repair, beyond the protocols' own timeouts, */
const PATIENCE = 30 * SECOND;
/** and up to this long while its backlog shrinks, or the trial has had few events. */
const PATIENCE_MAX = 120 * SECOND;
const FEW_EVENTS = 20_000;

/** What happens without a failure, in the time of one. */
export type Usual = Pick<TrialTerms, 'work' | 'writesRepeated' | 'writesUnpublished' | 'conditions'> & {
  readonly delayP99Ms: number | null;
  readonly outage: Nanoseconds;
};

type Settled = { readonly kernel: Kernel; readonly longer: Map<number, Usual> };

/** The settled runs of the latest trials. The check of a fix goes back and forth between two designs and two seeds. */
const settledRuns = new Map<string, Settled>();
const SETTLED_MAX = 4;

const keyOf = ({ scenario }: Runnable, from: Nanoseconds): string => JSON.stringify([scenario, from]);

/** Keeps a run for this thread's trials. @param kernel it has passed no entry of its queue from `from` on */
export function keepSettled(subject: Runnable, from: Nanoseconds, kernel: Kernel): Settled {
  const key = keyOf(subject, from);
  const settled = { kernel, longer: settledRuns.get(key)?.longer ?? new Map<number, Usual>() };
  settledRuns.delete(key);
  settledRuns.set(key, settled);
  for (const old of [...settledRuns.keys()].slice(0, -SETTLED_MAX)) settledRuns.delete(old);
  return settled;
}

/** The run up to just before a failure at `from`. */
export function settle(
  design: Runnable,
  { interventions, updated }: Pick<FailureTrial, 'interventions' | 'updated'>,
  from: Nanoseconds,
): Settled {
  const subject = updated ? withSpareNodes(design, updated) : design;
  const known = settledRuns.get(keyOf(subject, from));
  // With the failure ahead of it, the kernel leaves all later entries of its queue alone.
  const kernel = known ? fork(known, interventions) : startKernel(subject, interventions);
  runUntil(kernel, from - 1);
  return keepSettled(subject, from, kernel);
}

const fork = ({ kernel }: Settled, interventions: FailureTrial['interventions']): Kernel =>
  forkKernel(kernel, { interventions });

/** Measures the run without a failure over a trial's length. For the usual length, `terms` has it already. */
export function measureUsual(subject: Runnable, terms: TrialTerms, trial: FailureTrial): Usual {
  const { fromMs, forMs, delayP99Ms } = terms.baseline;
  if (trial.duration === forMs * MILLISECOND) return { ...terms, delayP99Ms, outage: 0 };
  const period = { from: fromMs * MILLISECOND, to: fromMs * MILLISECOND + trial.duration };
  const settled = settle(subject, trial, period.from);
  return getOrInsert(settled.longer, trial.duration, () => {
    const atStart = trial.interventions.filter(({ at }) => at.time === 0);
    const kernel = fork(settled, atStart);
    const { recorder, ...found } = runPeriod(kernel, period, terms.deadline);
    const end = period.to + terms.deadline;
    const outage = sumOutages(runUntil(kernel, end).outages, period.from, end);
    return { ...found, work: recorder.read(end), conditions: kernel.folds.conditions(kernel.world, end), outage };
  });
}

const roundUp = (time: Nanoseconds, step: Nanoseconds): Nanoseconds => Math.ceil(time / step) * step;

/**
 * Runs on until the system has stayed well, or patience ends. `recovery` is the time from the repair, or null.
 * @param kernel paused one deadline after the repair
 */
export function awaitRecovery(
  kernel: Kernel,
  { from, to: repair }: Period,
  { deadline, baseline }: TrialTerms,
  { isReached, duration, isBrief }: Pick<FailureTrial, 'isReached' | 'duration' | 'isBrief'>,
) {
  const eventsMax = kernel.world.event + FEW_EVENTS;
  // Kafka, for one, waits 45 s for a consumer's session to end.
  const patience = isBrief ? PATIENCE : Math.min(PATIENCE_MAX, PATIENCE + kernel.settling);
  let backlogMax = 0;
  let disturbedUntil = repair;
  for (let waited = roundUp(deadline, DURATION_STEP); ; waited = roundUp(waited + 1, SECOND)) {
    const until = repair + waited;
    const report = runUntil(kernel, until);
    // A control plane acts on after the repair: a later step of an update, or an added instance, may do the harm,
    // which takes a deadline to show.
    const pendingInstances = countPendingInstances(kernel.worldView);
    const isChanging = pendingInstances.some((count) => count > 0);
    if (isChanging && isReached) disturbedUntil = Math.min(until + deadline, repair + PATIENCE_MAX - CALM);
    const lastStep = pendingInstances.length > 0 ? until : repair;
    const outages = outagesSince(report, from, lastStep);
    const wellSince = findRecovery(report, repair, lastStep).at;
    // Slow reactions, such as restarts by a probe, leave lulls. So a slow recovery has to hold for as long as it took.
    const mustHoldFor = Math.min(wellSince - repair, duration - baseline.forMs * MILLISECOND);
    const hasHeld = until >= Math.min(wellSince + mustHoldFor, repair + PATIENCE_MAX);
    if (hasHeld && until >= Math.max(disturbedUntil, wellSince) + CALM) {
      return { until, outages, recovery: wellSince - repair };
    }
    const backlog = Math.max(...[report.headline, ...report.groups].map(({ pending, overdue }) => pending + overdue));
    backlogMax = Math.max(backlogMax, backlog);
    const mayStillRecover = backlog < 0.75 * backlogMax || kernel.world.event < eventsMax;
    const isWorthWaiting = wellSince <= until || (mayStillRecover && !isBrief);
    if (until >= repair + (isWorthWaiting ? PATIENCE_MAX : patience)) return { until, outages, recovery: null };
  }
}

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
function listDoubts({ reactsAfterMs }: FailureTrial, saturated: string | undefined) {
  return { ...(reactsAfterMs && { reactsAfterMs }), ...(saturated && { saturated }) };
}

/** Runs a trial until it has recovered. @param kernel paused just before the failure */
function measureHarm(kernel: Kernel, terms: TrialTerms, trial: FailureTrial, usual: Usual, period: Period) {
  const { unit, fromMs, forMs } = terms.baseline;
  const { duration } = trial;
  const whole = new WorkRecorder(kernel, { from: period.from, to: Infinity });
  const early = new WorkRecorder(kernel, { ...period, to: (fromMs + forMs) * MILLISECOND });
  const observations = [observe(kernel, period.from)];
  const missedAtRepair: string[] = [];
  let isWellAtRepair = false;
  const atRepair = () => {
    isWellAtRepair = runUntil(kernel, period.to - 1).outages.at(-1)?.to !== null;
    observations.push(observe(kernel, period.to));
    missedAtRepair.push(...listMissed(kernel, period.to - 1));
  };
  const { recorder, growingQueue, delayP99Ms } = runPeriod(kernel, period, terms.deadline, atRepair);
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
  trial: FailureTrial,
  usual: Usual,
  period: Period,
): Spot['alone'] {
  const earlier = trial.interventions.filter(({ at }) => at.time < period.from);
  const shares = splitByPart(trial.interventions.slice(earlier.length), subject.scenario);
  if (shares.length === 0) return undefined;
  const end = period.to + terms.deadline;
  const harms = shares.map(({ part, interventions }) => {
    const kernel = fork(settle(subject, trial, period.from), [...earlier, ...interventions]);
    const recorder = new WorkRecorder(kernel, period);
    runUntil(kernel, end);
    return { target: part, harmed: countHarmedUnits(findEffect(usual.work, recorder.read(end)).findings) };
  });
  return harms.sort((a, b) => b.harmed - a.harmed);
}

const periodOf = ({ baseline }: TrialTerms, { duration }: FailureTrial): Period => ({
  from: baseline.fromMs * MILLISECOND,
  to: baseline.fromMs * MILLISECOND + duration,
});

/** Only measures a failure's harm, and counts the events of its run. @throws InputError where the run halts */
export function sampleFailure(subject: Runnable, terms: TrialTerms, trial: FailureTrial) {
  const period = periodOf(terms, trial);
  const kernel = fork(settle(subject, trial, period.from), trial.interventions);
  const { spot } = measureHarm(kernel, terms, trial, measureUsual(subject, terms, trial), period);
  return { spot, events: kernel.world.event };
}

/** `usual`: the run without the failure, if that is known. `skipsAlone`: no part's share is run by itself. */
type Shortcuts = { readonly usual?: Usual | undefined; readonly skipsAlone?: true };

/** @throws InputError where the run halts */
export function tryFailure(subject: Runnable, terms: TrialTerms, trial: FailureTrial, shortcuts: Shortcuts = {}): Spot {
  const period = periodOf(terms, trial);
  const kernel = fork(settle(subject, trial, period.from), trial.interventions);
  const usual = shortcuts.usual ?? measureUsual(subject, terms, trial);
  const { spot, stretches, until } = measureHarm(kernel, terms, trial, usual, period);
  if (severityOf(spot) === 0) return spot;
  const alone = shortcuts.skipsAlone ? undefined : tryAlone(subject, terms, trial, usual, period);
  const { folds, world, worldView } = kernel;
  const conditions = folds.conditions(world, until);
  const added = addedConditions(conditions, usual.conditions).filter((each) => !repeatsFailure(each, spot));
  const system: TrialState | null = stretches && {
    ...stretches,
    failure: { ...spot, ...(alone && { alone }) },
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
    ...(alone && { alone }),
  };
}

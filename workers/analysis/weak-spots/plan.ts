/** Lets a run settle, lists its single failures, and measures the run without any. */
import type { Baseline, FailureTrial, WeakSpotMethod, WeakSpotPlan } from '../../core/contract/weak-spots.ts';
import { findEntry } from '../../core/kernel/create.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { USUAL_DURATION } from '../../core/model/fault.ts';
import { hasOngoingWork, type WorkReport } from '../../core/model/headline.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import { MILLISECOND, SECOND, writeDuration, type Nanoseconds } from '../../core/model/time.ts';
import type { PilotRun } from '../../core/model/trials.ts';
import { DEADLINE_MIN } from '../../core/model/work/judge.ts';
import { countJudged } from '../../core/model/work/measure.ts';
import { outageStates } from '../../core/model/work/state.ts';
import { getOrInsert } from '../../core/util/map.ts';
import { fileError } from '../../io/text/file-error.ts';
import type { Visit } from '../run-to-end.ts';
import { CapacityRun } from '../sweep/capacity-run.ts';
import { FEW_UNITS } from '../runs/effect/effect.ts';
import type { Period } from '../runs/recorder.ts';
import { outagesSince } from '../../core/model/work/recovery.ts';
import { forkKernel, type Runnable } from '../runs/run.ts';
import { withActions } from '../runs/with-actions.ts';
import { listFailures, type Listed } from './failures.ts';
import { TrialLengths } from './lengths.ts';
import { DURATION_MAX, listMissed, readParts, runUntil, startKernel, watchPeriod } from './period.ts';
import { keepSettled } from './settled.ts';
import { withOwners } from './system/owners.ts';

/** Queues fill for a quarter of the scenario's length, but at most this long. */
const WARM_UP_MAX = 10 * SECOND;
/** A run has settled once every group has been served for this long, */
const SERVED = 2 * SECOND;
/** and no route has changed for this long: OSPF reacts slowly until the network has been quiet for 10 s (RFC 8405). */
const ROUTES_STABLE = 11 * SECOND;
/** A run that has not settled by then is taken as it is. */
const SETTLING_MAX = 30 * SECOND;
/** The run without a failure goes on for this long after the time of the repair. */
const AFTERWARDS = 5 * SECOND;

/** The usual length of a failure: longer than the deadline, so that a hang shows, unless the scenario states that. */
function chooseDuration({ scenario }: Runnable, { headline }: WorkReport): Nanoseconds {
  const deadline = scenario.overdueAfter === undefined ? (headline.overdueAfter ?? 0) : 0;
  const outlasting = Math.ceil((1.25 * deadline) / SECOND) * SECOND;
  return Math.min(DURATION_MAX, Math.max(USUAL_DURATION, outlasting));
}

function isServing({ headline, groups }: WorkReport): boolean {
  const hasLeader = headline.agreement?.on === 'leader' && headline.agreement.value !== null;
  return (headline.done > 0 || hasLeader) && groups.every((group) => countJudged(group) > 0);
}

/** @returns the whole second at which the failures begin, the report just before it, and the run a second earlier */
function settle(kernel: Kernel, horizon: Nanoseconds) {
  let earliest = Math.min(WARM_UP_MAX, horizon / 4);
  let servedSince = Infinity;
  const watchRoutes: Visit = ({ time, effects }) => {
    if (effects.some(({ kind }) => kind === 'routes')) earliest = Math.max(earliest, time + ROUTES_STABLE);
  };
  for (let from = SECOND; ; from += SECOND) {
    const earlier = forkKernel(kernel);
    const report = runUntil(kernel, from - 1, watchRoutes);
    const hasBegun = report.headline.offered > 0 && from >= WARM_UP_MAX;
    // A cold cache may cause an outage that passes.
    if (outagesSince(report, from).length > 0) servedSince = Infinity;
    else if (isServing(report) || hasBegun) servedSince = Math.min(servedSince, from);
    if (from >= Math.min(SETTLING_MAX, Math.max(earliest, servedSince + SERVED))) return { from, report, earlier };
  }
}

/** Actions that lift each limit on the number of requests: a load that stopped would let an overload recover. */
function listEndlessLoads({ scenario, registry }: Runnable): Intervention[] {
  return scenario.processes.flatMap(({ protocol: process, nodes, config }): Intervention[] => {
    const { settings } = findEntry(registry, process);
    const name = Object.keys(config).find((each) => config[each] && settings[each]?.limitsLoad);
    if (name === undefined) return [];
    const action = { kind: 'configure', process, set: { [name]: 0 } } as const;
    return nodes === 'all' ? [action] : nodes.map((node) => ({ ...action, node }));
  });
}

/** Actions that fill caches and scale parts at time 0, for the load that a pilot run has measured at each. */
function listWarmStart(subject: Runnable, atStart: FailureTrial['interventions']): Intervention[] {
  const { scenario, registry } = subject;
  const listActions = (pilot: PilotRun | null): Intervention[] =>
    protocolsOf(scenario, registry).flatMap(({ trials }) => trials?.warmStart?.(scenario, pilot) ?? []);
  const guessed = listActions(null);
  if (guessed.length === 0) return guessed;
  const kernel = startKernel(subject, withActions(atStart, 0, guessed));
  const parts = readParts(kernel, WARM_UP_MAX);
  return listActions({ parts, length: WARM_UP_MAX, worldView: kernel.worldView });
}

/** The outage of the run without any failure; null if there is none, or its late work has cleared by itself. */
function describeOutage(kernel: Kernel, report: WorkReport, from: Nanoseconds): Baseline['outage'] {
  const states = report.periods.flatMap(({ to, state }) => (to === null || to > from ? state : []));
  const state = outageStates.find((each) => states.includes(each)) ?? 'falling-behind';
  if (state === 'falling-behind' && new CapacityRun(kernel).judge(report.headline.time).hasKeptUp) return null;
  const { limit, places = [] } = kernel.folds.system(kernel.world, 'whole', report) ?? {};
  const [worst] = places.toSorted((a, b) => b.failed - a.failed || b.waited - a.waited);
  return { state, bottleneck: (limit ?? worst)?.name ?? null };
}

/** @param kernel paused just before the period */
function measureBaseline(kernel: Kernel, period: Period, { headline }: WorkReport) {
  const { from, to: repair } = period;
  const deadline = headline.overdueAfter ?? DEADLINE_MIN;
  const { recorder, offeredBefore, finish } = watchPeriod(kernel, period, deadline);
  runUntil(kernel, repair - 1);
  const offered = Math.max(0, kernel.folds.outcomes(kernel.world).offered - offeredBefore);
  const { delayP99Ms, writesRepeated, writesUnpublished } = finish();
  const end = repair + Math.max(deadline, AFTERWARDS);
  const report = runUntil(kernel, end);
  const outage = describeOutage(kernel, report, from);
  const hasOngoingLoad = offered > 0 && report.headline.lastOfferedAt > repair + AFTERWARDS / 2;
  const isJudgedByOutageTime = headline.agreement?.on === 'leader' && (!hasOngoingLoad || offered < FEW_UNITS);
  if (!outage && !isJudgedByOutageTime && !hasOngoingLoad) {
    throw fileError('weak-spots.no-work', { from: writeDuration(from), to: writeDuration(end) });
  }
  const unit = isJudgedByOutageTime ? 'time' : kernel.folds.subject.unit;
  const work = recorder.read(end);
  const missed = listMissed(kernel, end);
  const conditions = kernel.folds.conditions(kernel.world, end);
  return {
    unit,
    deadline,
    writesRepeated,
    writesUnpublished,
    conditions,
    work,
    offered,
    delayP99Ms,
    outage,
    missed,
  } as const;
}

type ListFailures = (settled: Kernel, duration: Nanoseconds) => readonly Listed[];

function listTrials(settled: Kernel, list: ListFailures, chosen: ReturnType<TrialLengths['choose']>, usual: Period) {
  const listed = new Map<Nanoseconds, readonly Listed[]>();
  const scheduleOf = (at: number, duration: Nanoseconds) => {
    const { fail, between = [], repair, startup } = getOrInsert(listed, duration, () => list(settled, duration))[at]!;
    const interventions = [[0, fail] as const, ...between, [duration, repair] as const].reduce(
      (before, [after, actions]) => withActions(before, usual.from + after, actions),
      settled.setup.interventions,
    );
    return { interventions, startup };
  };
  return chosen.map(({ failure, duration, reaction, hasTraffic }, at): FailureTrial => {
    const { interventions, startup } = scheduleOf(at, duration);
    const reactsAfter = Math.max(reaction, startup ?? 0);
    // No repair ends a rolling update, so a shorter trial would take as long.
    const hasShort = duration > usual.to - usual.from && startup === undefined;
    return {
      failure,
      duration,
      isReached: hasTraffic && (startup ?? 0) < duration,
      ...(reactsAfter >= duration && { reactsAfterMs: reactsAfter / MILLISECOND }),
      interventions,
      ...(hasShort && { shortInterventions: scheduleOf(at, usual.to - usual.from).interventions }),
      ...(startup !== undefined && { updated: failure.target }),
    };
  });
}

/** @throws InputError for a run without ongoing work, and where it halts */
export function planTrials(subject: Runnable, method: WeakSpotMethod, list: ListFailures) {
  const { interventions, horizon } = subject.scenario;
  const kept = interventions.filter(({ at }) => at.time === 0);
  const endless = withActions(kept, 0, listEndlessLoads(subject));
  const atStart = withActions(endless, 0, listWarmStart(subject, endless));
  const kernel = startKernel(subject, atStart);
  // No failure changes a request whose outcome is recorded.
  const hasRecordedOutcomes = protocolsOf(subject.scenario, subject.registry).some(
    ({ headline }) => headline?.timetable?.(subject.scenario).length,
  );
  if (hasRecordedOutcomes || !hasOngoingWork(kernel.folds.subject)) throw fileError('weak-spots.finite');
  const { from, report, earlier } = settle(kernel, horizon);
  if ((earlier.nextTime ?? Infinity) < from) keepSettled(subject, from, earlier);
  const { duration = chooseDuration(subject, report) } = method;
  const failures = list(kernel, duration).map(({ failure }) => withOwners(subject.scenario, failure));
  const [settled, period] = [forkKernel(kernel), { from, to: from + duration }];
  const lengths = new TrialLengths(subject, kernel, from, failures);
  const { deadline, work, writesRepeated, writesUnpublished, conditions, ...found } = measureBaseline(
    kernel,
    period,
    report,
  );
  const eventsUsually = kernel.world.event - settled.world.event;
  const timeUsually = kernel.world.time - from;
  const baseline: Baseline = {
    ...found,
    fromMs: from / MILLISECOND,
    forMs: duration / MILLISECOND,
    isLoadExtended: endless.length > kept.length,
    isWarmed: atStart.length > endless.length,
    eventsLeftOut: interventions.length - kept.length,
  };
  const trials = listTrials(settled, list, found.outage ? [] : lengths.choose(method, duration, deadline), period);
  const meanExtraDuration = trials.reduce((sum, trial) => sum + (trial.duration - duration) / trials.length, 0);
  const eventsPerTrial = Math.round(eventsUsually * (1 + meanExtraDuration / timeUsually));
  return {
    terms: { baseline, work, deadline, writesRepeated, writesUnpublished, conditions },
    trials,
    eventsPerTrial,
    atStart,
  };
}

/** @throws InputError as `planTrials` does, and where nothing can fail */
export function planWeakSpots(subject: Runnable, method: WeakSpotMethod): WeakSpotPlan {
  const { faults } = method;
  const { terms, trials, eventsPerTrial } = planTrials(subject, method, (kernel, duration) =>
    listFailures(kernel, faults, duration),
  );
  if (!terms.baseline.outage && trials.length === 0) {
    throw fileError('weak-spots.nothing-to-try', { faults: [...faults] });
  }
  return { terms, trials, eventsPerTrial };
}

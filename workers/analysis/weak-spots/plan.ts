/** Lets a run settle, lists its single failures, and measures the run without any. */
import type { Baseline, FailureTrial, WeakSpotMethod, WeakSpotPlan } from '../../core/contract/weak-spots.ts';
import { findEntry } from '../../core/kernel/create.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { hasOngoingWork, type WorkReport } from '../../core/model/headline.ts';
import { compareAddresses, type AddressedIntervention, type Intervention } from '../../core/model/intervention.ts';
import { MILLISECOND, SECOND, writeDuration, type Nanoseconds } from '../../core/model/time.ts';
import { DEADLINE_MIN } from '../../core/model/work/judge.ts';
import { outageStates } from '../../core/model/work/state.ts';
import { eventId } from '../../io/scenarios/short/events.ts';
import { fileError } from '../../io/text/file-error.ts';
import type { Visit } from '../run-to-end.ts';
import { CapacityRun } from '../sweep/capacity-run.ts';
import { listFailures } from './failures.ts';
import {
  isOfferedSince,
  listMissed,
  measurePeriod,
  outagesSince,
  runUntil,
  startKernel,
  type Period,
  type Subject,
} from './period.ts';
import { FEW_UNITS } from './report/ranking.ts';

/** Caches fill for a quarter of the scenario's length, but at most this long. */
const WARM_UP_MAX = 10 * SECOND;
/** A run has settled once every group has been served for this long, */
const SERVED = 2 * SECOND;
/** and no route has changed for this long: OSPF reacts slowly until the network has been quiet for 10 s (RFC 8405). */
const ROUTES_STABLE = 11 * SECOND;
/** A run that has not settled by then is taken as it is. */
const SETTLING_MAX = 30 * SECOND;
/** The run without a failure goes on for this long after the time of the repair. */
const AFTERWARDS = 5 * SECOND;
/** The settings that limit a load to a number of units, unless they are 0. */
const COUNTS = ['requests', 'messages', 'count'];

function isServing({ headline, groups }: WorkReport): boolean {
  const hasLeader = headline.agreement?.on === 'leader' && headline.agreement.value !== null;
  return (headline.done > 0 || hasLeader) && groups.every(({ done, failed, overdue }) => done + failed + overdue > 0);
}

/** @returns the whole second at which the failures begin, and the report just before it */
function settle(kernel: Kernel, horizon: Nanoseconds): { readonly from: Nanoseconds; readonly report: WorkReport } {
  let [earliest, servedSince] = [Math.min(WARM_UP_MAX, horizon / 4), Infinity];
  const watchRoutes: Visit = ({ time, effects }) => {
    if (effects.some(({ kind }) => kind === 'routes')) earliest = Math.max(earliest, time + ROUTES_STABLE);
  };
  for (let from = SECOND; ; from += SECOND) {
    const report = runUntil(kernel, from - 1, watchRoutes);
    const hasBegun = report.headline.offered > 0 && from >= WARM_UP_MAX;
    // A cold cache may cause an outage that passes.
    if (outagesSince(report, from).length > 0) servedSince = Infinity;
    else if (isServing(report) || hasBegun) servedSince = Math.min(servedSince, from);
    if (from >= Math.min(SETTLING_MAX, Math.max(earliest, servedSince + SERVED))) return { from, report };
  }
}

/** A load that stopped after its number of requests would let an overloaded system recover. */
function listEndlessLoads({ scenario, registry }: Subject): Intervention[] {
  return scenario.processes.flatMap(({ protocol: process, nodes, config }): Intervention[] => {
    const { settings } = findEntry(registry, process);
    const name = COUNTS.find((each) => config[each] && settings[each]?.default === 0 && !settings[each].fixed);
    if (name === undefined) return [];
    const action = { kind: 'configure', process, set: { [name]: 0 } } as const;
    return nodes === 'all' ? [action] : nodes.map((node) => ({ ...action, node }));
  });
}

/** Adds interventions at one time, after the existing ones of that time. */
function withActions(before: FailureTrial['interventions'], time: Nanoseconds, actions: readonly Intervention[]) {
  const first = Math.max(0, ...before.map(({ at }) => (at.time === time ? at.order + 1 : 0)));
  const added = actions.map((action, at) => ({ at: { time, done: 0, order: first + at }, do: action }));
  const all = [...before, ...added].sort((a, b) => compareAddresses(a.at, b.at));
  return all.map((each, index): AddressedIntervention => ({ ...each, id: eventId(index) }));
}

/** A queue that grows is an overload long before its requests are overdue. */
function describeOutage(kernel: Kernel, report: WorkReport, from: Nanoseconds): Baseline['outage'] {
  const { world, folds } = kernel;
  if (outagesSince(report, from).length === 0 && new CapacityRun(kernel).judge(report.headline.time).hasKeptUp) {
    return null;
  }
  const states = report.periods.flatMap(({ to, state }) => (to === null || to > from ? state : []));
  return {
    state: outageStates.find((state) => states.includes(state)) ?? 'falling-behind',
    bottleneck: folds.system(world, 'whole', report)?.bottleneck?.name ?? null,
  };
}

/** @param kernel paused just before the period */
function measureBaseline(kernel: Kernel, period: Period, { headline }: WorkReport) {
  const { from, repair } = period;
  const deadline = headline.overdueAfter ?? DEADLINE_MIN;
  const work = measurePeriod(kernel, period, deadline);
  const end = repair + Math.max(deadline, AFTERWARDS);
  const outage = describeOutage(kernel, runUntil(kernel, end), from);
  const goesOn = work.offered > 0 && isOfferedSince(kernel, repair + AFTERWARDS / 2, end);
  const isByTime = headline.agreement?.on === 'leader' && (!goesOn || work.offered < FEW_UNITS);
  if (!outage && !isByTime && !goesOn) {
    throw fileError('weak-spots.no-work', { from: writeDuration(from), to: writeDuration(end) });
  }
  const unit = isByTime ? 'time' : kernel.folds.subject.unit;
  return { unit, deadline, work, outage, missed: listMissed(kernel, end) } as const;
}

/** @throws InputError for a run without ongoing work, and where it halts */
export function planWeakSpots(subject: Subject, { faults, duration }: WeakSpotMethod): WeakSpotPlan {
  const { interventions, horizon } = subject.scenario;
  const kept = interventions.filter(({ at }) => at.time === 0);
  const atStart = withActions(kept, 0, listEndlessLoads(subject));
  const kernel = startKernel(subject, atStart, duration);
  if (!hasOngoingWork(kernel.folds.subject)) throw fileError('weak-spots.finite');
  const { from, report } = settle(kernel, horizon);
  const failures = listFailures(kernel, faults, duration);
  const { deadline, work, ...found } = measureBaseline(kernel, { from, repair: from + duration }, report);
  if (!found.outage && failures.length === 0) throw fileError('weak-spots.nothing-to-try', { faults: [...faults] });
  const baseline: Baseline = {
    ...found,
    fromMs: from / MILLISECOND,
    forMs: duration / MILLISECOND,
    offered: work.offered,
    delayP99Ms: work.delayP99Ms,
    isLoadExtended: atStart.length > kept.length,
    eventsLeftOut: interventions.length - kept.length,
  };
  const trials = (found.outage ? [] : failures).map(({ failure, fail, repair }) => ({
    failure,
    interventions: withActions(withActions(atStart, from, fail), from + duration, repair),
  }));
  return { terms: { baseline, work, deadline }, trials };
}

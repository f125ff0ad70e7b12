/** One trial for availability: the failure lasts until its harm grows in a straight line, and is then repaired. */
import type {
  AvailabilityPlan,
  AvailabilityTrial,
  FailureClass,
  Tally,
  TrialSample,
} from '../../core/contract/availability.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { endOfLoad } from '../../core/model/trace.ts';
import { isGrowing } from '../../core/model/work/queue.ts';
import { fileError } from '../../io/text/file-error.ts';
import { forkKernel, type Runnable } from '../runs/run.ts';
import { withActions } from '../runs/with-actions.ts';
import { runUntil } from '../weak-spots/period.ts';
import { awaitRecovery } from '../weak-spots/recovery.ts';
import { settle } from '../weak-spots/settled.ts';
import { countPendingInstances } from '../weak-spots/system/faults.ts';
import { pickTargets } from './report/combinations.ts';
import { addTallies, noTally, tallyBetween } from './report/tally.ts';
import { runUntilSteady } from './steady.ts';
import { Watch } from './watch.ts';

/** Spread evenly over timers of 1, 2, 5 and 10 s, which would otherwise always meet a failure at the same phase. */
const OFFSETS = [1250, 3750, 6250, 8750].map((milliseconds) => milliseconds * MILLISECOND);
const HEALTHY = { units: 5000, events: 150_000, seconds: 3600 };
/** The healthy run grows by this step. A load that has paused for so long has ended. */
const STEP_S = 30;
const DEPLOY_MAX_S = 3600;

/** Repairs a copy of the run, and follows it until it has recovered. @returns each group's work in that time */
function recover(failing: Kernel, time: Nanoseconds, repair: readonly Intervention[], plan: AvailabilityPlan) {
  const { terms } = plan;
  const interventions = withActions(failing.setup.interventions, time + 1, repair);
  const watch = new Watch(forkKernel(failing, { interventions }), time);
  const isOver = (): boolean => {
    const period = { from: time, to: watch.time };
    runUntil(watch.kernel, period.to + terms.deadline);
    const { until, recovery } = awaitRecovery(watch.kernel, period, terms, { isReached: true, duration: 0 });
    watch.readAt(until);
    return recovery !== null;
  };
  const isQuick = isOver();
  const waiting = watch.countWaiting();
  const hasRecovered = isQuick || isOver();
  const drained = waiting - watch.countWaiting();
  // A backlog that still shrinks is bad at the same rate until it is gone.
  const remaining = !hasRecovered && isGrowing(drained, waiting) ? (waiting - drained) / drained : 0;
  const tallyOf = (key: string): Tally => {
    const totals = watch.find(key)?.totals ?? [noTally, noTally];
    return addTallies(totals.at(-1)!, tallyBetween(totals, totals.length - 2, totals.length - 1), remaining);
  };
  return { tallyOf, hasRecovered: hasRecovered || remaining > 0 };
}

function runHealthy(watch: Watch): void {
  const isEnough = (): boolean =>
    watch.groups[0]!.totals.at(-1)!.judged >= HEALTHY.units || watch.seconds * watch.eventsPerS >= HEALTHY.events;
  do watch.runTo(watch.seconds + STEP_S);
  while (!isEnough() && watch.seconds < HEALTHY.seconds);
}

function runDeploy(watch: Watch, { targets }: FailureClass): void {
  watch.runTo(Math.ceil(targets[0]!.stages.at(-1)![0] / SECOND) + 2);
  const isUnderWay = () => countPendingInstances(watch.kernel.worldView).some((count) => count > 0);
  while (isUnderWay() && watch.seconds < DEPLOY_MAX_S) watch.runTo(watch.seconds + 1);
}

function start(subject: Runnable, plan: AvailabilityPlan, trial: AvailabilityTrial): Watch {
  const from = plan.terms.baseline.fromMs * MILLISECOND;
  const time = from + OFFSETS[trial.repeat % OFFSETS.length]!;
  const stages = pickTargets(plan.classes, trial.classes)!.flatMap((target) => target.stages);
  const interventions = stages.reduce((all, [after, actions]) => withActions(all, time + after, actions), plan.atStart);
  const updated = plan.classes[trial.classes[0] ?? -1]?.updated;
  const settled = settle(subject, { interventions: plan.atStart, ...(updated && { updated }) }, from).kernel;
  const kernel = forkKernel(settled, { interventions, seed: trial.seed });
  runUntil(kernel, time - 1);
  return new Watch(kernel, time - 1);
}

/** @throws InputError where the run halts, or its load ends */
export function sampleTrial(subject: Runnable, plan: AvailabilityPlan, trial: AvailabilityTrial): TrialSample {
  const classes = trial.classes.map((index) => plan.classes[index]!);
  const watch = start(subject, plan, trial);
  const steady = trial.forS === null ? null : runUntilSteady(watch, classes, trial.forS);
  if (classes.length === 0) runHealthy(watch);
  else if (trial.forS === null) runDeploy(watch, classes[0]!);
  const { lastOfferedAt } = runUntil(watch.kernel, watch.time).headline;
  if (lastOfferedAt <= endOfLoad(subject.scenario.processes) && lastOfferedAt < watch.time - STEP_S * SECOND) {
    throw fileError('availability.no-requests');
  }
  const repair = pickTargets(plan.classes, trial.classes)!.flatMap((target) => target.repair);
  const last = classes.length > 0 ? recover(watch.kernel, watch.time, repair, plan) : null;
  const earlier = steady?.hasGrown ? recover(steady.start.kernel, steady.start.time, repair, plan) : null;
  return {
    groups: watch.groups.map(({ key, group, totals }) => ({
      group,
      totals,
      recovery: last?.tallyOf(key) ?? noTally,
      ...(earlier && { earlierRecovery: earlier.tallyOf(key) }),
    })),
    steadyFromS: steady?.start.seconds ?? null,
    unreachedS: steady?.unreached?.afterS ?? null,
    unknownS: steady?.unreached?.unknownS ?? 0,
    hasRecovered: last?.hasRecovered ?? true,
  };
}

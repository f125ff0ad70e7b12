/** Follows a trial from the repair until the system has recovered. */
import type { FailureTrial, TrialTerms } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { CALM, findRecovery, outagesSince } from '../../core/model/work/recovery.ts';
import type { Period } from '../runs/recorder.ts';
import { DURATION_STEP, runUntil } from './period.ts';
import { countPendingInstances } from './system/faults.ts';

/** An outage is watched for this long after the repair, beyond the protocols' own timeouts, */
export const PATIENCE = 30 * SECOND;
/** and up to this long while its backlog shrinks, or the trial has had few events. */
const PATIENCE_MAX = 120 * SECOND;
const FEW_EVENTS = 20_000;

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

/** Tries one failure on a copy of the settled run, and follows the run until it has recovered. */
import type { Spot, FailureTrial, TrialTerms, WorkDuring } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { copyWorld, type World } from '../../core/kernel/world.ts';
import type { RunOutage } from '../../core/model/headline.ts';
import type { Violation } from '../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { writeEventsLine } from '../../io/scenarios/short/events-line.ts';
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

/** A repair can cause an outage of its own, such as an election, so a run has to stay healthy this long after it. */
const CALM = 2 * SECOND;
/** An outage is watched for this long after the repair, beyond the protocols' own timeouts, */
const PATIENCE = 30 * SECOND;
/** and up to this long while its backlog shrinks, or the trial has had few events. */
const PATIENCE_MAX = 120 * SECOND;
const FEW_EVENTS = 20_000;

/** The settled run of the latest trial. A thread gets the trials of one run after each other. */
let settled: { readonly key: string; readonly world: World } | null = null;

function forkSettled(subject: Subject, { interventions }: FailureTrial, { from, repair }: Period): Kernel {
  const key = JSON.stringify([subject.scenario, from, repair]);
  if (settled?.key !== key) {
    // With the failure ahead of it, the kernel leaves all later entries of its queue alone.
    const kernel = startKernel(subject, interventions, repair - from);
    runUntil(kernel, from - 1);
    settled = { key, world: kernel.world };
  }
  return startKernel(subject, interventions, repair - from, copyWorld(settled.world));
}

/** @param kernel paused one deadline after the repair */
function awaitRecovery(kernel: Kernel, { from, repair }: Period, { deadline, baseline }: TrialTerms) {
  const eventsMax = kernel.world.event + FEW_EVENTS;
  // Kafka, for one, waits 45 s for a consumer's session to end.
  const patience = Math.min(PATIENCE_MAX, PATIENCE + kernel.settling);
  let backlogMax = 0;
  for (let until = repair + Math.ceil(deadline / SECOND) * SECOND; ; until += SECOND) {
    const report = runUntil(kernel, until);
    const outages = outagesSince(report, from);
    const wellSince = Math.max(repair, ...outages.map(({ to }) => to ?? Infinity));
    // An outage also ends when the work does, which is no recovery.
    const isWell = wellSince === repair || baseline.unit === 'time' || isOfferedSince(kernel, wellSince, until);
    if (isWell && until >= Math.max(repair + CALM, wellSince)) return { until, outages, recovery: wellSince - repair };
    const backlog = Math.max(...[report.headline, ...report.groups].map(({ pending, overdue }) => pending + overdue));
    backlogMax = Math.max(backlogMax, backlog);
    const isWorthWaiting = backlog < 0.75 * backlogMax || kernel.world.event < eventsMax;
    if (until >= repair + (isWorthWaiting ? PATIENCE_MAX : patience)) return { until, outages, recovery: null };
  }
}

function computeFailedShare(work: WorkDuring, usual: WorkDuring): number {
  if (work.offered === 0) return 1;
  const expected = (usual.bad * work.offered) / usual.offered;
  const more = work.bad - expected;
  return more > 3 * Math.sqrt(expected) ? more / work.offered : 0;
}

function sumOutages(outages: readonly RunOutage[], from: Nanoseconds, to: Nanoseconds): Nanoseconds {
  const lengths = outages.map((outage) => Math.min(to, outage.to ?? to) - Math.max(from, outage.from));
  return lengths.reduce((sum, length) => sum + Math.max(0, length), 0);
}

/** The p99 of a few hundred requests varies by up to half its distance from the median, and is rounded by 1%. */
function computeAddedDelay({ delayP99Ms }: WorkDuring, { delayP50Ms, delayP99Ms: usual }: WorkDuring): number {
  if (delayP99Ms === null || usual === null) return 0;
  const added = delayP99Ms - usual;
  return added > Math.max((usual - delayP50Ms!) / 2, 0.02 * usual) ? added : 0;
}

function findFirstSince(violations: readonly Violation[], from: Nanoseconds): string | null {
  return violations.find(({ time }) => time >= from)?.invariant ?? null;
}

/** @throws InputError where the run halts */
export function tryFailure(subject: Subject, terms: TrialTerms, trial: FailureTrial): Spot {
  const { unit, fromMs, forMs } = terms.baseline;
  const period = { from: fromMs * MILLISECOND, repair: (fromMs + forMs) * MILLISECOND };
  const kernel = forkSettled(subject, trial, period);
  const work = measurePeriod(kernel, period, terms.deadline);
  const { until, outages, recovery } = awaitRecovery(kernel, period, terms);
  const outageShare = sumOutages(outages, period.from, period.repair) / (period.repair - period.from);
  return {
    ...trial.failure,
    seed: subject.scenario.seed,
    failedShare: unit === 'time' ? outageShare : computeFailedShare(work, terms.work),
    delayP99Ms: work.delayP99Ms,
    addedDelayMs: computeAddedDelay(work, terms.work),
    recoversAfterMs: recovery === null ? null : recovery / MILLISECOND,
    untilMs: until / MILLISECOND,
    outageMs: sumOutages(outages, period.from, until) / MILLISECOND,
    groups: [...new Set(outages.flatMap(({ groups }) => groups))],
    missed: listMissed(kernel, until),
    violation: findFirstSince(kernel.world.violations, period.from),
    loss: findFirstSince(kernel.world.losses, period.from),
    events: writeEventsLine(trial.interventions, subject.registry),
  };
}

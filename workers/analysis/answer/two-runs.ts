/** Computes two runs up to the same time, and measures both from the same moment on. */
import type { RunRecord } from '../../core/contract/effect.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { WorkReport } from '../../core/model/headline.ts';
import type { Address } from '../../core/model/intervention.ts';
import { retargetGroup } from '../../core/model/retarget.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isRepair } from '../../core/model/work/account.ts';
import { DEADLINE_MIN } from '../../core/model/work/judge.ts';
import { PAUSE_EVENTS, type Pausable } from '../../core/tape/tape.ts';
import { InputError } from '../../io/text/input-error.ts';
import { CALM, outagesSince } from '../../core/model/work/recovery.ts';
import { listStreams } from '../paths.ts';
import { findGroup } from '../runs/effect/effect.ts';
import { addUnits, noUnits } from '../runs/effect/units.ts';
import { deadlineAfter, runTo } from '../runs/run.ts';
import { RunWatch, type Wanted } from './run-watch.ts';

/** The time that a failover may take after the protocol's own timeouts. */
const FAILOVER_MAX = 5 * SECOND;
/** A recovery is awaited for this long after the change. */
const RECOVERY_MAX = 60 * SECOND;
/** A protocol misses a silent peer within its settling time, and gives it up within this many. */
export const DETECTION_SETTLINGS = 3;
/** Two runs go beyond their end only up to this many events. */
const EXTENDED_EVENTS_MAX = 300_000;

/** Whoever waits for a comparison. It hears how much is done, from 0 to 1, and may end the runs where they are. */
export type Waiting = { hear(fraction: number): void; isStopped(): boolean };

export type TwoRuns = {
  readonly waiting: Waiting | undefined;
  readonly without: RunWatch;
  readonly with: RunWatch;
  readonly from: Nanoseconds;
  readonly until: Nanoseconds;
  /** The runs were too long or were stopped, and `until` is before their end. */
  readonly isCutShort: boolean;
};

/** The work of both runs, with the names that its groups have after the change. */
export function readWork(runs: TwoRuns): [without: RunRecord, changed: RunRecord] {
  const designs = [runs.without.kernel.setup.scenario, runs.with.kernel.setup.scenario] as const;
  const without = runs.without.work.read(runs.until);
  const groups = without.groups.map((group) => ({ ...group, name: retargetGroup(group.name, designs) }));
  const renamed = { ...without, groups };
  const changed = runs.with.work.read(runs.until);
  return [withStillLost(renamed, changed), withStillLost(changed, renamed)];
}

/** Earlier losses that turn up only in the `other` run are that run's work, so they count as failed in this one. */
function withStillLost(run: RunRecord, other: RunRecord): RunRecord {
  const groups = run.groups.map((group) => {
    const lost = Math.max(0, (findGroup(other, group)?.turnedUp ?? 0) - (group.turnedUp ?? 0));
    return { ...group, units: addUnits(group.units, { ...noUnits, offered: lost, failed: lost }) };
  });
  return { ...run, groups };
}

const nextTimeOf = ({ kernel }: RunWatch): Nanoseconds => (kernel.halt ? null : kernel.nextTime) ?? Infinity;

const countEvents = (first: RunWatch, second: RunWatch): number => first.kernel.world.event + second.kernel.world.event;

/**
 * The run that is behind takes the next step, so that both can stop at any time.
 * @param eventsLast at this total of events, both stop at the end of their instant
 * @returns the time up to which both runs are computed
 */
function* advance(
  runs: Omit<TwoRuns, 'until' | 'isCutShort'>,
  end: Nanoseconds,
  eventsLast: number,
): Pausable<Nanoseconds> {
  const { without: first, with: second, from, waiting } = runs;
  let now = Infinity;
  let isStopped = false;
  for (let events = 1; ; events++) {
    const run = nextTimeOf(first) <= nextTimeOf(second) ? first : second;
    if (nextTimeOf(run) > end) return end;
    if ((isStopped || countEvents(first, second) >= eventsLast) && nextTimeOf(run) > now) return now;
    now = nextTimeOf(run);
    run.step(end);
    if (events % PAUSE_EVENTS > 0) continue;
    const eventsLeft = Math.max(0, eventsLast - countEvents(first, second));
    waiting?.hear(Math.max((now - from) / Math.max(1, end - from), events / (events + eventsLeft)));
    yield;
    isStopped = waiting?.isStopped() ?? false;
  }
}

/** An edit is compared from 0 s, and the faults that the user has added may lie near or beyond the scenario's end. */
function endOf({ scenario, interventions }: Setup, from: Nanoseconds): Nanoseconds {
  const added = interventions.filter(({ id }) => !scenario.interventions.some((own) => own.id === id));
  return deadlineAfter(Math.max(from, ...added.map(({ at }) => at.time)), scenario);
}

/** @throws InputError where a run has halted */
function conclude(runs: TwoRuns): TwoRuns {
  for (const run of [runs.without, runs.with]) {
    // A step without an event still evaluates the checks that are due at quiescence.
    run.step(runs.until);
    const { halt } = run.kernel;
    if (halt) throw new InputError(halt.key, halt.args);
  }
  return runs;
}

/**
 * @param kernels the run without the change and the run with it, neither of them beyond `from`
 * @param eventsMax how many events both may take together after `from`
 * @param limit ends them before the scenario does
 * @throws InputError where a run halts
 */
export function* runBoth(
  kernels: readonly [without: Kernel, changed: Kernel],
  from: Address,
  wanted: Wanted,
  eventsMax: number,
  { limit = Infinity, waiting }: { readonly limit?: Nanoseconds; readonly waiting?: Waiting | undefined } = {},
): Pausable<TwoRuns> {
  for (const kernel of kernels) yield* runTo(kernel, from);
  const without = new RunWatch(kernels[0], from.time, wanted);
  const changed = new RunWatch(kernels[1], from.time, wanted);
  const end = Math.min(limit, Math.max(...kernels.map(({ setup }) => endOf(setup, from.time))));
  const runs = { without, with: changed, from: from.time, waiting };
  const until = yield* advance(runs, end, countEvents(without, changed) + eventsMax);
  return conclude({ ...runs, until, isCutShort: until < end });
}

/** Runs on beyond the scenario's end, second by second. @throws InputError where a run halts */
function* extend(runs: TwoRuns, goesOn: (report: WorkReport, elapsed: Nanoseconds) => boolean): Pausable<TwoRuns> {
  const { without, with: changed, from } = runs;
  const mayGoOn = (): boolean => countEvents(without, changed) < EXTENDED_EVENTS_MAX && !runs.waiting?.isStopped();
  let { until } = runs;
  while (mayGoOn() && goesOn(changed.report(until), until - from)) {
    until = yield* advance(runs, until + SECOND, EXTENDED_EVENTS_MAX);
    yield;
  }
  return conclude({ ...runs, until });
}

/** Extends short runs that still have work, until work that hangs would be late. */
export function outlastDeadline(runs: TwoRuns): Pausable<TwoRuns> {
  return extend(
    runs,
    ({ headline }, elapsed) => headline.pending + headline.recent.offered > 0 && elapsed < 2 * DEADLINE_MIN,
  );
}

const sendsProbes = (kernel: Kernel): boolean => listStreams(kernel).length > 0;

/** Whether only a timer keeps a run from coming to rest: it has no work, or only the test packets of a routing run. */
export const isIdle = (kernel: Kernel): boolean => kernel.world.foreground === 0 || sendsProbes(kernel);

/** Extends the runs while a silent fault waits for a timer: a run is not at rest, and the one without the change is idle. */
export function outlastDetection(runs: TwoRuns): Pausable<TwoRuns> {
  const { kernel } = runs.with;
  const patience = isIdle(runs.without.kernel) ? DETECTION_SETTLINGS * kernel.settling : 0;
  return extend(runs, (_report, elapsed) => !(kernel.settled && runs.without.kernel.settled) && elapsed < patience);
}

/** How long a sender may stay silent after a repair: as long as the outage has lasted, since it doubles each wait. */
function longestBackOff({ with: changed, from, until }: TwoRuns): Nanoseconds {
  const isRepaired = changed.kernel.setup.interventions.some((each) => each.at.time === from && isRepair(each.do));
  const [outage] = outagesSince(changed.report(until), from);
  return isRepaired && outage ? Math.max(0, from - outage.from) : 0;
}

const isInOutage = (run: RunWatch, time: Nanoseconds): boolean => outagesSince(run.report(time), time).length > 0;

/**
 * Waits for the protocol's own timeouts.
 * @param hasDifference decides where both runs have an outage that goes on, which says nothing about the change
 * @returns the longer runs if either ends an outage, or else null
 */
export function* outlastFailover(runs: TwoRuns, hasDifference: (longer: TwoRuns) => boolean): Pausable<TwoRuns | null> {
  const { kernel } = runs.with;
  // The last second must be clear of the backlog that the outage has left.
  const isDown = (report: WorkReport): boolean =>
    outagesSince(report, Math.max(runs.from, report.headline.time - CALM)).length > 0;
  const wasDownAnyway = isInOutage(runs.without, runs.until);
  const usual = Math.min(RECOVERY_MAX, longestBackOff(runs) + 2 * (kernel.settling + FAILOVER_MAX));
  // Only a heartbeat finds a frozen node, and its timeout may be minutes.
  const freezes = kernel.setup.interventions.some((each) => each.at.time === runs.from && each.do.kind === 'pause');
  const patience = Math.max(usual, freezes ? kernel.settling : 0);
  const longer = yield* extend(runs, (report, elapsed) => isDown(report) && elapsed < patience);
  const hasEnded =
    !isInOutage(longer.with, longer.until) || (wasDownAnyway && !isInOutage(longer.without, longer.until));
  return longer.until > runs.until && (hasEnded || (wasDownAnyway && hasDifference(longer))) ? longer : null;
}

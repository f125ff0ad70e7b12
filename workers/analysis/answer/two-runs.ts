/** Computes two runs up to the same time, and measures both from the same moment on. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { WorkReport } from '../../core/model/headline.ts';
import type { Address } from '../../core/model/intervention.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { DEADLINE_MIN } from '../../core/model/work/judge.ts';
import type { Steps } from '../../core/tape/tape.ts';
import { InputError } from '../../io/text/input-error.ts';
import { recoveredAt } from '../runs/recovery.ts';
import { deadlineAfter, runTo } from '../runs/run.ts';
import { RunWatch, type Wanted } from './run-watch.ts';

const PAUSE_EVENTS = 32;
/** Two runs go beyond their end only up to this long after the change, and up to this many events. */
const EXTENDED_MAX = 60 * SECOND;
const EXTENDED_EVENTS_MAX = 300_000;

export type TwoRuns = {
  readonly without: RunWatch;
  readonly with: RunWatch;
  readonly from: Nanoseconds;
  readonly until: Nanoseconds;
  /** The runs were too long, and `until` is before their end. */
  readonly isCutShort: boolean;
};

const nextTimeOf = ({ kernel }: RunWatch): Nanoseconds => (kernel.halt ? null : kernel.nextTime) ?? Infinity;

/**
 * The run that is behind takes the next step, so that both can stop at any time.
 * @returns the time up to which both runs are computed
 */
function* advance(first: RunWatch, second: RunWatch, end: Nanoseconds, eventsMax: number): Steps<Nanoseconds> {
  let now = 0;
  for (let events = 1; ; events++) {
    const run = nextTimeOf(first) <= nextTimeOf(second) ? first : second;
    if (nextTimeOf(run) > end) return end;
    if (events > eventsMax && nextTimeOf(run) > now) return now;
    now = nextTimeOf(run);
    run.step(end);
    if (events % PAUSE_EVENTS === 0) yield;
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
 * @throws InputError where a run halts
 */
export function* runBoth(
  kernels: readonly [without: Kernel, changed: Kernel],
  from: Address,
  wanted: Wanted,
  eventsMax: number,
): Steps<TwoRuns> {
  for (const kernel of kernels) yield* runTo(kernel, from);
  const [without, changed] = [new RunWatch(kernels[0], from.time, wanted), new RunWatch(kernels[1], from.time, wanted)];
  const end = Math.max(...kernels.map(({ setup }) => endOf(setup, from.time)));
  const until = yield* advance(without, changed, end, eventsMax);
  return conclude({ without, with: changed, from: from.time, until, isCutShort: until < end });
}

/** Runs on beyond the scenario's end, second by second. @throws InputError where a run halts */
function* extend(runs: TwoRuns, goesOn: (report: WorkReport, elapsed: Nanoseconds) => boolean): Steps<TwoRuns> {
  const { without, with: changed, from } = runs;
  const eventsLeft = (): number => EXTENDED_EVENTS_MAX - without.kernel.world.event - changed.kernel.world.event;
  let { until } = runs;
  while (eventsLeft() > 0 && until - from < EXTENDED_MAX && goesOn(changed.report(until), until - from)) {
    until = yield* advance(without, changed, until + SECOND, eventsLeft());
  }
  return conclude({ ...runs, until });
}

/** In a short run, work that hangs would not be late yet. */
export function outlastDeadline(runs: TwoRuns): Steps<TwoRuns> {
  return extend(runs, ({ headline }, elapsed) => headline.pending > 0 && elapsed < 2 * DEADLINE_MIN);
}

/** Waits for the protocol's own timeouts. @returns the longer runs if they end an outage, or else null */
export function* outlastFailover(runs: TwoRuns): Steps<TwoRuns | null> {
  const { kernel } = runs.with;
  const isDown = (report: WorkReport): boolean => recoveredAt(kernel, report, runs.from) === Infinity;
  const longer = yield* extend(runs, (report, elapsed) => isDown(report) && elapsed < 2 * kernel.settling);
  return longer.until === runs.until || isDown(longer.with.report(longer.until)) ? null : longer;
}

/** Runs through the time of a failure, with or without the failure, and measures the work that is offered in it. */
import type { WorkDuring } from '../../core/contract/weak-spots.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { World } from '../../core/kernel/world.ts';
import type { RunOutage, WorkReport } from '../../core/model/headline.ts';
import { countAbove } from '../../core/model/histogram.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { computeFigures, totalsBetween } from '../../core/model/work/reading.ts';
import { InputError } from '../../io/text/input-error.ts';
import { judgeRun } from '../figures.ts';
import type { Visit } from '../run-to-end.ts';

export type Subject = { readonly scenario: Scenario; readonly registry: Registry };

/** A failure lasts from `from` to `repair`. */
export type Period = { readonly from: Nanoseconds; readonly repair: Nanoseconds };

/** A failure's duration is a multiple of this. */
export const DURATION_STEP = 100 * MILLISECOND;

export function startKernel(
  { scenario, registry }: Subject,
  interventions: readonly AddressedIntervention[],
  duration: Nanoseconds,
  world?: World,
): Kernel {
  // Work is counted in windows, which a failure must fill. The horizon sets their length, and changes no event.
  const horizon = duration % SECOND === 0 ? 100 * SECOND : 5 * DURATION_STEP;
  const setup = { scenario: { ...scenario, horizon }, registry, seed: scenario.seed, interventions };
  // Only an expectation can ask for a protocol's own metrics.
  return new Kernel({ ...setup, folds: 'metrics', ...(!scenario.expect?.length && { metrics: [] }) }, world);
}

/** @throws InputError where the run halts */
export function runUntil(kernel: Kernel, time: Nanoseconds, visit?: Visit): WorkReport {
  for (let event; (event = kernel.step(time));) visit?.(event);
  if (kernel.halt) throw new InputError(kernel.halt.key, kernel.halt.args);
  return kernel.folds.report(kernel.world, time)!;
}

export function outagesSince({ outages }: WorkReport, from: Nanoseconds): readonly RunOutage[] {
  return outages.filter(({ to }) => to === null || to > from);
}

export function isOfferedSince({ world, folds }: Kernel, since: Nanoseconds, now: Nanoseconds): boolean {
  const windows = folds.countsByWindow(world, now).slice(Math.ceil(since / folds.subject.window));
  return windows.some(({ offered }) => offered > 0);
}

export function listMissed(kernel: Kernel, now: Nanoseconds): string[] {
  return judgeRun(kernel, now).flatMap(({ text, met }) => (met ? [] : text));
}

/**
 * Runs until one deadline after the repair, when each unit of the period is done, failed or overdue.
 * @param kernel paused just before the period
 */
export function measurePeriod(kernel: Kernel, { from, repair }: Period, deadline: Nanoseconds): WorkDuring {
  const { world, folds } = kernel;
  const before = folds.outcomes(world, from - 1);
  const end = repair + deadline;
  runUntil(kernel, end);
  const { window } = folds.subject;
  const windows = folds.countsByWindow(world, end).slice(from / window, repair / window);
  const offered = windows.reduce((sum, counts) => sum + counts.offered, 0);
  const unserved = windows.reduce((sum, { failed, overdue }) => sum + failed + overdue, 0);
  const after = folds.outcomes(world, end);
  const totals = totalsBetween(before, after);
  // The delays also hold the waits of units that have timed out, and those are counted already.
  const { histogram } = totals.delays;
  const late = Math.max(0, countAbove(histogram, deadline) - (histogram.count - totals.done));
  const { delayP50Ms, delayP99Ms } = computeFigures({ ...totals, waits: after.waits }, end - from);
  return { offered, bad: Math.min(offered, unserved + late), delayP50Ms, delayP99Ms };
}

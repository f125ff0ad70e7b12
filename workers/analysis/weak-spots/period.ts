/** Runs through the time of a failure, with or without the failure, and measures the work that is offered in it. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { parseExpectation } from '../../core/model/expectation.ts';
import type { WorkReport } from '../../core/model/headline.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { PartLoad } from '../../core/model/presentation/system.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { measureWork, outcomesSince } from '../../core/model/work/measure.ts';
import { isGrowing } from '../../core/model/work/queue.ts';
import { InputError } from '../../io/text/input-error.ts';
import { judgeRun, type Figures } from '../figures.ts';
import type { Visit } from '../run-to-end.ts';
import { WorkRecorder, type Period } from '../runs/recorder.ts';
import { kernelOf, type Runnable } from '../runs/run.ts';
import { lookUp } from '../../core/util/names.ts';

/** A failure's duration is a multiple of this. */
export const DURATION_STEP = 100 * MILLISECOND;
export const DURATION_MAX = 300 * SECOND;

export function startKernel({ scenario, registry }: Runnable, interventions: readonly AddressedIntervention[]): Kernel {
  // Waits are sampled by windows of a second. The horizon sets their length, and changes no event.
  const horizon = 100 * SECOND;
  // Only an expectation can ask for a protocol's other metrics.
  const expected = (scenario.expect ?? []).flatMap((text) => parseExpectation(text)?.name ?? []);
  const metrics = ['writesRepeated', 'writesUnpublished', 'messagesHandledAgain', ...expected];
  const subject = { scenario: { ...scenario, horizon }, registry };
  return kernelOf(subject, interventions, { isUnwatched: true, skipsSelfTests: true, metrics });
}

/** @throws InputError where the run halts */
export function runUntil(kernel: Kernel, time: Nanoseconds, visit?: Visit): WorkReport {
  for (let event; (event = kernel.step(time));) visit?.(event);
  if (kernel.halt) throw new InputError(kernel.halt.key, kernel.halt.args);
  return kernel.folds.report(kernel.world, time)!;
}

/** @param replaced figures that override those of the whole run */
export function listMissed(kernel: Kernel, now: Nanoseconds, replaced?: Figures): string[] {
  return judgeRun(kernel, now, replaced).flatMap(({ text, met }) => (met ? [] : text));
}

export const readMetric = ({ folds, world }: Kernel, name: string): number =>
  lookUp(folds.metricValues(world, world.time), name) ?? 0;

export function readParts(kernel: Kernel, time: Nanoseconds): readonly PartLoad[] {
  return kernel.folds.system(kernel.world, 'whole', runUntil(kernel, time))?.parts ?? [];
}

/** Runs up to the repair. @returns the parts at the start, in the middle and at the end of a period */
export function runToRepair(kernel: Kernel, { from, to }: Period) {
  return [from, (from + to) / 2, to].map((time) => readParts(kernel, time - 1));
}

/** The part whose queue grows, unless queue or work stand still in the second half. */
export function findGrowingQueue([start = [], middle = [], end = []]: readonly (readonly PartLoad[])[]): string | null {
  const stillGrows = (last: PartLoad): boolean => {
    const [first = last, half = last] = [start, middle].map((parts) => parts.find(({ name }) => name === last.name));
    const growth = last.waiting - first.waiting;
    return last.waiting > half.waiting && last.done > half.done && isGrowing(growth, last.done - first.done + growth);
  };
  return end.find(stillGrows)?.name ?? null;
}

/**
 * Begins to record a period. `finish` runs until one deadline after it, when each of its units is done, failed or
 * overdue.
 * @param kernel paused just before the period
 */
export function watchPeriod(kernel: Kernel, period: Period, deadline: Nanoseconds) {
  const { world, folds } = kernel;
  const recorder = new WorkRecorder(kernel, period);
  const before = folds.outcomes(world, period.from - 1);
  const finish = () => {
    const end = period.to + deadline;
    runUntil(kernel, end);
    const after = folds.outcomes(world, end);
    return {
      delayP99Ms: measureWork([outcomesSince(before, after)], { from: period.from, to: end }).delayP99Ms,
      writesRepeated: readMetric(kernel, 'writesRepeated'),
      writesUnpublished: readMetric(kernel, 'writesUnpublished'),
    };
  };
  return { recorder, offeredBefore: before.offered, finish };
}

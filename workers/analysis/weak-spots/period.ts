/** Runs through the time of a failure, with or without the failure, and measures the work that is offered in it. */
import type { Kernel } from '../../core/kernel/kernel.ts';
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
  const metrics = !scenario.expect?.length && {
    metrics: ['writesRepeated', 'writesUnpublished', 'messagesHandledAgain'],
  };
  const subject = { scenario: { ...scenario, horizon }, registry };
  return kernelOf(subject, interventions, { isUnwatched: true, skipsSelfTests: true, ...metrics });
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

/** Runs up to the repair. @returns the part whose queue grows, unless queue or work stand still in the second half */
function findGrowingQueue(kernel: Kernel, { from, to }: Period): string | null {
  const start = readParts(kernel, from - 1);
  const middle = readParts(kernel, (from + to) / 2 - 1);
  const stillGrows = (last: PartLoad): boolean => {
    const [first = last, half = last] = [start, middle].map((parts) => parts.find(({ name }) => name === last.name));
    const growth = last.waiting - first.waiting;
    return last.waiting > half.waiting && last.done > half.done && isGrowing(growth, last.done - first.done + growth);
  };
  return readParts(kernel, to - 1).find(stillGrows)?.name ?? null;
}

/**
 * Runs until one deadline after the repair, when each unit of the period is done, failed or overdue.
 * @param kernel paused just before the period
 */
export function runPeriod(kernel: Kernel, period: Period, deadline: Nanoseconds, beforeRepair?: () => void) {
  const { world, folds } = kernel;
  const recorder = new WorkRecorder(kernel, period);
  const before = folds.outcomes(world, period.from - 1);
  const growingQueue = findGrowingQueue(kernel, period);
  beforeRepair?.();
  const offered = folds.outcomes(world).offered - before.offered;
  const end = period.to + deadline;
  runUntil(kernel, end);
  const after = folds.outcomes(world, end);
  const { delayP99Ms } = measureWork([outcomesSince(before, after)], { from: period.from, to: end });
  return {
    recorder,
    growingQueue,
    offered: Math.max(0, offered),
    delayP99Ms,
    writesRepeated: readMetric(kernel, 'writesRepeated'),
    writesUnpublished: readMetric(kernel, 'writesUnpublished'),
  };
}

/** Starts a kernel, and runs it to a time or an address. */
import type { RunPoint } from '../../core/contract/types.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { copyWorld, type Setup } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { compareAddresses, inOrder, type Address } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { replayUntil } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { fileError } from '../../io/text/file-error.ts';
import type { FactWatch } from './facts.ts';

/** A scenario and its protocols. */
export type Runnable = Pick<Setup, 'scenario' | 'registry'>;

/** Limits an untrusted file, so that it ends in reasonable time. */
const EVENTS_MAX = 2_000_000;

export const BEGINNING: Address = { time: 0, done: 0, order: 0 };

/** By default the kernel has the scenario's seed, checks and metrics, and no charts. */
export function kernelOf({ scenario, registry }: Runnable, actions = scenario.interventions, changes?: Partial<Setup>) {
  const interventions = inOrder(actions);
  return new Kernel({ scenario, seed: scenario.seed, registry, interventions, folds: 'metrics', ...changes });
}

/** For a reader of events and states: the kernel computes no checks, metrics or charts. */
export const kernelWithoutFolds = (setup: Setup): Kernel => new Kernel({ ...setup, folds: 'none' });

/** A copy that goes on by itself, such as with other interventions. */
export function forkKernel({ setup, world }: Pick<Kernel, 'setup' | 'world'>, changes?: Partial<Setup>): Kernel {
  return new Kernel({ ...setup, ...changes }, copyWorld(world));
}

export function* eventAt(tape: Tape, number: number): Pausable<TapeEvent | null> {
  const kernel = yield* tape.kernelAt(number);
  return kernel?.step() ?? null;
}

/** How long something is waited for: as long as the page shows a run after an intervention at this time. */
export function deadlineAfter(time: Nanoseconds, { horizon }: Scenario): Nanoseconds {
  return Math.max(horizon, time + Math.ceil(horizon / 2));
}

/**
 * Like `replayUntil`, for a run that no tape has computed yet.
 * @throws InputError where the run becomes too long
 */
export function runUntil(kernel: Kernel, until: Nanoseconds, visit: (event: TapeEvent) => boolean): Pausable<boolean> {
  return replayUntil(kernel, until, (event) => {
    if (event.event > EVENTS_MAX) throw fileError('lesson.too-long', { maximum: EVENTS_MAX });
    return visit(event);
  });
}

/** The place after the last computed event, at a time before the next one. */
export function placeOf({ world, setup }: Kernel, time: Nanoseconds = world.time): RunPoint {
  const done = world.time === time ? world.done : 0;
  const last = setup.interventions[world.intervention - 1]?.at;
  const order = last?.time === time && last.done === done ? last.order + 1 : 0;
  return { event: world.event - 1, at: { time, done, order } };
}

function hasReached(kernel: Kernel, at: Address): boolean {
  const { world, setup } = kernel;
  const pending = setup.interventions[world.intervention];
  if (pending && compareAddresses(pending.at, at) < 0) return false;
  const next = kernel.nextTime ?? Infinity;
  return next > at.time || (next === at.time && (world.time === at.time ? world.done : 0) >= at.done);
}

/** Runs all events that precede an intervention at this address. */
export function* runTo(kernel: Kernel, at: Address, watch?: FactWatch): Pausable<RunPoint> {
  if (!hasReached(kernel, at)) {
    yield* runUntil(kernel, at.time, (event) => {
      watch?.see(event);
      return hasReached(kernel, at);
    });
  }
  return { event: kernel.world.event - 1, at };
}

/** Computes a part of a run again, for a reader of its events. */
import { Kernel } from '../kernel/kernel.ts';
import type { Setup } from '../kernel/world.ts';
import type { TapeEvent } from '../model/event.ts';
import type { Nanoseconds } from '../model/time.ts';
import { PAUSE_EVENTS, type Pausable, type Tape } from './tape.ts';

/** A kernel just before the first event of an instant. It computes no charts, which only the page reads. */
export function* kernelBefore(tape: Tape, time: Nanoseconds, changes: Partial<Setup> = {}): Pausable<Kernel> {
  const event = time === 0 ? -1 : yield* tape.locate(time - 1);
  let kernel = (yield* tape.kernelAt(event + 1))!;
  // Other interventions need a state that has not gone beyond its last event.
  if (changes.interventions && kernel.world.passedUntil >= time && event >= 0) {
    kernel = (yield* tape.kernelAt(event))!;
    kernel.step();
  }
  return new Kernel({ ...tape.setup, folds: 'metrics', isUnwatched: false, ...changes }, kernel.world);
}

/**
 * Computes the events up to a time.
 * @param visit sees each event, and ends the replay by returning true
 * @returns whether `visit` has ended it
 */
export function* replayUntil(
  kernel: Kernel,
  until: Nanoseconds,
  visit: (event: TapeEvent) => boolean | void,
): Pausable<boolean> {
  for (let event = kernel.step(until); event; event = kernel.step(until)) {
    const isLast = visit(event);
    if (isLast) return true;
    if (event.event % PAUSE_EVENTS === 0) yield;
  }
  return false;
}

/** Computes the events before the one with the number `end`. */
export function* replayTo(kernel: Kernel, end: number, visit: (event: TapeEvent) => void): Pausable<void> {
  if (kernel.world.event >= end) return;
  yield* replayUntil(kernel, Infinity, (event) => {
    visit(event);
    return kernel.world.event >= end;
  });
}

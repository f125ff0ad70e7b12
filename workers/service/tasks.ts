/** Tracks the progress of the tasks that a user waits for, and stops them. */
import type { Progress, Task } from './contract.ts';
import type { Pausable, Tape } from '../core/tape/tape.ts';
import type { Nanoseconds } from '../core/model/time.ts';

/**
 * Wraps a generator so that its progress is reported while it runs.
 * @returns the generator's result; null if it was stopped
 */
export type Track = <Result>(work: Pausable<Result>, progress: () => Progress) => Pausable<Result | null>;

/** Runs work without reporting its progress. */
export const untracked: Track = (work) => work;

export class Tasks {
  readonly #progress = new Map<Task, Progress>();
  /** The number of `stop` calls so far, by task. Running work notices a stop when this count changes. */
  readonly #stops = new Map<Task, number>();

  /** The progress of a task; null if the task is not running. */
  progress(task: Task): Progress | null {
    return this.#progress.get(task) ?? null;
  }

  stop(task: Task): void {
    this.#stops.set(task, (this.#stops.get(task) ?? 0) + 1);
  }

  /**
   * Returns a function that wraps the generators of one request, so that they report progress and can be stopped. The
   * next `stop(task)` ends all the wrapped generators, even those that have not begun.
   */
  stoppable(task: Task): Track {
    const isStopped = this.watch(task);
    return (work, progress) => this.reported(task, work, progress, isStopped);
  }

  /** @returns a test of whether the task has been stopped since this call */
  watch(task: Task): () => boolean {
    const stops = this.#stops.get(task);
    return () => this.#stops.get(task) !== stops;
  }

  /** Wraps a generator so that it reports its progress. Without `isStopped`, it cannot be ended by `stop`. */
  *reported<Result>(
    task: Task,
    work: Pausable<Result>,
    progress: () => Progress,
    isStopped = (): boolean => false,
  ): Pausable<Result | null> {
    try {
      for (;;) {
        const next = work.next();
        if (next.done === true) return next.value;
        if (isStopped()) return null;
        this.#progress.set(task, progress());
        yield;
      }
    } finally {
      this.#progress.delete(task);
    }
  }
}

export function progressInEvents(done: number, events: number): Progress {
  return { event: Math.max(0, done - 1), fraction: Math.min(1, done / Math.max(1, events)) };
}

/** The progress of simulating a branch up to `time`. */
export function progressUntil(tape: Tape, time: Nanoseconds): Progress {
  return { event: Math.max(0, tape.events - 1), fraction: Math.min(1, tape.time / Math.max(1, time)) };
}

import type { Kernel } from '../../core/kernel/kernel.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { csvOf } from '../../core/util/csv.ts';

const COUNTS = ['offered', 'done', 'failed', 'overdue'] as const;
const FIGURES = ['throughputPerS', 'reliability', 'delayP50Ms', 'delayP99Ms'] as const;

/** `--timeseries`: a row for each window of a run, as the strip shows it at the window's end. */
export class Timeseries {
  readonly #kernel: Kernel;
  readonly #rows: (string | number)[][] = [];

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Adds the windows that end by a time. No event before that time may be left. */
  readUpTo(time: Nanoseconds): void {
    const { folds, world } = this.#kernel;
    const { window } = folds.subject;
    for (let end = (this.#rows.length + 1) * window; end <= time; end += window) {
      const { recent, state, overdue, pending } = folds.headline(world, end)!;
      const values = [...COUNTS, ...FIGURES].map((name) => recent[name] ?? '');
      this.#rows.push([(end - window) / SECOND, end / SECOND, ...values, overdue + pending, state]);
    }
  }

  get csv(): string {
    return csvOf([['fromS', 'toS', ...COUNTS, ...FIGURES, 'open', 'state'], ...this.#rows]);
  }
}

import type { Kernel } from '../../../core/kernel/kernel.ts';
import { copyWorld, type World } from '../../../core/kernel/world.ts';
import { periodsOfGroup, type HeadlineReading } from '../../../core/model/headline.ts';
import { partFigures } from '../../../core/model/presentation/system.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { stateAt } from '../../../core/model/work/state.ts';
import { csvOf } from '../../../core/util/csv.ts';

const COUNTS = ['offered', 'done', 'failed', 'overdue'] as const;
const FIGURES = ['throughputPerS', 'reliability', 'delayP50Ms', 'delayP99Ms'] as const;

/** `--timeseries`: a row for each window of a run. */
export class Timeseries {
  readonly #kernel: Kernel;
  readonly #readings: { readonly headline: HeadlineReading; readonly parts: ReturnType<typeof partFigures> }[] = [];
  #atWindowStart: World;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    this.#atWindowStart = copyWorld(kernel.world);
  }

  get isEmpty(): boolean {
    return this.#readings.length === 0;
  }

  /** Adds the windows that end by a time. No event before that time may be left. */
  readUpTo(time: Nanoseconds): void {
    const { folds, world } = this.#kernel;
    const { window } = folds.subject;
    for (let end = (this.#readings.length + 1) * window; end <= time; end += window) {
      const report = folds.report(world, end)!;
      const system = folds.system(world, { from: end - window, world: this.#atWindowStart }, report);
      this.#readings.push({ headline: report.headline, parts: partFigures(system) });
      if (system) this.#atWindowStart = copyWorld(world);
    }
  }

  /** @param time the end of the run, whose outages give each row its state */
  csv(time: Nanoseconds): string {
    const { folds, world } = this.#kernel;
    const periods = periodsOfGroup(folds.report(world, time)!, null);
    const ofParts = [...new Set(this.#readings.flatMap(({ parts }) => Object.keys(parts)))];
    const rows = this.#readings.map(({ headline, parts }) => {
      const { time: end, recent, overdue, pending } = headline;
      const values = [...COUNTS, ...FIGURES].map((name) => recent[name] ?? '');
      const from = end - folds.subject.window;
      const more = [recent.delayP95Ms ?? '', ...ofParts.map((name) => parts[name] ?? '')];
      return [from / SECOND, end / SECOND, ...values, overdue + pending, stateAt(periods, headline).state, ...more];
    });
    return csvOf([['fromS', 'toS', ...COUNTS, ...FIGURES, 'open', 'state', 'delayP95Ms', ...ofParts], ...rows]);
  }
}

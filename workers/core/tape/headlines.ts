/** Samples of a run's live metrics (delay, throughput, reliability) over time, for sparklines. */
import { windowOfScenario } from '../kernel/accounts.ts';
import type { HeadlineReading } from '../model/headline.ts';
import { MILLISECOND, type Nanoseconds } from '../model/time.ts';
import { SLOTS } from '../model/work/tally.ts';

/**
 * The minimum number of samples over the scenario's duration. Early samples are denser (spaced at a tenth of the
 * elapsed time), because a run may end long before the scenario's end time.
 */
const PARTS = 96;

/** One sample of the live metrics. `event` is the number of the first event after the sample. */
type Sample = { readonly event: number; readonly reading: HeadlineReading };

/**
 * Samples of the live metrics over time. The sampling times depend only on the scenario's end time (`horizon`), so a
 * forked branch gets the same samples as if it were simulated from the start.
 */
export class HeadlineHistory {
  readonly #horizon: Nanoseconds;
  readonly #samples: Sample[];
  /** The virtual time at which the next sample of the metrics is due. */
  #due: Nanoseconds;

  constructor(horizon: Nanoseconds, samples: Sample[] = []) {
    this.#horizon = horizon;
    this.#samples = samples;
    this.#due = this.#after(samples.at(-1)?.reading.time ?? 0);
  }

  /** Samples fall on steps of the window if possible. In between it is shorter, so a steady rate would look jagged. */
  #after(last: Nanoseconds): Nanoseconds {
    const gap = Math.min(Math.max(MILLISECOND, last / 10), Math.max(this.#horizon, last, PARTS) / PARTS);
    const step = windowOfScenario({ horizon: this.#horizon }) / SLOTS;
    return Math.ceil(gap < step || step < 1 ? last + gap : Math.floor((last + gap) / step) * step);
  }

  /**
   * Takes all samples that are due before the event at `time`. There may be many: during an outage few events happen,
   * but the metrics must still be sampled.
   */
  addBefore(event: number, time: Nanoseconds, read: (time: Nanoseconds) => HeadlineReading | null): void {
    for (; this.#due < time; this.#due = this.#after(this.#due)) {
      const reading = read(this.#due);
      if (reading) this.#samples.push({ event, reading });
    }
  }

  /** A copy with only the samples taken before `event`, for a branch that forks there. */
  copyTo(event: number): HeadlineHistory {
    return new HeadlineHistory(
      this.#horizon,
      this.#samples.filter((sample) => sample.event < event),
    );
  }

  read(): readonly HeadlineReading[] {
    return this.#samples.map(({ reading }) => reading);
  }
}

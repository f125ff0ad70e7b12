/** The headline figures over time, for sparklines. */
import type { HeadlineReading } from '../model/headline.ts';
import { MILLISECOND, type Nanoseconds } from '../model/time.ts';

/**
 * The least number of readings up to the horizon. Early readings are closer together, a tenth of the elapsed time
 * apart, because a run may end long before its horizon.
 */
const PARTS = 96;

/** One reading of the live metrics. `event` is the first event after the reading. */
type Sample = { readonly event: number; readonly reading: HeadlineReading };

/**
 * The live metrics over time. The times of the readings depend on the horizon alone, so a branch has the same readings
 * as a run from the start.
 */
export class HeadlineHistory {
  readonly #horizon: Nanoseconds;
  readonly #samples: Sample[];
  /** The time of the next reading. */
  #due: Nanoseconds;

  constructor(horizon: Nanoseconds, samples: Sample[] = []) {
    this.#horizon = horizon;
    this.#samples = samples;
    this.#due = this.#after(samples.at(-1)?.reading.time ?? 0);
  }

  #after(last: Nanoseconds): Nanoseconds {
    return last + Math.ceil(Math.min(Math.max(MILLISECOND, last / 10), Math.max(this.#horizon, last, PARTS) / PARTS));
  }

  /** Takes the readings that are due before an event. An outage makes few events or none, and must be read too. */
  addBefore(event: number, time: Nanoseconds, read: (time: Nanoseconds) => HeadlineReading | null): void {
    for (; this.#due < time; this.#due = this.#after(this.#due)) {
      const reading = read(this.#due);
      if (reading) this.#samples.push({ event, reading });
    }
  }

  /** A copy for a branch that continues with this event. */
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

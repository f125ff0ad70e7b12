/** The headline figures over time, for sparklines. */
import type { HeadlineReading } from '../model/headline.ts';
import { MILLISECOND, type Nanoseconds } from '../model/time.ts';

/**
 * A run has at least so many readings up to its horizon. Early ones are closer, a tenth of the time so far apart, since
 * a run may end long before.
 */
const PARTS = 96;

type Sample = { readonly event: number; readonly reading: HeadlineReading };

/** Which readings are taken depends only on earlier events, so a branch has those that it would have by itself. */
export class HeadlineHistory {
  readonly #horizon: Nanoseconds;
  readonly #samples: Sample[];

  constructor(horizon: Nanoseconds, samples: Sample[] = []) {
    this.#horizon = horizon;
    this.#samples = samples;
  }

  /** Takes a reading after an event, unless the last one is recent. */
  add(event: number, time: Nanoseconds, read: () => HeadlineReading | null): void {
    const last = this.#samples.at(-1)?.reading.time ?? 0;
    const gap = Math.min(Math.max(MILLISECOND, last / 10), Math.max(this.#horizon, last) / PARTS);
    const reading = time > last + gap ? read() : null;
    if (reading) this.#samples.push({ event, reading });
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

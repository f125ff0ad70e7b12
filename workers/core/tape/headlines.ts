/** The headline figures over time, for sparklines: a bounded number of readings, which thin out as the run grows. */
import type { HeadlineReading } from '../model/headline.ts';
import type { Nanoseconds } from '../model/time.ts';

const READINGS_MAX = 128;

type Sample = { readonly event: number; readonly reading: HeadlineReading };

export class HeadlineHistory {
  #gap: Nanoseconds = 1;
  #samples: readonly Sample[] = [];

  /** Takes a reading after an event, unless the last one is recent. */
  add(event: number, time: Nanoseconds, read: () => HeadlineReading | null): void {
    if (time < (this.#samples.at(-1)?.reading.time ?? 0) + this.#gap) return;
    const reading = read();
    if (!reading) return;
    this.#samples = [...this.#samples, { event, reading }];
    if (this.#samples.length < READINGS_MAX) return;
    // At least half of the readings go.
    this.#gap = Math.ceil((2 * time) / READINGS_MAX);
    const bucketOf = ({ reading: { time: at } }: Sample): number => Math.floor(at / this.#gap);
    this.#samples = this.#samples.filter((sample, at, all) => at === 0 || bucketOf(sample) > bucketOf(all[at - 1]!));
  }

  /** A copy for a branch that continues with this event. */
  copyTo(event: number): HeadlineHistory {
    const copy = new HeadlineHistory();
    copy.#samples = this.#samples.filter((sample) => sample.event < event);
    copy.#gap = this.#gap;
    return copy;
  }

  read(): readonly HeadlineReading[] {
    return this.#samples.map(({ reading }) => reading);
  }
}

/** Merges the event sequences ("tapes") of side-by-side runs into one, ordered by time and then by run. Pure. */
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { LoadedEvents } from './travel.ts';

/** A position in several runs at once: for each run, the number of the last event played (−1: none). */
export type MergedPosition = readonly number[];

/**
 * Which run has the earliest next event after the position `place` (`tape` is the run's index; the lower index wins a
 * tie), and that event's time. Null if no next event is loaded.
 */
export function nextAfter(
  runs: readonly LoadedEvents[],
  place: MergedPosition,
): { readonly tape: number; readonly time: Nanoseconds } | null {
  let next: { tape: number; time: Nanoseconds } | null = null;
  for (const [tape, loaded] of runs.entries()) {
    const time = loaded.timeAfter(place[tape] ?? -1);
    if (time !== null && (next === null || time < next.time)) next = { tape, time };
  }
  return next;
}

/** The time of the latest event that any run has played at `place` (0 at the start); null if an event is not loaded. */
export function timeOfPlace(runs: readonly LoadedEvents[], place: MergedPosition): Nanoseconds | null {
  let last = 0;
  for (const [tape, loaded] of runs.entries()) {
    const time = loaded.timeOf(place[tape] ?? -1);
    if (time === null) return null;
    last = Math.max(last, time);
  }
  return last;
}

/** The events of several runs, lazily merged by time. Step 0 is the position `from`; each step adds one event. */
export class MergedEvents implements LoadedEvents {
  private readonly runs: readonly LoadedEvents[];
  private readonly from: MergedPosition;
  /**
   * The state of merging the runs' events by time: the last merged event of each run (`place`), and for each merged
   * event its run and number (`passed`) and its time (`times`).
   */
  private readonly place: number[];
  private readonly passed: { readonly tape: number; readonly event: number }[] = [];
  private readonly times: (Nanoseconds | null)[];

  constructor(runs: readonly LoadedEvents[], from: MergedPosition) {
    this.runs = runs;
    this.from = from;
    this.place = [...from];
    this.times = [timeOfPlace(runs, from)];
  }

  timeOf(step: number): Nanoseconds | null {
    while (step > this.passed.length) if (!this.look()) return null;
    return this.times[step] ?? null;
  }

  timeAfter(step: number): Nanoseconds | null {
    return step < this.passed.length
      ? (this.times[step + 1] ?? null)
      : (nextAfter(this.runs, this.place)?.time ?? null);
  }

  stopsAt(step: number): boolean {
    const passed = this.passed[step - 1];
    return passed !== undefined && (this.runs[passed.tape]?.stopsAt(passed.event) ?? false);
  }

  placeAt(step: number): MergedPosition {
    const place = [...this.from];
    for (const { tape, event } of this.passed.slice(0, step)) place[tape] = event;
    return place;
  }

  /**
   * Appends the earliest next event of any run to the merged sequence.
   * @returns false if that event is not loaded
   */
  private look(): boolean {
    const next = nextAfter(this.runs, this.place);
    if (!next) return false;
    const event = (this.place[next.tape] ?? -1) + 1;
    if (typeof this.runs[next.tape]?.timeOf(event) !== 'number') return false;
    this.place[next.tape] = event;
    this.passed.push({ tape: next.tape, event });
    this.times.push(next.time);
    return true;
  }
}

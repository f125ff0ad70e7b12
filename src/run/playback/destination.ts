/**
 * A pending seek of all runs that play in sync. Runs with a target event go to that event, and the others move to the
 * same time. The old frame stays on screen until all the needed chunks of events have loaded.
 */
import type { BranchId } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Screen } from './screen.ts';
import { passedUntil, type Stop } from './shared-clock.ts';
import type { Playhead } from '../state/types.ts';

/** Awaits the worker's answer to "which event is the last at or before this time?", and passes it to `answered`. */
type Ask = (question: Promise<number>, answered: (event: number) => void) => void;

export type Arrival = { readonly run: Screen; readonly branch: BranchId; readonly playhead: Playhead };

export class Destination {
  private readonly stops: Map<Screen, Stop>;
  private readonly ask: Ask;

  constructor(stops: ReadonlyMap<Screen, Stop>, ask: Ask) {
    this.stops = new Map(stops);
    this.ask = ask;
    for (const [run, { branch, event, time }] of stops) {
      if (event === null && time !== null) this.locate(run, branch, time, time);
    }
  }

  /** The position that a run is seeking; undefined if the run has none yet and will follow the other runs' time. */
  stopOf(run: Screen): Stop | undefined {
    return this.stops.get(run);
  }

  /**
   * Removes a run's target.
   * @returns whether any run still has a target
   */
  leave(run: Screen): boolean {
    this.stops.delete(run);
    return this.stops.size > 0;
  }

  /**
   * Where each run's playhead lands at the end of this seek. If a needed chunk of events is not loaded, requests it and
   * returns null.
   */
  reached(runs: readonly Screen[], direction: 1 | -1): readonly Arrival[] | null {
    const times = [...this.stops].map(([run, stop]) => this.reach(run, stop, direction));
    if (times.includes(null)) return null;
    const time = Math.max(...times.map((at) => at ?? 0));
    const along = runs.filter((run) => !this.stops.has(run));
    if (along.length > 0) {
      for (const run of along) this.goAlong(runs, run, time);
      return this.reached(runs, direction);
    }
    return [...this.stops].flatMap(([run, { branch, event }]) => {
      if (event === null) return [];
      // The playhead's time may lie beyond the run's last event, but never beyond the time of a next event.
      const until = run.chunks.timeAfter(branch, event) ?? Infinity;
      const since = run.chunks.timeOf(branch, event) ?? 0;
      return { run, branch, playhead: { event, time: Math.min(until, Math.max(since, time)) } };
    });
  }

  /**
   * The time of a run's seek target, if the target's chunk is loaded; otherwise requests the chunk and returns null.
   */
  private reach(run: Screen, { branch, event, time }: Stop, direction: 1 | -1): Nanoseconds | null {
    if (event === null) return null;
    const { chunks } = run;
    const end = chunks.end(branch);
    const there = Math.max(-1, end === null ? event : Math.min(event, end - 1));
    this.stops.set(run, { branch, event: there, time });
    if (chunks.get(branch, there)) return time ?? chunks.timeOf(branch, there) ?? 0;
    chunks.want(branch, there, direction);
    return null;
  }

  /** For a run without a seek target, sets one that keeps the run in sync with the other runs at `time`. */
  private goAlong(runs: readonly Screen[], run: Screen, time: Nanoseconds): void {
    const [lead, stop] = [...this.stops].find(([, { event }]) => event !== null) ?? [];
    const until =
      lead && stop && stop.event !== null
        ? passedUntil(runs, run, { lead, branch: stop.branch, event: stop.event, time })
        : time;
    this.locate(run, run.store.getState().branch, until, time);
  }

  /**
   * Sets a run's seek target to its last event at or before `until`, with the playhead at `time`. Asks the worker for
   * that event if no cached chunk has it.
   */
  private locate(run: Screen, branch: BranchId, until: Nanoseconds, time: Nanoseconds): void {
    const event = until < 0 ? -1 : run.chunks.locate(branch, until);
    this.stops.set(run, { branch, event, time });
    if (event !== null) return;
    this.ask(run.locate(branch, until), (found) => {
      if (this.stops.get(run)?.event === null) this.stops.set(run, { branch, event: found, time });
    });
  }
}

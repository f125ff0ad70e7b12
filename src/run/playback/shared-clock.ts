/** Keeps side-by-side runs in sync: from the position of the run that is being moved, finds those of the others. */
import type { BranchId } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { MergedPosition } from './merge.ts';
import type { Screen } from './screen.ts';

/** A seek target. `event: null` means the last event at or before `time`; `time: null` means the event's own time. */
export type Stop = { readonly branch: BranchId; readonly event: number | null; readonly time: Nanoseconds | null };

/** A run's current playhead position, as a seek target. */
export function currentStop(run: Screen): Stop {
  return { branch: run.branch ?? run.store.getState().branch, ...run.playhead };
}

/** The run that is being moved, and its target event and time. Side-by-side runs follow this run. */
type Lead = { readonly lead: Screen; readonly branch: BranchId; readonly event: number; readonly time: Nanoseconds };

/**
 * The time up to which `run` must play its events to be in sync with `lead`, the side-by-side run that the user moves.
 * Normally that is `time`. But simultaneous events play in the order of `runs`, so it is `time - 1` if `lead` comes
 * first in that order and has more events at `time`.
 */
export function passedUntil(runs: readonly Screen[], run: Screen, { lead, branch, event, time }: Lead): Nanoseconds {
  // If the leading run is before its first event, so are the other runs.
  if (event === -1 && time === 0) return -1;
  const isBefore = runs.indexOf(run) < runs.indexOf(lead);
  return isBefore || lead.chunks.timeAfter(branch, event) !== time ? time : time - 1;
}

/** The event that each run is at when the run `lead` is at `event`; null if a needed chunk is not loaded. */
export function placeWith(
  runs: readonly Screen[],
  lead: Screen,
  branch: BranchId,
  event: number,
): MergedPosition | null {
  const time = lead.chunks.timeOf(branch, event);
  if (time === null) return null;
  const place: number[] = [];
  for (const run of runs) {
    if (run.branch === null) return null;
    const until = passedUntil(runs, run, { lead, branch, event, time });
    const at = run === lead ? event : until < 0 ? -1 : run.chunks.locate(run.branch, until);
    if (at === null || !run.chunks.get(run.branch, at)) return null;
    place.push(at);
  }
  return place;
}

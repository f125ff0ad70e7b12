/** Advances the runs on one clock while they play. */
import { MergedRoad, nextAfter, type MergedPosition } from './merge.ts';
import { travelAtPace, type Pace } from './pace.ts';
import type { Screen } from './screen.ts';
import type { Playhead } from '../state/types.ts';

/** The time of the last frame while playing, and the fraction of a step that is carried over. */
export type Played = { at: number } & Pace;

/** The playheads after a frame. `starved`: a run's next chunk has not arrived, and the clock waits for it. */
export type Advance = { readonly playheads: readonly Playhead[]; readonly halt: 'starved' | 'stopped' | null };

/** The most time that one frame may advance (ms), so that a hidden tab resumes where it was left. */
const LONGEST_FRAME = 100;

/**
 * Plays on until `now` (ms).
 * @param still whether motion is to be reduced
 * @returns null while a run shows nothing yet, and where "Auto" jumps
 */
export function advancePlayback(runs: readonly Screen[], played: Played, now: number, still: boolean): Advance | null {
  const [first] = runs;
  if (!first || runs.some((run) => run.branch === null)) return null;
  const elapsed = Math.min(LONGEST_FRAME, Math.max(0, now - played.at));
  played.at = now;
  const { speed, isAuto } = first.store.getState();
  const chosen = { speed, still, elapsed };
  const step = isAuto && first.auto ? first.auto.pace(runs, played, chosen) : chosen;
  if (!step) return null;
  const road = new MergedRoad(
    runs.map((run) => run.road()),
    runs.map((run) => run.playhead.event),
  );
  const { playhead, halt } = travelAtPace(road, { event: 0, time: first.playhead.time }, played, step);
  const place = road.placeAt(playhead.event);
  const playheads = place.map((event) => ({ event, time: playhead.time }));
  if (halt === null) return { playheads, halt };
  return { playheads, halt: halt === 'edge' && waits(runs, place) ? 'starved' : 'stopped' };
}

/**
 * Requests the chunk of the next event.
 * @returns whether there is such an event
 */
function waits(runs: readonly Screen[], place: MergedPosition): boolean {
  const next = nextAfter(
    runs.map((run) => run.road()),
    place,
  );
  const run = next && runs[next.tape];
  if (!run || run.branch === null) return false;
  const event = place[next.tape] ?? -1;
  if (run.chunks.isBeyondEnd(run.branch, event + 1)) return false;
  run.chunks.wantNext(run.branch, event);
  return true;
}

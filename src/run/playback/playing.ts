/** Advances the playheads of all shown runs by one animation frame during playback. */
import { MergedEvents, nextAfter, type MergedPosition } from './merge.ts';
import { travelAtPace, type Pace, type PaceStep } from './pace.ts';
import type { Screen } from './screen.ts';
import type { Playhead } from '../state/types.ts';

/**
 * The state of playback between animation frames: the wall-clock time (ms) of the last frame, and the fraction of a
 * nanosecond or of an event that is carried over to the next frame.
 */
export type Played = { at: number } & Pace;

/**
 * The playheads after an animation frame. `halt` is `starved` if playback must wait for a chunk of events to load, and
 * `stopped` if it must pause.
 */
export type Advance = { readonly playheads: readonly Playhead[]; readonly halt: 'starved' | 'stopped' | null };

/** Chooses the pace of a frame at the speed "Auto"; null if the playhead stands still, or has jumped instead. */
export type Pacer = { pace(runs: readonly Screen[], played: Played, own: PaceStep): PaceStep | null };

/** The maximum wall-clock time (ms) that one frame may advance, so that a hidden tab resumes where it was left. */
const LONGEST_FRAME = 100;

/**
 * Advances playback to the wall-clock time `now` (ms).
 * @param still the user prefers reduced motion
 * @returns null if a run has no frame yet, or if the speed "Auto" has made the playhead jump instead
 */
export function advancePlayback(
  runs: readonly Screen[],
  played: Played,
  now: number,
  still: boolean,
  auto: Pacer | null,
): Advance | null {
  const [first] = runs;
  if (!first || runs.some((run) => run.branch === null)) return null;
  const elapsed = Math.min(LONGEST_FRAME, Math.max(0, now - played.at));
  played.at = now;
  const { speed, isAuto } = first.store.getState();
  const chosen = { speed, still, elapsed };
  const step = isAuto && auto ? auto.pace(runs, played, chosen) : chosen;
  if (!step) return null;
  const loaded = new MergedEvents(
    runs,
    runs.map((run) => run.playhead.event),
  );
  const { playhead, halt } = travelAtPace(loaded, { event: 0, time: first.playhead.time }, played, step);
  const place = loaded.placeAt(playhead.event);
  const playheads = place.map((event) => ({ event, time: playhead.time }));
  if (halt === null) return { playheads, halt };
  return { playheads, halt: halt === 'edge' && waits(runs, place) ? 'starved' : 'stopped' };
}

/**
 * Playback has run out of loaded events: requests the chunk with the next event.
 * @returns false if the run has ended, so that there is nothing to wait for
 */
function waits(runs: readonly Screen[], place: MergedPosition): boolean {
  const next = nextAfter(runs, place);
  const run = next && runs[next.tape];
  if (!run || run.branch === null) return false;
  const event = place[next.tape] ?? -1;
  if (run.chunks.isBeyondEnd(run.branch, event + 1)) return false;
  run.chunks.wantNext(run.branch, event);
  return true;
}

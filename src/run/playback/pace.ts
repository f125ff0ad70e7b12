/** How far the playhead advances in a span of wall-clock time. */
import { EVEN_INTERVAL, STILL_INTERVAL } from './motion.ts';
import { fractionToNextEvent, travelEvents, travelTime, type LoadedEvents, type Travelled } from './travel.ts';
import type { Playhead, Speed } from '../state/types.ts';

/**
 * How playback advances (by simulated time, evenly by event, or in jumps for reduced motion), and the fraction of a
 * nanosecond or of an event that is carried over to the next frame.
 */
export type Pace = { pace: 'time' | 'even' | 'still' | null; rest: number };

/**
 * One animation frame of playback. `elapsed`: wall-clock ms since the last frame. `still`: the user prefers reduced
 * motion, so the playhead jumps from event to event.
 */
export type PaceStep = { readonly speed: Speed; readonly still: boolean; readonly elapsed: number };

/** Advances the playhead by one animation frame, and stores the fraction that is left over in `played`. */
export function travelAtPace(loaded: LoadedEvents, from: Playhead, played: Pace, way: PaceStep): Travelled {
  const pace = way.still ? 'still' : way.speed === 'even' ? 'even' : 'time';
  if (pace !== played.pace) {
    played.pace = pace;
    played.rest = pace === 'even' ? fractionToNextEvent(loaded, from) : 0;
  }
  const travelled = travel(loaded, from, played.rest, way);
  played.rest = travelled.rest;
  return travelled;
}

function travel(loaded: LoadedEvents, from: Playhead, rest: number, { speed, still, elapsed }: PaceStep): Travelled {
  if (still) {
    // With reduced motion, the playhead takes one step in each interval and stands still in between.
    const steps = rest + elapsed / STILL_INTERVAL;
    return steps < 1
      ? { playhead: from, rest: steps, halt: null }
      : { ...travelEvents(loaded, from, 1), rest: steps - 1 };
  }
  if (speed === 'even') return travelEvents(loaded, from, rest + elapsed / EVEN_INTERVAL);
  // Virtual time is whole nanoseconds, so the fraction is carried over: at 0.001× it would be lost in every frame.
  return travelTime(loaded, from, rest + elapsed * 1_000_000 * speed);
}

/** How far the playhead advances in a span of wall-clock time. */
import { EVEN_INTERVAL, STILL_INTERVAL } from './motion.ts';
import { partOfWay, travelEvents, travelTime, type Road, type Travelled } from './travel.ts';
import type { Playhead, Speed } from '../state/types.ts';

/** The unit in which playing advances, and the fraction of it that is carried over to the next frame. */
export type Pace = { pace: 'time' | 'even' | 'still' | null; rest: number };

/** `elapsed`: wall-clock time (ms). `still`: reduced motion, so nothing moves between two events. */
export type PaceStep = { readonly speed: Speed; readonly still: boolean; readonly elapsed: number };

/** Advances the playhead by one frame, and carries the remaining fraction over. */
export function travelAtPace(road: Road, from: Playhead, played: Pace, way: PaceStep): Travelled {
  const pace = way.still ? 'still' : way.speed === 'even' ? 'even' : 'time';
  if (pace !== played.pace) {
    played.pace = pace;
    played.rest = pace === 'even' ? partOfWay(road, from) : 0;
  }
  const travelled = travel(road, from, played.rest, way);
  played.rest = travelled.rest;
  return travelled;
}

function travel(road: Road, from: Playhead, rest: number, { speed, still, elapsed }: PaceStep): Travelled {
  if (still) {
    // With reduced motion, the playhead takes one step in each interval and stands still in between.
    const steps = rest + elapsed / STILL_INTERVAL;
    return steps < 1
      ? { playhead: from, rest: steps, halt: null }
      : { ...travelEvents(road, from, 1), rest: steps - 1 };
  }
  if (speed === 'even') return travelEvents(road, from, rest + elapsed / EVEN_INTERVAL);
  // Virtual time is whole nanoseconds, so the fraction is carried over: at 0.001× it would be lost in every frame.
  return travelTime(road, from, rest + elapsed * 1_000_000 * speed);
}

/** Plans the playhead's way to a key step: quickly through the wait before it, then slowly with its messages. Pure. */
import { MILLISECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import { runTimeAt, type Stretch } from '../playback/hurry.ts';
import { EVEN_INTERVAL } from '../playback/motion.ts';
import type { Playhead, Speed } from '../state/types.ts';

/** How long the messages of a step travel, and how long the way back takes (wall-clock ms). */
const TRAVEL = 1200;
const REWIND = 600;

/** `departure`: when the step's first message leaves. `longestWait` is in wall-clock ms. */
export type Passage = {
  readonly from: Playhead;
  readonly to: Playhead;
  readonly departure: Nanoseconds;
  readonly speed: Speed;
  readonly longestWait: number;
};

function listStretches({ from, to, departure, speed, longestWait }: Passage): readonly Stretch[] {
  if (to.time < from.time) return [{ from: from.time, to: to.time, duration: REWIND, isWait: false }];
  const middle = Math.max(from.time, departure);
  const atOwnSpeed = speed === 'even' ? TRAVEL : (middle - from.time) / MILLISECOND / speed;
  return [
    { from: from.time, to: middle, duration: Math.min(atOwnSpeed, longestWait), isWait: true },
    { from: middle, to: to.time, duration: TRAVEL, isWait: false },
  ].filter((stretch) => stretch.to > stretch.from);
}

/**
 * The place after `elapsed` ms: a time, and within one instant also an event.
 * @returns null once the passage is over
 */
export function placeAt(passage: Passage, elapsed: number): { event: number | null; time: Nanoseconds } | null {
  const { from, to } = passage;
  if (from.time === to.time) {
    const events = to.event - from.event;
    const duration = Math.min(TRAVEL, (Math.abs(events) - 1) * EVEN_INTERVAL);
    return elapsed < duration ? { event: from.event + Math.trunc((events * elapsed) / duration), time: to.time } : null;
  }
  const time = runTimeAt(listStretches(passage), elapsed);
  return time === null ? null : { event: null, time: Math.floor(time) };
}

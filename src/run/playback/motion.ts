/**
 * Animates a playhead between two events. The functions are pure, so that a step back exactly reverses a step forward.
 */
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Playhead } from '../state/types.ts';

/** The shortest and the longest animation of a single step (wall-clock ms). */
export const STEP_SHORTEST = 120;
export const STEP_LONGEST = 420;

/** At the speed 'even', which ignores simulated time, each event plays for this long (wall-clock ms). */
export const EVEN_INTERVAL = 420;

/** The interval between steps when playing with reduced motion (ms). */
export const STILL_INTERVAL = 800;

/**
 * How long a step's animation takes (ms). It grows with the logarithm of `gap`, the simulated time between the two
 * events, and is 0 for events at the same time.
 */
export function stepDuration(gap: Nanoseconds): number {
  if (gap <= 0) return 0;
  const longer = 50 * Math.log10(Math.max(1, gap / 1_000));
  return Math.min(STEP_LONGEST, STEP_SHORTEST + longer);
}

/** An animated move of the playhead, forward or back, with its start in wall-clock time (ms). */
export type Tween = {
  readonly from: Playhead;
  readonly to: Playhead;
  readonly began: number;
  readonly duration: number;
};

/**
 * The playhead's position in an animation at the wall-clock time `now`. The event number is clamped to the animation's
 * range, because events outside that range may have the same simulated time.
 * @param locate gives the last event at or before a simulated time
 */
export function tweenAt(
  tween: Tween,
  now: number,
  locate: (time: Nanoseconds) => number | null,
): { readonly playhead: Playhead; readonly done: boolean } {
  const part = (now - tween.began) / tween.duration;
  if (part >= 1) return { playhead: tween.to, done: true };
  const { from, to } = tween;
  const time = Math.round(from.time + (to.time - from.time) * Math.max(0, part));
  const low = Math.min(from.event, to.event);
  const high = Math.max(from.event, to.event);
  const event = Math.min(high, Math.max(low, locate(time) ?? from.event));
  // A forward step reaches its event only at the end of the animation; until then the previous frame stays.
  return { playhead: { event: event === to.event && to.event > from.event ? to.event - 1 : event, time }, done: false };
}

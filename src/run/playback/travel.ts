/** Advances a playhead over the loaded events of a run, by simulated time or by a number of events. Pure. */
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Playhead } from '../state/types.ts';

/** What playback needs to know about the loaded events of a branch. */
export interface LoadedEvents {
  /** The time of an event (0 for event −1, the start); null if the event is not loaded or does not exist. */
  timeOf(event: number): Nanoseconds | null;
  /** The time of the event after this one; null if that event is not loaded or does not exist. */
  timeAfter(event: number): Nanoseconds | null;
  /** Whether playing pauses at this event. */
  stopsAt(event: number): boolean;
}

export type Travelled = {
  readonly playhead: Playhead;
  /** The fraction of a nanosecond, or of an event, that is carried over to the next frame. */
  readonly rest: number;
  /**
   * Why the playhead stopped short. `stop`: it reached an event at which playback pauses. `edge`: it reached the end of
   * the loaded events. Null: it did not stop.
   */
  readonly halt: 'stop' | 'edge' | null;
};

/** Advances the playhead by `duration` of simulated time (ns, possibly fractional). */
export function travelTime(loaded: LoadedEvents, from: Playhead, duration: number): Travelled {
  const exact = from.time + duration;
  const time = Math.floor(exact);
  for (let { event } = from; ; event++) {
    const until = loaded.timeAfter(event);
    if (until !== null && time < until) return { playhead: { event, time }, rest: exact - time, halt: null };
    const next = loaded.timeOf(event + 1);
    if (next === null) {
      const here = Math.max(from.time, loaded.timeOf(event) ?? 0);
      return { playhead: { event, time: until ?? here }, rest: 0, halt: 'edge' };
    }
    if (loaded.stopsAt(event + 1)) return { playhead: { event: event + 1, time: next }, rest: 0, halt: 'stop' };
  }
}

/** Advances the playhead by a number of events. A fraction puts it part of the way to the next event. */
export function travelEvents(loaded: LoadedEvents, from: Playhead, events: number): Travelled {
  let { event } = from;
  let rest = events;
  for (; rest >= 1; rest--) {
    const next = loaded.timeOf(event + 1);
    if (next === null) {
      return {
        playhead: event === from.event ? from : { event, time: loaded.timeOf(event) ?? from.time },
        rest: 0,
        halt: 'edge',
      };
    }
    event++;
    if (loaded.stopsAt(event)) return { playhead: { event, time: next }, rest: 0, halt: 'stop' };
  }
  const start = loaded.timeOf(event) ?? from.time;
  const until = loaded.timeAfter(event) ?? start;
  return { playhead: { event, time: Math.round(start + (until - start) * rest) }, rest, halt: null };
}

/** How far the playhead is between its event and the next event, as a fraction (0 to 1) of the time between them. */
export function fractionToNextEvent(loaded: LoadedEvents, { event, time }: Playhead): number {
  const start = loaded.timeOf(event) ?? time;
  const gap = (loaded.timeAfter(event) ?? start) - start;
  return gap === 0 ? 0 : Math.min(0.999, (time - start) / gap);
}

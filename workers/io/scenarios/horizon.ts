import { SECOND, type Nanoseconds } from '../../core/model/time.ts';

export const USUAL_HORIZON = 10 * SECOND;
/** How long a run goes on after its last event, unless `until` says otherwise. */
export const AFTER_LAST_EVENT = 5 * SECOND;

export function horizonAfter(times: readonly Nanoseconds[], usual = USUAL_HORIZON): Nanoseconds {
  const last = times.reduce((latest, time) => Math.max(latest, time), 0);
  return last < usual ? usual : last + AFTER_LAST_EVENT;
}

/** The visible time window. It depends only on the playhead, and moves in steps of a quarter of its length. */
import { useCallback, useSyncExternalStore } from 'react';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { roundUp } from './scales.ts';

export type TimeWindow = { readonly from: Nanoseconds; readonly until: Nanoseconds };

/** The current length of a run's time window. */
export type WindowLength = (session: Session) => Nanoseconds;

const ENDS = [1, 1.2, 1.6, 2, 2.4, 3.2, 4, 6, 8, 10];

/** Rounds a length up to the next round value. */
export function roundLength(length: Nanoseconds): Nanoseconds {
  return roundUp(Math.max(1, length), ENDS);
}

export function timeWindowAt(now: Nanoseconds, length: Nanoseconds): TimeWindow {
  const quarter = length / 4;
  // At least half of the window lies behind the playhead, once that much time has passed, and a quarter ahead.
  const from = Math.max(0, Math.floor(now / quarter) - 2) * quarter;
  return { from, until: from + length };
}

/** The time of a run's last event; infinity while more may come. */
function endOf({ store }: Session): Nanoseconds {
  const { index } = store.getState();
  return index?.ended ? index.time : Infinity;
}

/**
 * The visible time window. The window changes seldom, while the playhead moves all the time. It stops at the end of the
 * runs on the page, beyond which it would be empty.
 * @param lastDrawn the window stops here too: heartbeats keep a run going long after its last message
 */
export function useTimeWindow(session: Session, lengthOf: WindowLength, lastDrawn = Infinity): TimeWindow {
  const follow = useCallback((changed: () => void) => session.player.onFrame(changed), [session]);
  const length = lengthOf(session);
  const runs = useRuns(session);
  const from = useSyncExternalStore(follow, () => {
    const end = Math.max(...runs.map((run) => endOf(run.session)));
    return timeWindowAt(Math.min(session.player.playhead.time, end, lastDrawn), length).from;
  });
  return { from, until: from + length };
}

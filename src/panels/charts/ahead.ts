/**
 * What a run measures at the end of the stretch on the page: what is past there holds all that is drawn, and the future
 * of the playhead.
 */
import { useSyncExternalStore } from 'react';
import type { Measures } from '../../../workers/service/contract.ts';
import type { Session } from '../../run/state/types.ts';
import { measuresAt, type MeasuresStore } from '../../run/state/measures.ts';
import { stretchAt, type LengthOf } from './stretch.ts';

/** The last event that is loaded and lies in the stretch around the playhead. */
function lastEvent(session: Session, lengthOf: LengthOf): number {
  const { player } = session;
  const { playhead } = player;
  const events = player.chunk()?.events ?? [];
  const { until } = stretchAt(playhead.time, lengthOf(session));
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (events[middle]!.time <= until) low = middle + 1;
    else high = middle;
  }
  return Math.max(playhead.event, events[low - 1]?.event ?? 0);
}

/** @returns a hook that measures the end of a stretch of this length; all that use it share one question a run. */
export function aheadBy(lengthOf: LengthOf): (session: Session) => Measures | null {
  const stores = new WeakMap<Session, MeasuresStore>();
  return function useAhead(session) {
    const store = stores.get(session) ?? measuresAt(session, 'ahead', () => lastEvent(session, lengthOf));
    stores.set(session, store);
    return useSyncExternalStore(store.subscribe, store.current);
  };
}

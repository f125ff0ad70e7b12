/** Measures a run at the end of the visible time window, so that a chart can draw the playhead's future too. */
import type { Measures } from '../../../workers/service/contract.ts';
import type { LargePart } from '../../../workers/core/model/presentation/chart.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Session } from '../../run/state/types.ts';
import { MeasuresStore, useMeasuresIn } from '../../run/state/measures.ts';
import { timeWindowAt, type WindowLength } from './time-window.ts';
import { lastIndexWhere } from '../../../workers/core/util/binary-search.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';

/** The last loaded event in the time window around the playhead. */
function lastEvent(session: Session, lengthOf: WindowLength): number {
  const { player } = session;
  const { playhead } = player;
  const events = player.chunk()?.events ?? [];
  const { until } = timeWindowAt(playhead.time, lengthOf(session));
  const last = lastIndexWhere(events, ({ time }) => time <= until);
  return Math.max(playhead.event, events[last]?.event ?? 0);
}

/** The times of a chunk's events. */
type ChunkTimes = {
  readonly opening: { readonly event: number };
  readonly events: readonly { readonly time: Nanoseconds }[];
  readonly nextTime: Nanoseconds | null;
};

/** Nothing changes between two events, so a measurement at one event holds until the next. */
export function holdsUntil({ event, time }: Pick<Measures, 'event' | 'time'>, chunk: ChunkTimes | null): Nanoseconds {
  if (!chunk) return time;
  const next = event - chunk.opening.event;
  return next === chunk.events.length ? (chunk.nextTime ?? Infinity) : (chunk.events[next]?.time ?? time);
}

/**
 * @returns a hook for the measures at the end of a window of this length; its callers share one request for each run
 */
export function windowEndMeasures(lengthOf: WindowLength, part: LargePart): (session: Session) => Measures | null {
  const stores = new WeakMap<Session, MeasuresStore>();
  return function useAhead(session) {
    const create = () => new MeasuresStore(session, 'ahead', () => lastEvent(session, lengthOf));
    return useMeasuresIn(getOrInsert(stores, session, create), part);
  };
}

/**
 * The length of the charts' shared time window: the user's choice here or in the space–time diagram, or else about
 * twenty seconds of playback at the scenario's speed.
 */
import type { Nanoseconds } from '../../../../workers/core/model/time.ts';
import { roundLength } from '../time-window.ts';
import type { Session } from '../../../run/state/types.ts';
import { drawerWindow } from '../../timeline/drawer-window.ts';

const SECONDS = 20e9;
/** At the speed "even", the window is the horizon divided by this. */
const PART = 6;

function usualLength({ store }: Session): Nanoseconds {
  const { opening, horizon } = store.getState().info.scenario;
  const length = typeof opening.speed === 'number' ? SECONDS * opening.speed : horizon / PART;
  return Math.min(horizon, length);
}

export function lengthOf(session: Session): Nanoseconds {
  return roundLength(drawerWindow(session).getState().lengths.time ?? usualLength(session));
}

/** @param factor below 1 zooms in */
export function zoomBy(session: Session, factor: number): void {
  const { horizon } = session.store.getState().info.scenario;
  const time = Math.min(Math.max(horizon, lengthOf(session)), Math.max(1000, lengthOf(session) * factor));
  drawerWindow(session).setState(({ lengths }) => ({ lengths: { ...lengths, time } }));
}

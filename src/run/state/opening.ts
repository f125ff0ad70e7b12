import type { Session } from './types.ts';

/**
 * Whether the playhead is at the time at which the scenario opens, and that time is after 0. A slow machine first shows
 * the network before any event and then jumps to this time; callers use this to tell that jump from a user's step.
 */
export function standsAtOpening({ store, player }: Pick<Session, 'store' | 'player'>): boolean {
  const { time } = store.getState().info.scenario.opening;
  return time > 0 && player.playhead.time === time;
}

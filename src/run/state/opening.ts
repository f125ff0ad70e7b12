import type { Session } from './types.ts';

/**
 * Whether the playhead is at the scenario's opening time, if that is after 0. A slow machine shows the initial network
 * first, and the jump from there must not count as a user's step.
 */
export function standsAtOpening({ store, player }: Pick<Session, 'store' | 'player'>): boolean {
  const { time } = store.getState().info.scenario.opening;
  return time > 0 && player.playhead.time === time;
}

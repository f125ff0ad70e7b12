import type { Session } from './types.ts';

/**
 * Whether the playhead is at the scenario's opening, where that is later than the run's beginning. On a slow machine the
 * network is drawn before its first event meanwhile, and the jump from there is nobody's step.
 */
export function standsAtOpening({ store, player }: Pick<Session, 'store' | 'player'>): boolean {
  const { time } = store.getState().info.scenario.opening;
  return time > 0 && player.playhead.time === time;
}

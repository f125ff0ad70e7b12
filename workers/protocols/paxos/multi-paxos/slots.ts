/** The log of Multi-Paxos, in which there may be gaps. */
import { placesFrom, withPlace } from '../log.ts';
import type { Accepted, State } from './state.ts';

export function withSlot(state: State, accepted: Accepted): State {
  return {
    ...state,
    log: withPlace(state.log, accepted.slot, accepted),
    lastSlot: Math.max(state.lastSlot, accepted.slot),
  };
}

/** The accepted entries in a range of slots, up to a maximum count. */
export function slotsFrom(
  { log, lastSlot }: Pick<State, 'log' | 'lastSlot'>,
  from: number,
  to = lastSlot,
  most?: number,
): readonly Accepted[] {
  return placesFrom(log, from, to, most);
}

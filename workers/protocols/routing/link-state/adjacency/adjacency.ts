import { scheduleOrigination } from '../origination/router-lsa.ts';
import { forgetFlushed } from '../flood.ts';
import { nothingExchanged, withNeighbour, type Process } from '../neighbours.ts';
import type { Neighbour, State } from '../state.ts';

/** Marks an adjacency as Full once the databases are synchronised, and schedules a new router-LSA. */
export function becomeFull(self: Process, state: State, neighbour: Neighbour): State {
  self.note('link-state.full', { node: self.id, neighbour: neighbour.node, cost: neighbour.cost });
  const after = withNeighbour(state, { ...neighbour, phase: 'Full' });
  return scheduleOrigination(self, forgetFlushed(after), self.config.originateDelay);
}

/**
 * Tears down an adjacency and clears the neighbour's lists. If the adjacency was Full, also schedules a new router-LSA.
 */
export function breakOff(self: Process, state: State, neighbour: Neighbour, phase: 'Down' | 'Init' | '2-Way'): State {
  for (const timer of ['database', 'request', 'gather', 'resend', 'ack'] as const) {
    self.clearTimer(`${timer}:${neighbour.link}`);
  }
  if (phase === 'Down') self.clearTimer(`dead:${neighbour.link}`);
  const wasFull = neighbour.phase === 'Full';
  const after = withNeighbour(state, { ...neighbour, phase, ...nothingExchanged });
  if (!wasFull) return forgetFlushed(after);
  // On a shared segment the new LSA is delayed: a new designated router may be elected shortly, and the LSA can then
  // name it.
  return scheduleOrigination(self, forgetFlushed(after), neighbour.shared ? self.config.originateDelay : 0);
}

import { scheduleOrigination } from '../origination/router-lsa.ts';
import { forgetFlushed } from '../flood.ts';
import { nothingExchanged, withNeighbour, type Process } from '../neighbours.ts';
import type { Neighbour, State } from '../state.ts';

/** Both databases have crossed: the adjacency is full, and our LSA will say so. */
export function becomeFull(self: Process, state: State, neighbour: Neighbour): State {
  self.note('link-state.full', { node: self.id, neighbour: neighbour.node, cost: neighbour.cost });
  const after = withNeighbour(state, { ...neighbour, phase: 'Full' });
  return scheduleOrigination(self, forgetFlushed(after), self.config.originateDelay);
}

/** The adjacency is gone: what was to be sent to the neighbour is forgotten, and our LSA says so at once. */
export function breakOff(self: Process, state: State, neighbour: Neighbour, phase: 'Down' | 'Init' | '2-Way'): State {
  for (const timer of ['database', 'request', 'gather', 'resend', 'ack'] as const) {
    self.clearTimer(`${timer}:${neighbour.link}`);
  }
  if (phase === 'Down') self.clearTimer(`dead:${neighbour.link}`);
  const wasFull = neighbour.phase === 'Full';
  const after = withNeighbour(state, { ...neighbour, phase, ...nothingExchanged });
  if (!wasFull) return forgetFlushed(after);
  // On a shared segment another router may be designated in a moment: then the LSA tells of that one at once.
  return scheduleOrigination(self, forgetFlushed(after), neighbour.shared ? self.config.originateDelay : 0);
}

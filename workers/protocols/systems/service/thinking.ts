/** A closed loop: each user waits for the answer, and thinks for an exponential time before the next request. */
import { variate } from '../../shared/variates.ts';
import type { InstanceState, Process } from './state.ts';

/** @param id tells this user's timer and draw from those of the others */
export function planThinking(self: Process, { since }: InstanceState, id: number): void {
  const { users, think } = self.config;
  if (users === 0) return;
  const thinks = variate('exponential', think, 0, (n, below) => self.draw(['think', id, n], below));
  self.setTimer(`think:${id}`, Math.max(0, since - self.monotonic) + thinks);
}

/**
 * A circuit breaker for each part that is called (Nygard, Release It!, "Circuit Breaker"): closed, open after failures
 * in a row, and then half open, when one call tries whether the part is back.
 */
import { peerAt, updatePeer } from './peers.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { Instance, Process } from './state.ts';

export function isBreakerClosed(self: Process, instance: Instance, target: number): boolean {
  return peerAt(self, instance, target).openUntil === null || self.config.breaker === 0;
}

/** Whether the call with this number may go out. */
export function breakerAdmits(self: Process, instance: Instance, target: number, id: number): boolean {
  const peer = peerAt(self, instance, target);
  if (peer.openUntil === null || self.config.breaker === 0) return true;
  if (self.monotonic < peer.openUntil || peer.probe !== 0) return false;
  updatePeer(self, instance, target, { probe: id });
  return true;
}

/** Records a call's result. While the breaker is open only its probe counts: other answers are to earlier calls. */
export function breakerCounts(self: Process, instance: Instance, target: number, id: number, isOk: boolean): void {
  const { breaker, breakerTime, calls } = self.config;
  const peer = peerAt(self, instance, target);
  const isOpen = peer.openUntil !== null;
  if (isOpen ? peer.probe !== id : breaker === 0 || (isOk && peer.failures === 0)) return;
  const failures = isOk ? 0 : peer.failures + 1;
  const opens = breaker > 0 && failures >= breaker;
  const openUntil = opens ? self.monotonic + breakerTime : null;
  updatePeer(self, instance, target, { failures, openUntil, probe: 0 });
  const about = { node: self.id, part: calls[target]!.part };
  if (opens) self.note('service.breaker-opens', { ...about, failures, time: breakerTime / MILLISECOND });
  else if (isOpen) self.note('service.breaker-closes', about);
}

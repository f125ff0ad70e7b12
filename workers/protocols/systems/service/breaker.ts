/**
 * A circuit breaker for each part that is called (Nygard, Release It!, "Circuit Breaker"): closed, open after failures
 * in a row, and then half open, when one call tries whether the part is back.
 */
import { MILLISECOND } from '../../../core/model/time.ts';
import type { Instance, Peer, Process } from './state.ts';

export const unknownPeer: Peer = { failures: 0, openUntil: null, probe: 0, primary: 0 };

/** Whether the call with this number may go out. */
export function breakerAdmits(self: Process, instance: Instance, target: number, id: number): boolean {
  const peer = instance.peers[target]!;
  if (peer.openUntil === null || self.config.breaker === 0) return true;
  if (self.monotonic < peer.openUntil || peer.probe !== 0) return false;
  instance.peers = instance.peers.with(target, { ...peer, probe: id });
  return true;
}

/** While the breaker is open only its probe counts: other answers belong to calls from before. */
export function breakerCounts(self: Process, instance: Instance, target: number, id: number, isOk: boolean): void {
  const { breaker, breakerTime, calls } = self.config;
  const peer = instance.peers[target]!;
  const isOpen = peer.openUntil !== null;
  if (isOpen ? peer.probe !== id : breaker === 0 || (isOk && peer.failures === 0)) return;
  const failures = isOk ? 0 : peer.failures + 1;
  const opens = breaker > 0 && failures >= breaker;
  const openUntil = opens ? self.monotonic + breakerTime : null;
  instance.peers = instance.peers.with(target, { ...peer, failures, openUntil, probe: 0 });
  const about = { node: self.id, part: calls[target]!.part };
  if (opens) self.note('service.breaker-opens', { ...about, failures, time: breakerTime / MILLISECOND });
  else if (isOpen) self.note('service.breaker-closes', about);
}

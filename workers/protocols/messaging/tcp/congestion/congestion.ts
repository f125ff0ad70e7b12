/** The congestion window, in segments: Reno and CUBIC as Linux implements them (RFC 5681, 6937), and Tahoe. */
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { afterLoss, afterPause, BETA, followCurve, freshCubic } from './cubic.ts';
import type { Config, Congestion, Connection, Draft, ConnectionEffects, Undo } from '../state.ts';

/** The smallest threshold, in segments (RFC 5681, equation 4). */
const THRESHOLD_MIN = 2;

/** The initial congestion window in segments (RFC 5681, 3.1, unless `initialWindow` is set). */
export function initialWindowOf({ initialWindow, segmentBytes }: Config): number {
  if (initialWindow > 0) return initialWindow;
  return segmentBytes > 2190 ? 2 : segmentBytes > 1095 ? 3 : 4;
}

/** The number of segments in flight. Without SACK, each duplicate ACK means that one has left the network. */
export function flyingOf({ sending, congestion }: Connection | Draft): number {
  return Math.max(0, sending.flying - congestion.duplicates);
}

/**
 * The window that is reported. During recovery it is the reduced one, though more or fewer segments may be in flight
 * (RFC 6937).
 */
export function windowOf({ phase, window, threshold }: Congestion): number {
  return phase === 'recovery' ? (threshold ?? window) : window;
}

export function isSlowStart({ window, threshold }: Congestion): boolean {
  return threshold === null || window < threshold;
}

/**
 * Sets `ssthresh` to half of the flight size (RFC 5681, 3.1), or to CUBIC's 70%. Linux takes that share of the window,
 * which it grows only while the window is used.
 */
export function lowerThreshold(congestion: Draft['congestion']): void {
  const { window, cubic } = congestion;
  congestion.threshold = Math.max(THRESHOLD_MIN, Math.floor(window * (cubic ? BETA : 1 / 2)));
  congestion.credit = 0;
  if (cubic) congestion.cubic = afterLoss(cubic, window);
}

/** Slow start may resume up to three quarters of a window that has worked (RFC 2861, 3). */
function provenThreshold({ window, threshold }: Congestion): number | null {
  return threshold === null ? null : Math.max(threshold, (window >> 1) + (window >> 2));
}

/** Remembers the window before a reduction, for an undo. Tahoe never undoes one. */
function prepareUndo(congestion: Draft['congestion'], { config, now }: ConnectionEffects): void {
  if (config.congestionControl === 'tahoe') return;
  congestion.undo = { window: congestion.window, threshold: provenThreshold(congestion), resentAt: now };
}

/** Undoes a spurious reduction of the window and the threshold (RFC 4015). */
export function undoReduction(congestion: Draft['congestion'], { window, threshold }: Undo): void {
  congestion.window = Math.max(congestion.window, window);
  congestion.threshold = threshold;
  congestion.phase = 'open';
  congestion.undo = null;
}

/**
 * Grows the window: by one segment per acknowledged segment in slow start; above the threshold by one per window (RFC
 * 5681, 3.1), or along CUBIC's curve.
 */
export function grow(draft: Draft, acknowledged: number, now: Nanoseconds): void {
  const { congestion } = draft;
  if (!isUsed(congestion)) return;
  let left = acknowledged;
  if (isSlowStart(congestion)) {
    const window = Math.min(congestion.window + left, congestion.threshold ?? Infinity);
    left -= window - congestion.window;
    congestion.window = window;
    if (left === 0) return;
  }
  const cost = congestion.cubic ? followCurve(draft, congestion.cubic, left, now) : congestion.window;
  // Credit that was saved at a higher cost is worth one segment at most.
  const credit = Math.min(congestion.credit, cost) + left;
  const gained = Math.floor(credit / cost);
  congestion.credit = credit - gained * cost;
  congestion.window += gained;
}

/** A window that is not used says nothing about the network, and does not grow (RFC 9293, 3.8.2; RFC 7661). */
function isUsed(congestion: Congestion): boolean {
  return congestion.limited || (isSlowStart(congestion) && congestion.window < 2 * congestion.most);
}

/** After sending, records whether the congestion window was the limit. */
export function judgeUse({ sending, congestion }: Draft, limited: boolean): void {
  if (sending.una < congestion.judged && !limited && (congestion.limited || sending.flight.length <= congestion.most)) {
    return;
  }
  congestion.limited = limited;
  congestion.most = sending.flight.length;
  congestion.judged = sending.next;
}

/** Enters fast recovery: the window is reduced over one round trip, while segments continue to be sent. */
export function beginRecovery({ sending, congestion, timing }: Draft, effects: ConnectionEffects): void {
  prepareUndo(congestion, effects);
  timing.probed = null;
  congestion.before = congestion.window;
  congestion.delivered = 0;
  congestion.sent = 0;
  lowerThreshold(congestion);
  congestion.phase = 'recovery';
  congestion.until = sending.next;
}

/** Proportional rate reduction (RFC 6937): sets the window after an acknowledgement during recovery. */
export function reduce(draft: Draft, delivered: number, isForward: boolean): void {
  const { congestion } = draft;
  if (delivered <= 0) return;
  const flying = flyingOf(draft);
  const threshold = congestion.threshold ?? congestion.window;
  congestion.delivered += delivered;
  const room = threshold - flying;
  const proportional = Math.ceil((threshold * congestion.delivered) / congestion.before) - congestion.sent;
  const slowStartBound = Math.max(congestion.delivered - congestion.sent, delivered) + (isForward ? 1 : 0);
  const due = room < 0 ? proportional : Math.min(room, slowStartBound);
  // The first retransmission is sent at once, whatever the formula says.
  congestion.window = flying + Math.max(due, congestion.sent === 0 ? 1 : 0);
}

/** Leaves fast recovery, once everything in flight at the loss has been acknowledged. */
export function endRecovery({ congestion }: Draft): void {
  if (congestion.phase === 'recovery') congestion.window = congestion.threshold ?? congestion.window;
  congestion.phase = 'open';
  congestion.undo = null;
  congestion.duplicates = 0;
}

/** After a timeout, and with Tahoe after every loss: begin anew with one segment (RFC 5681, 3.1). */
export function collapse({ sending, congestion }: Draft, effects: ConnectionEffects): void {
  const isNewLoss = congestion.phase === 'loss' ? sending.tries === 1 : congestion.phase === 'open';
  if (isNewLoss || sending.una >= congestion.until) {
    prepareUndo(congestion, effects);
    lowerThreshold(congestion);
  }
  congestion.before = congestion.window;
  congestion.cubic &&= freshCubic;
  congestion.credit = 0;
  congestion.window = 1;
  congestion.duplicates = 0;
  congestion.phase = 'loss';
  congestion.until = sending.next;
}

/** Restarts the window after an idle period longer than the timeout (RFC 5681, 4.1). */
export function restart({ sending, congestion, timing }: Draft, effects: ConnectionEffects, timeout: number): void {
  const first = Math.min(initialWindowOf(effects.config), congestion.window);
  if (timing.smoothed === null || sending.flight.length > 0) return;
  if (sending.next === sending.written) return;
  if (congestion.cubic) congestion.cubic = afterPause(congestion.cubic, effects.now - sending.at);
  if (effects.now - sending.at > timeout) congestion.threshold = provenThreshold(congestion);
  for (let idle = effects.now - sending.at - timeout; idle > 0 && congestion.window > first; idle -= timeout) {
    congestion.window = Math.max(first, congestion.window >> 1);
  }
}

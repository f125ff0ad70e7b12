/** The sender's timers, and what happens when they expire. */
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { collapse, flyingOf, windowOf } from './congestion/congestion.ts';
import { lose, loseOvertaken, react } from './loss.ts';
import { noteLate } from './write-notes.ts';
import {
  dataIn,
  emitAcknowledgement,
  isQuiet,
  repeat,
  sendBeyondWindow,
  transmit,
  type Held,
  type Outcome,
} from './sending.ts';
import type { Draft, ConnectionEffects, SenderTimer } from './state.ts';
import { FIRST_TIMEOUT, timeoutOf } from './timing.ts';

/** The longest that an acknowledgement is delayed anywhere (RFC 8985, 7.2). */
const DELAYED_MAX = 200 * MILLISECOND;

/** Added to two round trips before a tail loss probe (Linux: `TCP_TIMEOUT_MIN_US`). */
const PROBE_SLACK = 2 * MILLISECOND;

/** The number of SYN retries at 1 s intervals, before the wait doubles (Linux: `tcp_syn_linear_timeouts`). */
const SYN_LINEAR = 4;

/** The number of retransmissions before a connection is given up (Linux: `tcp_syn_retries`, `tcp_retries2`). */
const SYN_TRIES = 6 + SYN_LINEAR;
const TRIES = 15;

export function isOpening({ phase }: Draft): boolean {
  return phase === 'syn-sent' || phase === 'syn-received';
}

function timeout(draft: Draft, effects: ConnectionEffects): Nanoseconds {
  const { tries } = draft.sending;
  if (isOpening(draft)) return timeoutOf(draft.timing, FIRST_TIMEOUT, Math.max(0, tries - SYN_LINEAR));
  // Linux's timers count whole ticks. So an acknowledgement that is due at the same moment comes first.
  return Math.ceil(timeoutOf(draft.timing, effects.config.timeoutMin, tries) / MILLISECOND) * MILLISECOND;
}

/** The tail loss probe's timeout: no later segment would reveal a loss of the last ones (RFC 8985, 7.2). */
function tailTimeout(draft: Draft): Nanoseconds | null {
  const { sack, congestion, timing, sending } = draft;
  const isInOrder = congestion.phase === 'open' && sending.flying === sending.flight.length;
  if (!sack || !isInOrder || timing.smoothed === null || timing.probed !== null || isOpening(draft)) return null;
  return 2 * timing.smoothed + (sending.flight.length === 1 ? DELAYED_MAX : PROBE_SLACK);
}

function arm(draft: Draft, effects: ConnectionEffects, patience: SenderTimer, delay: Nanoseconds): void {
  draft.sending.waitsFor = patience;
  if (patience === 'retransmit') draft.sending.deadline = effects.now + delay;
  effects.arm('patience', delay, isQuiet(draft));
}

/** Waits for an acknowledgement until the deadline at most. */
function awaitAcknowledgement(draft: Draft, effects: ConnectionEffects): void {
  const left = Math.max(0, draft.sending.deadline - effects.now);
  const tail = tailTimeout(draft);
  if (tail === null) arm(draft, effects, 'retransmit', left);
  else arm(draft, effects, 'tail', Math.min(tail, left));
}

/**
 * Restarts the sender's single timer.
 * @param late the time until a missing segment counts as lost; 0: none is missing
 */
export function wait(draft: Draft, effects: ConnectionEffects, held: Held, late: Nanoseconds = 0): void {
  const { sending } = draft;
  sending.deadline = effects.now + timeout(draft, effects);
  if (late > 0) return arm(draft, effects, 'reorder', late);
  if (sending.flight.length > 0) return awaitAcknowledgement(draft, effects);
  if (held === 'window') return arm(draft, effects, 'persist', timeout(draft, effects));
  if (sending.waitsFor === null) return;
  sending.waitsFor = null;
  effects.disarm('patience');
}

/**
 * After sending without a new acknowledgement. A running retransmission timer is not restarted (RFC 6298, 5.1), unless
 * the oldest segment itself was sent again.
 */
export function keepWaiting(draft: Draft, effects: ConnectionEffects, { fresh, again, held }: Outcome): void {
  const { waitsFor, flight } = draft.sending;
  const isFirst = waitsFor === null || (waitsFor === 'persist' && fresh > 0);
  if (isFirst || (again.length > 0 && again[0] === flight[0])) wait(draft, effects, held);
  else if (fresh > 0 && waitsFor !== 'reorder') awaitAcknowledgement(draft, effects);
}

/** The sender's timer has expired. */
export function losePatience(draft: Draft, effects: ConnectionEffects): void {
  switch (draft.sending.waitsFor) {
    case 'retransmit':
      return sendAgain(draft, effects);
    case 'tail':
      return probeTail(draft, effects);
    case 'reorder':
      return giveUpLate(draft, effects);
    case 'persist':
      return probeWindow(draft, effects);
    case null:
  }
}

function giveUp(draft: Draft, effects: ConnectionEffects, tries: number): void {
  effects.note('tcp.give-up', { node: effects.node, peer: draft.peer, tries });
  draft.phase = 'closed';
}

/** The retransmission timeout has expired: all segments in flight count as lost (RFC 6298, 5.4 to 5.6). */
function sendAgain(draft: Draft, effects: ConnectionEffects): void {
  const { sending, congestion, timing } = draft;
  const [first] = sending.flight;
  if (!first) return;
  const waited = timeout(draft, effects);
  sending.tries++;
  if (sending.tries > (isOpening(draft) ? SYN_TRIES : TRIES)) return giveUp(draft, effects, sending.tries - 1);
  const before = windowOf(congestion);
  const isData = dataIn(sending, first.seq, first.end) > 0;
  if (!isOpening(draft)) {
    collapse(draft, effects);
    lose(sending, () => true);
    timing.probed = null;
  }
  repeat(draft, effects, 'first');
  const next = timeout(draft, effects);
  const args = {
    node: effects.node,
    peer: draft.peer,
    seq: first.seq,
    waited: waited / MILLISECOND,
    next: next / MILLISECOND,
    tries: sending.tries,
  };
  const afterHandshake = isData ? 'tcp.timeout' : 'tcp.close-again';
  effects.note(isOpening(draft) ? 'tcp.connect-again' : afterHandshake, {
    ...args,
    window: before,
    threshold: congestion.threshold,
  });
  arm(draft, effects, 'retransmit', next);
}

function probeTail(draft: Draft, effects: ConnectionEffects): void {
  const { sending, timing } = draft;
  const fresh = sendBeyondWindow(draft, effects);
  const sent = fresh ?? repeat(draft, effects, 'last');
  timing.probed = { end: sending.next, isRetransmission: !fresh };
  effects.note('tcp.tail-probe', {
    node: effects.node,
    peer: draft.peer,
    seq: sent.seq,
    roundTrip: (timing.smoothed ?? 0) / MILLISECOND,
    form: fresh ? 'new' : null,
  });
  arm(draft, effects, 'retransmit', timeout(draft, effects));
}

/** The reordering window has passed, so the late segments count as lost. */
function giveUpLate(draft: Draft, effects: ConnectionEffects): void {
  const { wait: late } = loseOvertaken(draft, effects.now);
  const { congestion, sending } = draft;
  const isNoticed = sending.lost > 0 && congestion.phase === 'open';
  if (isNoticed) {
    react(draft, effects);
    congestion.window = flyingOf(draft) + 1;
  }
  const { held, again } = transmit(draft, effects);
  if (again[0]) noteLate(draft, effects, again[0].seq, isNoticed);
  wait(draft, effects, held, late);
}

/** Probes a zero window, since the window update may have been lost (RFC 9293, 3.8.6.1). */
function probeWindow(draft: Draft, effects: ConnectionEffects): void {
  const { sending } = draft;
  // A peer that answers may keep its window closed for ever.
  if (sending.unanswered >= TRIES) return giveUp(draft, effects, sending.unanswered);
  const waited = timeout(draft, effects);
  sending.tries++;
  sending.unanswered++;
  emitAcknowledgement(draft, effects, null, sending.una - 1);
  const next = timeout(draft, effects);
  effects.note('tcp.window-probe', {
    node: effects.node,
    peer: draft.peer,
    waited: waited / MILLISECOND,
    next: next / MILLISECOND,
    left: sending.written - sending.next,
  });
  arm(draft, effects, 'persist', next);
}

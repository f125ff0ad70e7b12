/** What the sending side waits for, and what it does when that does not come in time. */
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { beginRecovery, collapse, flyingOf } from './congestion.ts';
import { lose, loseOvertaken } from './loss.ts';
import { dataIn, emitAcknowledgement, isQuiet, repeat, transmit, type Held } from './sending.ts';
import type { Draft, Outlet, Patience } from './state.ts';
import { FIRST_TIMEOUT, timeoutOf } from './timing.ts';

/** The longest that an acknowledgement is delayed anywhere (RFC 8985, 7.2). */
const DELAYED_MAX = 200 * MILLISECOND;

/**
 * So often the first segment of a connection is sent again after 1 s each; only then does the wait double (Linux:
 * `tcp_syn_linear_timeouts`).
 */
const SYN_LINEAR = 4;

/** So often a segment is sent again before the connection is given up (Linux: `tcp_syn_retries`, `tcp_retries2`). */
const SYN_TRIES = 6 + SYN_LINEAR;
const TRIES = 15;

export function isOpening({ phase }: Draft): boolean {
  return phase === 'syn-sent' || phase === 'syn-received';
}

function timeout(draft: Draft, outlet: Outlet): Nanoseconds {
  const { tries } = draft.sending;
  if (isOpening(draft)) return timeoutOf(draft.timing, FIRST_TIMEOUT, Math.max(0, tries - SYN_LINEAR));
  return timeoutOf(draft.timing, outlet.config.timeoutMin, tries);
}

/**
 * Where the last segments are lost, nothing that follows shows it: they are asked about before the timeout (RFC 8985,
 * 7.2).
 */
function tailTimeout(draft: Draft, outlet: Outlet): Nanoseconds | null {
  const { sack, congestion, timing, sending } = draft;
  if (!sack || congestion.phase !== 'open' || timing.smoothed === null || timing.probed !== null || isOpening(draft)) {
    return null;
  }
  return Math.min(timeout(draft, outlet), 2 * timing.smoothed + (sending.flight.length === 1 ? DELAYED_MAX : 0));
}

function arm(draft: Draft, outlet: Outlet, patience: Patience, delay: Nanoseconds): void {
  draft.sending.waitsFor = patience;
  outlet.arm('patience', delay, isQuiet(draft));
}

/**
 * Sets the one timer of the sending side anew.
 * @param late how long a missing segment may still only be late; 0: none is in question
 */
export function wait(draft: Draft, outlet: Outlet, held: Held, late: Nanoseconds = 0): void {
  const { sending } = draft;
  if (late > 0) return arm(draft, outlet, 'reorder', late);
  if (sending.flight.length > 0) {
    const tail = tailTimeout(draft, outlet);
    return tail === null ? arm(draft, outlet, 'retransmit', timeout(draft, outlet)) : arm(draft, outlet, 'tail', tail);
  }
  if (held === 'window') return arm(draft, outlet, 'persist', timeout(draft, outlet));
  if (sending.waitsFor === null) return;
  sending.waitsFor = null;
  outlet.disarm('patience');
}

/** The timer has run out. */
export function losePatience(draft: Draft, outlet: Outlet): void {
  switch (draft.sending.waitsFor) {
    case 'retransmit':
      return sendAgain(draft, outlet);
    case 'tail':
      return probeTail(draft, outlet);
    case 'reorder':
      return giveUpLate(draft, outlet);
    case 'persist':
      return probeWindow(draft, outlet);
    case null:
  }
}

/** Nothing was acknowledged for the whole timeout: all that is under way counts as lost (RFC 6298, 5.4 to 5.6). */
function sendAgain(draft: Draft, outlet: Outlet): void {
  const { sending, congestion, timing } = draft;
  const [first] = sending.flight;
  if (!first) return;
  const waited = timeout(draft, outlet);
  sending.tries++;
  if (sending.tries > (isOpening(draft) ? SYN_TRIES : TRIES)) {
    outlet.note('tcp.give-up', { node: outlet.node, peer: draft.peer, tries: sending.tries - 1 });
    draft.phase = 'closed';
    return;
  }
  const before = congestion.window;
  const isData = dataIn(sending, first.seq, first.end) > 0;
  if (!isOpening(draft)) {
    collapse(draft);
    lose(sending, () => true);
    timing.probed = null;
  }
  repeat(draft, outlet, 'first');
  const next = timeout(draft, outlet);
  const args = {
    node: outlet.node,
    peer: draft.peer,
    seq: first.seq,
    waited: waited / MILLISECOND,
    next: next / MILLISECOND,
    tries: sending.tries,
  };
  outlet.note(isOpening(draft) ? 'tcp.connect-again' : isData ? 'tcp.timeout' : 'tcp.close-again', {
    ...args,
    window: before,
    threshold: congestion.threshold,
  });
  arm(draft, outlet, 'retransmit', next);
}

function probeTail(draft: Draft, outlet: Outlet): void {
  const { sending, timing } = draft;
  const sent = repeat(draft, outlet, 'last');
  timing.probed = sending.next;
  outlet.note('tcp.tail-probe', {
    node: outlet.node,
    peer: draft.peer,
    seq: sent.seq,
    roundTrip: (timing.smoothed ?? 0) / MILLISECOND,
  });
  arm(draft, outlet, 'retransmit', timeout(draft, outlet));
}

/** What was only late until now is lost. */
function giveUpLate(draft: Draft, outlet: Outlet): void {
  const { wait: late } = loseOvertaken(draft, outlet.now);
  const { congestion, sending } = draft;
  const window = congestion.window;
  if (sending.lost > 0 && congestion.phase === 'open') {
    beginRecovery(draft);
    congestion.window = flyingOf(draft) + 1;
  }
  const { held, again } = transmit(draft, outlet);
  if (again[0]) {
    outlet.note('tcp.late-is-lost', {
      node: outlet.node,
      peer: draft.peer,
      seq: again[0].seq,
      window,
      threshold: congestion.threshold,
    });
  }
  wait(draft, outlet, held, late);
}

/** The segment that tells of a new window may itself have been lost (RFC 9293, 3.8.6.1). */
function probeWindow(draft: Draft, outlet: Outlet): void {
  const { sending } = draft;
  const waited = timeout(draft, outlet);
  sending.tries++;
  emitAcknowledgement(draft, outlet, null, sending.una - 1);
  const next = timeout(draft, outlet);
  outlet.note('tcp.window-probe', {
    node: outlet.node,
    peer: draft.peer,
    waited: waited / MILLISECOND,
    next: next / MILLISECOND,
    left: sending.written - sending.next,
  });
  arm(draft, outlet, 'persist', next);
}

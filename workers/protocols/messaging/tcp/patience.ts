/** What the sending side waits for, and what it does when that does not come in time. */
import { MILLISECOND, type Nanoseconds } from '../../../model/time.ts';
import { beginRecovery, collapse, flyingOf } from './congestion.ts';
import { lose, loseOvertaken } from './loss.ts';
import { dataIn, emitAcknowledgement, isQuiet, repeat, transmit, type Held } from './sending.ts';
import type { Draught, Outlet, Patience } from './state.ts';
import { FIRST_TIMEOUT, timeoutOf } from './timing.ts';

/** The longest that an acknowledgement is delayed anywhere (RFC 8985, 7.2). */
const DELAYED_MAX = 200 * MILLISECOND;

/** So often the first segment of a connection is sent again after 1 s each; only then does the wait double (Linux: `tcp_syn_linear_timeouts`). */
const SYN_LINEAR = 4;

/** So often a segment is sent again before the connection is given up (Linux: `tcp_syn_retries`, `tcp_retries2`). */
const SYN_TRIES = 6 + SYN_LINEAR;
const TRIES = 15;

export function isOpening({ phase }: Draught): boolean {
  return phase === 'syn-sent' || phase === 'syn-received';
}

function timeout(draught: Draught, outlet: Outlet): Nanoseconds {
  const { tries } = draught.sending;
  if (isOpening(draught)) return timeoutOf(draught.timing, FIRST_TIMEOUT, Math.max(0, tries - SYN_LINEAR));
  return timeoutOf(draught.timing, outlet.config.timeoutMin, tries);
}

/** Where the last segments are lost, nothing that follows shows it: they are asked about before the timeout (RFC 8985, 7.2). */
function tailTimeout(draught: Draught, outlet: Outlet): Nanoseconds | null {
  const { sack, congestion, timing, sending } = draught;
  if (!sack || congestion.phase !== 'open' || timing.smoothed === null || timing.probed !== null || isOpening(draught)) return null;
  return Math.min(timeout(draught, outlet), 2 * timing.smoothed + (sending.flight.length === 1 ? DELAYED_MAX : 0));
}

function arm(draught: Draught, outlet: Outlet, patience: Patience, delay: Nanoseconds): void {
  draught.sending.waitsFor = patience;
  outlet.arm('patience', delay, isQuiet(draught));
}

/**
 * Sets the one timer of the sending side anew.
 * @param late how long a missing segment may still only be late; 0: none is in question
 */
export function wait(draught: Draught, outlet: Outlet, held: Held, late: Nanoseconds = 0): void {
  const { sending } = draught;
  if (late > 0) return arm(draught, outlet, 'reorder', late);
  if (sending.flight.length > 0) {
    const tail = tailTimeout(draught, outlet);
    return tail === null ? arm(draught, outlet, 'retransmit', timeout(draught, outlet)) : arm(draught, outlet, 'tail', tail);
  }
  if (held === 'window') return arm(draught, outlet, 'persist', timeout(draught, outlet));
  if (sending.waitsFor === null) return;
  sending.waitsFor = null;
  outlet.disarm('patience');
}

/** The timer has run out. */
export function losePatience(draught: Draught, outlet: Outlet): void {
  switch (draught.sending.waitsFor) {
    case 'retransmit':
      return sendAgain(draught, outlet);
    case 'tail':
      return probeTail(draught, outlet);
    case 'reorder':
      return giveUpLate(draught, outlet);
    case 'persist':
      return probeWindow(draught, outlet);
    case null:
  }
}

/** Nothing was acknowledged for the whole timeout: all that is under way counts as lost (RFC 6298, 5.4 to 5.6). */
function sendAgain(draught: Draught, outlet: Outlet): void {
  const { sending, congestion, timing } = draught;
  const [first] = sending.flight;
  if (!first) return;
  const waited = timeout(draught, outlet);
  sending.tries++;
  if (sending.tries > (isOpening(draught) ? SYN_TRIES : TRIES)) {
    outlet.note('tcp.give-up', { node: outlet.node, peer: draught.peer, tries: sending.tries - 1 });
    draught.phase = 'closed';
    return;
  }
  const before = congestion.window;
  const isData = dataIn(sending, first.seq, first.end) > 0;
  if (!isOpening(draught)) {
    collapse(draught);
    lose(sending, () => true);
    timing.probed = null;
  }
  repeat(draught, outlet, 'first');
  const next = timeout(draught, outlet);
  const args = { node: outlet.node, peer: draught.peer, seq: first.seq, waited: waited / MILLISECOND, next: next / MILLISECOND, tries: sending.tries };
  outlet.note(isOpening(draught) ? 'tcp.connect-again' : isData ? 'tcp.timeout' : 'tcp.close-again', { ...args, window: before, threshold: congestion.threshold });
  arm(draught, outlet, 'retransmit', next);
}

function probeTail(draught: Draught, outlet: Outlet): void {
  const { sending, timing } = draught;
  const sent = repeat(draught, outlet, 'last');
  timing.probed = sending.next;
  outlet.note('tcp.tail-probe', { node: outlet.node, peer: draught.peer, seq: sent.seq, roundTrip: (timing.smoothed ?? 0) / MILLISECOND });
  arm(draught, outlet, 'retransmit', timeout(draught, outlet));
}

/** What was only late until now is lost. */
function giveUpLate(draught: Draught, outlet: Outlet): void {
  const { wait: late } = loseOvertaken(draught, outlet.now);
  const { congestion, sending } = draught;
  const window = congestion.window;
  if (sending.lost > 0 && congestion.phase === 'open') {
    beginRecovery(draught);
    congestion.window = flyingOf(draught) + 1;
  }
  const { held, again } = transmit(draught, outlet);
  if (again[0]) outlet.note('tcp.late-is-lost', { node: outlet.node, peer: draught.peer, seq: again[0].seq, window, threshold: congestion.threshold });
  wait(draught, outlet, held, late);
}

/** The segment that tells of a new window may itself have been lost (RFC 9293, 3.8.6.1). */
function probeWindow(draught: Draught, outlet: Outlet): void {
  const { sending } = draught;
  const waited = timeout(draught, outlet);
  sending.tries++;
  emitAcknowledgement(draught, outlet, null, sending.una - 1);
  const next = timeout(draught, outlet);
  outlet.note('tcp.window-probe', { node: outlet.node, peer: draught.peer, waited: waited / MILLISECOND, next: next / MILLISECOND, left: sending.written - sending.next });
  arm(draught, outlet, 'persist', next);
}

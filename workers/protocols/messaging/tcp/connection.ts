/** One end of a connection: how each segment and each call of its program changes it (RFC 9293, 3.10). */
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { lowerThreshold } from './congestion/congestion.ts';
import { agree, established } from './handshake.ts';
import { answersEarlier, countedFrom, initialOf, isOfPeer } from './initial.ts';
import { judge, type Verdict } from './loss.ts';
import { noteArrival, noteSent, noteVerdict } from './write-notes.ts';
import { isOpening, keepWaiting, wait } from './timers.ts';
import { accept, isAcknowledgedAtOnce, readableUntil, type Arrival } from './receiving.ts';
import { emit, emitAcknowledgement, isAllAcknowledged, isQuiet, transmit } from './sending.ts';
import type { ConnectionEffects, Draft, Phase, Range, Segment } from './state.ts';

/** The duration of TIME-WAIT (Linux: 60 s). */
const TIME_WAIT = 60 * SECOND;

/** Answers a segment that belongs to no connection (RFC 9293, 3.5.2). */
export function refuse(effects: Pick<ConnectionEffects, 'emit'>, segment: Segment): void {
  const { seq, length, ack, flags } = segment;
  const [peerPort, port] = segment.ports;
  if (flags.includes('RST')) return;
  const ports = [port, peerPort] as const;
  const [other, own] = initialOf(segment);
  const end = seq + length + (flags.includes('SYN') ? 1 : 0);
  const reset: Segment =
    ack === undefined
      ? { kind: 'Segment', flags: 'RST,ACK', ports, seq: 0, ack: end, length: 0, window: 0 }
      : { kind: 'Segment', flags: 'RST', ports, seq: ack, length: 0, window: 0 };
  effects.emit(countedFrom([own, other], reset), ack !== undefined);
}

/** Ends the connection at once, with a reset. */
export function abort(draft: Draft, effects: ConnectionEffects): void {
  const { port, peerPort, sending, receiving, phase, initial } = draft;
  if (phase !== 'syn-sent' && phase !== 'time-wait') {
    const reset: Segment = {
      kind: 'Segment',
      flags: 'RST,ACK',
      ports: [port, peerPort],
      seq: sending.next,
      ack: receiving.next,
      length: 0,
      window: receiving.edge - receiving.next,
    };
    effects.emit(countedFrom(initial, reset), false);
  }
  draft.phase = 'closed';
}

/** Closes the sending direction. Data that is already written is still delivered. */
export function close(draft: Draft, effects: ConnectionEffects): void {
  const after: { readonly [phase in Phase]?: Phase } = {
    'syn-received': 'fin-wait-1',
    established: 'fin-wait-1',
    'close-wait': 'last-ack',
  };
  if (draft.sending.ended) return;
  draft.sending.ended = true;
  draft.phase = after[draft.phase] ?? draft.phase;
  send(draft, effects);
}

/**
 * Sends as much as is allowed now.
 * @param closes whether the program closes next, which releases a small segment
 */
export function send(draft: Draft, effects: ConnectionEffects, closes = false): void {
  if (isOpening(draft)) return;
  const { sending } = draft;
  const from = sending.next;
  const outcome = transmit(draft, effects);
  keepWaiting(draft, effects, outcome);
  if (outcome.fresh > 0 || !closes) noteSent(draft, effects, from, outcome);
}

/** Handles an arriving segment. */
export function arrive(draft: Draft, effects: ConnectionEffects, segment: Segment): void {
  if (draft.phase === 'syn-sent') return answered(draft, effects, segment);
  const { flags } = segment;
  if (!isOfPeer(draft, segment)) return flags.includes('RST') ? undefined : emitAcknowledgement(draft, effects);
  if (flags.includes('RST')) {
    if (segment.seq === draft.receiving.next || segment.ack === draft.sending.next) broken(draft, effects, 'tcp.reset');
    return;
  }
  // A peer that sends a new SYN has forgotten this connection: a challenge ACK makes it reset (RFC 5961, 4).
  if (flags === 'SYN') {
    return draft.phase === 'syn-received' ? emit(draft, effects, 0, 1) : emitAcknowledgement(draft, effects);
  }
  if (answersEarlier(draft, segment)) return recover(draft, effects, segment);
  take(draft, effects, segment);
}

/** Processes the acknowledgement and the data of a segment of this connection. */
function take(draft: Draft, effects: ConnectionEffects, segment: Segment): void {
  const { receiving } = draft;
  const { seq, length, flags } = segment;
  const verdict = acknowledged(draft, effects, segment);
  if (isOpening(draft) || draft.phase === 'closed') return;
  const isEmpty = length === 0 && !flags.includes('FIN');
  const expected = receiving.next;
  const arrival = isEmpty ? null : accept(draft, effects, segment);
  // The program reads before the acknowledgement is sent, which therefore offers the freed room.
  if (effects.reads) draft.receiving.read = readableUntil(draft);
  if (arrival) noteArrival(draft, effects, segment, arrival, expected);
  const hasEnded = finish(draft, effects);
  const outcome = goOn(draft, effects, verdict);
  if (verdict) noteVerdict(draft, effects, segment, verdict, outcome);
  // An empty segment with an old sequence number is a probe, and must be answered.
  if (isEmpty && seq < receiving.next) return emitAcknowledgement(draft, effects);
  if (arrival) {
    acknowledge(draft, effects, arrival, hasEnded && length === 0, arrival === 'known' ? [seq, seq + length] : null);
  }
}

/**
 * The peer has a half-open connection from before this node's restart, and gets a reset (RFC 9293, 3.5.1, figures 8 and
 * 9).
 */
function recover(draft: Draft, effects: ConnectionEffects, segment: Segment): void {
  if (draft.phase !== 'syn-received') return emitAcknowledgement(draft, effects);
  effects.note('tcp.half-open', { node: effects.node, peer: draft.peer });
  refuse(effects, segment);
}

/** After an acknowledgement: sends the data that the windows now allow, and sets the timer. */
function goOn(draft: Draft, effects: ConnectionEffects, verdict: Verdict | null): ReturnType<typeof transmit> {
  const outcome = transmit(draft, effects);
  if (verdict && (verdict.isForward || verdict.wait > 0)) wait(draft, effects, outcome.held, verdict.wait);
  else keepWaiting(draft, effects, outcome);
  return outcome;
}

/** Handles a segment in SYN-SENT (RFC 9293, 3.10.7.3). */
function answered(draft: Draft, effects: ConnectionEffects, segment: Segment): void {
  const { flags, ack } = segment;
  if (ack !== undefined && (ack !== 1 || answersEarlier(draft, segment))) return refuse(effects, segment);
  if (flags.includes('RST')) return ack === 1 ? broken(draft, effects, 'tcp.refused') : undefined;
  if (!flags.includes('SYN')) return;
  agree(draft, segment);
  if (ack === undefined) {
    // A simultaneous open.
    draft.phase = 'syn-received';
    effects.note('tcp.accept', { node: effects.node, peer: draft.peer, room: segment.window });
    return emit(draft, effects, 0, 1);
  }
  established(draft, effects, segment);
  emitAcknowledgement(draft, effects);
  send(draft, effects);
}

/** Processes a segment's acknowledgement. Null if it is to be ignored. */
function acknowledged(draft: Draft, effects: ConnectionEffects, segment: Segment): Verdict | null {
  const { sending } = draft;
  const { ack, window } = segment;
  if (ack === undefined || ack < sending.una) return null;
  if (ack > sending.next) {
    if (draft.phase === 'syn-received') refuse(effects, segment);
    else emitAcknowledgement(draft, effects);
    return null;
  }
  if (draft.phase === 'syn-received') {
    if (ack === 0) return null;
    established(draft, effects, segment);
  }
  const isWindowNew = ack + window !== sending.edge;
  if (isWindowNew && sending.edge <= sending.next && ack + window > sending.next && sending.waitsFor === 'persist') {
    effects.note('tcp.window-opens', { node: effects.node, peer: draft.peer, room: window });
    sending.tries = 0;
  }
  sending.edge = Math.max(sending.edge, ack + window);
  sending.roomMost = Math.max(sending.roomMost, window);
  sending.unanswered = 0;
  judgeProbe(draft, segment, ack);
  return judge(draft, effects, segment, ack, isWindowNew);
}

/** A tail loss probe that was no duplicate has repaired a real loss (RFC 8985, 7.4). */
function judgeProbe({ timing, congestion }: Draft, { sack }: Segment, ack: number): void {
  const { probed } = timing;
  if (probed === null || ack < probed.end) return;
  const isTwice = sack?.some(([, to]) => to <= ack) ?? false;
  const mayHaveMended = probed.isRetransmission && !isTwice;
  if (mayHaveMended && ack === probed.end) return;
  timing.probed = null;
  if (!mayHaveMended || congestion.phase !== 'open') return;
  lowerThreshold(congestion);
  congestion.window = congestion.threshold ?? congestion.window;
}

/**
 * Advances the closing states once either direction has ended.
 * @returns whether the peer's FIN has just arrived in order
 */
function finish(draft: Draft, effects: ConnectionEffects): boolean {
  const before = draft.phase;
  const hasEnded = moveOn(draft);
  const { sending, receiving, phase, peer } = draft;
  if (phase === before || (phase !== 'time-wait' && phase !== 'closed')) return hasEnded;
  effects.note('tcp.closed', {
    node: effects.node,
    peer,
    sent: sending.written - 1,
    received: (receiving.end ?? 1) - 1,
  });
  // The end that closed first stays in TIME-WAIT, to answer late segments.
  if (phase === 'time-wait') effects.arm('wait', TIME_WAIT, true);
  return hasEnded;
}

function moveOn(draft: Draft): boolean {
  const { receiving } = draft;
  if (isAllAcknowledged(draft)) {
    const after: { readonly [phase in Phase]?: Phase } = {
      'fin-wait-1': 'fin-wait-2',
      closing: 'time-wait',
      'last-ack': 'closed',
    };
    draft.phase = after[draft.phase] ?? draft.phase;
  }
  if (receiving.end === null || receiving.next <= receiving.end) return false;
  const after: { readonly [phase in Phase]?: Phase } = {
    established: 'close-wait',
    'fin-wait-1': 'closing',
    'fin-wait-2': 'time-wait',
  };
  const next = after[draft.phase];
  if (!next) return false;
  draft.phase = next;
  // The program's own FIN may carry the acknowledgement.
  if (next === 'close-wait') receiving.inTurn = true;
  return true;
}

function acknowledge(
  draft: Draft,
  effects: ConnectionEffects,
  arrival: Arrival,
  isFinAlone: boolean,
  again: Range | null,
): void {
  const { receiving, phase } = draft;
  if (phase === 'closed') return;
  const isDue = receiving.told < receiving.next || arrival !== 'in-order';
  if (!isDue) return;
  const canWait = phase === 'close-wait' && isFinAlone;
  if (!canWait && (phase === 'time-wait' || phase === 'closing' || isAcknowledgedAtOnce(draft, effects, arrival))) {
    return emitAcknowledgement(draft, effects, again);
  }
  if (receiving.ackWaits) return;
  receiving.ackWaits = true;
  effects.arm('acknowledge', effects.config.delayedAck, isQuiet(draft));
}

/** The delayed-ACK timer has expired: no segment was sent that could carry the acknowledgement. */
export function acknowledgeLate(draft: Draft, effects: ConnectionEffects): void {
  draft.receiving.inTurn = false;
  effects.note('tcp.acknowledge-late', {
    node: effects.node,
    peer: draft.peer,
    ack: draft.receiving.next,
    waited: effects.config.delayedAck / MILLISECOND,
  });
  emitAcknowledgement(draft, effects);
}

function broken(draft: Draft, effects: ConnectionEffects, key: 'tcp.reset' | 'tcp.refused'): void {
  effects.note(key, { node: effects.node, peer: draft.peer });
  draft.phase = 'closed';
}

/** What is said of an event on a connection, with its numbers. */
import { flyingOf, isSlowStart, windowOf } from './congestion.ts';
import { DUPLICATES, type Verdict } from './loss.ts';
import type { Arrival } from './receiving.ts';
import { dataIn, type Outcome } from './sending.ts';
import type { Draft, ConnectionEffects, Segment } from './state.ts';

/** Each change of the congestion window, for the chart. */
export function noteWindow({ peer, congestion }: Draft, effects: ConnectionEffects): void {
  effects.note('tcp.window', {
    node: effects.node,
    peer,
    window: windowOf(congestion),
    threshold: congestion.threshold,
    ...(congestion.threshold === null && { form: 'open' }),
  });
}

/** New bytes that left, or why some did not. */
export function noteSent(draft: Draft, effects: ConnectionEffects, from: number, { fresh, held }: Outcome): void {
  const { sending, congestion, peer } = draft;
  const { node } = effects;
  if (fresh > 0) {
    const bytes = dataIn(sending, from, sending.next);
    if (bytes === 0) return effects.note('tcp.finish', { node, peer, bytes: sending.written - 1 });
    effects.note('tcp.send', {
      node,
      peer,
      from,
      until: from + bytes - 1,
      bytes,
      segments: fresh,
      flying: flyingOf(draft),
      window: congestion.window,
      form: bytes === 1 ? 'byte' : null,
    });
  } else if (held === 'small') {
    effects.note('tcp.small', { node, peer, bytes: sending.written - sending.next, segment: sending.segmentBytes });
  } else if (held === 'window' && sending.flight.length === 0) {
    effects.note('tcp.window-closed', { node, peer, left: sending.written - sending.next });
  }
}

/** What a segment's bytes were to their receiver. */
export function noteArrival(
  draft: Draft,
  effects: ConnectionEffects,
  { seq, length }: Segment,
  arrival: Arrival,
): void {
  const { receiving, peer } = draft;
  const { node } = effects;
  const beyond = receiving.beyond.reduce((sum, [from, to]) => sum + to - from, 0);
  switch (arrival) {
    case 'in-order':
      return length === 0
        ? undefined
        : effects.note('tcp.received', { node, peer, seq, bytes: length, until: seq + length - 1 });
    case 'closes-gap':
      return effects.note('tcp.gap-closed', {
        node,
        peer,
        seq,
        bytes: length,
        until: receiving.next - 1,
        readable: receiving.next - seq,
      });
    case 'beyond-gap':
      return effects.note('tcp.gap', {
        node,
        peer,
        seq,
        bytes: length,
        missing: receiving.next,
        beyond,
        messages: receiving.pieces.filter(({ parcel }) => parcel).length,
      });
    case 'known':
      return effects.note('tcp.twice', { node, peer, seq, bytes: length });
  }
}

/** What an acknowledgement said, and what follows from it. */
export function noteVerdict(
  draft: Draft,
  effects: ConnectionEffects,
  { ack = 0 }: Segment,
  verdict: Verdict,
  outcome: Outcome,
): void {
  const { sending, congestion, peer } = draft;
  const { node } = effects;
  const window = windowOf(congestion);
  const [again] = outcome.again;
  const threshold = congestion.threshold ?? window;
  if (verdict.noticed && verdict.duplicates < DUPLICATES) {
    effects.note('tcp.late-is-lost', { node, peer, seq: again?.seq ?? ack, window: congestion.before, threshold });
  } else if (verdict.noticed) {
    effects.note('tcp.fast-retransmit', {
      node,
      peer,
      ack,
      seq: again?.seq ?? ack,
      duplicates: verdict.duplicates,
      needed: DUPLICATES,
      before: congestion.before,
      threshold,
      segment: sending.segmentBytes,
      bytes: threshold * sending.segmentBytes,
    });
  } else if (again) {
    effects.note('tcp.again', { node, peer, ack, seq: again.seq, window, flying: flyingOf(draft) });
  } else if (verdict.mended) {
    effects.note('tcp.mended', { node, peer, ack, window });
  } else if (verdict.isDuplicate) {
    effects.note('tcp.duplicate', { node, peer, ack, duplicates: verdict.duplicates, needed: DUPLICATES });
  } else if (verdict.isForward) {
    noteProgress(draft, effects, ack, verdict, outcome);
  }
  if (outcome.fresh > 0) noteSent(draft, effects, verdict.next, outcome);
}

/** An acknowledgement of new data, and what it did to the congestion window. */
function noteProgress(
  { sending, congestion, peer }: Draft,
  effects: ConnectionEffects,
  ack: number,
  verdict: Verdict,
  outcome: Outcome,
): void {
  const { node } = effects;
  const window = windowOf(congestion);
  const args = {
    node,
    peer,
    ack,
    until: Math.min(ack, sending.written) - 1,
    was: verdict.window,
    window,
    threshold: congestion.threshold,
  };
  if (args.until === 0) return effects.note('tcp.acknowledged', Object.assign(args, { form: 'fin' }));
  if (!isSlowStart(congestion)) return effects.note('tcp.acknowledged-steadily', args);
  if (window > verdict.window) return effects.note('tcp.acknowledged', args);
  const limit = outcome.held === 'window' ? { form: 'room', room: sending.edge - sending.una } : { form: 'unused' };
  effects.note('tcp.acknowledged', Object.assign(args, limit));
}

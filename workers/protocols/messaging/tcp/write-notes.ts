/** Writes the notes of a connection's events. */
import type { Form } from '../../../core/model/note.ts';
import { flyingOf, isSlowStart, windowOf } from './congestion/congestion.ts';
import { DUPLICATES, type Verdict } from './loss.ts';
import type { Arrival } from './receiving.ts';
import { dataIn, type Outcome } from './sending.ts';
import type { Config, Congestion, Draft, ConnectionEffects, Segment } from './state.ts';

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

/** Notes the newly sent bytes, or why some were held back. */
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

/** Notes how a segment fits into the received data. @param expected the next in-order byte before it arrived */
export function noteArrival(
  draft: Draft,
  effects: ConnectionEffects,
  { seq, length }: Segment,
  arrival: Arrival,
  expected: number,
): void {
  const { receiving, peer } = draft;
  const { node } = effects;
  // A FIN has a sequence number, but is no byte.
  const dataEnd = receiving.end ?? Infinity;
  const inOrder = Math.min(receiving.next, dataEnd);
  const beyond = receiving.beyond.reduce((sum, [from, to]) => sum + Math.min(to, dataEnd) - from, 0);
  // A segment that was joined from small ones may begin with known bytes.
  const fresh = seq + length - expected;
  switch (arrival) {
    case 'in-order':
      return fresh <= 0
        ? undefined
        : effects.note('tcp.received', { node, peer, seq, bytes: fresh, until: seq + length - 1 });
    case 'closes-gap':
      return effects.note('tcp.gap-closed', {
        node,
        peer,
        seq,
        bytes: fresh,
        until: inOrder - 1,
        readable: inOrder - expected,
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

/** How the window was reduced, where that is not exactly a half. */
function reductionForm(
  { before, threshold }: Congestion,
  { congestionControl }: Config,
): Form<'tcp.late-is-lost'> | null {
  if (congestionControl !== 'reno') return congestionControl;
  return threshold === before / 2 ? null : 'rounded';
}

/** A segment is sent again without three duplicates. @param isNoticed whether that reduces the window */
export function noteLate(draft: Draft, effects: ConnectionEffects, seq: number, isNoticed: boolean): void {
  const { congestion, sending, peer } = draft;
  const { node, config } = effects;
  const { before, threshold, window } = congestion;
  if (!isNoticed) {
    return effects.note('tcp.again', { node, peer, ack: sending.una, seq, window, flying: flyingOf(draft) });
  }
  effects.note('tcp.late-is-lost', {
    node,
    peer,
    seq,
    window: before,
    threshold,
    form: reductionForm(congestion, config),
  });
}

/** Notes an acknowledgement, and its consequences. */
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
    noteLate(draft, effects, again?.seq ?? ack, true);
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
      form: reductionForm(congestion, effects.config),
    });
  } else if (verdict.undone) {
    effects.note('tcp.undo', { node, peer, ack, window });
  } else if (again) {
    noteLate(draft, effects, again.seq, false);
  } else if (verdict.mended) {
    effects.note('tcp.mended', { node, peer, ack, window, threshold });
  } else if (verdict.isDuplicate) {
    const form = congestion.phase === 'loss' ? 'ignored' : null;
    effects.note('tcp.duplicate', { node, peer, ack, duplicates: verdict.duplicates, needed: DUPLICATES, form });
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
  if (args.until === 0) return effects.note('tcp.acknowledged', Object.assign(args, { form: 'fin' } as const));
  if (congestion.phase === 'recovery') {
    return effects.note('tcp.acknowledged', Object.assign(args, { form: 'recovery' } as const));
  }
  if (!verdict.wasSlowStart) {
    return effects.note(
      'tcp.acknowledged-steadily',
      Object.assign(args, { form: congestion.cubic ? 'cubic' : null } as const),
    );
  }
  if (!isSlowStart(congestion)) {
    return effects.note('tcp.acknowledged', Object.assign(args, { form: 'threshold' } as const));
  }
  if (window > verdict.window) return effects.note('tcp.acknowledged', args);
  const limit =
    outcome.held === 'window'
      ? ({ form: 'room', room: sending.edge - sending.una } as const)
      : ({ form: 'unused' } as const);
  effects.note('tcp.acknowledged', Object.assign(args, limit));
}

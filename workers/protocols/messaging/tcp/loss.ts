/**
 * Loss detection: the segments in flight that an acknowledgement shows to be delivered or lost (RFC 5681, 6582, 8985).
 */
import {
  beginRecovery,
  collapse,
  endRecovery,
  grow,
  isSlowStart,
  reduce,
  undoReduction,
} from './congestion/congestion.ts';
import { watchSlowStart } from './congestion/cubic.ts';
import { withoutAcknowledged } from './send-buffer.ts';
import type { Draft, ConnectionEffects, Range, Segment, Sending, Sent } from './state.ts';
import { measure, relaxMargin } from './timing.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';

/** The threshold of duplicate acknowledgements for fast retransmit (RFC 5681, 3.2). */
export const DUPLICATES = 3;

function isSentAfter(a: Pick<Sent, 'number' | 'end'>, b: Pick<Sent, 'number' | 'end'>): boolean {
  return a.number > b.number || (a.number === b.number && a.end > b.end);
}

/**
 * An acknowledgement's RTT sample. For a retransmitted segment, only the echoed timestamp identifies the acknowledged
 * transmission (RFC 6298, 3).
 */
function sampleOf(
  now: Nanoseconds,
  { echo }: Segment,
  inOrder: readonly Sent[],
  beyond: readonly Sent[],
): number | null {
  const isAmbiguous = inOrder.some(({ times }) => times > 1);
  const once =
    (isAmbiguous ? undefined : inOrder.find(({ fate }) => fate !== 'arrived')) ??
    beyond.find(({ times }) => times === 1);
  if (once) return now - once.at;
  return inOrder.length > 0 && echo !== undefined && echo <= now ? now - echo : null;
}

/** Remembers the newest segment that has arrived, and whether an older one came after it (RFC 8985, 6.2, steps 2, 3). */
function learn({ timing }: Draft, now: number, arrived: readonly Sent[]): void {
  for (const sent of arrived) {
    const took = now - sent.at;
    if (sent.times > 1 && took < timing.least) continue;
    if (!timing.newest || isSentAfter(sent, timing.newest)) {
      timing.newest = { number: sent.number, end: sent.end, took };
    } else if (sent.times === 1 && sent.end < timing.newest.end) timing.reordered = true;
  }
}

/** Removes the cumulatively acknowledged segments from the list. */
function takeOff(sending: Draft['sending'], ack: number): readonly Sent[] {
  const { flight } = sending;
  let count = 0;
  while (count < flight.length && flight[count]!.end <= ack) count++;
  const gone = flight.slice(0, count);
  for (const { fate } of gone) {
    if (fate === 'flying') sending.flying--;
    if (fate === 'lost') sending.lost--;
  }
  if (count > 0) sending.flight = flight.slice(count);
  sending.una = ack;
  sending.pieces = withoutAcknowledged(sending.pieces, ack);
  return gone;
}

/** Written out key by key: spreading is slow, and a recovery changes every segment under way. */
function withFate({ seq, end, at, number, times }: Sent, fate: Sent['fate']): Sent {
  return { seq, end, at, number, times, fate };
}

/** Marks the segments within the SACK ranges. */
function mark(sending: Draft['sending'], ranges: readonly Range[]): readonly Sent[] {
  const { flight } = sending;
  const found: Sent[] = [];
  const end = ranges.reduce((highest, range) => Math.max(highest, range[1]), 0);
  let marked: Sent[] | undefined;
  for (let index = 0; index < flight.length && flight[index]!.end <= end; index++) {
    const sent = flight[index]!;
    if (sent.fate === 'arrived' || !isWithin(sent, ranges)) continue;
    if (sent.fate === 'lost') sending.lost--;
    else sending.flying--;
    found.push(sent);
    (marked ??= flight.slice())[index] = withFate(sent, 'arrived');
  }
  if (marked) sending.flight = marked;
  return found;
}

function isWithin({ seq, end }: Sent, ranges: readonly Range[]): boolean {
  for (const range of ranges) if (seq >= range[0] && end <= range[1]) return true;
  return false;
}

/** Marks segments as lost. The list is copied only if there are any: most acknowledgements show none. */
export function lose(sending: Draft['sending'], isLost: (sent: Sent, index: number) => boolean): number {
  const { flight } = sending;
  let count = 0;
  let marked: Sent[] | undefined;
  for (let index = 0; index < flight.length; index++) {
    const sent = flight[index]!;
    if (sent.fate !== 'flying' || !isLost(sent, index)) continue;
    count++;
    (marked ??= flight.slice())[index] = withFate(sent, 'lost');
  }
  if (marked) sending.flight = marked;
  sending.flying -= count;
  sending.lost += count;
  return count;
}

function arrivedBeyond({ flight, flying, lost }: Sending): number {
  return flight.length - flying - lost;
}

/**
 * RACK's reordering window (RFC 8985, 6.2, step 4): 0 once three segments have overtaken the missing one, unless the
 * path is known to reorder.
 */
function lateness({ sending, congestion, timing }: Draft): number {
  if (!timing.reordered && (congestion.phase !== 'open' || arrivedBeyond(sending) >= DUPLICATES)) return 0;
  return Math.min(Math.floor(timing.least / 4), timing.smoothed ?? 0);
}

/**
 * RACK: a segment sent before a delivered one is lost once its reordering window has passed (RFC 8985, 6.2, step 5).
 * @returns the number of lost segments, and the time until the next one may be lost
 */
export function loseOvertaken(draft: Draft, now: number): { readonly count: number; readonly wait: number } {
  const { newest } = draft.timing;
  if (!newest || (draft.congestion.phase === 'open' && arrivedBeyond(draft.sending) === 0)) {
    return { count: 0, wait: 0 };
  }
  const patience = newest.took + lateness(draft);
  let wait = 0;
  const count = lose(draft.sending, (sent) => {
    if (!isSentAfter(newest, sent)) return false;
    const left = sent.at + patience - now;
    if (left > 0) wait = Math.max(wait, left);
    return left <= 0;
  });
  return { count, wait };
}

/** Without SACK, a loss shows by the third duplicate, and in recovery by each partial acknowledgement (RFC 6582). */
function loseFirst({ sending, congestion }: Draft, showsGap: boolean): number {
  const isAskedFor = congestion.phase === 'open' && congestion.duplicates >= DUPLICATES;
  const isPartial = congestion.phase === 'recovery' && showsGap && sending.una < congestion.until;
  return isAskedFor || isPartial ? lose(sending, (_sent, index) => index === 0) : 0;
}

/** Each duplicate counts as a segment that has left the network, until the gap is closed. */
function countDuplicates({ congestion, sending }: Draft, acknowledged: number, isDuplicate: boolean): number {
  const known = congestion.duplicates;
  // After a timeout, duplicates only show needless retransmissions.
  if (congestion.phase === 'loss') return acknowledged;
  if (isDuplicate) {
    congestion.duplicates = Math.min(known + 1, Math.max(0, sending.flight.length - 1));
    return congestion.duplicates - known;
  }
  if (acknowledged === 0) return 0;
  congestion.duplicates = congestion.phase === 'open' ? 0 : Math.max(0, known - acknowledged + 1);
  return Math.max(acknowledged - known, 1);
}

/** Whether the loss was spurious: the echoed timestamp predates the retransmission (RFC 3522). */
function wasOnlyLate({ congestion: { undo } }: Draft, { echo }: Segment): boolean {
  return undo !== null && echo !== undefined && echo < undo.resentAt;
}

/** @returns whether the window was restored */
function undoRecovery({ sending, congestion, timing }: Draft): boolean {
  const { undo } = congestion;
  if (!undo) return false;
  if (congestion.phase === 'recovery') {
    // Another segment that was sent again may really be lost.
    if (sending.flight.some(({ times, fate }) => times > 1 && fate === 'flying')) return false;
    timing.reordered = true;
  }
  undoReduction(congestion, undo);
  congestion.duplicates = 0;
  sending.flight = sending.flight.map((sent) => (sent.fate === 'lost' ? { ...sent, fate: 'flying' } : sent));
  sending.flying += sending.lost;
  sending.lost = 0;
  return true;
}

/** A loss was detected before the timeout: fast recovery begins, or with Tahoe slow start. */
export function react(draft: Draft, effects: ConnectionEffects): void {
  if (effects.config.congestionControl !== 'tahoe') return beginRecovery(draft, effects);
  collapse(draft, effects);
  lose(draft.sending, () => true);
}

/** Tahoe counts acknowledgements, and Linux the segments that they acknowledge. */
function creditFor(delivered: number, { config }: ConnectionEffects): number {
  return config.congestionControl === 'tahoe' ? Math.min(delivered, 1) : delivered;
}

/** Applies an RTT sample. Only a valid sample ends the back-off (RFC 6298, 5). */
function takeSample(draft: Draft, sample: Nanoseconds | null, now: Nanoseconds): void {
  if (sample === null) return;
  measure(draft.timing, sample);
  relaxMargin(draft);
  draft.sending.tries = 0;
  if (draft.congestion.phase === 'open' && isSlowStart(draft.congestion)) watchSlowStart(draft, sample, now);
}

/** The result of processing an acknowledgement. */
export type Verdict = {
  /** Whether it acknowledged new data; and whether it was a duplicate, or reported data beyond a gap. */
  readonly isForward: boolean;
  readonly isDuplicate: boolean;
  /** Segments that have overtaken the missing one. */
  readonly duplicates: number;
  /** Whether a loss was detected, and whether a recovery has ended. */
  readonly noticed: boolean;
  readonly mended: boolean;
  /** Whether a loss proved spurious, so that the window was restored. */
  readonly undone: boolean;
  readonly wasSlowStart: boolean;
  /** The time until a missing segment counts as lost; 0: none is missing. */
  readonly wait: Nanoseconds;
  /** The congestion window before the acknowledgement, and the next byte that was to be sent. */
  readonly window: number;
  readonly next: number;
};

/** Only an acknowledgement without data, while data is outstanding, can be a duplicate (RFC 5681, 2). */
function mayBeDuplicate({ length, flags }: Segment, { flight }: Sending): boolean {
  return length === 0 && !flags.includes('FIN') && flight.length > 0;
}

/** Processes an acknowledgement: detects deliveries and losses, and updates the congestion window. */
export function judge(
  draft: Draft,
  effects: ConnectionEffects,
  segment: Segment,
  ack: number,
  isWindowNew: boolean,
): Verdict {
  const { sending, congestion } = draft;
  const { window } = congestion;
  const isForward = ack > sending.una;
  // Byte 0 is the SYN, whose acknowledgement does not grow the window.
  const isForData = ack > Math.max(sending.una, 1);
  const isSame = !isForward && !isWindowNew && mayBeDuplicate(segment, sending);
  const inOrder = isForward ? takeOff(sending, ack) : [];
  const beyond = draft.sack && segment.sack ? mark(sending, segment.sack) : [];
  const unknown = inOrder.filter(({ fate }) => fate !== 'arrived');
  takeSample(draft, sampleOf(effects.now, segment, inOrder, beyond), effects.now);
  const wasSlowStart = isSlowStart(congestion);
  learn(draft, effects.now, [...unknown, ...beyond]);
  const delivered = draft.sack ? unknown.length + beyond.length : countDuplicates(draft, inOrder.length, isSame);
  const isLate = isForward && wasOnlyLate(draft, segment);
  const undone = isLate && undoRecovery(draft);
  const mended = isMended(draft);
  if (mended) endRecovery(draft);
  // After a spurious loss, a partial acknowledgement shows no further loss (Linux: `tcp_try_undo_partial`).
  const showsGap = isForward && !isLate;
  const found = draft.sack ? loseOvertaken(draft, effects.now) : { count: loseFirst(draft, showsGap), wait: 0 };
  const noticed = congestion.phase === 'open' && sending.lost > 0;
  const duplicates = draft.sack ? arrivedBeyond(sending) : congestion.duplicates;
  if (noticed) react(draft, effects);
  if (congestion.phase === 'recovery') reduce(draft, delivered, isForward && found.count === 0);
  else if (isForData && !noticed) grow(draft, creditFor(delivered, effects), effects.now);
  return {
    isForward,
    isDuplicate: isSame || beyond.length > 0,
    duplicates,
    noticed,
    mended,
    undone,
    wasSlowStart,
    wait: found.wait,
    window,
    next: sending.next,
  };
}

/**
 * Whether the recovery point is acknowledged. Without SACK it takes one byte more, so that late duplicates start no new
 * recovery (RFC 6582, 4).
 */
function isMended({ sack, sending, congestion }: Draft): boolean {
  if (congestion.phase === 'open') return false;
  return sack || congestion.phase === 'loss'
    ? sending.una >= congestion.until
    : sending.una > congestion.until || sending.flight.length === 0;
}

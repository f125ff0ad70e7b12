/** The receiving side: reassembly, the receive window, and the timing of acknowledgements. */
import type { Connection, Draft, ConnectionEffects, Piece, Range, Receiving, Segment } from './state.ts';

/** The initial receive window: as many full segments as fit into 65,535 bytes. */
export function firstOffer(segmentBytes: number, buffer: number): number {
  return Math.min(buffer, Math.max(segmentBytes, 65_535 - (65_535 % segmentBytes)));
}

/** The number of segments acknowledged at once, so that the sender's window grows soon (Linux: `TCP_MAX_QUICKACKS`). */
const QUICK = 16;

/** The number of SACK ranges that fit into a segment beside its timestamps (RFC 2018, 3). */
const RANGES_MAX = 3;

export const emptyReceiving: Receiving = {
  next: 0,
  read: 1,
  told: 0,
  edge: 0,
  offer: 0,
  beyond: [],
  newest: 0,
  pieces: [],
  end: null,
  echo: 0,
  quick: QUICK,
  inTurn: false,
  at: 0,
  ackWaits: false,
  quiet: true,
  appetite: null,
};

/** The window scale in bytes, since the window field has only 16 bits (RFC 7323, 2). */
function unitOf(buffer: number): number {
  let unit = 1;
  while (unit * 65_536 <= buffer && unit < 16_384) unit *= 2;
  return unit;
}

/**
 * The receive window from `next` on. An offered window never shrinks, and a small increase is not advertised (RFC 9293,
 * 3.8.6.2.2).
 */
export function roomIn({ receiving, sending }: Connection | Draft, buffer: number): number {
  const { next, read, edge, offer } = receiving;
  const promised = Math.max(0, edge - next);
  const free = Math.min(offer, Math.max(0, buffer - Math.max(0, next - read)));
  if (free < Math.min(sending.segmentBytes, Math.floor(buffer / 2))) return promised;
  // A SYN's window is not scaled, since the scale is negotiated only then.
  const unit = sending.next === 0 || sending.una === 0 ? 1 : unitOf(buffer);
  return Math.max(promised, Math.ceil(free / unit) * unit);
}

/** The ranges beyond the gap, the newest first. */
function rangesBeyond({ beyond, newest }: Receiving): readonly Range[] {
  const latest = beyond.find(([from, to]) => newest >= from && newest < to);
  return latest
    ? [latest, ...beyond.filter((range) => range !== latest)].slice(0, RANGES_MAX)
    : beyond.slice(0, RANGES_MAX);
}

/**
 * The acknowledgement fields of an outgoing segment, which are recorded as sent.
 * @param again bytes that have just come a second time (RFC 2883)
 */
export function acknowledgementIn(
  draft: Draft,
  effects: ConnectionEffects,
  again: Range | null = null,
): Pick<Segment, 'window' | 'sack'> & { readonly ack: number } {
  const { receiving } = draft;
  const window = roomIn(draft, effects.config.receiveBuffer);
  const ack = effects.bug('acknowledge-beyond-gap') ? (receiving.beyond.at(-1)?.[1] ?? receiving.next) : receiving.next;
  receiving.edge = receiving.next + window;
  receiving.told = receiving.next;
  if (receiving.quick > 0) receiving.quick--;
  if (receiving.ackWaits) {
    receiving.ackWaits = false;
    effects.disarm('acknowledge');
  }
  if (!draft.sack || (!again && receiving.beyond.length === 0)) return { ack, window };
  return { ack, window, sack: [...(again ? [again] : []), ...rangesBeyond(receiving)].slice(0, RANGES_MAX) };
}

/** Adds a range, and merges it with the ranges that it touches. */
export function joined(ranges: readonly Range[], [from, to]: Range): readonly Range[] {
  const [only] = ranges;
  // Fast path: there is no gap, and the next bytes arrive in order.
  if (ranges.length === 1 && only![1] === from) return [[only![0], to]];
  const before = ranges.filter((range) => range[1] < from);
  const after = ranges.filter((range) => range[0] > to);
  const touched = ranges.slice(before.length, ranges.length - after.length);
  return [...before, [Math.min(from, touched[0]?.[0] ?? from), Math.max(to, touched.at(-1)?.[1] ?? to)], ...after];
}

/** How an arriving segment relates to the bytes already received. */
export type Arrival = 'in-order' | 'closes-gap' | 'beyond-gap' | 'known';

/** Takes the bytes of a segment, its FIN included. */
export function accept(draft: Draft, effects: ConnectionEffects, segment: Segment): Arrival {
  const { receiving } = draft;
  const { seq, length } = segment;
  const isLast = segment.flags.includes('FIN');
  const end = seq + length + (isLast ? 1 : 0);
  // An acknowledgement echoes the oldest segment that it is the first to acknowledge (RFC 7323, 4.3).
  if (seq <= receiving.told) receiving.echo = Math.max(receiving.echo, segment.stamp ?? 0);
  if (end <= receiving.next) return 'known';
  if (isLast) receiving.end = seq + length;
  receiving.quiet = segment.carries?.every(({ background }) => background) ?? false;
  receiving.pieces = withPieces(receiving, segment.carries ?? []);
  const isBeyond = seq > receiving.next;
  // Without SACK, duplicate acknowledgements must keep the same window to count as such (RFC 5681, 2).
  if (length >= 128 && (draft.sack || !isBeyond)) offerMore(draft, effects, length);
  if (isBeyond) {
    receiving.beyond = joined(receiving.beyond, [seq, end]);
    receiving.newest = seq;
    return 'beyond-gap';
  }
  receiving.next = end;
  if ((receiving.beyond[0]?.[0] ?? Infinity) > end) return 'in-order';
  const [first, ...others] = joined(receiving.beyond, [seq, end]);
  receiving.next = first![1];
  receiving.beyond = others;
  return 'closes-gap';
}

function withPieces({ pieces, next }: Receiving, fresh: readonly Piece[]): readonly Piece[] {
  const missing = fresh.filter(
    (piece) =>
      (piece.parcel || piece.text !== undefined) &&
      piece.to > next &&
      !pieces.some(({ from, to }) => from === piece.from && to === piece.to),
  );
  if (missing.length === 0) return pieces;
  return [...pieces, ...missing].sort((a, b) => a.to - b.to);
}

/**
 * The window grows by twice the arriving data, so that it never limits a sender in slow start (Linux:
 * `tcp_grow_window`).
 */
function offerMore({ receiving }: Draft, { config }: ConnectionEffects, length: number): void {
  if (receiving.offer >= config.receiveBuffer) return;
  receiving.offer = Math.min(config.receiveBuffer, receiving.offer + 2 * length);
  receiving.quick = Math.max(receiving.quick, 1);
}

/** The position up to which the program reads now: all data in order, or as many messages as it wants. */
export function readableUntil({ receiving }: Connection | Draft): number {
  const { next, read, pieces, appetite } = receiving;
  if (appetite === null) return next;
  const whole = pieces.filter(({ parcel, to }) => parcel && to <= next);
  if (appetite > whole.length || (appetite > 0 && appetite === whole.length)) return next;
  return appetite === 0 ? read : whole[appetite - 1]!.to;
}

/** Removes and returns the in-order contents that the program reads. */
export function takeReadable(draft: Draft, effects: ConnectionEffects): readonly Piece[] {
  const { receiving } = draft;
  const until = effects.bug('read-beyond-gap')
    ? Math.max(receiving.next, receiving.beyond.at(-1)?.[1] ?? 0)
    : readableUntil(draft);
  const readable = receiving.pieces.filter(({ to }) => to <= until);
  if (readable.length > 0) receiving.pieces = receiving.pieces.filter(({ to }) => to > until);
  receiving.read = until;
  if (receiving.appetite !== null) receiving.appetite -= readable.filter(({ parcel }) => parcel).length;
  return readable;
}

/**
 * Whether arriving data is acknowledged at once (RFC 1122, 4.2.3.2; RFC 5681, 4.2), or the ACK may be delayed to
 * piggyback on data.
 */
export function isAcknowledgedAtOnce(
  { receiving, sending }: Draft,
  { config, now }: ConnectionEffects,
  arrival: Arrival,
): boolean {
  if (arrival !== 'in-order' || receiving.beyond.length > 0 || config.delayedAck === 0) return true;
  if (receiving.next - receiving.told > sending.segmentBytes) return true;
  // A reply followed the last received data quickly, so the next acknowledgement may wait for a reply too.
  if (sending.at > receiving.at && sending.at - receiving.at < config.delayedAck && receiving.at > 0) {
    receiving.inTurn = true;
  }
  receiving.at = now;
  return receiving.quick > 0 && !receiving.inTurn;
}

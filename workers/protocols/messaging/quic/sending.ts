/** Sending, acknowledgements, loss detection and probes (RFC 9002). */
import { MILLISECOND, millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import { FRAME_MAX } from './size.ts';
import type { Connection, Frame, Process, Range, Sent } from './state.ts';

/**
 * A packet is lost when one sent this many packets later has arrived (section 6.1.1), or after 9/8 of a round trip
 * (6.1.2).
 */
const PACKETS_LATER = 3;
/** The initial round-trip time, before any sample (section 6.2.2). */
const FIRST_ROUND_TRIP = 333 * MILLISECOND;
/** How long an acknowledgement may wait (RFC 9000, section 18.2). */
export const ACKNOWLEDGED_WITHIN = 25 * MILLISECOND;
const TRIES_MAX = 10;

const lengthOf = ({ from, to }: Frame): number => to - from;
const flying = ({ flight }: Connection): number => flight.reduce((sum, { frame }) => sum + lengthOf(frame), 0);

/** The probe timeout, doubled after each try (section 6.2.1). */
function patience({ smoothed, variation, open, tries }: Connection): Nanoseconds {
  const expected = smoothed === null ? 3 * FIRST_ROUND_TRIP : smoothed + Math.max(4 * variation, MILLISECOND);
  let patient = expected + (open ? ACKNOWLEDGED_WITHIN : 0);
  for (let again = 0; again < tries; again++) patient *= 2;
  return patient;
}

export function wait(self: Process, connection: Connection): void {
  if (connection.open && connection.flight.length === 0) self.clearTimer(`probe:${connection.id}`);
  else self.setTimer(`probe:${connection.id}`, patience(connection));
}

/**
 * The bytes that may be in flight. During recovery, half of what arrives may be sent, so that sending does not stall
 * until half of the window has drained.
 */
function roomOf(connection: Connection): number {
  const { window, shrinks } = connection;
  const bytes = flying(connection);
  if (!shrinks || bytes <= window) return window;
  // The lost packet is retransmitted at once (RFC 9002, section 7.3.2).
  return (
    bytes +
    Math.max(shrinks.sent === 0 ? FRAME_MAX : 0, Math.ceil((shrinks.arrived * window) / shrinks.before) - shrinks.sent)
  );
}

/** Sends as many packets as the congestion window allows. */
export function pump(self: Process, before: Connection): Connection {
  if (!before.open) return before;
  const { id, peer } = before;
  const window = roomOf(before);
  let { next, queue, flight } = before;
  let bytes = flying(before);
  for (let [frame] = queue; frame && (bytes + lengthOf(frame) <= window || flight.length === 0); [frame] = queue) {
    self.send(peer, { id, kind: 'Stream', number: next, frame });
    self.note('quic.send', {
      node: self.id,
      peer,
      number: next,
      stream: frame.stream,
      flying: bytes + lengthOf(frame),
      window,
    });
    flight = [...flight, { number: next++, at: self.monotonic, frame }];
    bytes += lengthOf(frame);
    queue = queue.slice(1);
  }
  if (next === before.next) return before;
  const { shrinks } = before;
  const after: Connection = {
    ...before,
    next,
    queue,
    flight,
    shrinks: shrinks && { ...shrinks, sent: shrinks.sent + bytes - flying(before) },
  };
  wait(self, after);
  return after;
}

const isIn = (ranges: readonly Range[], number: number): boolean =>
  ranges.some(([from, to]) => number >= from && number < to);

/** The estimate of the round-trip time after one more sample (section 5.3). */
function withSample({ smoothed, variation }: Connection, sample: number): Pick<Connection, 'smoothed' | 'variation'> {
  if (smoothed === null) return { smoothed: sample, variation: Math.floor(sample / 2) };
  return {
    smoothed: Math.floor((7 * smoothed + sample) / 8),
    variation: Math.floor((3 * variation + Math.abs(smoothed - sample)) / 4),
  };
}

export function acknowledge(self: Process, before: Connection, ranges: readonly Range[]): Connection {
  const arrived = before.flight.filter(({ number }) => isIn(ranges, number));
  const last = arrived.at(-1);
  if (!last) return before;
  const took = self.monotonic - last.at;
  // Only the largest packet that is acknowledged gives a sample: the others have waited for it (section 5.1).
  const isNewest = last.number > before.largest && ranges.every(([, to]) => to <= last.number + 1);
  const timing = isNewest ? withSample(before, took) : {};
  const bytes = arrived.reduce((sum, { frame }) => sum + lengthOf(frame), 0);
  const isSlowStart = before.threshold === null || before.window < before.threshold;
  // Acknowledgements during recovery do not grow the window (section 7.3.2).
  const isMending = last.at <= before.until;
  const { shrinks } = before;
  const increase = isSlowStart ? bytes : Math.floor((FRAME_MAX * bytes) / before.window);
  const after: Connection = {
    ...before,
    ...timing,
    shrinks: isMending && shrinks ? { ...shrinks, arrived: shrinks.arrived + bytes } : null,
    tries: 0,
    largest: Math.max(before.largest, last.number),
    window: isMending ? before.window : before.window + increase,
    flight: before.flight.filter((sent) => !arrived.includes(sent)),
  };
  const judged = findLost(self, after);
  const sent = pump(self, judged);
  if (sent === judged) wait(self, judged);
  return sent;
}

/** Detects lost packets. Their frames are retransmitted in new packets, with new numbers. */
export function findLost(self: Process, connection: Connection): Connection {
  const { id, peer, flight, largest, smoothed } = connection;
  const late = Math.floor((9 * (smoothed ?? FIRST_ROUND_TRIP)) / 8);
  const isLost = ({ number, at }: Sent): boolean =>
    number <= largest - PACKETS_LATER || (number < largest && self.monotonic - at >= late);
  const lost = flight.filter(isLost);
  const doubtful = flight.find((sent) => sent.number < largest && !isLost(sent));
  if (doubtful) self.setTimer(`late:${id}`, doubtful.at + late - self.monotonic);
  const [first] = lost;
  if (!first) return connection;
  for (const { number, frame } of lost) {
    self.note('quic.lost', { node: self.id, peer, number, stream: frame.stream, largest });
  }
  // One round trip's losses halve the window once (section 7.3.2).
  const isNew = lost.at(-1)!.at > connection.until;
  const half = Math.max(2 * FRAME_MAX, Math.floor(connection.window / 2));
  const reduced = isNew
    ? {
        window: half,
        threshold: half,
        until: self.monotonic,
        shrinks: { before: flying(connection), arrived: 0, sent: 0 },
      }
    : {};
  return {
    ...connection,
    ...reduced,
    flight: flight.filter((sent) => !lost.includes(sent)),
    queue: [...lost.map(({ frame }) => frame), ...connection.queue],
  };
}

/**
 * The probe timeout: resends the oldest packet regardless of the window (section 6.2.4). Null if the connection is
 * given up.
 */
export function probe(self: Process, connection: Connection): Connection | null {
  const { id, peer, initials, open, flight, next } = connection;
  const tries = connection.tries + 1;
  if (tries > TRIES_MAX) return null;
  self.note('quic.probe', { node: self.id, peer, waited: millisecondsOf(patience(connection)), tries });
  const [oldest] = flight;
  const after: Connection = { ...connection, tries };
  if (!open) {
    self.send(peer, { id, kind: 'Initial', number: initials.length });
    wait(self, after);
    return { ...after, initials: [...initials, self.monotonic] };
  }
  if (!oldest) {
    wait(self, after);
    return after;
  }
  self.send(peer, { id, kind: 'Stream', number: next, frame: oldest.frame });
  const sent: Connection = {
    ...after,
    next: next + 1,
    flight: [...flight.slice(1), { ...oldest, number: next, at: self.monotonic }],
  };
  wait(self, sent);
  return sent;
}

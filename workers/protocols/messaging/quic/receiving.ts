/** Each stream is put in order by itself: a gap in one holds up no other (RFC 9000, section 2.2). */
import { ACKNOWLEDGED_WITHIN } from './sending.ts';
import type { Connection, Frame, Process, Range, Stream } from './state.ts';

/** The maximum number of ranges in an ACK. */
const RANGES_MAX = 8;

function withNumber(ranges: readonly Range[], number: number): readonly Range[] {
  const touched = ranges.filter(([from, to]) => number >= from - 1 && number <= to);
  const others = ranges.filter((range) => !touched.includes(range));
  const joined: Range = [
    Math.min(number, ...touched.map(([from]) => from)),
    Math.max(number + 1, ...touched.map(([, to]) => to)),
  ];
  return [...others, joined].sort((a, b) => b[0] - a[0]).slice(0, RANGES_MAX);
}

export function tell(self: Process, connection: Connection): Connection {
  self.clearTimer(`acknowledge:${connection.id}`);
  self.sendInBackground(connection.peer, { id: connection.id, kind: 'ACK', ranges: connection.seen });
  return { ...connection, owed: 0 };
}

export function take(self: Process, before: Connection, number: number, frame: Frame): Connection {
  const newest = before.seen[0]?.[1] ?? 0;
  const read = readOn(self, { ...before, seen: withNumber(before.seen, number), owed: before.owed + 1 }, frame);
  // Acknowledge every second packet, and an out-of-order one at once (RFC 9000, sections 13.2.1 and 13.2.2).
  if (read.owed >= 2 || number !== newest) return tell(self, read);
  self.setTimer(`acknowledge:${before.id}`, ACKNOWLEDGED_WITHIN, true);
  return read;
}

function readOn(self: Process, connection: Connection, frame: Frame): Connection {
  const { peer, streams } = connection;
  const stream = streams.find(({ id }) => id === frame.stream) ?? { id: frame.stream, next: 0, beyond: [] };
  if (frame.to <= stream.next || stream.beyond.some(({ from }) => from === frame.from)) return connection;
  const waiting = [...stream.beyond, frame].sort((a, b) => a.from - b.from);
  let { next } = stream;
  let ready = 0;
  while (waiting[ready] && (waiting[ready]!.from === next || self.bug('stream-gap-ignored'))) {
    next = waiting[ready++]!.to;
  }
  const [first] = waiting;
  if (ready > 0) {
    self.note('quic.read', {
      node: self.id,
      peer,
      stream: frame.stream,
      from: first!.from,
      until: next,
      expected: stream.next,
    });
  } else self.note('quic.gap', { node: self.id, peer, stream: frame.stream, missing: next, waiting: waiting.length });
  for (const { parcel } of waiting.slice(0, ready)) if (parcel) self.deliver(parcel);
  const after: Stream = { id: stream.id, next, beyond: waiting.slice(ready) };
  return { ...connection, streams: [...streams.filter(({ id }) => id !== stream.id), after] };
}

/** Segments as RFC 9293 has them, with the options of RFC 2018 and RFC 7323. */
import type { StreamBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { initialOf, SEQUENCES } from './initial.ts';
import { LISTENING_PORT } from './connection-key.ts';
import type { Segment } from './state.ts';

/** The window scale: units of 128 bytes, as in Linux with its default buffers. */
const SHIFT = 7;
const UNIT = 128;
/** The bytes of the timestamp option in every segment. The MSS in a SYN does not account for options (RFC 6691). */
const TIMES = 12;
const NO_OPERATION: JsonObject = { kind: 1 };

/** The sequence number on the wire of a byte of the stream. */
function numberOf(place: number, initial: number): number {
  return (initial + place) % SEQUENCES;
}

function optionsOf(segment: Segment, stamps: JsonObject): readonly JsonObject[] {
  const { flags, options, sack } = segment;
  const [, other] = initialOf(segment);
  if (flags.includes('RST')) return [];
  const times = { kind: 8, ...stamps };
  if (options) {
    return [
      { kind: 2, mss_val: options.segmentBytes + TIMES },
      ...(options.sack ? [{ kind: 4 }] : [NO_OPERATION, NO_OPERATION]),
      times,
      NO_OPERATION,
      { kind: 3, shift: SHIFT },
    ];
  }
  const ranges = sack
    ? [
        NO_OPERATION,
        NO_OPERATION,
        {
          kind: 5,
          block: sack.map(([left, right]) => ({ left: numberOf(left, other), right: numberOf(right, other) })),
        },
      ]
    : [];
  return [NO_OPERATION, NO_OPERATION, times, ...ranges];
}

export const tcpBytes: StreamBytes<Segment> = {
  stream: true,
  port: LISTENING_PORT,
  length: ({ length }) => length,
  header(segment, stamps) {
    const { flags, ports, seq, ack, window } = segment;
    const [own, other] = initialOf(segment);
    const has = (flag: string): boolean => flags.includes(flag);
    return {
      // A user may have edited a port to a value beyond 16 bits.
      srcport: ports[0] & 0xffff,
      dstport: ports[1] & 0xffff,
      seq: numberOf(seq, own),
      ack: ack === undefined ? 0 : numberOf(ack, other),
      flags: { ack: has('ACK'), push: has('PSH'), reset: has('RST'), syn: has('SYN'), fin: has('FIN') },
      // A SYN's window is never scaled: the peer's support for scaling is not known yet.
      window_size_value: Math.min(0xffff, has('SYN') ? window : Math.ceil(window / UNIT)),
      urgent_pointer: 0,
      option: optionsOf(segment, stamps),
    };
  },
  parts: ({ seq, carries = [] }) =>
    carries.map(({ from, to, text, packet, parcel }) => ({
      at: from - seq,
      from,
      to,
      ...(text !== undefined && { text }),
      ...(packet !== undefined && { packet }),
      ...(parcel && { parcel }),
    })),
};

import type { Packet } from './state.ts';

/** The first datagrams are padded to this size (RFC 9000, section 14.1). */
const FIRST = 1200;
/**
 * A short header with a connection's id of 8 bytes and a number of 2, and the tag of AES-GCM; a stream's frame has its
 * type, stream, offset and length.
 */
const AROUND = 1 + 8 + 2 + 16;
const STREAM_HEAD = 1 + 2 + 4 + 2;
/** A stateless reset has the size of a short packet, so that it cannot be told from one (section 10.3). */
const RESET = 43;
/** Bytes of a stream in one datagram, so that it fits into an Ethernet frame. */
export const FRAME_MAX = 1500 - 28 - AROUND - STREAM_HEAD;

export function sizeOf(packet: Packet): number {
  switch (packet.kind) {
    case 'Initial':
    case 'Handshake':
      return FIRST;
    case 'Stream':
      return AROUND + STREAM_HEAD + packet.frame.to - packet.frame.from;
    case 'Reset':
      return RESET;
    case 'ACK':
      return AROUND + 4 + 2 * packet.ranges.length;
  }
}

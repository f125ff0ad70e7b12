/** The header of a datagram (RFC 768). */
import { u16 } from '../../kinds/numbers.ts';
import { hex } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import { internetChecksum, sumWords } from './internet-checksum.ts';

/** The checksum's partial sum outside the header (addresses, protocol, length, data), and the payload length. */
export type BehindTransport = { readonly sum: number; readonly length: number };

const HEAD_BYTES = 8;

export const udp: Codec<BehindTransport> = {
  begin: { sum: 0, length: 0 },
  message(wire) {
    const start = wire.position;
    wire.field('srcport', u16);
    wire.field('dstport', u16);
    wire.follows('length', u16, () => (HEAD_BYTES + wire.conversation.length) % 0x10000);
    const settle = wire.computed('checksum', hex(2), '0x0000');
    settle(() => {
      const sum = internetChecksum(sumWords(wire.since(start).subarray(0, 6)) + wire.conversation.sum);
      // A zero checksum means that none was computed.
      return sum === '0x0000' ? '0xffff' : sum;
    });
  },
};

/** The header of IP version 4 (RFC 791). */
import { ipv4 as address } from '../../kinds/addresses.ts';
import { u16, u8 } from '../../kinds/numbers.ts';
import { hex, raw } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import { internetChecksum, sumWords } from './internet-checksum.ts';

/** The input that the header needs about its payload: the length. */
export type BehindIp = { readonly length: number };

const HEAD_BYTES = 20;

export const ipv4: Codec<BehindIp> = {
  begin: { length: 0 },
  message(wire) {
    const start = wire.position;
    const behind = Math.max(0, wire.ahead.length - 4 * ((wire.peek() ?? 0) & 0x0f));
    const words = wire.flatBits(null, 1, (bits) => {
      bits.number('version', 0xf0);
      return bits.number('hdr_len', 0x0f, { 5: '20 bytes' });
    });
    wire.field('dsfield', hex(1));
    wire.follows('len', u16, () => {
      const length = HEAD_BYTES + wire.conversation.length;
      // With segmentation offload, an oversized packet has the length 0.
      return length > 0xffff ? 0 : length;
    });
    wire.field('id', hex(2));
    wire.bits('flags', 2, (bits) => {
      bits.flag('df', 0x4000);
      bits.flag('mf', 0x2000);
      bits.number('frag_offset', 0x1fff);
    });
    wire.field('ttl', u8);
    wire.field('proto', u8, { 1: 'ICMP', 6: 'TCP', 17: 'UDP', 89: 'OSPF IGP' });
    const settle = wire.computed('checksum', hex(2), '0x0000');
    wire.field('src', address);
    wire.field('dst', address);
    if (words > 5 && !wire.writing) wire.before(behind, () => void wire.field('options', raw));
    settle(() => {
      const header = Uint8Array.from(wire.since(start));
      header.fill(0, 10, 12);
      return internetChecksum(sumWords(header));
    });
  },
};

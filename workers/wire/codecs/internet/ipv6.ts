/** The header of IP version 6 (RFC 8200). */
import { ipv6 as address } from '../../kinds/addresses.ts';
import { u16, u8 } from '../../kinds/numbers.ts';
import type { Codec } from '../../codec.ts';

export const ipv6: Codec<null> = {
  begin: null,
  message(wire) {
    wire.flatBits(null, 4, (bits) => {
      bits.number('version', 0xf000_0000);
      bits.number('tclass', 0x0ff0_0000);
      bits.number('flow', 0x000f_ffff);
    });
    wire.field('plen', u16);
    wire.field('nxt', u8, { 0: 'IPv6 Hop-by-Hop Option', 6: 'TCP', 17: 'UDP', 58: 'ICMPv6', 89: 'OSPF IGP' });
    wire.field('hlim', u8);
    wire.field('src', address);
    wire.field('dst', address);
  },
};

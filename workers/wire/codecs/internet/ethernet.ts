/** The header of an Ethernet frame (IEEE 802.3). */
import { mac } from '../../kinds/addresses.ts';
import { hex } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';

export const ethernet: Codec<null> = {
  begin: null,
  message(wire) {
    wire.field('dst', mac);
    wire.field('src', mac);
    wire.field('type', hex(2), { '0x0800': 'IPv4', '0x0806': 'ARP', '0x8100': '802.1Q Virtual LAN', '0x86dd': 'IPv6' });
  },
};

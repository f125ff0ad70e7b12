/** The link-layer headers other than plain Ethernet. */
import { mac } from '../../kinds/addresses.ts';
import { u16, u32, u8 } from '../../kinds/numbers.ts';
import { hex } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';

const etypes = { '0x0800': 'IPv4', '0x0806': 'ARP', '0x8100': '802.1Q Virtual LAN', '0x86dd': 'IPv6' };
const packetTypes = {
  0: 'Unicast to us',
  1: 'Broadcast',
  2: 'Multicast',
  3: 'Unicast to another host',
  4: 'Sent by us',
};

/** The tag of a virtual network (IEEE 802.1Q). */
export const vlan: Codec<null> = {
  begin: null,
  message(wire) {
    wire.flatBits(null, 2, (bits) => {
      bits.number('priority', 0xe000);
      bits.flag('dei', 0x1000);
      bits.number('id', 0x0fff);
    });
    wire.field('etype', hex(2), etypes);
  },
};

/** Linux's cooked header, for captures on all interfaces (LINKTYPE_LINUX_SLL). */
export const cooked: Codec<null> = {
  begin: null,
  message(wire) {
    wire.field('pkttype', u16, packetTypes);
    wire.field('hatype', u16);
    wire.field('halen', u16);
    wire.field('src', mac);
    wire.field('unused', hex(2));
    wire.field('etype', hex(2), etypes);
  },
};

/** Its second version, which names the interface (LINKTYPE_LINUX_SLL2). */
export const cooked2: Codec<null> = {
  begin: null,
  message(wire) {
    wire.field('etype', hex(2), etypes);
    wire.field('unused', hex(2));
    wire.field('ifindex', u32);
    wire.field('hatype', u16);
    wire.field('pkttype', u8, packetTypes);
    wire.field('halen', u8);
    wire.field('src', mac);
    wire.field('unused', hex(2));
  },
};

/** The address family, in host byte order (LINKTYPE_NULL) or network byte order (LINKTYPE_LOOP). */
export const loopback: Codec<null> = { begin: null, message: (wire) => void wire.field('family', hex(4)) };

/**
 * What the headers of a packet say of its way, and where its payload stands. Every packet of a capture passes here, so
 * they are read at their places; `workers/io/packets/layers.ts` tells their fields one by one, where somebody looks at
 * them.
 */
import { ipv6Text } from '../../wire/kinds/addresses.ts';

export const [TCP, UDP] = [6, 17] as const;
/** In the place of such a number where nothing is known of what carried a message. */
export const ALONE = -1;

export type Flags = {
  readonly syn: boolean;
  readonly ack: boolean;
  readonly fin: boolean;
  readonly reset: boolean;
  readonly push: boolean;
};

export type Header = {
  readonly src: string;
  readonly dst: string;
  /** The number of what stands above IP (IANA). */
  readonly protocol: number;
  readonly srcPort: number;
  readonly dstPort: number;
  readonly tcp: { readonly seq: number; readonly ack: number; readonly flags: Flags } | null;
  /** Where the payload begins, and where it ends: short frames of Ethernet are filled up. */
  readonly start: number;
  readonly end: number;
  /** Bytes of the payload on the wire; more than are here where only the beginning was captured. */
  readonly length: number;
  /** What tells a packet from others with the same ends: the identification and checksum of its header. */
  readonly identity: number;
};

const [IPV4, IPV6] = [0x0800, 0x86dd] as const;
const vlans = [0x8100, 0x88a8, 0x9100];

export function ipText(address: Uint8Array): string {
  return address.length === 4 ? address.join('.') : ipv6Text(address);
}

/** Where the header of IP begins behind that of a link, and which version it has; null where something else follows. */
function behindLink(link: number, view: DataView): { readonly start: number; readonly type: number } | null {
  const has = (length: number): boolean => view.byteLength >= length;
  switch (link) {
    case 1: {
      let start = 14;
      while (has(start + 4) && vlans.includes(view.getUint16(start - 2))) start += 4;
      return has(start) ? { start, type: view.getUint16(start - 2) } : null;
    }
    // BSD's loopback writes the family of addresses in the order of its machine; OpenBSD's in that of the network.
    case 0:
    case 108:
      return has(5) ? { start: 4, type: view.getUint8(4) >> 4 === 6 ? IPV6 : IPV4 } : null;
    case 12:
    case 14:
    case 101:
    case 228:
    case 229:
      return has(1) ? { start: 0, type: view.getUint8(0) >> 4 === 6 ? IPV6 : IPV4 } : null;
    // Linux's "any" interface, in its two versions.
    case 113:
      return has(16) ? { start: 16, type: view.getUint16(14) } : null;
    case 276:
      return has(20) ? { start: 20, type: view.getUint16(0) } : null;
    default:
      return null;
  }
}

/** Whether packets of this kind of link can be read. */
export const isKnownLink = (link: number): boolean => [0, 1, 12, 14, 101, 108, 113, 228, 229, 276].includes(link);

type Above = Pick<Header, 'src' | 'dst' | 'protocol' | 'start' | 'end' | 'identity'> & {
  /** The end on the wire. */
  readonly whole: number;
  readonly isFirst: boolean;
};

function ip4(bytes: Uint8Array, view: DataView, at: number): Above | null {
  if (view.byteLength < at + 20 || view.getUint8(at) >> 4 !== 4) return null;
  const said = view.getUint16(at + 2);
  // What the network card cuts into packets has no length yet.
  const whole = said === 0 ? bytes.length : at + said;
  return {
    src: ipText(bytes.subarray(at + 12, at + 16)),
    dst: ipText(bytes.subarray(at + 16, at + 20)),
    protocol: view.getUint8(at + 9),
    start: at + 4 * (view.getUint8(at) & 0x0f),
    end: Math.min(bytes.length, whole),
    whole,
    identity: view.getUint16(at + 4),
    isFirst: (view.getUint16(at + 6) & 0x1fff) === 0,
  };
}

/** Headers that may stand between that of IPv6 and what it carries (RFC 8200, section 4). */
const between = [0, 43, 60];
const FRAGMENT = 44;

function ip6(bytes: Uint8Array, view: DataView, at: number): Above | null {
  if (view.byteLength < at + 40 || view.getUint8(at) >> 4 !== 6) return null;
  const whole = at + 40 + view.getUint16(at + 4);
  let [protocol, start, isFirst] = [view.getUint8(at + 6), at + 40, true];
  while ((between.includes(protocol) || protocol === FRAGMENT) && view.byteLength >= start + 8) {
    if (protocol === FRAGMENT) isFirst = view.getUint16(start + 2) >> 3 === 0;
    const length = protocol === FRAGMENT ? 8 : 8 * (1 + view.getUint8(start + 1));
    [protocol, start] = [view.getUint8(start), start + length];
  }
  return {
    src: ipText(bytes.subarray(at + 8, at + 24)),
    dst: ipText(bytes.subarray(at + 24, at + 40)),
    protocol,
    start,
    end: Math.min(bytes.length, whole),
    whole,
    identity: 0,
    isFirst,
  };
}

/** A message alone, without what carried it (LINKTYPE_WIRESHARK_UPPER_PDU): tags with their lengths come before it. */
export const MESSAGE_LINK = 252;

function aloneOf(bytes: Uint8Array, view: DataView): Header {
  let start = 0;
  while (start + 4 <= bytes.length && view.getUint16(start) !== 0) start += 4 + view.getUint16(start + 2);
  start = Math.min(bytes.length, start + 4);
  return {
    src: '',
    dst: '',
    protocol: ALONE,
    srcPort: 0,
    dstPort: 0,
    tcp: null,
    start,
    end: bytes.length,
    length: bytes.length - start,
    identity: 0,
  };
}

/** @returns null where it is no packet of IP, or ends within its headers */
export function headerOf(link: number, bytes: Uint8Array): Header | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (link === MESSAGE_LINK) return aloneOf(bytes, view);
  const below = behindLink(link, view);
  const above =
    below?.type === IPV4 ? ip4(bytes, view, below.start) : below?.type === IPV6 ? ip6(bytes, view, below.start) : null;
  if (!above) return null;
  const { start: at, whole, isFirst, ...way } = above;
  const plain = {
    ...way,
    srcPort: 0,
    dstPort: 0,
    tcp: null,
    start: Math.min(at, way.end),
    length: Math.max(0, whole - at),
  };
  if (!isFirst) return plain;
  if (way.protocol === UDP && way.end >= at + 8) {
    return {
      ...plain,
      srcPort: view.getUint16(at),
      dstPort: view.getUint16(at + 2),
      start: at + 8,
      length: whole - at - 8,
      identity: way.identity * 65_536 + view.getUint16(at + 6),
    };
  }
  if (way.protocol !== TCP || way.end < at + 20) return plain;
  const flags = view.getUint8(at + 13);
  const start = at + 4 * (view.getUint8(at + 12) >> 4);
  return {
    ...plain,
    srcPort: view.getUint16(at),
    dstPort: view.getUint16(at + 2),
    tcp: {
      seq: view.getUint32(at + 4),
      ack: view.getUint32(at + 8),
      flags: {
        fin: (flags & 1) > 0,
        syn: (flags & 2) > 0,
        reset: (flags & 4) > 0,
        push: (flags & 8) > 0,
        ack: (flags & 16) > 0,
      },
    },
    start: Math.min(start, way.end),
    length: Math.max(0, whole - start),
    identity: way.identity * 65_536 + view.getUint16(at + 16),
  };
}

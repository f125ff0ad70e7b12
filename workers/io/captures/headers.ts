/**
 * Reads the addresses of a packet and the position of its payload. Every packet of a capture passes here, so fields are
 * read at fixed offsets; `workers/io/packets/layers.ts` decodes them in full for a packet that is inspected.
 */
import { ipv6Text } from '../../wire/kinds/addresses.ts';
import { u16At, u32At } from './bytes.ts';
import { behindLink, IPV4, ipTunnels, udpTunnels, upToIp, type Next } from './transport/encapsulation.ts';

export const [TCP, UDP] = [6, 17] as const;
/** The protocol number of a bare message, whose transport is unknown. */
export const ALONE = -1;

export type Flags = {
  readonly syn: boolean;
  readonly ack: boolean;
  readonly fin: boolean;
  readonly reset: boolean;
  readonly push: boolean;
};

/** For a packet in a tunnel: the innermost headers. */
export type Header = {
  readonly src: string;
  readonly dst: string;
  /** The IP protocol number (IANA). */
  readonly protocol: number;
  readonly srcPort: number;
  readonly dstPort: number;
  readonly tcp: { readonly seq: number; readonly ack: number; readonly flags: Flags } | null;
  /** Where the header of IP begins, and that of TCP or UDP. */
  readonly ip: number;
  readonly transport: number;
  /** The start and end of the payload: short Ethernet frames are padded. */
  readonly start: number;
  readonly end: number;
  /** The payload's length on the wire, which exceeds the captured bytes of a truncated packet. */
  readonly length: number;
  /** The identification of IPv4, or of a fragment of IPv6. */
  readonly id: number;
  /** The payload of a fragment is all that follows IP. */
  readonly fragment: { readonly offset: number; readonly more: boolean } | null;
  /** The outermost tunnel. */
  readonly tunnel: string | null;
};

type Draft = { -readonly [Key in keyof Header]: Header[Key] };

export function ipText(bytes: Uint8Array): string {
  return bytes.length === 4 ? bytes.join('.') : ipv6Text(bytes);
}

const ADDRESSES_MAX = 20_000;

/** The same string for the same address is faster to compare and to look up. */
const addresses = new Map<number, string>();

function ipv4At(bytes: Uint8Array, at: number): string {
  const key = u32At(bytes, at) | 0;
  const known = addresses.get(key);
  if (known !== undefined) return known;
  if (addresses.size === ADDRESSES_MAX) addresses.clear();
  const text = ipText(bytes.subarray(at, at + 4));
  addresses.set(key, text);
  return text;
}

function draftOf(src: string, dst: string, protocol: number, ip: number): Draft {
  return {
    src,
    dst,
    protocol,
    srcPort: 0,
    dstPort: 0,
    tcp: null,
    ip,
    transport: 0,
    start: 0,
    end: 0,
    length: 0,
    id: 0,
    fragment: null,
    tunnel: null,
  };
}

/** @param whole where the packet ends on the wire */
function setPayload(header: Draft, bytes: Uint8Array, start: number, whole: number): Draft {
  header.end = Math.min(bytes.length, whole);
  header.start = Math.min(start, header.end);
  header.length = Math.max(0, whole - start);
  return header;
}

/** @param wire the frame's length on the wire: with segmentation offload, the IP header has no length yet */
function ip4(bytes: Uint8Array, at: number, wire: number): Draft | null {
  if (bytes.length < at + 20 || bytes[at]! >> 4 !== 4) return null;
  const header = draftOf(ipv4At(bytes, at + 12), ipv4At(bytes, at + 16), bytes[at + 9]!, at);
  const [length, fragment] = [u16At(bytes, at + 2), u16At(bytes, at + 6) & 0x3fff];
  header.id = u16At(bytes, at + 4);
  if (fragment !== 0) header.fragment = { offset: 8 * (fragment & 0x1fff), more: fragment >= 0x2000 };
  return setPayload(header, bytes, at + 4 * (bytes[at]! & 0x0f), length === 0 ? wire : at + length);
}

/** The extension headers of IPv6 (RFC 8200, section 4). */
const FRAGMENT = 44;
const extensions = new Set([0, 43, FRAGMENT, 60]);

function ip6(bytes: Uint8Array, at: number, wire: number): Draft | null {
  if (bytes.length < at + 40 || bytes[at]! >> 4 !== 6) return null;
  const [src, dst] = [ipv6Text(bytes.subarray(at + 8, at + 24)), ipv6Text(bytes.subarray(at + 24, at + 40))];
  const header = draftOf(src, dst, bytes[at + 6]!, at);
  let start = at + 40;
  while (extensions.has(header.protocol) && !header.fragment && bytes.length >= start + 8) {
    const isFragment = header.protocol === FRAGMENT;
    const place = isFragment ? u16At(bytes, start + 2) & 0xfff9 : 0;
    if (place !== 0) {
      header.fragment = { offset: place & 0xfff8, more: (place & 1) === 1 };
      header.id = u32At(bytes, start + 4);
    }
    header.protocol = bytes[start]!;
    start += isFragment ? 8 : 8 * (1 + bytes[start + 1]!);
  }
  const length = u16At(bytes, at + 4);
  return setPayload(header, bytes, start, length === 0 ? wire : at + 40 + length);
}

const allFlags = Array.from({ length: 32 }, (_, bits): Flags => ({
  fin: (bits & 1) > 0,
  syn: (bits & 2) > 0,
  reset: (bits & 4) > 0,
  push: (bits & 8) > 0,
  ack: (bits & 16) > 0,
}));

/** Up to the flags: the rest of TCP's header may be cut off. */
const TCP_NEEDED = 14;

function withTransport(header: Draft, bytes: Uint8Array): Draft {
  const { protocol, start: at, end, length } = header;
  header.transport = at;
  if (protocol === UDP ? end < at + 8 : protocol !== TCP || end < at + TCP_NEEDED) return header;
  header.srcPort = u16At(bytes, at);
  header.dstPort = u16At(bytes, at + 2);
  if (protocol === UDP) return setPayload(header, bytes, at + 8, at + length);
  header.tcp = { seq: u32At(bytes, at + 4), ack: u32At(bytes, at + 8), flags: allFlags[bytes[at + 13]! & 31]! };
  return setPayload(header, bytes, at + 4 * (bytes[at + 12]! >> 4), at + length);
}

const TUNNELS_MAX = 8;

/** A tunnel that carries anything but IP is not decapsulated. */
function above(ip: Draft, bytes: Uint8Array, depth: number): Draft {
  if (ip.fragment) return ip;
  const header = withTransport(ip, bytes);
  const open = header.protocol === UDP ? udpTunnels[header.dstPort] : ipTunnels[header.protocol];
  if (!open || depth === TUNNELS_MAX) return header;
  return from(open(bytes, header.start), bytes, header.start + header.length, depth + 1) ?? header;
}

function from(first: Next | null, bytes: Uint8Array, wire: number, depth: number): Draft | null {
  const next = upToIp(bytes, first);
  const ip = next && (next.type === IPV4 ? ip4 : ip6)(bytes, next.at, wire);
  if (!next || !ip) return null;
  const header = above(ip, bytes, depth);
  header.tunnel = next.tunnel ?? header.tunnel;
  return header;
}

/** The headers in the reassembled payload of fragments. @param length includes the bytes that were not captured */
export function reassembledHeader(last: Header, payload: Uint8Array, length: number): Header {
  return above(setPayload({ ...last, fragment: null }, payload, 0, length), payload, 0);
}

/** A bare message without lower layers (LINKTYPE_WIRESHARK_UPPER_PDU), preceded by tags with their lengths. */
export const MESSAGE_LINK = 252;

function aloneOf(bytes: Uint8Array): Header {
  let start = 0;
  while (start + 4 <= bytes.length && u16At(bytes, start) !== 0) start += 4 + u16At(bytes, start + 2);
  return setPayload(draftOf('', '', ALONE, 0), bytes, start + 4, bytes.length);
}

/** @returns null if the packet is not IP, or ends within the IP header */
export function headerOf(link: number, bytes: Uint8Array, wire = bytes.length): Header | null {
  return link === MESSAGE_LINK ? aloneOf(bytes) : from(behindLink(link, bytes), bytes, wire, 0);
}

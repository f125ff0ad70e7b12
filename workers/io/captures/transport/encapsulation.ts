/** The headers in front of IP: those of links, and those of tunnels. */
import { u16At, u32At } from '../bytes.ts';

/** An EtherType, where its header begins, and the tunnel that carries it, as a display filter names it. */
export type Next = { readonly type: number; readonly at: number; readonly tunnel?: string };

export const [IPV4, IPV6] = [0x0800, 0x86dd] as const;
const [ETHERNET, PPP, MPLS] = [0x6558, 0x880b, 0x8847] as const;

type Step = (bytes: Uint8Array, at: number) => Next | null;

const byVersion: Step = (bytes, at) => ({ type: bytes[at]! >> 4 === 6 ? IPV6 : IPV4, at });

/** Cisco HDLC begins with one of two addresses; all else is PPP. */
const serial: Step = (bytes) => ((bytes[0]! & 0x7f) === 0x0f ? { type: u16At(bytes, 2), at: 4 } : { type: PPP, at: 0 });

/** Netfilter's log: attributes with their lengths, in the byte order of the machine. The packet is attribute 9. */
const nflog: Step = (bytes) => {
  for (let at = 4; at + 4 <= bytes.length;) {
    const isLittle = bytes[at + 3] === 0;
    const [length, type] = isLittle
      ? [bytes[at]! + 256 * bytes[at + 1]!, bytes[at + 2]]
      : [u16At(bytes, at), bytes[at + 3]];
    if (type === 9) return byVersion(bytes, at + 4);
    at += Math.max(4, length + (-length & 3));
  }
  return null;
};

/** By the type of the link (tcpdump.org/linktypes.html). */
const links: { readonly [link: number]: Step } = {
  // BSD's loopback writes the address family in the byte order of its machine; OpenBSD's in that of the network.
  0: (bytes) => byVersion(bytes, 4),
  108: (bytes) => byVersion(bytes, 4),
  1: () => ({ type: ETHERNET, at: 0 }),
  9: serial,
  50: serial,
  104: serial,
  // FDDI, with SNAP.
  10: (bytes) => ({ type: u16At(bytes, 19), at: 21 }),
  // Raw IP.
  12: byVersion,
  14: byVersion,
  101: byVersion,
  228: byVersion,
  229: byVersion,
  // Linux's "any" interface, in its two versions.
  113: (bytes) => ({ type: u16At(bytes, 14), at: 16 }),
  276: (bytes) => ({ type: u16At(bytes, 0), at: 20 }),
  239: nflog,
};

export const isKnownLink = (link: number): boolean => link in links;

export const behindLink = (link: number, bytes: Uint8Array): Next | null => links[link]?.(bytes, 0) ?? null;

/** A type up to 1500 is the length of IEEE 802.3; SNAP then gives the type. */
const ethernet: Step = (bytes, at) => {
  const type = u16At(bytes, at + 12);
  const isSnap = type <= 1500 && u16At(bytes, at + 14) === 0xaaaa;
  return isSnap ? { type: u16At(bytes, at + 20), at: at + 22 } : { type, at: at + 14 };
};

const vlan: Step = (bytes, at) => ({ type: u16At(bytes, at + 2), at: at + 4 });

/** MPLS labels have no payload type: IP shows its version, and a pseudowire begins with a control word of 0. */
const mpls: Step = (bytes, at) => {
  if ((bytes[at + 2]! & 1) === 0) return { type: MPLS, at: at + 4 };
  const next = bytes[at + 4]! >> 4 === 0 ? { type: ETHERNET, at: at + 8 } : byVersion(bytes, at + 4)!;
  return { ...next, tunnel: 'mpls' };
};

const pppTypes: { readonly [protocol: number]: number } = { 0x21: IPV4, 0x57: IPV6, 0x281: MPLS };

/** Address and control may be left out, and the protocol may have one byte (RFC 1661, section 6.5). */
const ppp: Step = (bytes, start) => {
  const at = u16At(bytes, start) === 0xff03 ? start + 2 : start;
  const isShort = (bytes[at]! & 1) === 1;
  return { type: pppTypes[isShort ? bytes[at]! : u16At(bytes, at)] ?? 0, at: at + (isShort ? 1 : 2) };
};

const steps: { readonly [type: number]: Step } = {
  [ETHERNET]: ethernet,
  0x8100: vlan,
  0x88a8: vlan,
  0x9100: vlan,
  [MPLS]: mpls,
  0x8848: mpls,
  [PPP]: ppp,
  0x8864: (_, at) => ({ type: PPP, at: at + 6, tunnel: 'pppoe' }),
};

/** Skips all headers up to IP. @returns null if another protocol follows */
export function upToIp(bytes: Uint8Array, first: Next | null): Next | null {
  let tunnel = first?.tunnel;
  for (let next = first; next && next.at < bytes.length; next = steps[next.type]?.(bytes, next.at) ?? null) {
    tunnel ??= next.tunnel;
    if (next.type === IPV4 || next.type === IPV6) return tunnel === undefined ? next : { ...next, tunnel };
  }
  return null;
}

const [ERSPAN, ERSPAN_3] = [0x88be, 0x22eb] as const;

/** RFC 2890, and RFC 2637 for the acknowledgement. ERSPAN of type I has no sequence number and no header. */
const gre: Step = (bytes, start) => {
  const [flags, type] = [u16At(bytes, start), u16At(bytes, start + 2)];
  const at = start + 4 + 4 * [0x8000, 0x2000, 0x1000, 0x0080].filter((flag) => (flags & flag) !== 0).length;
  if (type === ERSPAN) return { type: ETHERNET, at: (flags & 0x1000) === 0 ? at : at + 8, tunnel: 'erspan' };
  if (type === ERSPAN_3) return { type: ETHERNET, at: at + 12 + 8 * (bytes[at + 11]! & 1), tunnel: 'erspan' };
  return { type, at, tunnel: 'gre' };
};

const vxlan: Step = (bytes, at) =>
  (u32At(bytes, at) & 0x0800_0000) === 0 ? null : { type: ETHERNET, at: at + 8, tunnel: 'vxlan' };

/** The user plane of mobile networks (3GPP TS 29.281): each extension ends with the type of the next. */
const gtp: Step = (bytes, start) => {
  if (bytes[start]! >> 4 !== 3 || bytes[start + 1] !== 0xff) return null;
  let at = start + ((bytes[start]! & 7) === 0 ? 8 : 12);
  while ((bytes[start]! & 4) !== 0 && bytes[at - 1]! > 0 && bytes[at]! > 0) at += 4 * bytes[at]!;
  return { ...byVersion(bytes, at)!, tunnel: 'gtp' };
};

/** By the protocol number of IP. */
export const ipTunnels: { readonly [protocol: number]: Step } = {
  4: (_, at) => ({ type: IPV4, at, tunnel: 'ipip' }),
  41: (_, at) => ({ type: IPV6, at, tunnel: 'ipip' }),
  47: gre,
  137: (_, at) => ({ type: MPLS, at }),
};

/** By the destination port of UDP. Linux, and with it Flannel and Cilium, has VXLAN on 8472. */
export const udpTunnels: { readonly [port: number]: Step } = {
  2152: gtp,
  4754: gre,
  4789: vxlan,
  8472: vxlan,
  6081: (bytes, at) => ({ type: u16At(bytes, at + 2), at: at + 8 + 4 * (bytes[at]! & 0x3f), tunnel: 'geneve' }),
  6635: (_, at) => ({ type: MPLS, at }),
};

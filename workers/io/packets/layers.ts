/** What stands in a packet, layer by layer. */
import { headerOf, MESSAGE_LINK } from '../captures/headers.ts';
import type { Layer } from '../../core/contract/types.ts';
import { prefixOf } from '../../core/model/bytes.ts';
import type { Json } from '../../core/util/json.ts';
import type { Field } from '../../wire/field.ts';
import { decode, decodeFirst, type Codec } from '../../wire/codec.ts';
import { codecs } from '../../wire/codecs.ts';
import { ethernet } from '../../wire/codecs/internet/ethernet.ts';
import { ipv4 } from '../../wire/codecs/internet/ipv4.ts';
import { ipv6 } from '../../wire/codecs/internet/ipv6.ts';
import { cooked, cooked2, loopback, vlan } from '../../wire/codecs/internet/link-headers.ts';
import { tcp } from '../../wire/codecs/internet/tcp.ts';
import { udp } from '../../wire/codecs/internet/udp.ts';
import { WireError } from '../../wire/wire-error.ts';
import { sumBehind, TCP, UDP } from './frame.ts';
import type { Payload } from './framer.ts';

const [IPV4, IPV6] = ['0x0800', '0x86dd'] as const;

/** How packets begin, by the type of their link (tcpdump.org/linktypes.html); those of all others begin with IP. */
const outers: { readonly [link: number]: { readonly name: string; readonly protocol: Codec<null> } } = {
  0: { name: 'null', protocol: loopback },
  1: { name: 'eth', protocol: ethernet },
  108: { name: 'null', protocol: loopback },
  113: { name: 'sll', protocol: cooked },
  276: { name: 'sll', protocol: cooked2 },
};

function moved(fields: readonly Field[], by: number): readonly Field[] {
  return fields.map((field) => ({
    ...field,
    offset: field.offset + by,
    ...(field.fields && { fields: moved(field.fields, by) }),
  }));
}

function valueOf(fields: readonly Field[], name: string): Json | undefined {
  return fields.find((field) => field.name === name)?.value;
}

/** A header, and where it ends; null where the bytes are none. */
function header<Conversation>(
  name: string,
  protocol: Codec<Conversation>,
  bytes: Uint8Array,
  offset: number,
  conversation: Conversation,
): Layer | null {
  try {
    const found = decodeFirst(protocol, bytes.subarray(offset), 'client', conversation);
    return found && { name, offset, length: found.length, fields: moved(found.fields, offset) };
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}

/** The messages in the rest of a packet. What cannot be read, such as the middle of a long one, is data. */
export function payloadLayers(bytes: Uint8Array, start: number, end: number, payload: Payload): readonly Layer[] {
  const { begun } = payload;
  if (!begun || begun.length === 0) return layersBehind(bytes, start, end, payload);
  const whole = new Uint8Array(begun.length + end - start);
  whole.set(begun);
  whole.set(bytes.subarray(start, end), begun.length);
  return layersBehind(whole, 0, whole.length, payload).map((layer) => broughtTo(start, layer, start - begun.length));
}

/** Of what began in earlier packets, only the rest stands in this one. */
function broughtTo<
  Place extends { readonly offset: number; readonly length: number; readonly fields?: readonly Field[] },
>(start: number, place: Place, by: number): Place {
  const offset = Math.max(start, place.offset + by);
  const length = Math.max(0, place.offset + by + place.length - offset);
  return {
    ...place,
    offset,
    length,
    ...(place.fields && { fields: place.fields.map((field) => broughtTo(start, field, by)) }),
  };
}

function layersBehind(
  bytes: Uint8Array,
  start: number,
  end: number,
  { format, sender, conversation: first }: Payload,
): readonly Layer[] {
  const layers: Layer[] = [];
  const protocol = format === null ? undefined : codecs.get(format);
  let at = start;
  let conversation = first ?? protocol?.begin ?? null;
  while (at < end) {
    if (!protocol) break;
    try {
      const rest = bytes.subarray(at, end);
      const found = decodeFirst(protocol, rest, sender, conversation) ?? null;
      if (!found || found.length === 0) break;
      layers.push({ name: prefixOf(format!), offset: at, length: found.length, fields: moved(found.fields, at) });
      conversation = found.conversation;
      at += found.length;
    } catch (error) {
      if (error instanceof WireError) break;
      throw error;
    }
  }
  if (at < end) {
    layers.push({
      name: 'data',
      offset: at,
      length: end - at,
      fields: moved(decode(codecs.get('data')!, bytes.subarray(at, end), 'client').fields, at),
    });
  }
  return layers;
}

function textOf({ fields }: Layer, name: string): string {
  const value = valueOf(fields, name);
  return typeof value === 'string' ? value : '';
}

/** The headers below IP, one behind the other, and what follows them. */
function lowerLayers(
  bytes: Uint8Array,
  link: number,
): { readonly layers: readonly Layer[]; readonly at: number; readonly type: string } {
  const layers: Layer[] = [];
  const outer = outers[link];
  let next = outer ? header(outer.name, outer.protocol, bytes, 0, null) : null;
  let type = '';
  let at = 0;
  while (next) {
    layers.push(next);
    at = next.offset + next.length;
    type = textOf(next, 'type') || textOf(next, 'etype');
    next = type === '0x8100' || type === '0x88a8' ? header('vlan', vlan, bytes, at, null) : null;
  }
  return { layers, at, type: type || ((bytes[at] ?? 0) >> 4 === 6 ? IPV6 : IPV4) };
}

/** @param ip the layer below, where the checksum can be judged */
function transportLayer(bytes: Uint8Array, at: number, protocol: number, ip: Layer | null): Layer | null {
  const length = protocol === UDP ? 8 : 4 * ((bytes[at + 12] ?? 0x50) >> 4);
  const sum = ip ? sumBehind(textOf(ip, 'src'), textOf(ip, 'dst'), protocol, length, bytes.subarray(at + length)) : 0;
  const found = header(protocol === UDP ? 'udp' : 'tcp', protocol === UDP ? udp : tcp, bytes, at, {
    sum,
    length: bytes.length - at - length,
  });
  return found && !ip ? { ...found, fields: found.fields.map(({ expected: _unknown, ...field }) => field) } : found;
}

/**
 * @param link the type of the link on which the packet was captured; null for one that was simulated, whose checksums
 *   can be judged: of a real one, a network card may write them when the capture has been made
 * @returns the headers up to the payload, and where that begins and ends
 */
export function headerLayers(
  bytes: Uint8Array,
  link: number | null = null,
): { readonly layers: readonly Layer[]; readonly start: number; readonly end: number } {
  if (link === MESSAGE_LINK) return { layers: [], start: headerOf(link, bytes)?.start ?? 0, end: bytes.length };
  const { layers: lower, at: inner, type } = lowerLayers(bytes, link ?? 1);
  const ip =
    type === IPV4
      ? header('ip', ipv4, bytes, inner, { length: 0 })
      : type === IPV6
        ? header('ipv6', ipv6, bytes, inner, null)
        : null;
  if (!ip) return { layers: lower, start: inner, end: bytes.length };
  const at = ip.offset + ip.length;
  const said = type === IPV4 ? inner + Number(valueOf(ip.fields, 'len')) : at + Number(valueOf(ip.fields, 'plen'));
  const end = said === inner ? bytes.length : Math.min(bytes.length, said);
  const protocol = Number(valueOf(ip.fields, type === IPV4 ? 'proto' : 'nxt'));
  if (protocol !== TCP && protocol !== UDP) return { layers: [...lower, ip], start: at, end };
  const transport = transportLayer(bytes.subarray(0, end), at, protocol, link === null ? ip : null);
  return transport
    ? { layers: [...lower, ip, transport], start: at + transport.length, end }
    : { layers: [...lower, ip], start: at, end };
}

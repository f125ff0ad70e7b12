/** RIP version 2 (RFC 2453), with its authentication (RFC 4822). */
import { ipv4 } from '../../kinds/addresses.ts';
import { readFrom } from '../../kinds/kind.ts';
import { u16, u32, u8 } from '../../kinds/numbers.ts';
import { hex, padded, raw, rawOfSize } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import type { Wire } from '../../wire.ts';

/** Special address families that identify an entry's kind. */
const AUTHENTICATION = 0xffff;
const UNSPECIFIED = 0;
/** Authentication types. The digest follows the last route, as an entry with a type of its own. */
const [TRAILER, DIGEST] = [1, 3] as const;

function authentication(wire: Wire): void {
  wire.silent(u16, () => AUTHENTICATION);
  const type = wire.field('type', u16, { 2: 'Simple Password', 3: 'Keyed Message Digest' });
  if (type !== DIGEST) return void wire.field('passwd', padded(16));
  wire.field('digest_offset', u16);
  wire.field('key_id', u8);
  wire.field('auth_data_len', u8);
  wire.field('seq_num', u32);
  return void wire.field('zero_padding', rawOfSize(8));
}

function trailer(wire: Wire): void {
  wire.silent(u16, () => AUTHENTICATION);
  wire.silent(u16, () => TRAILER);
  if (wire.more('authentication_data')) wire.field('authentication_data', raw);
}

function route(wire: Wire): void {
  const family = wire.field('family', u16, { 0: 'Unspecified', 2: 'IP' });
  wire.field('route_tag', u16);
  if (family === UNSPECIFIED) wire.silent(ipv4, () => '0.0.0.0');
  else wire.field('ip', ipv4);
  wire.field('netmask', ipv4);
  wire.field('next_hop', ipv4);
  wire.field('metric', u32);
}

/** Entries of 20 bytes, by the names of their groups, in the order in which they come. */
const entries: readonly (readonly [group: string, body: (wire: Wire) => void])[] = [
  ['Authentication', authentication],
  ['Address not specified, Metric', route],
  ['IP Address', route],
  ['Authentication Data Trailer', trailer],
];

function next(wire: Wire): number {
  const family = readFrom(u16, wire.ahead);
  if (family === undefined) return entries.findIndex(([group]) => wire.given(group) !== undefined);
  if (family === AUTHENTICATION) return readFrom(u16, wire.ahead.subarray(2)) === TRAILER ? 3 : 0;
  return family === UNSPECIFIED ? 1 : 2;
}

function message(wire: Wire): void {
  wire.field('command', u8, { 1: 'Request', 2: 'Response' });
  wire.field('version', u8, { 1: 'RIPv1', 2: 'RIPv2' });
  wire.silent(hex(2), () => '0x0000');
  while (wire.ahead.length > 0 || (wire.writing && next(wire) >= 0)) {
    const [group, body] = entries[Math.max(0, next(wire))]!;
    wire.group(group, () => body(wire));
  }
}

export const ripv2: Codec = { begin: null, message };

/** DNS (RFC 1035), including the records for service discovery. */
import { isObject, type Json } from '../../../core/util/json.ts';
import { classes, opcodes, responseCodes, types } from './dns-names.ts';
import { hexOf } from '../../kinds/hex.ts';
import { ipv4, ipv6 } from '../../kinds/addresses.ts';
import { readFrom, type Kind } from '../../kinds/kind.ts';
import { u16, u32, u8 } from '../../kinds/numbers.ts';
import { bytesOfOctets, hex, octets, raw } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import { unusualBytes } from '../../unusual.ts';
import type { Bits, Wire } from '../../wire.ts';

const ROOT = '<Root>';
const SRV = 33;
const OPT = 41;
/** A name has at most 255 bytes, and a pointer leads to one of the first 16,384 (section 4.1.4). */
const NAME_MAX = 255;
const POINTERS = 0xc0;
const POINTERS_MAX = 0x4000;

/** The names seen so far in a message, which are the targets of compression pointers. */
interface Names {
  /** The message from its start, on a wire that reads. */
  readonly bytes: Uint8Array;
  /** The position of that start. */
  readonly start: number;
  readonly seen: Map<string, number>;
}

/** The labels of the name at a position, and the position after it; null if there is no valid name. */
function labelsAt(
  bytes: Uint8Array,
  start: number,
): { readonly labels: readonly Uint8Array[]; readonly end: number } | null {
  const labels: Uint8Array[] = [];
  let end = -1;
  for (let [at, limit, size] = [start, start, 0]; size <= NAME_MAX;) {
    const length = bytes[at];
    if (length === undefined) return null;
    if (length === 0) return { labels, end: end < 0 ? at + 1 : end };
    if (length >= POINTERS) {
      const target = (length - POINTERS) * 256 + (bytes[at + 1] ?? 0xffff);
      // A pointer may only point backwards, which prevents loops.
      if (target >= limit) return null;
      if (end < 0) end = at + 2;
      [at, limit] = [target, target];
    } else {
      if (length >= 64 || at + 1 + length > bytes.length) return null;
      labels.push(bytes.subarray(at + 1, at + 1 + length));
      size += 1 + length;
      at += 1 + length;
    }
  }
  return null;
}

/** Special and unprintable bytes are escaped as `\DDD` (section 5.1). */
const labelText = (label: Uint8Array): string =>
  label.reduce(
    (text, byte) =>
      text +
      (byte > 0x20 && byte < 0x7f && byte !== 0x2e && byte !== 0x5c
        ? String.fromCharCode(byte)
        : `\\${String(byte).padStart(3, '0')}`),
    '',
  );
const nameText = (labels: readonly Uint8Array[]): string =>
  labels.length === 0 ? ROOT : labels.map(labelText).join('.');

/** The bytes of a name without pointers, or undefined if the name is invalid. */
function plainName(name: string): readonly number[] | undefined {
  const bytes: number[] = [];
  for (const escaped of name === ROOT ? [] : name.split('.')) {
    const label = escaped.replace(/\\(\d{3})?/g, (_, code?: string) =>
      code === undefined ? '' : String.fromCharCode(Number(code)),
    );
    if (label.length === 0 || label.length >= 64) return undefined;
    bytes.push(label.length);
    for (let at = 0; at < label.length; at++) bytes.push(label.charCodeAt(at));
  }
  bytes.push(0);
  return bytes.length <= NAME_MAX && bytes.every((byte) => byte < 256) ? bytes : undefined;
}

/** The usual encoding: a record's owner name points to an earlier occurrence, and names in its data are in full. */
function usualName({ seen }: Names, name: string, owner: boolean): readonly number[] {
  const before = owner ? seen.get(name) : undefined;
  return before === undefined ? (plainName(name) ?? []) : [POINTERS + (before >> 8), before & 0xff];
}

function nameKind(wire: Wire, names: Names, owner: boolean): Kind<string> {
  return {
    expected: 'example.org',
    read(input) {
      const found =
        labelsAt(names.bytes, wire.position - names.start) ??
        input.refuse({ hex: hexOf(input.ahead.subarray(0, 8)) }, this.expected);
      input.take(names.start + found.end - wire.position);
      return nameText(found.labels);
    },
    accept: (given) => (typeof given === 'string' && plainName(given) ? given : undefined),
    write: (output, value) => output.put(usualName(names, value, owner)),
  };
}

/** Converts between a whole name and the part that its field shows. */
interface Part {
  readonly shown: (whole: string) => string;
  readonly whole: (shown: string) => string;
}
const all: Part = { shown: (whole) => whole, whole: (shown) => shown };

/** A domain name, plus its raw bytes if it is not in the usual encoding. */
function domain(wire: Wire, names: Names, field: string, owner = false, { shown, whole }: Part = all): string {
  const flag = `${field} (bytes)`;
  const given = bytesOfOctets(wire.given(flag) ?? null);
  const start = wire.position;
  const kind = nameKind(wire, names, owner);
  const value = whole(
    wire.field(field, {
      expected: kind.expected,
      read: (input) => shown(kind.read(input)),
      accept: (text) => (typeof text === 'string' && kind.accept(whole(text)) ? text : undefined),
      write: (output, text) => (given ? output.put(given) : kind.write(output, whole(text))),
    }),
  );
  const unusual = unusualBytes(wire.since(start), usualName(names, value, owner));
  wire.derived(flag, () => (unusual === null ? undefined : { hex: unusual }), start);
  if (!names.seen.has(value) && start - names.start < POINTERS_MAX) names.seen.set(value, start - names.start);
  return value;
}

/** The data of each record type. */
const data: { readonly [type: number]: (wire: Wire, names: Names) => void } = {
  1: (wire) => void wire.field('a', ipv4),
  2: (wire, names) => void domain(wire, names, 'ns'),
  5: (wire, names) => void domain(wire, names, 'cname'),
  6(wire, names) {
    domain(wire, names, 'mname');
    domain(wire, names, 'rname');
    for (const name of ['serial_number', 'refresh_interval', 'retry_interval', 'expire_limit', 'minimum_ttl']) {
      wire.field(name, u32);
    }
  },
  12: (wire, names) => void domain(wire, names, 'domain_name'),
  15(wire, names) {
    wire.field('preference', u16);
    domain(wire, names, 'mail_exchange');
  },
  16: (wire) => wire.repeat('txt', () => void wire.sized('length', u8, () => wire.field('txt', octets))),
  28: (wire) => void wire.field('aaaa', ipv6),
  33(wire, names) {
    for (const name of ['priority', 'weight', 'port']) wire.field(name, u16);
    domain(wire, names, 'target');
  },
};

function question(wire: Wire, names: Names): void {
  const start = wire.position;
  const name = domain(wire, names, 'name', true);
  wire.derived('len', () => name.length, start);
  wire.derived('labels', () => (name === ROOT ? 0 : name.split('.').length), start);
  wire.field('type', u16, types);
  wire.field('class', hex(2), classes);
}

/** OPT uses the fields of a record for other things (RFC 6891). */
function options(wire: Wire): void {
  wire.field('udp_payload_size', u16);
  wire.field('ext_rcode', hex(1));
  wire.field('edns0_version', u8);
  wire.bits('z', 2, (bits) => void bits.flag('do', 0x8000));
  wire.sized('len', u16, () => wire.more('opt') && wire.field('opt', raw));
}

/** A service name begins with the service and its protocol (RFC 2782). */
function serviceName(name: string): { readonly part: Part; readonly service: string; readonly proto: string } {
  const [service = '', proto = '', ...rest] = name.split('.');
  const before = `${service}.${proto}.`;
  return {
    service,
    proto,
    part: rest.length === 0 ? all : { shown: () => rest.join('.'), whole: (shown) => before + shown },
  };
}

function record(wire: Wire, names: Names, key: string): void {
  // The type follows the name, and decides how the name is shown.
  const end = labelsAt(names.bytes, wire.position - names.start)?.end ?? 0;
  const ahead = wire.given('type') ?? readFrom(u16, names.bytes.subarray(end));
  const { part, service, proto } = serviceName(key);
  const start = wire.position;
  domain(wire, names, 'name', true, ahead === SRV ? part : all);
  if (ahead === SRV && part !== all) {
    wire.derived('service', () => service, start);
    wire.derived('proto', () => proto, start);
  }
  const type = wire.field('type', u16, types);
  if (type === OPT) return options(wire);
  const recordClass = wire.field('class', hex(2), classes);
  wire.field('ttl', u32);
  wire.sized('len', u16, () => {
    // An update names records of the classes NONE and ANY, mostly without their data (RFC 2136, section 2.4).
    const body = recordClass === '0x00fe' || recordClass === '0x00ff' ? undefined : data[type];
    if (body) body(wire, names);
    else if (wire.more('data')) wire.field('data', raw);
  });
}

/** Records by their names. */
function section(
  wire: Wire,
  names: Names,
  title: string,
  count: number,
  body: (wire: Wire, names: Names, key: string) => void,
): void {
  if (count === 0) return;
  wire.group(title, () => {
    for (const key of wire.names()) while (wire.more(key)) wire.group(key, () => body(wire, names, key));
    for (let left = wire.writing ? 0 : count; left > 0; left--) {
      const key = nameText(labelsAt(names.bytes, wire.position - names.start)?.labels ?? []);
      wire.group(key, () => body(wire, names, key));
    }
  });
}

/** The flags that only responses use lie between those that queries use too. */
function flags(bits: Bits): void {
  const answers = bits.number('response', 0x8000) === 1;
  bits.number('opcode', 0x7800, opcodes);
  if (answers) bits.number('authoritative', 0x0400);
  bits.number('truncated', 0x0200);
  bits.number('recdesired', 0x0100);
  if (answers) bits.number('recavail', 0x0080);
  bits.number('z', 0x0040, { 0: 'reserved', 1: 'reserved - incorrect!' });
  if (answers) bits.number('authenticated', 0x0020);
  bits.number('checkdisable', 0x0010);
  if (answers) bits.number('rcode', 0x000f, responseCodes);
}

/** Sections, and the fields that say how many records each has. */
const sections = [
  ['queries', 'Queries'],
  ['answers', 'Answers'],
  ['auth_rr', 'Authoritative nameservers'],
  ['add_rr', 'Additional records'],
] as const;

function recordsIn(given: Json | undefined): number {
  if (!isObject(given)) return 0;
  return Object.keys(given)
    .sort()
    .reduce((sum, name) => sum + [given[name]].flat().length, 0);
}

function message(wire: Wire): void {
  const names: Names = { bytes: wire.ahead, start: wire.position, seen: new Map() };
  wire.field('id', hex(2));
  wire.bits('flags', 2, flags);
  const counts = sections.map(([count, title]) => wire.follows(count, u16, () => recordsIn(wire.given(title))));
  sections.forEach(([, title], at) => section(wire, names, title, counts[at]!, at === 0 ? question : record));
}

export const dns: Codec = { begin: null, message };

/** Pointers count from the start of the message, which follows its length (section 4.2.2). */
export const dnsOverTcp: Codec = { begin: null, message: (wire) => wire.sized('length', u16, () => message(wire)) };

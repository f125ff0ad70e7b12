/** AMQP 0-9-1 (amqp.org), with the field types that RabbitMQ and its clients use. */
import { isObject, type Json } from '../../../core/util/json.ts';
import { classes } from './amqp-methods.ts';
import type { Kind, ValueNames } from '../../kinds/kind.ts';
import { boolean, double, float, i16, i32, i64, i8, u16, u32, u64, u8 } from '../../kinds/numbers.ts';
import { bytesOfOctets, hex, octets, octetsOfSize, prefixed, text, type Octets } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import { instant } from '../../kinds/timestamp.ts';
import { unusualOf, type Unusual } from '../../unusual.ts';
import type { Bits, Wire } from '../../wire.ts';

const short = prefixed(u8, text, true);
const long = prefixed(u32, octets, true);
const isBytes = (value: Json): boolean => typeof value === 'string' || bytesOfOctets(value) !== undefined;

const DIGITS_MAX = 0xffff_ffff;

/**
 * A decimal: the number of decimal places, then the digits (section 4.2.5.5). It is shown as a string, which keeps the
 * places: `3.10`.
 */
const decimal: Kind<string> = {
  expected: '"3.14"',
  read(input) {
    const places = u8.read(input);
    const digits = String(u32.read(input)).padStart(places + 1, '0');
    return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
  },
  accept: (given) =>
    typeof given === 'string' && /^\d+(\.\d{1,255})?$/.test(given) && Number(given.replace('.', '')) <= DIGITS_MAX
      ? given
      : undefined,
  write(output, value) {
    u8.write(output, value.split('.')[1]?.length ?? 0);
    u32.write(output, Number(value.replace('.', '')));
  },
};

/** The value types of field tables, by their type letter. */
const valueKinds: { readonly [letter: string]: Kind<Json> } = {
  t: boolean,
  b: i8,
  B: u8,
  s: i16,
  u: u16,
  I: i32,
  i: u32,
  l: i64,
  L: i64,
  f: float,
  d: double,
  D: decimal,
  S: long,
  x: long,
  T: instant(u64),
  V: {
    expected: 'null',
    read: () => null,
    accept: (given) => (given === null ? null : undefined),
    write: () => undefined,
  },
};

/** The letter that amqplib writes for a value. */
function usualLetter(value: Json): string {
  if (typeof value === 'number') {
    const size = Math.abs(value);
    return !Number.isInteger(value) ? 'd' : size < 0x80 ? 'b' : size < 0x8000 ? 's' : size < 0x8000_0000 ? 'I' : 'l';
  }
  if (value === null) return 'V';
  if (typeof value === 'boolean') return 't';
  return isBytes(value) ? 'S' : Array.isArray(value) ? 'A' : 'F';
}

const letterKind: Kind<string> = {
  expected: [...Object.keys(valueKinds).sort(), 'A', 'F'].join(', '),
  read(input) {
    const letter = String.fromCharCode(input.unsigned(1));
    return letter === 'A' || letter === 'F' || Object.hasOwn(valueKinds, letter)
      ? letter
      : input.refuse(letter, this.expected);
  },
  accept: (given) => (typeof given === 'string' && given.length === 1 ? given : undefined),
  write: (output, value) => output.put([value.charCodeAt(0)]),
};

/** A type letter and its value. @returns the letter if it is not the default one; for a list, its values' letters */
function typedValue(wire: Wire, name: string, said: Json | undefined): Unusual {
  const given = wire.given(name) ?? null;
  const letter = wire.silent(letterKind, () => letterKind.accept(said ?? null) ?? usualLetter(given));
  if (letter === 'A') {
    return unusualOf(
      said,
      (one) => typedValue(wire, 'item', one),
      (each) => wire.list(name, () => wire.sized(null, u32, () => wire.repeat('item', each))),
    );
  }
  if (letter === 'F') {
    table(wire, name);
    return null;
  }
  const value = wire.field(name, valueKinds[letter]!);
  return letter === usualLetter(value) ? null : letter;
}

function tableValue(wire: Wire, name: string): void {
  const flag = `${name} (type)`;
  const said = typedValue(wire, name, wire.given(flag));
  wire.derived(flag, () => said ?? undefined);
}

function table(wire: Wire, name: string): void {
  wire.group(name, () => wire.sized(null, u32, () => wire.entries(short, (key) => tableValue(wire, key))));
}

/** Analysers show some empty tables as the empty string. */
const nothing: Kind<string> = {
  expected: '""',
  read: (input) => (u32.read(input) === 0 ? '' : input.refuse('…', '""')),
  accept: (given) => (given === '' ? '' : undefined),
  write: (output) => u32.write(output, 0),
};

function tableOrNothing(wire: Wire, name: string): void {
  const given = wire.given(name);
  if (given === '' || (!wire.writing && [0, 0, 0, 0].every((byte, at) => wire.peek(at) === byte))) {
    wire.field(name, nothing);
  } else table(wire, name);
}

const argumentKinds: { readonly [type: string]: Kind<Json> } = {
  octet: u8,
  short: u16,
  long: u32,
  'long-long': u64,
  text: short,
  'long-text': long,
};

/** Arguments in their order. Flags that follow each other share a byte, the first in its lowest bit. */
function argumentsOf(wire: Wire, list: readonly (readonly [name: string, type: string])[]): void {
  for (let at = 0; at < list.length; at++) {
    const [name, type] = list[at]!;
    if (type === 'bit') {
      const end = list.findIndex(([, other], index) => index > at && other !== 'bit');
      const flags = list.slice(at, end < 0 ? list.length : end);
      wire.flatBits(null, 1, (bits: Bits) => flags.forEach(([flag], bit) => bits.flag(flag, 1 << bit)));
      at += flags.length - 1;
    } else if (name === 'filter') tableOrNothing(wire, name);
    else if (type === 'table') table(wire, name);
    else wire.field(name, argumentKinds[type]!);
  }
}

const classNames: ValueNames = Object.fromEntries(Array.from(classes, ([number, { name }]) => [number, name]));

function method(wire: Wire): void {
  const { names = {}, methods } = classes.get(wire.field('class', u16, classNames)) ?? {};
  const known = methods?.get(wire.field('method', u16, names));
  if (known) wire.group('arguments', () => argumentsOf(wire, known.arguments));
  else if (wire.more('unknown')) wire.field('unknown', octets);
}

/** A TTL is a string of digits, which is shown as a number. */
const expiration: Kind<number | Octets> = {
  expected: '"60000"',
  read(input) {
    const value = short.read(input);
    return typeof value === 'string' && /^(0|[1-9]\d{0,14})$/.test(value) ? Number(value) : value;
  },
  accept: (given) => (typeof given === 'number' ? given : short.accept(given)),
  write: (output, value) => short.write(output, typeof value === 'number' ? String(value) : value),
};

/** The properties of a message, each with the bit that says whether it is there (section 4.2.6.1). */
const properties: readonly (readonly [name: string, bit: number, kind: Kind<Json> | null])[] = [
  ['content_type', 15, short],
  ['content_encoding', 14, short],
  ['headers', 13, null],
  ['delivery_mode', 12, u8],
  ['priority', 11, u8],
  ['correlation_id', 10, short],
  ['reply_to', 9, short],
  ['expiration', 8, expiration],
  ['message_id', 7, short],
  ['timestamp', 6, instant(u64)],
  ['type', 5, short],
  ['user_id', 4, short],
  ['app_id', 3, short],
  ['cluster_id', 2, short],
];

function contentHeader(wire: Wire): void {
  wire.field('class', u16, classNames);
  wire.field('weight', u16);
  wire.field('body-size', u64);
  const given = wire.given('properties');
  const present = properties
    .filter(([name]) => isObject(given) && name in given)
    .reduce((flags, [, bit]) => flags | (1 << bit), 0);
  const flags = Number(wire.follows('property-flags', hex(2), () => `0x${present.toString(16).padStart(4, '0')}`));
  wire.group('properties', () => {
    for (const [name, bit, kind] of properties) {
      if ((flags & (1 << bit)) === 0) continue;
      if (kind) wire.field(name, kind);
      else tableOrNothing(wire, name);
    }
  });
}

/** The payload of each frame type. A heartbeat has none. */
const frames: { readonly [type: number]: (wire: Wire) => void } = {
  1: method,
  2: contentHeader,
  3: (wire) => void wire.field('payload', octets),
};

function protocolHeader(wire: Wire): void {
  wire.field('protocol', octetsOfSize(4));
  for (const name of ['id', 'major', 'minor', 'revision']) wire.field(name, u8);
}

function message(wire: Wire): void {
  if (wire.begins('AMQP') || wire.given('protocol') !== undefined) return protocolHeader(wire);
  const type = wire.field('type', u8, { 1: 'Method', 2: 'Content header', 3: 'Content body', 8: 'Heartbeat' });
  wire.field('channel', u16);
  wire.sized('length', u32, () => frames[type]?.(wire));
  wire.literal(0xce);
}

export const amqp: Codec = { begin: null, message };

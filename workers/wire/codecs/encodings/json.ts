/** JSON (RFC 8259), with the byte position of each value. */
import { isObject, type Json } from '../../../core/util/json.ts';
import type { Input, Kind } from '../../kinds/kind.ts';
import { u32 } from '../../kinds/numbers.ts';
import { octets, plain, type Octets } from '../../kinds/octets.ts';
import { encodeUtf8, decodeUtf8 } from '../../kinds/utf8.ts';
import type { Codec } from '../../codec.ts';
import type { Wire } from '../../wire.ts';

const [QUOTE, COMMA, COLON, BACKSLASH] = [0x22, 0x2c, 0x3a, 0x5c] as const;
const [LIST, LIST_END, OBJECT, OBJECT_END] = [0x5b, 0x5d, 0x7b, 0x7d] as const;
const isSpace = (byte: number | undefined): boolean => byte === 0x20 || byte === 0x09 || byte === 0x0a || byte === 0x0d;

function skipSpaces(input: Input): void {
  while (isSpace(input.peek())) input.unsigned(1);
}

/** The next byte that is not whitespace. */
function nextSign(wire: Wire): number | undefined {
  let at = 0;
  while (isSpace(wire.peek(at))) at++;
  return wire.peek(at);
}

function expect(input: Input, byte: number): void {
  skipSpaces(input);
  const found = input.unsigned(1);
  if (found !== byte) input.refuse(String.fromCharCode(found), String.fromCharCode(byte));
}

/** The end of the string that begins at `start`. */
function textEnd(input: Input, start: number): number {
  let at = start + 1;
  for (let byte = input.peek(at); byte !== undefined && byte !== QUOTE; byte = input.peek(at)) {
    at += byte === BACKSLASH ? 2 : 1;
  }
  return at + 1;
}

/** The end of the next number or literal. */
function wordEnd(input: Input): number {
  for (let at = 0; ; at++) {
    const byte = input.peek(at);
    if (byte === undefined || byte === COMMA || byte === LIST_END || byte === OBJECT_END || isSpace(byte)) return at;
  }
}

/** A string, a number or a literal. */
const scalar: Kind<Json> = {
  expected: 'RFC 8259',
  read(input) {
    skipSpaces(input);
    const bytes = input.take(input.peek() === QUOTE ? textEnd(input, 0) : wordEnd(input));
    try {
      return JSON.parse(decodeUtf8(bytes) ?? '');
    } catch {
      return input.refuse(decodeUtf8(bytes) ?? '…', this.expected);
    }
  },
  accept: (given) => given,
  write: (output, value) => output.put(encodeUtf8(JSON.stringify(value))),
};

/** The number of values up to the end of the array or object that was just opened. */
function countValues(input: Input): number {
  let [count, depth] = [0, 0];
  for (let at = 0, byte = input.peek(); byte !== undefined; byte = input.peek(++at)) {
    if (isSpace(byte)) continue;
    if (depth === 0 && (byte === LIST_END || byte === OBJECT_END)) return count;
    if (count === 0) count = 1;
    if (byte === QUOTE) at = textEnd(input, at) - 1;
    else if (byte === LIST || byte === OBJECT) depth++;
    else if (byte === LIST_END || byte === OBJECT_END) depth--;
    else if (byte === COMMA && depth === 0) count++;
  }
  return count;
}

/** The opening bracket of an array or an object. Its value is the number of elements. */
function opening(sign: number): Kind<number> {
  return {
    expected: String.fromCharCode(sign),
    read(input) {
      expect(input, sign);
      return countValues(input);
    },
    accept: (given) => u32.accept(given),
    write: (output) => output.put([sign]),
  };
}
const sign = (byte: number): Kind<null> => ({
  expected: String.fromCharCode(byte),
  read: (input) => (expect(input, byte), null),
  accept: () => null,
  write: (output) => output.put([byte]),
});

/** Names with their colons, and commas before all but the first. */
function keys(): Kind<Octets> {
  let first = true;
  const comma = (): boolean => {
    const before = first;
    first = false;
    return !before;
  };
  return {
    expected: '"…":',
    read(input) {
      if (comma()) expect(input, COMMA);
      const name = scalar.read(input);
      expect(input, COLON);
      return typeof name === 'string' ? name : input.refuse(name, this.expected);
    },
    accept: (given) => octets.accept(given),
    write: (output, value) =>
      output.put([...(comma() ? [COMMA] : []), ...encodeUtf8(JSON.stringify(plain(value))), COLON]),
  };
}

function anyValue(wire: Wire, name: string): void {
  const given = wire.given(name) ?? null;
  const next = nextSign(wire);
  if (wire.writing ? Array.isArray(given) : next === LIST) {
    wire.list(name, () => {
      let count = 0;
      wire.counted(null, opening(LIST), 'item', () => {
        if (count++ > 0) wire.silent(sign(COMMA), () => null);
        anyValue(wire, 'item');
      });
      wire.silent(sign(LIST_END), () => null);
    });
  } else if (wire.writing ? isObject(given) : next === OBJECT) wire.group(name, () => members(wire));
  else wire.field(name, scalar);
}

function members(wire: Wire): void {
  wire.entries(keys(), (name) => anyValue(wire, name), opening(OBJECT));
  wire.silent(sign(OBJECT_END), () => null);
}

/** An object as JSON, or a single value. */
export const json: Codec = {
  begin: null,
  message(wire) {
    const isWhole = wire.writing
      ? wire.given('value') === undefined || wire.names().length > 1
      : nextSign(wire) === OBJECT;
    if (isWhole) members(wire);
    else anyValue(wire, 'value');
    while (isSpace(wire.peek())) wire.literal(wire.peek()!);
  },
};

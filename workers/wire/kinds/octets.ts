/** Bytes and texts. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { bytesOfHex, hexOf, isHex } from './hex.ts';
import type { Input, Kind } from './kind.ts';
import { encodeUtf8, decodeUtf8 } from './utf8.ts';

/** Bytes in JSON: a string if they are readable text, and hexadecimal digits otherwise. */
export type Octets = string | { readonly hex: string };

/** A control character other than tabs and line ends, which marks bytes as binary. */
const control = /[^\P{Cc}\t\n\r]/u;

export const isReadable = (text: string): boolean => !control.test(text);

/** The form in which JSON holds bytes. */
export function octetsOf(bytes: Uint8Array, readable: (text: string) => boolean = isReadable): Octets {
  const text = decodeUtf8(bytes);
  return text !== null && readable(text) ? text : { hex: hexOf(bytes) };
}

/** The value as octets, or undefined if it is not the JSON form of bytes. */
export function asOctets(given: Json | undefined): Octets | undefined {
  if (typeof given === 'string') return given;
  const spelled = isObject(given) ? given['hex'] : undefined;
  return typeof spelled === 'string' && isHex(spelled) ? { hex: spelled } : undefined;
}

/** The bytes of an `Octets` value; undefined for any other value. */
export function bytesOfOctets(given: Json | undefined): Uint8Array | undefined {
  const value = asOctets(given);
  return typeof value === 'string' ? encodeUtf8(value) : value && (bytesOfHex(value.hex) ?? undefined);
}

/** Whether a value is a JSON object other than the `{ hex }` form of bytes. */
export const isTable = (value: Json | undefined): value is JsonObject =>
  isObject(value) && asOctets(value) === undefined;

function octetsKind(size: number | null, readable?: (text: string) => boolean): Kind<Octets> {
  return {
    expected:
      size === null
        ? '"…", {"hex": "…"}'
        : `{"hex": "${'00'.repeat(Math.min(size, 4))}${size > 4 ? '…' : ''}"} (${size} bytes)`,
    read: (input) => octetsOf(input.take(size ?? input.ahead.length), readable),
    accept: (given) => (size === null || bytesOfOctets(given)?.length === size ? asOctets(given) : undefined),
    write: (output, value) => output.put(bytesOfOctets(value) ?? []),
  };
}

/** All remaining bytes of the current range, as text if they are readable. */
export const octets = octetsKind(null);
/** A fixed number of bytes. */
export const octetsOfSize = (size: number): Kind<Octets> => octetsKind(size);
/** All bytes up to the end, which should be text. */
export const text = octetsKind(null, () => true);
/** A fixed number of bytes that are never text: keys, random numbers. */
export const rawOfSize = (size: number): Kind<Octets> => octetsKind(size, () => false);
/** All bytes up to the end, never as text. */
export const raw = octetsKind(null, () => false);

/** The bytes as a string; empty if they are binary. */
export const plain = (value: Octets): string => (typeof value === 'string' ? value : '');

/** Bytes after an unnamed length prefix. With `apart`, the prefix is not part of the value's byte range. */
export function prefixed(length: Kind<number>, content: Kind<Octets> = text, apart = false): Kind<Octets> {
  return {
    expected: content.expected,
    read: (input) => {
      const size = length.read(input);
      if (apart) input.begin();
      return octetsOf(input.take(size), content === text ? () => true : undefined);
    },
    accept: (given) =>
      length.accept(bytesOfOctets(given)?.length ?? null) === undefined ? undefined : content.accept(given),
    write(output, value) {
      const bytes = bytesOfOctets(value) ?? new Uint8Array();
      length.write(output, bytes.length);
      output.put(bytes);
    },
  };
}

/** How many bytes precede a mark. Without one, more than are left. */
function lengthBefore(mark: Uint8Array, input: Input): number {
  let length = 0;
  for (; input.peek(length) !== undefined; length++) {
    let matched = 0;
    while (matched < mark.length && input.peek(length + matched) === mark[matched]) matched++;
    if (matched === mark.length) return length;
  }
  return length + mark.length;
}

/** Text up to a mark, such as a line end, which is not part of it. */
export function upTo(mark: string): Kind<Octets> {
  const end = encodeUtf8(mark);
  const starts = (bytes: Uint8Array, at: number): boolean => end.every((byte, index) => bytes[at + index] === byte);
  return {
    expected: `"…${JSON.stringify(mark).slice(1)}`,
    read(input) {
      const found = input.take(lengthBefore(end, input));
      input.skip(end.length);
      return octetsOf(found, () => true);
    },
    accept(given) {
      const bytes = bytesOfOctets(given);
      return bytes === undefined || bytes.some((byte, at) => byte === end[0] && starts(bytes, at))
        ? undefined
        : asOctets(given);
    },
    write(output, value) {
      output.put(bytesOfOctets(value) ?? []);
      output.put(end);
    },
  };
}

/** Bytes as `0x…`: identifiers, checksums, flags. */
export function hex(size: number): Kind<string> {
  return {
    expected: `0x${'00'.repeat(size)} … 0x${'ff'.repeat(size)}`,
    read: (input) => `0x${hexOf(input.take(size))}`,
    accept: (given) =>
      typeof given === 'string' && given.length === 2 + 2 * size && given.startsWith('0x') && bytesOfHex(given.slice(2))
        ? given
        : undefined,
    write: (output, value) => output.put(bytesOfHex(value.slice(2)) ?? []),
  };
}

/** A fixed number of bytes as digits alone: signatures, passwords, checksums. */
export function digits(size: number): Kind<string> {
  return {
    expected: '00'.repeat(Math.min(size, 8)),
    read: (input) => hexOf(input.take(size)),
    accept: (given) => (typeof given === 'string' && bytesOfHex(given)?.length === size ? given : undefined),
    write: (output, value) => output.put(bytesOfHex(value) ?? []),
  };
}

/** A string of a fixed size, padded with zero bytes. */
export function padded(size: number): Kind<Octets> {
  return {
    expected: `"…" (${size} bytes)`,
    read(input) {
      const bytes = input.take(size);
      return octetsOf(bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1));
    },
    accept: (given) => ((bytesOfOctets(given)?.length ?? size + 1) <= size ? asOctets(given) : undefined),
    write(output, value) {
      const bytes = new Uint8Array(size);
      bytes.set(bytesOfOctets(value) ?? []);
      output.put(bytes);
    },
  };
}

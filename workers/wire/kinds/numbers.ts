/** Numbers of every width, big-endian unless noted. */
import type { Json } from '../../core/util/json.ts';
import { hexOf } from './hex.ts';
import { readFrom, type Kind, type ValueNames } from './kind.ts';

/** 2 to the power of 8 × bytes. */
const span = (size: number): number => Number(1n << BigInt(8 * size));

/** A big-endian integer of up to 6 bytes. */
function integer(size: number, signed: boolean): Kind<number> {
  const whole = span(size);
  const [least, most] = signed ? [-whole / 2, whole / 2 - 1] : [0, whole - 1];
  return {
    expected: `${least} … ${most}`,
    read(input) {
      const value = input.unsigned(size);
      return value > most ? value - whole : value;
    },
    accept: (given) =>
      Number.isInteger(given) && Number(given) >= least && Number(given) <= most ? Number(given) : undefined,
    write(output, value) {
      const bytes = new Uint8Array(size);
      for (let at = size - 1, rest = value < 0 ? value + whole : value; at >= 0; at--, rest = Math.floor(rest / 256)) {
        bytes[at] = rest % 256;
      }
      output.put(bytes);
    },
  };
}

export const u8 = integer(1, false);
export const u16 = integer(2, false);
export const u24 = integer(3, false);
export const u32 = integer(4, false);
export const i8 = integer(1, true);
export const i16 = integer(2, true);
export const i32 = integer(4, true);

/** An integer that may be too large for a JSON number, in which case it is a string of digits. */
export type Long = number | string;

/** A smaller number where a long one is expected. */
export const asLong = (kind: Kind<number>): Kind<Long> => ({
  ...kind,
  write: (output, value) => kind.write(output, Number(value)),
});

/** The shortest exact form of a whole number in JSON. */
export function longOf(value: bigint): Long {
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
}

/** Parses a value as an integer; undefined if it is not one. */
export function bigOf(given: Json): bigint | undefined {
  if (typeof given === 'number') return Number.isSafeInteger(given) ? BigInt(given) : undefined;
  return typeof given === 'string' && /^-?\d{1,20}$/.test(given) ? BigInt(given) : undefined;
}

/** A whole number within bounds that JSON numbers may not reach. */
function acceptLong(given: Json, least: bigint, most: bigint): Long | undefined {
  const value = bigOf(given);
  return value === undefined || value < least || value > most ? undefined : longOf(value);
}

function long(signed: boolean): Kind<Long> {
  const [least, most] = signed ? [-(1n << 63n), (1n << 63n) - 1n] : [0n, (1n << 64n) - 1n];
  return {
    expected: `${least} … ${most}`,
    read(input) {
      const value = input.take(8).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
      return longOf(value > most ? value - (1n << 64n) : value);
    },
    accept: (given) => acceptLong(given, least, most),
    write(output, value) {
      const bits = BigInt.asUintN(64, BigInt(value));
      output.put(Array.from({ length: 8 }, (_, at) => Number((bits >> BigInt(56 - 8 * at)) & 0xffn)));
    },
  };
}

export const u64 = long(false);
export const i64 = long(true);

/**
 * A whole number in groups of 7 bits, lowest first, each but the last with its top bit set: MQTT's variable byte
 * integers and protobuf's varints.
 */
export function varint(bytesMax: number): Kind<number> {
  const most = Math.min(Number.MAX_SAFE_INTEGER, Number(1n << BigInt(7 * bytesMax)) - 1);
  return {
    expected: `0 … ${most}`,
    read(input) {
      let value = 0;
      for (let index = 0, weight = 1; index < bytesMax; index++, weight *= 128) {
        const byte = input.unsigned(1);
        value += (byte % 128) * weight;
        if (byte < 128) return value <= most ? value : input.refuse(value, this.expected);
      }
      return input.refuse(value, this.expected);
    },
    accept: (given) =>
      Number.isInteger(given) && Number(given) >= 0 && Number(given) <= most ? Number(given) : undefined,
    write(output, value) {
      const bytes: number[] = [];
      let rest = value;
      for (; rest >= 128; rest = Math.floor(rest / 128)) bytes.push(128 + (rest % 128));
      bytes.push(rest);
      output.put(bytes);
    },
  };
}

/** A varint of up to 64 bits. Negative numbers use two's complement or, if `folded`, zigzag encoding. */
export function varlong(least: bigint, most: bigint, folded = false): Kind<Long> {
  const signed = least < 0n;
  return {
    expected: `${least} … ${most}`,
    read(input) {
      let bits = 0n;
      for (let shift = 0n; shift < 70n; shift += 7n) {
        const byte = input.unsigned(1);
        bits |= BigInt(byte % 128) << shift;
        if (byte < 128) {
          return longOf(
            folded ? (bits >> 1n) ^ -(bits & 1n) : signed ? BigInt.asIntN(64, bits) : BigInt.asUintN(64, bits),
          );
        }
      }
      return input.refuse('…', this.expected);
    },
    accept: (given) => acceptLong(given, least, most),
    write(output, value) {
      const number = BigInt(value);
      const bytes: number[] = [];
      let bits = BigInt.asUintN(64, folded ? (number << 1n) ^ (number >> 63n) : number);
      for (; bits >= 128n; bits >>= 7n) bytes.push(128 + Number(bits & 127n));
      bytes.push(Number(bits));
      output.put(bytes);
    },
  };
}

/** Floats (IEEE 754). JSON has no NaN or infinity, so those are strings. */
function real(size: 4 | 8): Kind<Long> {
  return {
    expected: '1.5',
    read(input) {
      const view = new DataView(Uint8Array.from(input.take(size)).buffer);
      const value = size === 4 ? view.getFloat32(0) : view.getFloat64(0);
      return Number.isFinite(value) ? value : String(value);
    },
    accept: (given) =>
      typeof given === 'number' || given === 'NaN' || given === 'Infinity' || given === '-Infinity' ? given : undefined,
    write(output, value) {
      const bytes = new Uint8Array(size);
      const view = new DataView(bytes.buffer);
      if (size === 4) view.setFloat32(0, Number(value));
      else view.setFloat64(0, Number(value));
      output.put(bytes);
    },
  };
}

export const float = real(4);
export const double = real(8);

/** A little-endian value of a fixed size. */
export function lowestFirst<Value extends Json>(size: number, kind: Kind<Value>): Kind<Value> {
  return {
    expected: kind.expected,
    read(input) {
      const bytes = input.take(size).toReversed();
      return readFrom(kind, bytes) ?? input.refuse({ hex: hexOf(bytes) }, kind.expected);
    },
    accept: (given) => kind.accept(given),
    write: (output, value) => kind.write({ put: (bytes) => output.put(Array.from(bytes).reverse()) }, value),
  };
}

/** One byte that is 0 or not. */
export const boolean: Kind<boolean> = {
  expected: 'true, false',
  read: (input) => input.unsigned(1) !== 0,
  accept: (given) => (typeof given === 'boolean' ? given : undefined),
  write: (output, value) => output.put([value ? 1 : 0]),
};

/** A number that is shown by its name, or as a number if it has no name. */
export function named(kind: Kind<number>, names: ValueNames): Kind<string | number> {
  const numbers = new Map(
    Object.keys(names)
      .sort()
      .map((number) => [names[number], Number(number)]),
  );
  return {
    expected: [...numbers.keys()].join(', '),
    read(input) {
      const value = kind.read(input);
      return names[value] ?? value;
    },
    accept: (given) => (typeof given === 'string' && numbers.has(given) ? given : kind.accept(given)),
    write: (output, value) => kind.write(output, typeof value === 'string' ? (numbers.get(value) ?? 0) : value),
  };
}

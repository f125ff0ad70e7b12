/** CBOR (RFC 8949) in the preferred serialisation (section 4.1). Any other encoding also keeps its raw bytes. */
import type { Json } from '../../../core/util/json.ts';
import { bytesBy, readFrom, type Input, type Kind } from '../../kinds/kind.ts';
import { bytesOfHex, hexOf } from '../../kinds/hex.ts';
import { asLong, double, float, longOf, u16, u32, u64, u8, type Long } from '../../kinds/numbers.ts';
import { bytesOfOctets, isTable, octets, octetsOf, type Octets } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import { unusualBytes, unusualOf, type Unusual } from '../../unusual.ts';
import type { Wire } from '../../wire.ts';

/** Three bits hold the major type; the other five hold the length, or the size of the length field. */
const [WHOLE, NEGATIVE, BYTES, TEXT, LIST, MAP, TAG, SIMPLE] = [0, 1, 2, 3, 4, 5, 6, 7] as const;
const widths: readonly Kind<Long>[] = [asLong(u8), asLong(u16), asLong(u32), u64];
const FIRST_WIDTH = 24;

function readHead(input: Input): { readonly major: number; readonly number: bigint } {
  const first = input.unsigned(1);
  const info = first % 32;
  const number = info < FIRST_WIDTH ? info : (widths[info - FIRST_WIDTH] ?? input.refuse(first, '00 … fb')).read(input);
  return { major: first >> 5, number: BigInt(number) };
}

function headBytes(major: number, number: bigint): readonly number[] {
  if (number < BigInt(FIRST_WIDTH)) return [major * 32 + Number(number)];
  const width = number < 0x100n ? 0 : number < 0x1_0000n ? 1 : number < 0x1_0000_0000n ? 2 : 3;
  return [major * 32 + FIRST_WIDTH + width, ...bytesBy(widths[width]!, longOf(number))];
}

/** A half-precision float: a sign, 5 bits of exponent, 10 of fraction. */
function halfOf(bits: number): number {
  const [exponent, fraction] = [(bits >> 10) & 31, bits & 1023];
  const size =
    exponent === 31
      ? fraction === 0
        ? Infinity
        : Number.NaN
      : exponent === 0
        ? fraction / 0x100_0000
        : ((1024 + fraction) * (1 << exponent)) / 0x200_0000;
  return bits >= 0x8000 ? -size : size;
}

function halfBits(value: number): number | undefined {
  const sign = value < 0 || Object.is(value, -0) ? 0x8000 : 0;
  const size = Math.abs(value);
  if (Number.isNaN(size)) return 0x7e00;
  if (size === Infinity) return sign + 0x7c00;
  const fractions = Array.from({ length: 31 }, (_, exponent) =>
    exponent === 0 ? size * 0x100_0000 : (size * 0x200_0000) / (1 << exponent) - 1024,
  );
  const exponent = fractions.findIndex((fraction) => Number.isInteger(fraction) && fraction >= 0 && fraction < 1024);
  return exponent < 0 ? undefined : sign + exponent * 1024 + fractions[exponent]!;
}

/** The shortest float encoding that holds the value exactly. */
function fractionBytes(value: number): readonly number[] {
  const half = halfBits(value);
  if (half !== undefined) return [SIMPLE * 32 + 25, ...bytesBy(u16, half)];
  const single = bytesBy(float, value);
  return readFrom(float, Uint8Array.from(single)) === value
    ? [SIMPLE * 32 + 26, ...single]
    : [SIMPLE * 32 + 27, ...bytesBy(double, value)];
}

const half: Kind<Long> = {
  ...double,
  read(input) {
    const found = halfOf(u16.read(input));
    return Number.isFinite(found) ? found : String(found);
  },
};
/** The float formats, by initial byte. */
const reals = new Map<number | undefined, Kind<Long>>([
  [0xf9, half],
  [0xfa, float],
  [0xfb, double],
]);

const constants: readonly Json[] = [false, true, null];
const FIRST_CONSTANT = 20;

/** The preferred encoding of a scalar. */
function usualBytes(value: Json): readonly number[] {
  if (typeof value === 'number') {
    if (!Number.isInteger(value) || Object.is(value, -0)) return fractionBytes(value);
    return value < 0 ? headBytes(NEGATIVE, BigInt(-1 - value)) : headBytes(WHOLE, BigInt(value));
  }
  const constant = constants.indexOf(value);
  if (constant >= 0) return headBytes(SIMPLE, BigInt(FIRST_CONSTANT + constant));
  const bytes = bytesOfOctets(value) ?? new Uint8Array();
  return [...headBytes(typeof value === 'string' ? TEXT : BYTES, BigInt(bytes.length)), ...bytes];
}

/** Tags are skipped. They survive in the value's raw bytes, since the preferred encoding has none. */
function skipTags(input: Input): void {
  while ((input.peek() ?? 0) >> 5 === TAG) readHead(input);
}

function readValue(input: Input): Json {
  skipTags(input);
  const real = reals.get(input.peek());
  if (real) {
    input.take(1);
    return real.read(input);
  }
  const { major, number } = readHead(input);
  if (major === WHOLE) return longOf(number);
  if (major === NEGATIVE) return longOf(-1n - number);
  if (major === BYTES || major === TEXT) return octetsOf(input.take(Number(number)), () => major === TEXT);
  const constant = major === SIMPLE ? constants[Number(number) - FIRST_CONSTANT] : undefined;
  return constant === undefined
    ? input.refuse({ hex: hexOf(Uint8Array.from(headBytes(major, number))) }, 'RFC 8949')
    : constant;
}

/** A scalar; `given` holds its raw bytes if it was not in the preferred encoding. */
const scalar = (given: Uint8Array | undefined): Kind<Json> => ({
  expected: 'RFC 8949',
  read: readValue,
  accept: (value) => value,
  write: (output, value) => output.put(given ?? usualBytes(value)),
});

/** How many elements follow. */
function count(major: number): Kind<number> {
  return {
    expected: '0 …',
    read(input) {
      const head = readHead(input);
      return head.major === major ? Number(head.number) : input.refuse(head.major, String(major));
    },
    accept: (value) => u32.accept(value),
    write: (output, value) => output.put(headBytes(major, BigInt(value))),
  };
}
const listCount = count(LIST);
const mapCount = count(MAP);
const key: Kind<Octets> = {
  expected: '"…"',
  read: (input) => octets.accept(readValue(input)) ?? input.refuse('…', '"…"'),
  accept: (value) => octets.accept(value),
  write: (output, value) => output.put(usualBytes(value)),
};

function anyValue(wire: Wire, name: string, said: Json | undefined): Unusual {
  const given = wire.given(name) ?? null;
  const major = wire.writing ? (Array.isArray(given) ? LIST : isTable(given) ? MAP : SIMPLE) : (wire.peek() ?? 0) >> 5;
  if (major === LIST) {
    return unusualOf(
      said,
      (element) => anyValue(wire, 'item', element),
      (each) => wire.list(name, () => wire.counted(null, listCount, 'item', each)),
    );
  }
  if (major === MAP) {
    wire.group(name, () => members(wire));
    return null;
  }
  const start = wire.position;
  const found = wire.field(name, scalar(typeof said === 'string' ? (bytesOfHex(said) ?? undefined) : undefined));
  return unusualBytes(wire.since(start), usualBytes(found));
}

function members(wire: Wire): void {
  wire.entries(
    key,
    (name) => {
      const flag = `${name} (bytes)`;
      const said = anyValue(wire, name, wire.given(flag));
      wire.derived(flag, () => said ?? undefined);
    },
    mapCount,
  );
}

/** An object as CBOR, or a single value. */
export const cbor: Codec = {
  begin: null,
  message: (wire) =>
    (wire.writing ? wire.given('value') === undefined || wire.names().length > 1 : (wire.peek() ?? 0) >> 5 === MAP)
      ? members(wire)
      : void anyValue(wire, 'value', undefined),
};

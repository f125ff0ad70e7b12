/** MessagePack (msgpack.org): each value begins with a format byte that gives its type and length. */
import type { Json } from '../../../core/util/json.ts';
import type { Input, Kind, Output } from '../../kinds/kind.ts';
import { double, float, i16, i32, i64, i8, u16, u32, u64, u8 } from '../../kinds/numbers.ts';
import { bytesOfOctets, isTable, octets, octetsOf, rawOfSize, type Octets } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import { unusualOf, type Unusual } from '../../unusual.ts';
import type { Wire } from '../../wire.ts';

type Content = 'constant' | 'small' | 'number' | 'text' | 'bytes' | 'extension' | 'list' | 'map';

/** The format of a first byte, or of a range of them; in a range the low bits hold the value or its length. */
interface Format {
  readonly name: string;
  readonly first: number;
  readonly last: number;
  readonly content: Content;
  /** The number after the format byte: the value itself, or its length. */
  readonly number?: Kind<Json>;
  readonly constant?: Json;
}

const single = (name: string, first: number, content: Content, number?: Kind<Json>): Format => ({
  name,
  first,
  last: first,
  content,
  ...(number && { number }),
});
const range = (name: string, first: number, last: number, content: Content): Format => ({ name, first, last, content });
const constant = (name: string, first: number, value: Json): Format => ({
  name,
  first,
  last: first,
  content: 'constant',
  constant: value,
});

const formats: readonly Format[] = [
  range('positive fixint', 0x00, 0x7f, 'small'),
  range('fixmap', 0x80, 0x8f, 'map'),
  range('fixarray', 0x90, 0x9f, 'list'),
  range('fixstr', 0xa0, 0xbf, 'text'),
  constant('nil', 0xc0, null),
  constant('false', 0xc2, false),
  constant('true', 0xc3, true),
  single('bin 8', 0xc4, 'bytes', u8),
  single('bin 16', 0xc5, 'bytes', u16),
  single('bin 32', 0xc6, 'bytes', u32),
  single('ext 8', 0xc7, 'extension', u8),
  single('ext 16', 0xc8, 'extension', u16),
  single('ext 32', 0xc9, 'extension', u32),
  single('float 32', 0xca, 'number', float),
  single('float 64', 0xcb, 'number', double),
  single('uint 8', 0xcc, 'number', u8),
  single('uint 16', 0xcd, 'number', u16),
  single('uint 32', 0xce, 'number', u32),
  single('uint 64', 0xcf, 'number', u64),
  single('int 8', 0xd0, 'number', i8),
  single('int 16', 0xd1, 'number', i16),
  single('int 32', 0xd2, 'number', i32),
  single('int 64', 0xd3, 'number', i64),
  ...[1, 2, 4, 8, 16].map((size, at) =>
    single(`fixext ${size}`, 0xd4 + at, 'extension', {
      expected: '',
      read: () => size,
      accept: () => size,
      write: () => undefined,
    }),
  ),
  single('str 8', 0xd9, 'text', u8),
  single('str 16', 0xda, 'text', u16),
  single('str 32', 0xdb, 'text', u32),
  single('array 16', 0xdc, 'list', u16),
  single('array 32', 0xdd, 'list', u32),
  single('map 16', 0xde, 'map', u16),
  single('map 32', 0xdf, 'map', u32),
  range('negative fixint', 0xe0, 0xff, 'small'),
];
const byName = new Map(formats.map((format) => [format.name, format]));
const formatOf = (byte: number | undefined): Format | undefined =>
  formats.find(({ first, last }) => byte !== undefined && byte >= first && byte <= last);

/** An implementation's choices among equivalent encodings. */
export interface Dialect {
  /** The format before 2013: binary data is a string, and strings of 32 bytes or more have a 16-bit length. */
  readonly old?: boolean;
  /** All numbers are floats. */
  readonly fractions?: boolean;
}

const sized = (length: number, names: readonly [number, string][]): string =>
  names.find(([limit]) => length < limit)?.[1] ?? names.at(-1)![1];
const wholeNumber = (value: number): string =>
  value < 0
    ? sized(-value - 1, [
        [32, 'negative fixint'],
        [0x80, 'int 8'],
        [0x8000, 'int 16'],
        [0x8000_0000, 'int 32'],
        [Infinity, 'int 64'],
      ])
    : sized(value, [
        [0x80, 'positive fixint'],
        [0x100, 'uint 8'],
        [0x1_0000, 'uint 16'],
        [0x1_0000_0000, 'uint 32'],
        [Infinity, 'uint 64'],
      ]);

/** The shortest format of a value. */
function usual(value: Json, { old = false, fractions = false }: Dialect): string {
  if (typeof value === 'number') {
    return fractions || !Number.isInteger(value) || Object.is(value, -0) ? 'float 64' : wholeNumber(value);
  }
  if (value === null) return 'nil';
  if (typeof value === 'boolean') return String(value);
  const bytes = bytesOfOctets(value);
  if (bytes && (typeof value === 'string' || old)) {
    return sized(bytes.length, [
      [32, 'fixstr'],
      [old ? 0 : 0x100, 'str 8'],
      [0x1_0000, 'str 16'],
      [Infinity, 'str 32'],
    ]);
  }
  if (bytes) {
    return sized(bytes.length, [
      [0x100, 'bin 8'],
      [0x1_0000, 'bin 16'],
      [Infinity, 'bin 32'],
    ]);
  }
  if (Array.isArray(value)) {
    return sized(value.length, [
      [16, 'fixarray'],
      [0x1_0000, 'array 16'],
      [Infinity, 'array 32'],
    ]);
  }
  return '';
}

/** A first byte, and the length or number that belongs to it. */
function readHead(format: Format, input: Input): number {
  const byte = input.unsigned(1);
  return format.number ? Number(format.number.read(input)) : byte - format.first;
}
function writeHead({ first, number }: Format, output: Output, value: number): void {
  output.put([number ? first : first + value]);
  number?.write(output, value);
}

/** A scalar in the given format. */
function scalar(format: Format): Kind<Json> {
  const { content, number, first } = format;
  return {
    expected: format.name,
    read(input) {
      if (content === 'constant') return input.take(1).length === 1 ? format.constant! : null;
      if (content === 'small') return first === 0 ? input.unsigned(1) : i8.read(input);
      if (content === 'number' && number) return input.take(1).length === 1 ? number.read(input) : null;
      const length = readHead(format, input);
      return content === 'extension'
        ? rawOfSize(length + 1).read(input)
        : octetsOf(input.take(length), content === 'text' ? undefined : () => false);
    },
    accept(given) {
      if (content === 'constant') return given;
      if (content === 'small') return i8.accept(given);
      return content === 'number' && number ? number.accept(given) : octets.accept(given);
    },
    write(output, value) {
      if (content === 'constant') return output.put([first]);
      if (content === 'small') return i8.write(output, Number(value));
      if (content === 'number' && number) {
        output.put([first]);
        return number.write(output, value);
      }
      const bytes = bytesOfOctets(value) ?? new Uint8Array();
      writeHead(format, output, bytes.length - (content === 'extension' ? 1 : 0));
      return output.put(bytes);
    },
  };
}

/** The smallest of several formats that has room for a length. */
function head(names: readonly [number, string][]): Kind<number> {
  const kinds = names.map(([, name]) => byName.get(name)!);
  return {
    expected: names.map(([, name]) => name).join(', '),
    read(input) {
      const format = formatOf(input.peek()) ?? input.refuse(input.unsigned(1), this.expected);
      return kinds.includes(format) ? readHead(format, input) : input.refuse(format.name, this.expected);
    },
    accept: (given) => u32.accept(given),
    write: (output, value) => writeHead(byName.get(sized(value, names))!, output, value),
  };
}
export const listHead = head([
  [16, 'fixarray'],
  [0x1_0000, 'array 16'],
  [Infinity, 'array 32'],
]);
/** The length prefix of binary data in the old format. */
export const bytesHead = head([
  [32, 'fixstr'],
  [0x1_0000, 'str 16'],
  [Infinity, 'str 32'],
]);
const mapHead = head([
  [16, 'fixmap'],
  [0x1_0000, 'map 16'],
  [Infinity, 'map 32'],
]);
/** Whether a map comes next. */
export const isMap = (next: number | undefined): boolean => formatOf(next)?.content === 'map';

/** Map keys are strings. */
function key({ old = false }: Dialect): Kind<Octets> {
  return {
    expected: '"…"',
    read(input) {
      const format = formatOf(input.peek()) ?? input.refuse(input.unsigned(1), this.expected);
      const value = scalar(format).read(input);
      return typeof value === 'string' ? value : input.refuse(value, this.expected);
    },
    accept: (given) => octets.accept(given),
    write: (output, value) => scalar(byName.get(usual(value, { old }))!).write(output, value),
  };
}

/** Custom descriptions for the values of certain keys, which have an inner structure. */
type Special = { readonly [name: string]: (wire: Wire) => void };

/** A map of keys and values. */
export function packedMap(wire: Wire, dialect: Dialect = {}, special: Special = {}): void {
  wire.entries(
    key(dialect),
    (name) => (Object.hasOwn(special, name) ? special[name]!(wire) : packedValue(wire, name, dialect)),
    mapHead,
  );
}

/** A value. @returns its format if that is longer than necessary; for a list, the formats of its values */
function typedValue(wire: Wire, name: string, dialect: Dialect, said: Json | undefined): Unusual {
  const given = wire.given(name) ?? null;
  if (wire.writing ? Array.isArray(given) : formatOf(wire.peek())?.content === 'list') {
    return unusualOf(
      said,
      (element) => typedValue(wire, 'item', dialect, element),
      (each) => wire.list(name, () => wire.counted(null, listHead, 'item', each)),
    );
  }
  if (wire.writing ? isTable(given) : isMap(wire.peek())) {
    wire.group(name, () => packedMap(wire, dialect));
    return null;
  }
  const format = wire.writing
    ? byName.get(typeof said === 'string' ? said : usual(given, dialect))
    : formatOf(wire.peek());
  const found = wire.field(name, format ? scalar(format) : never);
  return format === undefined || format.name === usual(found, dialect) ? null : format.name;
}

/** A value under its name. A format that is longer than it need be is a field of its own. */
export function packedValue(wire: Wire, name: string, dialect: Dialect = {}): void {
  const flag = `${name} (format)`;
  const said = typedValue(wire, name, dialect, wire.given(flag));
  wire.derived(flag, () => said ?? undefined);
}

/** The format byte 0xc1 is never used. */
const never: Kind<Json> = {
  expected: '00 … c0, c2 … ff',
  read: (input) => input.refuse(input.unsigned(1), '00 … c0, c2 … ff'),
  accept: () => undefined,
  write: () => undefined,
};

/** An object as MessagePack, or a single value. */
export const msgpack: Codec = {
  begin: null,
  message(wire) {
    if (wire.writing ? wire.given('value') === undefined || wire.names().length > 1 : isMap(wire.peek())) {
      packedMap(wire);
    } else packedValue(wire, 'value');
  },
};

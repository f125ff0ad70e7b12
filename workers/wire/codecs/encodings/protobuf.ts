/** Protocol Buffers (protobuf.dev, "Encoding"): a message type gives its field numbers their names and types. */
import type { Json } from '../../../core/util/json.ts';
import { readFrom, type Kind } from '../../kinds/kind.ts';
import { double, float, i32, i64, lowestFirst, u32, u64, varint, varlong } from '../../kinds/numbers.ts';
import { octets, rawOfSize, text } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import type { Wire } from '../../wire.ts';

export type Scalar =
  | 'int32'
  | 'int64'
  | 'uint32'
  | 'uint64'
  | 'sint32'
  | 'sint64'
  | 'bool'
  | 'enum'
  | 'fixed32'
  | 'fixed64'
  | 'sfixed32'
  | 'sfixed64'
  | 'float'
  | 'double'
  | 'string'
  | 'bytes';
/** The fields of a message: number, name, type. */
export type Message = readonly (readonly [
  number: number,
  name: string,
  type: Scalar | Message,
  repeated?: 'repeated',
])[];

/** The wire types: varint, 8 bytes, length-delimited, and 4 bytes. */
const [VARINT, EIGHT, SIZED, FOUR] = [0, 1, 2, 5] as const;

const within = (bits: bigint, signed: boolean): readonly [bigint, bigint] =>
  signed ? [-(1n << (bits - 1n)), (1n << (bits - 1n)) - 1n] : [0n, (1n << bits) - 1n];

const bool: Kind<boolean> = {
  expected: 'true, false',
  read: (input) => BigInt(varlong(0n, (1n << 64n) - 1n).read(input)) !== 0n,
  accept: (given) => (typeof given === 'boolean' ? given : undefined),
  write: (output, value) => output.put([value ? 1 : 0]),
};

const kinds: { readonly [scalar in Scalar]: readonly [wireType: number, kind: Kind<Json>] } = {
  int32: [VARINT, varlong(...within(32n, true))],
  int64: [VARINT, varlong(...within(64n, true))],
  uint32: [VARINT, varlong(...within(32n, false))],
  uint64: [VARINT, varlong(...within(64n, false))],
  sint32: [VARINT, varlong(...within(32n, true), true)],
  sint64: [VARINT, varlong(...within(64n, true), true)],
  bool: [VARINT, bool],
  enum: [VARINT, varlong(...within(32n, true))],
  fixed32: [FOUR, lowestFirst(4, u32)],
  fixed64: [EIGHT, lowestFirst(8, u64)],
  sfixed32: [FOUR, lowestFirst(4, i32)],
  sfixed64: [EIGHT, lowestFirst(8, i64)],
  float: [FOUR, lowestFirst(4, float)],
  double: [EIGHT, lowestFirst(8, double)],
  string: [SIZED, text],
  bytes: [SIZED, octets],
};

const size = varint(5);
const unsigned = kinds.uint64[1];
/** Unknown fields are named by their field number and wire type. */
const unknown: { readonly [wireType: number]: readonly [name: string, kind: Kind<Json>] } = {
  [VARINT]: ['varint', unsigned],
  [EIGHT]: ['8 bytes', rawOfSize(8)],
  [SIZED]: ['bytes', octets],
  [FOUR]: ['4 bytes', rawOfSize(4)],
};

/** Groups, and undefined wire types. */
const impossible: Kind<null> = {
  expected: '0, 1, 2, 5',
  read: (input) => input.refuse(input.unsigned(1) % 8, '0, 1, 2, 5'),
  accept: () => undefined,
  write: () => undefined,
};

/** A value after its key, which holds the field number and the wire type. */
function entry(wire: Wire, number: number, name: string, wireType: number, kind: Kind<Json>): void {
  const value = (): void => void wire.field(name, kind);
  wire.behind(
    size,
    () => number * 8 + wireType,
    () => (wireType === SIZED ? wire.sized(null, size, value) : value()),
  );
}

function knownEntry(wire: Wire, [number, name, type, repeated]: Message[number]): void {
  const sized = (body: () => void): void =>
    wire.behind(
      size,
      () => number * 8 + SIZED,
      () => wire.sized(null, size, body),
    );
  if (typeof type !== 'string') return sized(() => wire.group(name, () => protobuf(wire, type)));
  const [wireType, kind] = kinds[type];
  // Packed repeated numbers share one key.
  return repeated && wireType !== SIZED
    ? sized(() => wire.repeat(name, () => void wire.field(name, kind)))
    : entry(wire, number, name, wireType, kind);
}

function readEntry(wire: Wire, message: Message): void {
  const first = wire.peek() ?? 0;
  const key = first < 128 ? first : (readFrom(size, wire.ahead) ?? 0);
  const [number, wireType] = [Math.floor(key / 8), key % 8];
  const known = message.find(
    ([one, , type, repeated]) =>
      one === number && (typeof type !== 'string' || (repeated ? SIZED : kinds[type][0]) === wireType),
  );
  if (known) return knownEntry(wire, known);
  const [name, kind] = unknown[wireType] ?? [];
  if (name === undefined || kind === undefined) return void wire.field(String(number), impossible);
  return entry(wire, number, `${number} (${name})`, wireType, kind);
}

function writeEntries(wire: Wire, message: Message): void {
  for (const known of message) while (wire.given(known[1]) !== undefined) knownEntry(wire, known);
  for (const name of wire.names()) {
    const [, number, ending] = /^(\d+) \((.*)\)$/.exec(name) ?? [];
    const wireType = [VARINT, EIGHT, SIZED, FOUR].find((one) => unknown[one]?.[0] === ending);
    if (wireType !== undefined) {
      while (wire.given(name) !== undefined) entry(wire, Number(number), name, wireType, unknown[wireType]![1]);
    }
  }
}

/** The fields of a message, up to the end of the enclosing length. */
export function protobuf(wire: Wire, message: Message): void {
  if (wire.writing) writeEntries(wire, message);
  else while (wire.more('')) readEntry(wire, message);
}

/** A codec for standalone messages of one type. Fields without a description are shown by number. */
export function protobufOf(message: Message): Codec {
  return { begin: null, message: (wire) => protobuf(wire, message) };
}

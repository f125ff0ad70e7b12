/** Batches of records (kafka.apache.org, "Message Format"). */
import type { Json } from '../../../core/util/json.ts';
import type { Kind } from '../../kinds/kind.ts';
import { bigOf, i16, i32, i64, i8, longOf, varlong, type Long } from '../../kinds/numbers.ts';
import { asOctets, bytesOfOctets, hex, octetsOf, raw, type Octets } from '../../kinds/octets.ts';
import { dateText, parseDate } from '../../kinds/timestamp.ts';
import type { Packing, Wire } from '../../wire.ts';
import { lz4, snappy, zstd } from '../encodings/compression.ts';
import { crc32 } from '../encodings/crc32.ts';
import { gzip } from '../encodings/gzip.ts';
import { codecs } from './kafka-names.ts';

const GZIP = 1;
/** By the number of a batch's codec. */
const packings: readonly (Packing | undefined)[] = [undefined, gzip, snappy, lz4, zstd];
/** Offset and size of a batch. */
const HEAD_BYTES = 12;

/** Numbers in records are zigzag-encoded, so that small negative ones also take one byte. */
const folded = varlong(-(1n << 63n), (1n << 63n) - 1n, true);
const small: Kind<number> = {
  ...varlong(-(1n << 31n), (1n << 31n) - 1n, true),
  read: (input) => Number(folded.read(input)),
  accept: (given) => i32.accept(given),
  write: (output, value) => folded.write(output, value),
};

/** Length-prefixed bytes. Null and empty look alike, so an empty value gets a flag field of its own. */
function content(wire: Wire, name: string): void {
  const flag = `${name} (empty)`;
  const given = wire.given(flag) === true;
  let length = 0;
  wire.field<Octets>(name, {
    expected: '"…", {"hex": "…"}',
    read(input) {
      length = small.read(input);
      input.begin();
      return length < 0 ? '' : octetsOf(input.take(length));
    },
    accept: asOctets,
    write(output, value) {
      const bytes = bytesOfOctets(value) ?? new Uint8Array();
      length = bytes.length > 0 || given ? bytes.length : -1;
      small.write(output, length);
      output.put(bytes);
    },
  });
  wire.derived(flag, () => (length === 0 ? true : undefined));
}

/** A number that is written as its difference from another one. */
function difference(
  from: Long,
  show: (value: bigint) => Long,
  parse: (given: Json) => bigint | null,
  expected: string,
): Kind<Long> {
  return {
    expected,
    read: (input) => show(BigInt(from) + BigInt(folded.read(input))),
    accept: (given) =>
      parse(given) === null || (typeof given !== 'string' && typeof given !== 'number') ? undefined : given,
    write: (output, value) => folded.write(output, longOf((parse(value) ?? 0n) - BigInt(from))),
  };
}

const whole = (given: Json): bigint | null => bigOf(given) ?? null;
const milliseconds = (given: Json): bigint | null => {
  const date = typeof given === 'string' ? parseDate(given) : null;
  return date ? date[0] * 1000n + date[1] / 1_000_000n : whole(given);
};
/** The last second of the year 9999, in ms. */
const LAST = 253_402_300_799_000n;
const instantText = (value: bigint): Long =>
  value < 0n || value > LAST ? longOf(value) : dateText(value / 1000n, (value % 1000n) * 1_000_000n);

function header(wire: Wire): void {
  wire.group('Header', () => {
    content(wire, 'header_key');
    content(wire, 'header_value');
  });
}

function record(wire: Wire, offset: Long, time: Long): void {
  wire.group('Record', () =>
    wire.sized(null, small, () => {
      wire.field('record_attributes', i8);
      wire.field(
        'message_timestamp',
        difference(time, instantText, milliseconds, 'Jan  1, 1970 00:00:00.000000000 UTC'),
      );
      wire.field('offset', difference(offset, longOf, whole, i64.expected));
      content(wire, 'message_key');
      content(wire, 'message_value');
      if (wire.writing ? wire.more('Headers') : wire.peek() !== 0) {
        wire.group('Headers', () => wire.counted(null, small, 'Header', () => header(wire)));
      } else wire.silent(small, () => 0);
    }),
  );
}

/** Compressed records are shown both as raw bytes, since recompression would not reproduce them, and decoded. */
function packedRecords(wire: Wire, codec: number, records: () => void): void {
  const name = `records (${codecs[codec] ?? codec})`;
  const packing = packings[codec];
  if (wire.writing && !wire.more(name) && codec === GZIP) return wire.packed(gzip, records);
  const start = wire.position;
  wire.field(name, raw);
  const packed = wire.position - start;
  if (!packing) return;
  const unpacked = (): void =>
    wire.packed(packing, () => {
      const size = wire.ahead.length;
      wire.derived('message_compression_reduction', () => String(Number((packed / size).toPrecision(6))));
      records();
    });
  wire.again(start, unpacked);
}

function batch(wire: Wire): void {
  const offset = wire.field('offset', i64);
  wire.sized('message_size', i32, () => {
    wire.field('leader_epoch', i32);
    const magic = wire.field('message_magic', i8);
    if (magic !== 2) return void wire.field('message', raw);
    const settle = wire.computed('batch_crc', hex(4), '0x00000000');
    const start = wire.position;
    const codec = wire.flatBits(null, 2, (bits) => {
      const number = bits.number('batch_codec', 0x07, codecs);
      bits.number('batch_timestamp_type', 0x08, { 0: 'CreateTime', 1: 'LogAppendTime' });
      bits.number('batch_transactional', 0x10, { 0: 'Non-transactional', 1: 'Transactional' });
      bits.number('batch_control_batch', 0x20, { 0: 'Data batch', 1: 'Control batch' });
      return number;
    });
    wire.field('batch_last_offset_delta', i32);
    const time = wire.field('batch_first_timestamp', i64);
    wire.field('batch_last_timestamp', i64);
    wire.field('producer_id', i64);
    wire.field('producer_epoch', i16);
    wire.field('batch_base_sequence', i32);
    wire.field('batch_size', i32);
    const records = (): void => wire.repeat('Record', () => record(wire, offset, time));
    if (codec === 0) records();
    else packedRecords(wire, codec, records);
    settle(() => `0x${crc32(wire.since(start), 'castagnoli')}`);
  });
}

/** Batches up to the end. A broker sends as many bytes as were asked for, so the last one may be cut off. */
export function batches(wire: Wire): void {
  const cut = (): boolean => {
    const { ahead } = wire;
    return (
      !wire.writing &&
      (ahead.length < HEAD_BYTES ||
        new DataView(ahead.buffer, ahead.byteOffset).getInt32(8) > ahead.length - HEAD_BYTES)
    );
  };
  while (wire.more('Record Batch') && !cut()) wire.group('Record Batch', () => batch(wire));
  if (wire.more('Partial Batch')) wire.field('Partial Batch', raw);
}

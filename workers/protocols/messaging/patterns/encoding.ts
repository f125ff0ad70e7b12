/** A reading of a sensor as bytes: the same record, written by each encoding. */
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { encode, type Codec } from '../../../wire/codec.ts';
import { cbor } from '../../../wire/codecs/encodings/cbor.ts';
import { json } from '../../../wire/codecs/encodings/json.ts';
import { msgpack } from '../../../wire/codecs/encodings/msgpack.ts';
import { protobufOf } from '../../../wire/codecs/encodings/protobuf.ts';
import { reading } from '../../../wire/codecs/encodings/reading.ts';
import type { Config } from './state.ts';

export type Encoding = Exclude<Config['encoding'], 'none'>;
export const encodings: readonly Encoding[] = ['json', 'cbor', 'messagepack', 'protobuf'];

/** `schema` is its type in Protocol Buffers. */
export type SensorRecord = {
  readonly fields: readonly (readonly [name: string, value: Json])[];
  readonly schema: Codec;
};

const selfDescribing = { json, cbor, messagepack: msgpack };

const singleReading = protobufOf([
  [1, 'id', 'uint32'],
  [2, 'temp', 'float'],
]);

/** The codec's name in `workers/wire/codecs.ts`. An analyser knows the fields of a single reading only by number. */
export function codecNameOf({ encoding, record }: Config): string | null {
  const protobuf = record === 'series' ? 'reading' : 'protobuf';
  return { none: null, json: 'json', cbor: 'cbor', messagepack: 'msgpack', protobuf }[encoding];
}

/** Temperatures in steps of half a degree, which every encoding holds exactly. */
function temperatures(count: number): readonly number[] {
  return Array.from({ length: count }, (_item, at) => (((at * 7) % 60) - 20) / 2);
}

type Content = Pick<Config, 'record' | 'readings' | 'sensorId' | 'temperature'>;

/** What a sensor's message of this number holds. */
export function recordOf(
  { record, readings, sensorId, temperature }: Content,
  sensor: string,
  number: number,
): SensorRecord {
  if (record === 'single') {
    return {
      schema: singleReading,
      fields: [
        ['id', sensorId],
        ['temp', temperature],
      ],
    };
  }
  return {
    schema: reading,
    fields: [
      ['sensor', sensor],
      ['number', number],
      ['temperatures', temperatures(readings)],
    ],
  };
}

export function encodeRecord(encoding: Encoding, { fields, schema }: SensorRecord): Uint8Array {
  const values: JsonObject = Object.fromEntries(fields);
  return encode(encoding === 'protobuf' ? schema : selfDescribing[encoding], values, 'client').bytes;
}

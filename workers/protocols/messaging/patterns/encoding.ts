/** A reading of a sensor as bytes: the same object, written by each encoding. */
import { encode, type Codec } from '../../../wire/codec.ts';
import { cbor } from '../../../wire/codecs/encodings/cbor.ts';
import { json } from '../../../wire/codecs/encodings/json.ts';
import { msgpack } from '../../../wire/codecs/encodings/msgpack.ts';
import { reading } from '../../../wire/codecs/encodings/reading.ts';
import type { Config } from './state.ts';

export type Encoding = Exclude<Config['encoding'], 'none'>;

/** The codec names in `workers/wire/codecs.ts`. */
export const formats: { readonly [encoding in Encoding]: string } = {
  json: 'json',
  cbor: 'cbor',
  messagepack: 'msgpack',
  protobuf: 'reading',
};

const protocols: { readonly [encoding in Encoding]: Codec } = {
  json,
  cbor,
  messagepack: msgpack,
  protobuf: reading,
};

/** Temperatures in steps of half a degree, which every encoding holds exactly. */
function temperatures(count: number): readonly number[] {
  return Array.from({ length: count }, (_item, at) => (((at * 7) % 60) - 20) / 2);
}

/** A sensor's reading as bytes. */
export function readingOf(encoding: Encoding, sensor: string, number: number, count: number): Uint8Array {
  return encode(protocols[encoding], { sensor, number, temperatures: temperatures(count) }, 'client').bytes;
}

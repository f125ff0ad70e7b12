// The same objects as other libraries write and read them.
import { decode as readMessagePack, encode as writeMessagePack } from '@msgpack/msgpack';
import { decode as readCbor, encode as writeCbor } from 'cborg';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { JsonObject } from '../core/util/json.ts';
import { isSample } from '../dev/testing/scenarios.ts';
import { placesOf, valuesOf } from './field.ts';
import { encode, type Codec } from './codec.ts';
import { decode } from './decode.ts';
import { codecs } from './codecs.ts';
import { protobufOf } from './codecs/encodings/protobuf.ts';
import { methods } from './codecs/services/services.ts';

const text = new TextEncoder();
const judges: readonly (readonly [
  id: string,
  write: (value: unknown) => Uint8Array,
  read: (bytes: Uint8Array) => unknown,
])[] = [
  ['json', (value) => text.encode(JSON.stringify(value)), (bytes) => JSON.parse(new TextDecoder().decode(bytes))],
  ['cbor', (value) => writeCbor(value, { mapSorter: () => 0 }), (bytes) => readCbor(bytes)],
  ['msgpack', (value) => writeMessagePack(value), (bytes) => readMessagePack(bytes)],
];

const name = fc.stringMatching(/^[a-z]{1,9}$/).filter((one) => one !== 'hex' && one !== 'value');
const scalar = fc.oneof(
  fc.string({ unit: 'grapheme' }).filter((one) => !/[\p{Cc}]/u.test(one)),
  fc.integer(),
  fc.maxSafeInteger(),
  fc.boolean(),
  fc.constant(null),
  fc.double({ noNaN: true, noDefaultInfinity: true, noInteger: true }),
);
const { object } = fc.letrec<{ object: JsonObject; list: readonly unknown[]; value: unknown }>((tie) => ({
  object: fc.dictionary(name, tie('value'), { maxKeys: 20, noNullPrototype: true }) as fc.Arbitrary<JsonObject>,
  list: fc.array(tie('value'), { maxLength: 20 }),
  value: fc.oneof({ depthSize: 'small', withCrossShrink: true }, scalar, tie('list'), tie('object')),
}));

test.each(judges)('%s: the library reads what we write, and we read what it writes', (id, write, read) => {
  const codec: Codec = codecs.get(id)!;
  const property = fc.property(object, (value) => {
    const { bytes } = encode(codec, value, 'client');
    expect(read(bytes)).toEqual(value);
    expect(valuesOf(decode(codec, write(value), 'client').fields)).toEqual(value);
  });
  fc.assert(property, { seed: 8949, numRuns: isSample ? 60 : 300 });
});

test('an order in four encodings: how many bytes it takes, and where its quantity stands', () => {
  const order = { id: 7, sku: 'tea', qty: 300 };
  const four: readonly (readonly [string, Codec])[] = [
    ...judges.map(([id]) => [id, codecs.get(id)!] as const),
    ['protobuf', protobufOf(methods['/shop.Orders/Get']!.server)],
  ];
  const sizes = four.map(([id, codec]) => {
    const { bytes } = encode(codec, order, 'client');
    const place = placesOf(decode(codec, bytes, 'client').fields).find(({ path }) => path[0] === 'qty');
    return [id, bytes.length, place?.offset, place?.length];
  });
  expect(sizes).toEqual([
    ['json', 30, 19, 10],
    ['cbor', 20, 13, 7],
    ['msgpack', 20, 13, 7],
    ['protobuf', 10, 7, 3],
  ]);
});

/** An object in four encodings, beside the libraries that others use. */
import { decode as readMessagePack, encode as writeMessagePack } from '@msgpack/msgpack';
import { decode as readCbor, encode as writeCbor } from 'cborg';
import { Type } from 'protobufjs';
import type { JsonObject } from '../../core/util/json.ts';
import { codecs } from '../../wire/codecs.ts';
import { protobufOf } from '../../wire/codecs/encodings/protobuf.ts';
import { methods } from '../../wire/codecs/services/services.ts';
import { codecTable, type Sample } from './codecs.ts';

/** Its keys stand in the order into which cborg sorts them. */
const order: JsonObject = { id: 7, qty: 300, sku: 'tea' };
/** As gRPC's client for Node has it made from a .proto file. */
const orderType = Type.fromJSON('Order', {
  fields: { id: { type: 'int32', id: 1 }, sku: { type: 'string', id: 2 }, qty: { type: 'int32', id: 3 } },
});
const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

export const orderInProtobuf: Sample = {
  name: 'protobuf',
  protocol: protobufOf(methods['/shop.Orders/Get']!.server),
  values: order,
  peer: { name: 'protobufjs', write: () => orderType.encode(order).finish(), read: (bytes) => orderType.decode(bytes) },
};

const orderIn = (name: string, peer: Sample['peer']): Sample => ({
  name,
  protocol: codecs.get(name)!,
  values: order,
  peer,
});

export function benchEncodings(): string {
  return codecTable('an order', [
    orderIn('json', {
      name: 'JSON',
      write: () => encoder.encode(JSON.stringify(order)),
      read: (bytes) => JSON.parse(decoder.decode(bytes)),
    }),
    orderIn('cbor', { name: 'cborg', write: () => writeCbor(order), read: (bytes) => readCbor(bytes) }),
    orderIn('msgpack', {
      name: '@msgpack/msgpack',
      write: () => writeMessagePack(order),
      read: (bytes) => readMessagePack(bytes),
    }),
    orderInProtobuf,
  ]);
}

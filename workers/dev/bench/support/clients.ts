/**
 * The codecs inside the usual clients of RabbitMQ and Kafka. They are no part of the published package: there they are
 * null.
 */
import { createRequire } from 'node:module';
import type { Peer } from '../codecs.ts';

/** Loads files of a package that its entry does not hand out. Null where it is not installed. */
function filesOf(name: string): NodeJS.Require | null {
  try {
    return createRequire(createRequire(import.meta.url).resolve(name));
  } catch {
    return null;
  }
}

type AmqpFrames = { parseFrame(bytes: Buffer): unknown; decodeFrame(frame: unknown): unknown };
type AmqpMethods = {
  readonly BasicPublish: number;
  encodeMethod(method: number, channel: number, fields: object): Buffer;
};

/** basic.publish to the exchange `logs` with the key `a.b.c`. */
export function publishByAmqplib(): Peer | null {
  const load = filesOf('amqplib');
  if (!load) return null;
  const frames: AmqpFrames = load('./lib/frame.js');
  const methods: AmqpMethods = load('./lib/defs.js');
  return {
    name: 'amqplib',
    write: () => methods.encodeMethod(methods.BasicPublish, 1, { exchange: 'logs', routingKey: 'a.b.c' }),
    read: (bytes) => frames.decodeFrame(frames.parseFrame(bytes)),
  };
}

interface KafkaEncoder {
  readonly buffer: Buffer;
  writeInt16(value: number): this;
  writeInt32(value: number): this;
  writeString(value: string | null): this;
  writeEncoder(other: KafkaEncoder): this;
  size(): number;
}
type KafkaDecoder = { readInt16(): number; readInt32(): number; readString(): string | null };

/**
 * Heartbeat, version 3, field by field: kafkajs writes whole requests only behind promises, and a client reads none.
 */
export function heartbeatByKafkajs(): Peer | null {
  const load = filesOf('kafkajs');
  if (!load) return null;
  const Encoder: new () => KafkaEncoder = load('./src/protocol/encoder.js');
  const Decoder: new (bytes: Buffer) => KafkaDecoder = load('./src/protocol/decoder.js');
  return {
    name: 'kafkajs',
    write() {
      const body = new Encoder()
        .writeInt16(12)
        .writeInt16(3)
        .writeInt32(1)
        .writeString('c')
        .writeString('g')
        .writeInt32(3)
        .writeString('m')
        .writeString(null);
      return new Encoder().writeInt32(body.size()).writeEncoder(body).buffer;
    },
    read(bytes) {
      const from = new Decoder(bytes);
      return [
        from.readInt32(),
        from.readInt16(),
        from.readInt16(),
        from.readInt32(),
        from.readString(),
        from.readString(),
        from.readInt32(),
        from.readString(),
        from.readString(),
      ];
    },
  };
}

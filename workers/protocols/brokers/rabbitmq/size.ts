/** Exact sizes as `workers/wire` encodes them. Frequent messages are measured without encoding. */
import { encode } from '../../../wire/codec.ts';
import { amqp } from '../../../wire/codecs/brokers/amqp.ts';
import { jsonSize } from '../../shared/packets/json-size.ts';
import { bodyBytesOf, FRAME, headsOf, PAYLOAD_MAX } from './bytes.ts';
import { textLength } from './field-table.ts';
import { isClusterFrame } from './handshake.ts';
import { hasHeaders } from './headers.ts';
import type { Content, Frame, Message, Sent } from './state.ts';

function headsLength(message: Sent<Frame>): number {
  return headsOf(message).reduce((sum, frame) => sum + encode(amqp, frame, 'client').bytes.length, 0);
}

const nothing: Content & { readonly connection: number } = {
  connection: 0,
  origin: '',
  number: 0,
  bytes: 0,
  exchange: '',
  key: '',
  persistent: true,
};

/** Most messages differ only in their strings, so the strings' lengths are added to a fixed base size. */
const plain = {
  Publish: headsLength({ kind: 'Publish', mandatory: false, confirms: false, ...nothing }),
  Deliver: headsLength({ kind: 'Deliver', tag: 1, queue: '', redelivered: false, attempt: 1, ...nothing }),
  Return: headsLength({ kind: 'Return', ...nothing }),
  Ack: headsLength({ kind: 'Ack', tag: 1, multiple: false, connection: 0 }),
  Nack: headsLength({ kind: 'Nack', tag: 1, multiple: false, requeue: false, connection: 0 }),
};

export function sizeOf(message: Message): number {
  if (isClusterFrame(message)) return jsonSize({ ...message, body: '' }) + bodyBytesOf(message);
  switch (message.kind) {
    case 'Publish':
    case 'Deliver':
    case 'Return': {
      const { kind, exchange, key, bytes, priority, expiration, replyTo } = message;
      const isSimple =
        priority === undefined &&
        expiration === undefined &&
        replyTo === undefined &&
        !hasHeaders(message) &&
        !('left' in message);
      const heads = isSimple ? plain[kind] + textLength(exchange) + textLength(key) : headsLength(message);
      return heads + bytes + Math.ceil(bytes / PAYLOAD_MAX) * FRAME;
    }
    case 'Ack':
    case 'Nack':
      return plain[message.kind];
    case 'Heartbeat':
      return FRAME;
    default:
      return headsLength(message);
  }
}

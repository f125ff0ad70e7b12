/** Exact lengths: what `workers/wire` makes of a message, counted without it for those that are many. */
import { encode } from '../../../wire/codec.ts';
import { amqp } from '../../../wire/codecs/brokers/amqp.ts';
import { FRAME, headsOf, PAYLOAD_MAX } from './bytes.ts';
import type { Content, Message } from './state.ts';

function headsLength(message: Message): number {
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

/** Lengths of texts alone are added to what the rest of a message has: most differ in nothing else. */
const plain = {
  Publish: headsLength({ kind: 'Publish', mandatory: false, confirms: false, ...nothing }),
  Deliver: headsLength({ kind: 'Deliver', tag: 1, queue: '', redelivered: false, attempt: 1, ...nothing }),
  Return: headsLength({ kind: 'Return', ...nothing }),
  Ack: headsLength({ kind: 'Ack', tag: 1, multiple: false, connection: 0 }),
  Nack: headsLength({ kind: 'Nack', tag: 1, multiple: false, requeue: false, connection: 0 }),
};

function textLength(text: string): number {
  let length = 0;
  for (const character of text) {
    length += character < '\u0080' ? 1 : character < '\u0800' ? 2 : character.length === 1 ? 3 : 4;
  }
  return length;
}

export function sizeOf(message: Message): number {
  switch (message.kind) {
    case 'Publish':
    case 'Deliver':
    case 'Return': {
      const { kind, exchange, key, bytes, priority, expiration, headers, deaths } = message;
      const isSimple =
        priority === undefined &&
        expiration === undefined &&
        headers === undefined &&
        deaths === undefined &&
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

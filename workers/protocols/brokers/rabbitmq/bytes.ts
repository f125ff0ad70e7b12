/**
 * Frames of AMQP 0-9-1 (section 4.2): a method, and behind it the header and the body of the message that it carries.
 */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { SECOND } from '../../../core/model/time.ts';
import { handshake, method } from './handshake.ts';
import type { Content, Delivery, Message } from './state.ts';

/** Octets around the payload of a frame (4.2.3), and the most that a frame carries. */
export const FRAME = 8;
export const PAYLOAD_MAX = 131_072 - FRAME;

const [CHANNEL, QUEUE, BASIC] = [20, 50, 60] as const;
/** As long as those that RabbitMQ makes up. */
const CONSUMER_TAG = 'amq.ctag-0123456789012345678901';

const basic = (number: number, fields: JsonObject): JsonObject => method(1, BASIC, number, fields);

function headerOf({ bytes, persistent, priority, expiration, headers, deaths }: Content): JsonObject {
  const died = deaths?.map(({ queue, reason, count, exchange, key }) => ({
    count,
    reason,
    queue,
    exchange,
    'routing-keys': [key],
  }));
  const properties = {
    ...((headers ?? died) && { headers: { ...headers, ...(died && { 'x-death': died }) } }),
    delivery_mode: persistent ? 2 : 1,
    ...(priority !== undefined && { priority }),
    ...(expiration !== undefined && { expiration }),
  };
  return { type: 2, channel: 1, class: BASIC, weight: 0, 'body-size': bytes, properties };
}

/** Nobody reads a body, so it is zeros. */
function bodyOf(bytes: number): readonly JsonObject[] {
  return Array.from({ length: Math.ceil(bytes / PAYLOAD_MAX) }, (_item, index) => ({
    type: 3,
    channel: 1,
    payload: '\0'.repeat(Math.min(PAYLOAD_MAX, bytes - index * PAYLOAD_MAX)),
  }));
}

/** Whoever asks for a single message gets it in another method than a consumer. */
function deliveryOf({ tag, redelivered, exchange, key, left }: Delivery): JsonObject {
  const fields = { delivery_tag: tag, redelivered, exchange, routing_key: key };
  return left === undefined
    ? basic(60, { consumer_tag: CONSUMER_TAG, ...fields })
    : basic(71, { ...fields, message_count: left });
}

/** The frames of a message, without the body of what it carries. */
export function headsOf(message: Message): readonly JsonObject[] {
  switch (message.kind) {
    case 'Handshake':
      return handshake[message.step]!.frames;
    case 'Consume':
      return [
        basic(10, { prefetch_size: 0, prefetch_count: message.prefetch, global: false }),
        basic(20, {
          ticket: 0,
          queue: message.queue,
          consumer_tag: '',
          no_local: false,
          no_ack: message.noAck,
          exclusive: message.exclusive ?? false,
          nowait: false,
          filter: {},
        }),
      ];
    case 'Declare':
      return [
        method(1, QUEUE, 10, {
          ticket: 0,
          queue: message.queue,
          passive: message.passive,
          durable: message.durable,
          exclusive: false,
          auto_delete: false,
          nowait: false,
          arguments: {},
        }),
      ];
    case 'DeclareOk':
      return [
        method(1, QUEUE, 11, {
          queue: message.queue,
          message_count: message.messages,
          consumer_count: message.consumers,
        }),
      ];
    case 'Get':
      return [basic(70, { ticket: 0, queue: message.queue, no_ack: false })];
    case 'GetEmpty':
      return [basic(72, { cluster_id: '' })];
    case 'Publish':
      return [
        basic(40, {
          ticket: 0,
          exchange: message.exchange,
          routing_key: message.key,
          mandatory: message.mandatory,
          immediate: false,
        }),
        headerOf(message),
      ];
    case 'Deliver':
      return [deliveryOf(message), headerOf(message)];
    case 'Return':
      return [
        basic(50, { reply_code: 312, reply_text: 'NO_ROUTE', exchange: message.exchange, routing_key: message.key }),
        headerOf(message),
      ];
    case 'Ack':
      return [basic(80, { delivery_tag: message.tag, multiple: message.multiple })];
    case 'Nack':
      return [basic(120, { delivery_tag: message.tag, multiple: message.multiple, requeue: message.requeue })];
    case 'Close':
      return [
        method(1, CHANNEL, 40, { reply_code: message.code, reply_text: message.text, class_id: BASIC, method_id: 0 }),
      ];
    case 'Heartbeat':
      return [{ type: 8, channel: 0 }];
  }
}

function isAnswer(message: Message): boolean {
  // They take turns, and the program begins.
  if (message.kind === 'Handshake') return message.step % 2 === 1;
  return ['Deliver', 'Return', 'GetEmpty', 'DeclareOk', 'Close'].includes(message.kind);
}

/** Both agree on the heartbeat that is set, in whole seconds (0: none). */
function tuned(frame: JsonObject, heartbeat: Json | undefined): JsonObject {
  const said = frame['arguments'];
  return isObject(said) && 'heartbeat' in said && typeof heartbeat === 'number'
    ? { ...frame, arguments: { ...said, heartbeat: Math.min(0xffff, Math.ceil(heartbeat / SECOND)) } }
    : frame;
}

export const rabbitmqBytes: MessageBytes<Message> = {
  below: { tcp: 5672 },
  format: 'amqp-0-9-1',
  isAnswer,
  fields(message, { config }) {
    if (message.kind === 'Handshake') return headsOf(message).map((frame) => tuned(frame, config['heartbeat']));
    return 'bytes' in message ? [...headsOf(message), ...bodyOf(message.bytes)] : headsOf(message);
  },
};

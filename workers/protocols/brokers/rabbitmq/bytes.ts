/** Frames of AMQP 0-9-1 (section 4.2): a method, followed by the header and body of its message. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { SECOND } from '../../../core/model/time.ts';
import { utf8Length } from '../../../wire/kinds/utf8.ts';
import { handshake, isClusterFrame, method } from './handshake.ts';
import { hasHeaders, headersOf } from './headers.ts';
import type { ClusterFrame, Content, Delivery, Frame, Message, Sent } from './state.ts';

/** A frame's overhead in octets (4.2.3), and its maximum payload. */
export const FRAME = 8;
export const PAYLOAD_MAX = 131_072 - FRAME;

const [CONNECTION, CHANNEL, QUEUE, BASIC] = [10, 20, 50, 60] as const;
/** The same length as the tags that RabbitMQ generates. */
const CONSUMER_TAG = 'amq.ctag-0123456789012345678901';

const basic = (number: number, fields: JsonObject): JsonObject => method(1, BASIC, number, fields);

function headerOf(content: Content): JsonObject {
  const { bytes, persistent, priority, expiration, replyTo } = content;
  const properties = {
    ...(hasHeaders(content) && { headers: headersOf(content) }),
    delivery_mode: persistent ? 2 : 1,
    ...(priority !== undefined && { priority }),
    ...(replyTo !== undefined && { reply_to: replyTo }),
    ...(expiration !== undefined && { expiration }),
  };
  return { type: 2, channel: 1, class: BASIC, weight: 0, 'body-size': bytes, properties };
}

/** The body's content does not matter, so it is zeros. */
function bodyOf(bytes: number): readonly JsonObject[] {
  return Array.from({ length: Math.ceil(bytes / PAYLOAD_MAX) }, (_item, index) => ({
    type: 3,
    channel: 1,
    payload: '\0'.repeat(Math.min(PAYLOAD_MAX, bytes - index * PAYLOAD_MAX)),
  }));
}

/** `basic.get` is answered by `basic.get-ok`; a consumer gets `basic.deliver`. */
function deliveryOf({ tag, redelivered, exchange, key, left }: Delivery): JsonObject {
  const fields = { delivery_tag: tag, redelivered, exchange, routing_key: key };
  return left === undefined
    ? basic(60, { consumer_tag: CONSUMER_TAG, ...fields })
    : basic(71, { ...fields, message_count: left });
}

const SHORT_STRING_BYTES = 255;

/** The whole characters that fit into a short string. */
function shortString(text: string): string {
  const characters = Array.from(text).slice(0, SHORT_STRING_BYTES);
  while (utf8Length(characters.join('')) > SHORT_STRING_BYTES) characters.pop();
  return characters.join('');
}

/** The codes from 400 to 499 end a channel, the others a connection. */
function closeOf({ code, text }: Extract<Frame, { kind: 'Close' }>): JsonObject {
  const fields = { reply_code: code, reply_text: shortString(text), class_id: BASIC, method_id: 0 };
  return code >= 400 && code < 500 ? method(1, CHANNEL, 40, fields) : method(0, CONNECTION, 50, fields);
}

/** Replaces an argument of a method that has it. */
function withArgument(frame: JsonObject, name: string, value: Json | undefined): JsonObject {
  const said = frame['arguments'];
  return isObject(said) && name in said && value !== undefined
    ? { ...frame, arguments: { ...said, [name]: value } }
    : frame;
}

/** The bytes of the message's body that a frame between brokers carries. */
export function bodyBytesOf(frame: ClusterFrame): number {
  if (frame.kind === 'Reply') return frame.reply.kind === 'delivery' ? frame.reply.item.bytes : 0;
  const command = frame.kind === 'Command' ? frame.command : frame.kind === 'Forward' ? frame.entry.command : null;
  return command?.kind === 'enqueue' ? command.content.bytes : 0;
}

/** A message's frames, without the body. */
export function headsOf(message: Sent<Frame>): readonly JsonObject[] {
  switch (message.kind) {
    case 'Handshake':
      return handshake[message.step]!.frames.map((frame) => withArgument(frame, 'virtual_host', message.vhost));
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
    case 'Cancel':
      return [basic(30, { consumer_tag: CONSUMER_TAG, nowait: true })];
    case 'Close':
      return [closeOf(message)];
    case 'Blocked':
      return [method(0, CONNECTION, 60, { reason: 'low on memory' })];
    case 'Unblocked':
      return [method(0, CONNECTION, 61, {})];
    case 'Heartbeat':
      return [{ type: 8, channel: 0 }];
  }
}

function isAnswer(message: Message): boolean {
  // The handshake's steps alternate, and the client sends the first.
  if (message.kind === 'Handshake') return message.step % 2 === 1;
  return ['Deliver', 'Return', 'GetEmpty', 'DeclareOk', 'Close', 'Blocked', 'Unblocked'].includes(message.kind);
}

/** Both ends agree on the configured heartbeat, in whole seconds (0: none). */
function tuned(frame: JsonObject, heartbeat: Json | undefined): JsonObject {
  return withArgument(frame, 'heartbeat', Math.min(0xffff, Math.ceil(Number(heartbeat) / SECOND)));
}

export const rabbitmqBytes: MessageBytes<Message> = {
  below: { tcp: 5672 },
  format: 'amqp-0-9-1',
  // Between brokers, JSON replaces Erlang's distribution protocol.
  formatOf: (message) => (isClusterFrame(message) ? 'json' : 'amqp-0-9-1'),
  isAnswer,
  fields(message, { config }) {
    if (isClusterFrame(message)) return { ...message, body: '0'.repeat(bodyBytesOf(message)) };
    if (message.kind === 'Handshake') return headsOf(message).map((frame) => tuned(frame, config['heartbeat']));
    return 'bytes' in message ? [...headsOf(message), ...bodyOf(message.bytes)] : headsOf(message);
  },
};

/** The framing of Kafka, MQTT, AMQP and ZMTP. */
import { isObject } from '../../../core/util/json.ts';
import { hasAt, isPrintable, u16At, u32At } from '../bytes.ts';
import { chainOf, MORE, NONE, type Framing } from './framing.ts';

/** Kafka's `socket.request.max.bytes` is 100 MiB, and RabbitMQ's `max_message_size` was 128 MiB. */
const LENGTH_MAX = 1 << 27;

/** Room for the names at the beginning of a message. */
const NAMES_BYTES = 600;

export function behindLength(bytes: Uint8Array, at: number, least: number): number {
  if (bytes.length < at + 4) return MORE;
  const length = u32At(bytes, at);
  return length < least || length > LENGTH_MAX ? NONE : 4 + length;
}

/** With room for what later releases of Kafka add. */
const [API_KEY_MAX, API_VERSION_MAX] = [120, 30];

function kafkaLength(bytes: Uint8Array, at: number, sender: string): number {
  if (sender === 'server') return behindLength(bytes, at, 4);
  const isKnown = u16At(bytes, at + 4) <= API_KEY_MAX && u16At(bytes, at + 6) <= API_VERSION_MAX;
  return isKnown ? behindLength(bytes, at, 10) : NONE;
}

/** A request that has a client id, which is text. */
export function isKafkaRequest(bytes: Uint8Array, at: number): boolean {
  const [length, id] = [kafkaLength(bytes, at, 'client'), u16At(bytes, at + 12)];
  if (length <= 0 || bytes[at + 8]! >= 0x80 || id === 0 || id > 255 || 14 + id > length) return false;
  return bytes.length >= at + 14 + Math.min(id, 4) && isPrintable(bytes, at + 14, id);
}

export const kafka: Framing = {
  length: kafkaLength,
  isStart(bytes, at, sender, conversation) {
    if (kafkaLength(bytes, at, sender) <= 0) return false;
    // The fields of records look much like the head of a message, so within a segment the lengths must add up too.
    const chain = chainOf(kafka, bytes, at, sender);
    if (!chain || (at > 0 && !chain.isExact && chain.count < 2)) return false;
    if (sender === 'client') return isKafkaRequest(bytes, at);
    const asked = isObject(conversation) && Array.isArray(conversation['asked']) ? conversation['asked'] : [];
    return asked.some((request) => Array.isArray(request) && request[0] === u32At(bytes, at + 4));
  },
  head: () => NAMES_BYTES,
};

const [CONNECT, PUBLISH, SUBSCRIBE] = [1, 3, 8] as const;

/** The offset of MQTT's variable header: after a length field of up to four bytes. */
export function mqttBody(bytes: Uint8Array, at: number): number {
  let next = at + 1;
  while (next < at + 4 && bytes[next]! >= 0x80) next += 1;
  return next + 1;
}

function mqttLength(bytes: Uint8Array, at: number): number {
  const [type, flags] = [bytes[at]! >> 4, bytes[at]! & 15];
  // MQTT 3.1 sets the flag DUP on these three too.
  const hasFlags = type === PUBLISH ? (flags & 6) !== 6 : [6, 8, 10].includes(type) ? (flags & 7) === 2 : flags === 0;
  if (type === 0 || !hasFlags) return NONE;
  const body = mqttBody(bytes, at);
  if (body > bytes.length) return MORE;
  let length = 0;
  for (let next = body - 1; next > at; next--) length = length * 128 + (bytes[next]! & 0x7f);
  const isPing = type === 12 || type === 13;
  return bytes[body - 1]! >= 0x80 || (isPing ? length > 0 : type < 12 && length < 2) ? NONE : body - at + length;
}

/** A message with a string at a known offset: the protocol name, a topic or a filter. */
function isMqttStart(bytes: Uint8Array, at: number): boolean {
  const type = bytes[at]! >> 4;
  if (type !== CONNECT && type !== PUBLISH && type !== SUBSCRIBE) return false;
  const text = mqttBody(bytes, at) + (type === SUBSCRIBE ? 2 : 0);
  const size = u16At(bytes, text);
  if (size === 0 || size > 255 || text + 2 + size > Math.min(bytes.length, at + mqttLength(bytes, at))) return false;
  if (type === CONNECT) return hasAt(bytes, text + 2, 'MQTT') || hasAt(bytes, text + 2, 'MQIsdp');
  const chain = isPrintable(bytes, text + 2, size) ? chainOf(mqtt, bytes, at, 'client') : null;
  return chain !== null && (chain.isExact || size >= 4);
}

export const mqtt: Framing = {
  length: mqttLength,
  isStart: isMqttStart,
  head: (bytes, at) => (bytes[at]! >> 4 === PUBLISH ? NAMES_BYTES : Infinity),
};

const [FRAME_HEAD, FRAME_END] = [7, 0xce];

function amqpLength(bytes: Uint8Array, at: number): number {
  if (bytes[at] === 0x41) return bytes.length < at + 4 ? MORE : hasAt(bytes, at, 'AMQP') ? 8 : NONE;
  if (![1, 2, 3, 8].includes(bytes[at]!)) return NONE;
  if (bytes.length < at + FRAME_HEAD) return MORE;
  const length = FRAME_HEAD + u32At(bytes, at + 3) + 1;
  return length > LENGTH_MAX || (bytes[at + length - 1] ?? FRAME_END) !== FRAME_END ? NONE : length;
}

export const amqp: Framing = {
  length: amqpLength,
  isStart(bytes, at) {
    const length = amqpLength(bytes, at);
    return length > 0 && at + length <= bytes.length && chainOf(amqp, bytes, at, 'client') !== null;
  },
  head: (bytes, at) => (bytes[at] === 3 ? FRAME_HEAD : Infinity),
};

export const zmtp: Framing = {
  length(bytes, at) {
    const flags = bytes[at]!;
    if (flags === 0xff) return 64;
    if (flags > 7) return NONE;
    if ((flags & 2) === 0) return bytes.length < at + 2 ? MORE : 2 + bytes[at + 1]!;
    if (bytes.length < at + 9) return MORE;
    return u32At(bytes, at + 1) > 0 ? NONE : 9 + u32At(bytes, at + 5);
  },
  head: () => NAMES_BYTES,
};

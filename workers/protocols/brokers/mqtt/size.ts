/** Exact packet sizes as `workers/wire` encodes them. Frequent packets are measured without encoding. */
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import { encode } from '../../../wire/codec.ts';
import { mqtt311, mqtt5 } from '../../../wire/codecs/brokers/mqtt.ts';
import { fieldsOf } from './bytes.ts';
import type { Message } from './state.ts';

/** The size of a variable byte integer, which has seven bits per byte (2.2.3). */
function lengthOfLength(length: number): number {
  return length < 128 ? 1 : length < 16_384 ? 2 : length < 2_097_152 ? 3 : 4;
}

export function sizeOf(message: Message): number {
  switch (message.kind) {
    case 'PUBLISH': {
      const { topic, qos, version, bytes } = message;
      const rest = 2 + encodeUtf8(topic).length + (qos > 0 ? 2 : 0) + (version === 5 ? 1 : 0) + bytes;
      return 1 + lengthOfLength(rest) + rest;
    }
    case 'PUBACK':
    case 'PUBREC':
    case 'PUBREL':
    case 'PUBCOMP':
      return 4;
    case 'UNSUBACK':
      return message.version === 5 ? 6 : 4;
    case 'PINGREQ':
    case 'PINGRESP':
    case 'DISCONNECT':
      return 2;
    default:
      return encode(message.version === 5 ? mqtt5 : mqtt311, fieldsOf(message), 'client').bytes.length;
  }
}

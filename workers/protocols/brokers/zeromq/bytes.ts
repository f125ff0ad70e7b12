/** Frames of ZMTP 3.1 (ZeroMQ RFC 37), without encryption. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import type { Carried, Message } from './state.ts';

/** The largest frame body with a one-byte length. */
export const SHORT_MAX = 255;

/** Bytes of the frame with which REQ_CORRELATE numbers a request. */
export const REQUEST_ID = 4;

/** A message is at least as long as the key with which it begins. */
export function bodyLength({ bytes, key }: Carried): number {
  return Math.max(bytes, encodeUtf8(key).length);
}

function command(name: string, fields: JsonObject): JsonObject {
  return { flags: { more: false, long: false, command: true }, 'command-name': name, ...fields };
}

/** Only a message's key matters, so the rest is zeros. */
function messageFrames(message: Carried): readonly JsonObject[] {
  const length = bodyLength(message);
  const body = message.key + '\0'.repeat(length - encodeUtf8(message.key).length);
  const frame = { flags: { more: false, long: length > SHORT_MAX, command: false }, body };
  const requestId = String(message.number).padStart(REQUEST_ID, '0').slice(-REQUEST_ID);
  const envelope = [...(message.correlated ? [requestId] : []), ...(message.envelope ? [''] : [])];
  return [...envelope.map((part) => ({ flags: { more: true, long: false, command: false }, body: part })), frame];
}

export const zeromqBytes: MessageBytes<Message> = {
  // No port is reserved. ZeroMQ's guide uses this one and 5555, which analysers take for SigComp.
  below: { tcp: 5563 },
  format: 'zmtp-3.1',
  fields(message) {
    switch (message.kind) {
      case 'Greeting':
        return {
          signature: 'ff00000000000000017f',
          version: { major: 3, minor: 1 },
          mechanism: 'NULL',
          'as-server': 0,
          filler: '31 zero octets',
        };
      case 'READY':
        return command('READY', { metadata: { 'Socket-Type': message.socket } });
      case 'SUBSCRIBE':
      case 'CANCEL':
        return command(message.kind, { subscription: message.prefix });
      default:
        return messageFrames(message);
    }
  },
};

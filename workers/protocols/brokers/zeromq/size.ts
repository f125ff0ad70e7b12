/** Exact lengths of ZMTP 3.1 (ZeroMQ RFC 37), as `workers/wire` writes it. */
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import { bodyLength, REQUEST_ID, SHORT_MAX } from './bytes.ts';
import type { Message } from './state.ts';

/** A frame: a byte of flags, a length of one or eight bytes, and the body. */
function frame(bytes: number): number {
  return bytes + (bytes <= SHORT_MAX ? 2 : 9);
}

export function sizeOf(message: Message): number {
  switch (message.kind) {
    case 'Greeting':
      return 64;
    case 'READY':
      // The command's name, and the property Socket-Type.
      return frame(1 + 'READY'.length + 1 + 'Socket-Type'.length + 4 + message.socket.length);
    case 'SUBSCRIBE':
    case 'CANCEL':
      return frame(1 + message.kind.length + encodeUtf8(message.prefix).length);
    case 'Message':
    case 'Answer':
      return (
        (message.correlated ? frame(REQUEST_ID) : 0) + (message.envelope ? frame(0) : 0) + frame(bodyLength(message))
      );
  }
}

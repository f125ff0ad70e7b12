/** Exact sizes: a message as `workers/wire` encodes it, plus the file's bytes. */
import { encode } from '../../../wire/codec.ts';
import { http1 } from '../../../wire/codecs/web/http1.ts';
import { http2 } from '../../../wire/codecs/web/http2.ts';
import { aroundChunk, headOf } from './bytes.ts';
import type { Message } from './state.ts';

/** The size of a frame header (RFC 9113, section 4.1). */
const FRAME = 9;

export function sizeOf(message: Message): number {
  const sender = message.kind === 'GET' || message.kind === 'POST' ? 'client' : 'server';
  const isSecond = message.version === '2';
  const head = headOf(message).reduce(
    (sum, fields) => sum + (isSecond ? encode(http2, fields, sender) : encode(http1, fields, sender)).bytes.length,
    0,
  );
  return message.kind === 'Data'
    ? head + message.to - message.from + (isSecond ? FRAME : aroundChunk(message).join('').length)
    : head;
}

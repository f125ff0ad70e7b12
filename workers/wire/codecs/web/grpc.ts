/** gRPC over HTTP/2 (grpc.io, "PROTOCOL-HTTP2"). */
import { afterGap, emptyConversation, frame, type Http2Conversation, type Http2Wire } from './http2.ts';
import { readFrom } from '../../kinds/kind.ts';
import { u32, u8 } from '../../kinds/numbers.ts';
import { octets, octetsOfSize, plain } from '../../kinds/octets.ts';
import { protobuf } from '../encodings/protobuf.ts';
import type { Codec } from '../../codec.ts';
import { methods } from '../services/services.ts';

/** A message's prefix: the compression flag, and the length. */
const HEAD_BYTES = 5;

function message(wire: Http2Wire, stream: number): void {
  const type = methods[plain(wire.conversation.paths[stream] ?? '')]?.[wire.sender] ?? [];
  const { start, compressed } = wire.group('grpc', () => {
    const first = wire.position;
    const flag = wire.field('compressed_flag', u8, { 0: 'Not Compressed', 1: 'Compressed' });
    wire.derived('frame_type', () => 0, first, { 0: 'Data' });
    return wire.sized('message_length', u32, () => {
      const position = wire.position;
      if (wire.more('message_data')) wire.field('message_data', octets);
      return { start: position, compressed: flag !== 0 };
    });
  });
  if (!compressed && wire.position > start) {
    wire.again(start, () => void wire.attempt(() => wire.group('protobuf', () => protobuf(wire, type))));
  }
}

/** How many bytes the next message takes with its head, or null where none begins here. */
function lengthOf(bytes: Uint8Array): number | null {
  const length = readFrom(u32, bytes.subarray(1));
  return length === undefined || bytes[0]! > 1 ? null : HEAD_BYTES + length;
}

/** A frame holds whole messages, and pieces of those that did not fit. */
function pieces(wire: Http2Wire, stream: number): void {
  const key = `${wire.sender} ${stream}`;
  while (wire.ahead.length > 0) {
    const { [key]: missing, ...unfinished } = wire.conversation.unfinished;
    const left = wire.ahead.length;
    const length = missing ?? lengthOf(wire.ahead) ?? left;
    if (missing === undefined && lengthOf(wire.ahead) !== null && length <= left) message(wire, stream);
    else {
      wire.field('segment', octetsOfSize(Math.min(length, left)));
      wire.conversation = {
        ...wire.conversation,
        unfinished: length > left ? { ...unfinished, [key]: length - left } : unfinished,
      };
    }
  }
}

function data(wire: Http2Wire, stream: number): void {
  const start = wire.position;
  wire.field('data', octets);
  wire.again(start, () => void wire.attempt(() => pieces(wire, stream)));
}

export const grpc: Codec<Http2Conversation> = {
  begin: emptyConversation,
  afterGap,
  message: (wire) => frame(wire, data),
};

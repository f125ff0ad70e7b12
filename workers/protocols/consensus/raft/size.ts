/** Sizes on the wire (bytes). */
import type { Json } from '../../../model/json.ts';
import { lengthOf } from '../../../wire/kinds/utf8.ts';
import { raftService } from '../../../wire/protocols/consensus-services.ts';
import { grpcLengths } from '../../../wire/protocols/grpc-messages.ts';
import type { Message } from './state.ts';

/** Ethernet 14 and 4, IPv4 20, TCP 20 with its time stamps 12 below every message. */
export const LOWER_HEADERS = 70;

export const sizeOf: (message: Message) => number = grpcLengths(raftService);

/** Length of a value's JSON in UTF-8. */
export function jsonSize(data: Json): number {
  return lengthOf(JSON.stringify(data));
}

/** Sizes on the wire (bytes). */
import type { Json } from '../../../core/util/json.ts';
import { lengthOf } from '../../../wire/kinds/utf8.ts';
import { raftService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcLengthOfNumbers, grpcLengths } from '../../../wire/codecs/services/grpc-messages.ts';
import type { Message } from './state.ts';

/** Ethernet 14 and 4, IPv4 20, TCP 20 with its time stamps 12 below every message. */
export const LOWER_HEADERS = 70;

const lengthOfAny = grpcLengths(raftService);

/** Half of all messages are replies to AppendEntries. */
export function sizeOf(message: Message): number {
  if (message.kind !== 'AppendEntriesReply') return lengthOfAny(message);
  return grpcLengthOfNumbers(
    message.term,
    Number(message.success),
    message.matchIndex,
    message.conflictTerm,
    message.conflictIndex,
    message.round,
  );
}

/** Length of a value's JSON in UTF-8. */
export function jsonSize(data: Json): number {
  return lengthOf(JSON.stringify(data));
}

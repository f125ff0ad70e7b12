/** Sizes on the wire (bytes). */
import { raftService } from '../../../wire/codecs/services/raft-service.ts';
import { grpcLengthOfNumbers, grpcLengths } from '../../../wire/codecs/services/grpc-messages.ts';
import type { Message } from './state.ts';

const lengthOfAny = grpcLengths(raftService);

/** A message's size in bytes. Replies to AppendEntries are tested first, because they are half of all messages. */
export function raftMessageSize(message: Message): number {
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

import type { MessageBytes } from '../../../core/model/bytes.ts';
import { grpcFrames, grpcOpening, type Shape } from '../../../wire/codecs/services/grpc-messages.ts';

/**
 * The encoding of a protocol whose messages travel one after the other in a gRPC stream.
 * @param answers the kinds of messages that are responses
 */
export function grpcBytes<Message extends { readonly kind: string }>(
  service: Shape,
  path: string,
  answers: readonly Message['kind'][],
): MessageBytes<Message> {
  return {
    below: { tcp: 8080 },
    format: 'grpc',
    opening: grpcOpening(path),
    isAnswer: ({ kind }) => answers.includes(kind),
    fields: (message) => grpcFrames(service, message),
  };
}

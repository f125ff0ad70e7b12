import type { MessageBytes } from '../../../core/model/bytes.ts';
import { grpcFrames, grpcOpening, type Shape } from '../../../wire/codecs/services/grpc-messages.ts';

/**
 * A protocol whose messages travel in a stream of gRPC, one after the other.
 * @param answers kinds of messages with which whoever was asked answers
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

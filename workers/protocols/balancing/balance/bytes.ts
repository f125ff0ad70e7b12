import type { MessageBytes } from '../../../core/model/bytes.ts';
import { httpFields } from './codec.ts';
import type { Message } from './state.ts';

/** The messages as HTTP/1.1. Bodies are never read, so they are filled with zeros. */
export const balanceBytes: MessageBytes<Message> = {
  below: { tcp: 80 },
  format: 'http-1.1',
  filled: true,
  isAnswer: ({ kind }) => kind === 'Response' || kind === 'HealthReply',
  fields: (message) => (message.kind === 'Reset' ? [] : httpFields(message)),
};

/** Maelstrom's network is pipes. Here its messages are shown as JSON over TCP, so that filters and breakpoints work. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { Message } from './message.ts';

export const maelstromBytes: MessageBytes<Message> = {
  // No analyser expects another protocol on this port.
  below: { tcp: 7411 },
  format: 'json',
  isAnswer: ({ body }) => 'in_reply_to' in body,
  fields: (message) => message,
};

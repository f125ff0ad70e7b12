/** HTTP/1.1, as `balance` writes it. A database's answer names its connection, and the caller gives that back. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import { bodyOf, fieldsOfHead, headOf, lengthOfHead, encoded, type Head } from '../../balancing/balance/codec.ts';
import type { Message } from './state.ts';

function headWith(message: Message): Head {
  if (message.kind === 'Release') {
    return { start: ['DELETE', `/connections/${message.connection}`, 'HTTP/1.1'], headers: [['Host', 'service']] };
  }
  const head = headOf(message);
  if (message.kind !== 'Response' || message.connection === undefined) return head;
  const location = message.primary === undefined ? [] : [['X-Primary', encoded(message.primary)] as const];
  return { start: head.start, headers: [...head.headers, ['X-Connection', message.connection], ...location] };
}

export function sizeOf(message: Message): number {
  return lengthOfHead(headWith(message)) + (message.kind === 'Release' ? 0 : bodyOf(message));
}

export const serviceBytes: MessageBytes<Message> = {
  below: { tcp: 80 },
  format: 'http-1.1',
  filled: true,
  isAnswer: ({ kind }) => kind === 'Response' || kind === 'HealthReply',
  fields: (message) => fieldsOfHead(headWith(message)),
};

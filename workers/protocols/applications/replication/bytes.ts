/** Messages as JSON (RFC 8259), one after the other. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { Message } from './state.ts';

const answers: readonly Message['kind'][] = ['Written', 'Row', 'ReadOnly', 'Log', 'Diverged', 'Alive', 'Stopped'];

export const replicationBytes: MessageBytes<Message> = {
  // Next to PostgreSQL's port 5432, on which analysers would expect PostgreSQL's protocol.
  below: { tcp: 5433 },
  format: 'json',
  isAnswer: ({ kind }) => answers.includes(kind),
  fields: (message) => message,
};

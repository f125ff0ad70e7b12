import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { Message } from './state.ts';

const [A, NO_SUCH_NAME, TTL_SECONDS] = [1, 3, 300];

export const dnsBytes: MessageBytes<Message> = {
  below: { udp: 53 },
  format: 'dns',
  fields(message, { addressOf }) {
    const { name } = message;
    const question = { name, type: A, class: '0x0001' };
    const asked = { id: `0x${message.id.toString(16).padStart(4, '0')}`, Queries: { [name]: question } };
    const flags = { opcode: 0, truncated: 0, recdesired: 1, z: 0, checkdisable: 0 };
    if (message.kind === 'Query') return { ...asked, flags: { ...flags, response: 0 } };
    const answered = {
      ...asked,
      flags: {
        ...flags,
        response: 1,
        authoritative: 0,
        recavail: 1,
        authenticated: 0,
        rcode: message.node === null ? NO_SUCH_NAME : 0,
      },
    };
    return message.node === null
      ? answered
      : { ...answered, Answers: { [name]: { ...question, ttl: TTL_SECONDS, a: addressOf(message.node) } } };
  },
};

/** HTTP/1.1, as `balance` encodes it. A database's response carries a connection id, which the caller releases. */
import {
  headerLength,
  balanceMessageSize as sizeOfHttp,
  fieldsOfHead,
  httpHead,
  lengthAsText,
  lengthOfHead,
  percentEncode,
  type Head,
} from '../../balancing/balancer.ts';
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { ControlMessage, Message, OutboxMessage } from './state.ts';

const CONTROL_KINDS = new Set(['Probe', 'Report', 'Members', 'OutboxPoll', 'OutboxRows', 'OutboxDelete']);

const isControl = (message: Message): message is ControlMessage | OutboxMessage => CONTROL_KINDS.has(message.kind);

const isFailedCheck = (message: Message): boolean => message.kind === 'HealthReply' && message.isFailing === true;

function headWith(message: Exclude<Message, { kind: 'Reset' }>): Head {
  if (message.kind === 'Release') {
    return { start: ['DELETE', `/connections/${message.connection}`, 'HTTP/1.1'], headers: [['Host', 'service']] };
  }
  if (isControl(message)) {
    const { kind, ...fields } = message;
    const headers = [['X-Data', percentEncode(JSON.stringify(fields))] as const];
    return { start: ['POST', `/${kind.toLowerCase()}`, 'HTTP/1.1'], headers: [['Host', 'service'], ...headers] };
  }
  const head = httpHead(message);
  if (isFailedCheck(message)) return { ...head, start: ['HTTP/1.1', 503, 'Service Unavailable'] };
  if (message.kind !== 'Response' || message.connection === undefined) return head;
  const location = message.primary === undefined ? [] : [['X-Primary', percentEncode(message.primary)] as const];
  return { start: head.start, headers: [...head.headers, ['X-Connection', message.connection], ...location] };
}

const RELEASE = lengthOfHead(headWith({ kind: 'Release', connection: 0 })) - 1;

export function sizeOf(message: Message): number {
  if (message.kind === 'Reset') return 0;
  if (message.kind === 'Release') return RELEASE + lengthAsText(message.connection);
  if (isControl(message) || isFailedCheck(message)) return lengthOfHead(headWith(message));
  const size = sizeOfHttp(message);
  if (message.kind !== 'Response' || message.connection === undefined) return size;
  const { connection, primary } = message;
  const location = primary === undefined ? 0 : headerLength('X-Primary') + percentEncode(primary).length;
  return size + headerLength('X-Connection') + lengthAsText(connection) + location;
}

export const serviceBytes: MessageBytes<Message> = {
  below: { tcp: 80 },
  format: 'http-1.1',
  filled: true,
  isAnswer: ({ kind }) => kind === 'Response' || kind === 'HealthReply',
  fields: (message) => (message.kind === 'Reset' ? [] : fieldsOfHead(headWith(message))),
};

/** The exact lengths of messages as `workers/wire` encodes them. */
import { encode } from '../../../wire/codec.ts';
import { http1 } from '../../../wire/codecs/web/http1.ts';
import { zookeeper } from '../../../wire/codecs/services/zookeeper.ts';
import { zookeeperElection, zookeeperQuorum } from '../../../wire/codecs/services/zookeeper-quorum.ts';
import { fieldsOf, formatOf, isAnswer } from './bytes.ts';
import type { Message } from './state.ts';

const formats = { zookeeper, 'zookeeper-election': zookeeperElection, 'zookeeper-quorum': zookeeperQuorum } as const;

export function sizeOf(message: Message): number {
  const format = formatOf(message);
  const sender = isAnswer(message) ? 'server' : 'client';
  return format === 'http-1.1'
    ? encode(http1, fieldsOf(message), sender).bytes.length
    : encode(formats[format], fieldsOf(message), sender).bytes.length;
}

import { multiPaxosService } from '../../../wire/protocols/consensus-services.ts';
import { grpcBytes } from '../../grpc.ts';
import type { Message } from './state.ts';

export const multiPaxosBytes = grpcBytes<Message>(multiPaxosService, '/netsplit.MultiPaxos/Talk', [
  'Promise',
  'Accepted',
  'HeartbeatReply',
  'Refused',
  'Chosen',
]);

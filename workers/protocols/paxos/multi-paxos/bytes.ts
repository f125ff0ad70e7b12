import { multiPaxosService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const multiPaxosBytes = grpcBytes<Message>(multiPaxosService, '/netsplit.MultiPaxos/Talk', [
  'Promise',
  'Accepted',
  'HeartbeatReply',
  'Refused',
  'Chosen',
]);

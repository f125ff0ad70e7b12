import { paxosService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const paxosBytes = grpcBytes<Message>(paxosService, '/netsplit.Paxos/Talk', [
  'Promise',
  'Accepted',
  'Refused',
  'Proposed',
  'ReadReply',
]);

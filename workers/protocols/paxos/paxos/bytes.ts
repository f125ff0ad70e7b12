import { paxosService } from '../../../wire/protocols/consensus-services.ts';
import { grpcBytes } from '../../grpc.ts';
import type { Message } from './state.ts';

export const paxosBytes = grpcBytes<Message>(paxosService, '/netsplit.Paxos/Talk', [
  'Promise',
  'Accepted',
  'Refused',
  'Proposed',
  'ReadReply',
]);

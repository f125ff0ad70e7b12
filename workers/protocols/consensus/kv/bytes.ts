import { storeService } from '../../../wire/protocols/consensus-services.ts';
import { grpcBytes } from '../../grpc.ts';
import type { Message } from './state.ts';

export const kvBytes = grpcBytes<Message>(storeService, '/netsplit.Store/Talk', [
  'RegisterClientReply',
  'ClientRequestReply',
  'ClientQueryReply',
]);

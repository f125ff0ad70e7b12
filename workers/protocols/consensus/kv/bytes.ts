import { storeService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const kvBytes = grpcBytes<Message>(storeService, '/netsplit.Store/Talk', [
  'RegisterClientReply',
  'ClientRequestReply',
  'ClientQueryReply',
]);

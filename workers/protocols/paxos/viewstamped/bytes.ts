import { viewstampedService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const viewstampedBytes = grpcBytes<Message>(viewstampedService, '/netsplit.ViewstampedReplication/Talk', [
  'PrepareOk',
  'RecoveryResponse',
  'NewState',
]);

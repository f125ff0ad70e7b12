import { viewstampedService } from '../../../wire/protocols/consensus-services.ts';
import { grpcBytes } from '../../grpc.ts';
import type { Message } from './state.ts';

export const viewstampedBytes = grpcBytes<Message>(viewstampedService, '/netsplit.ViewstampedReplication/Talk', [
  'PrepareOk',
  'RecoveryResponse',
  'NewState',
]);

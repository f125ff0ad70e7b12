import { commitService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const commitBytes = grpcBytes<Message>(commitService, '/netsplit.Commit/Talk', [
  'Prepared',
  'Refused',
  'PreCommitted',
  'Answer',
]);

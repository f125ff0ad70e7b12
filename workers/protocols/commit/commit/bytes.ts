import { commitService } from '../../../wire/protocols/consensus-services.ts';
import { grpcBytes } from '../../grpc.ts';
import type { Message } from './state.ts';

export const commitBytes = grpcBytes<Message>(commitService, '/netsplit.Commit/Talk', [
  'Prepared',
  'Refused',
  'PreCommitted',
  'Answer',
]);

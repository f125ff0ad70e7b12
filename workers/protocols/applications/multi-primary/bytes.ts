import { databaseService } from '../../../wire/codecs/services/application-services.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const multiPrimaryBytes = grpcBytes<Message>(databaseService, '/netsplit.Database/Talk', [
  'Found',
  'Saved',
  'Compare',
]);

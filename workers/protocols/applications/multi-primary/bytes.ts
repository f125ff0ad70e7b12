import { databaseService } from '../../../wire/protocols/application-services.ts';
import { grpcBytes } from '../../grpc.ts';
import type { Message } from './state.ts';

export const multiPrimaryBytes = grpcBytes<Message>(databaseService, '/netsplit.Database/Talk', [
  'Found',
  'Saved',
  'Compare',
]);

import { fleetService } from '../../../wire/protocols/application-services.ts';
import { grpcFrames } from '../../../wire/protocols/grpc-messages.ts';
import { grpcBytes } from '../../grpc.ts';
import { withReadings } from './readings.ts';
import type { Message } from './state.ts';

export const fleetBytes = {
  ...grpcBytes<Message>(fleetService, '/netsplit.Fleet/Talk', ['Stored']),
  fields: (message: Message) => grpcFrames(fleetService, withReadings(message)),
};

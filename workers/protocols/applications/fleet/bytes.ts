import { fleetService } from '../../../wire/codecs/services/application-services.ts';
import { grpcFrames } from '../../../wire/codecs/services/grpc-messages.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import { withReadings } from './readings.ts';
import type { Message } from './state.ts';

export const fleetBytes = {
  ...grpcBytes<Message>(fleetService, '/netsplit.Fleet/Talk', ['Stored']),
  fields: (message: Message) => grpcFrames(fleetService, withReadings(message)),
};

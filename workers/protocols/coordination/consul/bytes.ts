import { consulService } from '../../../wire/codecs/services/consensus-services.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const consulBytes = grpcBytes<Message>(consulService, '/netsplit.Registry/Talk', ['Answer', 'WatchAnswer']);

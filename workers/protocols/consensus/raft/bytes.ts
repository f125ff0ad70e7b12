import { raftService } from '../../../wire/codecs/services/raft-service.ts';
import { grpcBytes } from '../../shared/packets/grpc.ts';
import type { Message } from './state.ts';

export const raftBytes = grpcBytes<Message>(raftService, '/netsplit.Raft/Talk', [
  'RequestVoteReply',
  'AppendEntriesReply',
  'InstallSnapshotReply',
  'ForwardReply',
]);

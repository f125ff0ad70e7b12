import { raftService } from '../../../wire/protocols/consensus-services.ts';
import { grpcBytes } from '../../grpc.ts';
import type { Message } from './state.ts';

export const raftBytes = grpcBytes<Message>(raftService, '/netsplit.Raft/Talk', [
  'RequestVoteReply',
  'AppendEntriesReply',
  'InstallSnapshotReply',
]);

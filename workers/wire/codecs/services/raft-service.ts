/** Raft's gRPC service. Brokers load it without the other services. */
import type { Shape } from './grpc-messages.ts';

const configuration: Shape = [
  [1, 'voters', 'string', 'repeated'],
  [2, 'voters_old', 'string', 'repeated'],
  [3, 'learners', 'string', 'repeated'],
];

/** A no-op is an entry with nothing but its term. */
const entry: Shape = [
  [1, 'term', 'uint32'],
  [2, 'data', 'json'],
  [3, 'configuration', configuration],
];

const requestVote: Shape = [
  [1, 'term', 'uint32'],
  [2, 'candidate_id', 'string'],
  [3, 'last_log_index', 'uint32'],
  [4, 'last_log_term', 'uint32'],
  [5, 'pre_vote', 'bool'],
  [6, 'transfer', 'bool'],
];
const requestVoteReply: Shape = [
  [1, 'term', 'uint32'],
  [2, 'vote_granted', 'bool'],
  [3, 'pre_vote', 'bool'],
];
const appendEntries: Shape = [
  [1, 'term', 'uint32'],
  [2, 'leader_id', 'string'],
  [3, 'prev_log_index', 'uint32'],
  [4, 'prev_log_term', 'uint32'],
  [5, 'entries', entry, 'repeated'],
  [6, 'leader_commit', 'uint32'],
  [7, 'round', 'uint32'],
];
const appendEntriesReply: Shape = [
  [1, 'term', 'uint32'],
  [2, 'success', 'bool'],
  [3, 'match_index', 'uint32'],
  [4, 'conflict_term', 'uint32'],
  [5, 'conflict_index', 'uint32'],
  [6, 'round', 'uint32'],
];
const installSnapshot: Shape = [
  [1, 'term', 'uint32'],
  [2, 'leader_id', 'string'],
  [3, 'last_included_index', 'uint32'],
  [4, 'last_included_term', 'uint32'],
  [5, 'configuration', configuration],
  [6, 'offset', 'uint32'],
  [7, 'done', 'bool'],
  [8, 'round', 'uint32'],
  [9, 'bytes', 'zeros'],
];
const installSnapshotReply: Shape = [
  [1, 'term', 'uint32'],
  [2, 'last_included_index', 'uint32'],
  [3, 'offset', 'uint32'],
  [4, 'done', 'bool'],
  [5, 'round', 'uint32'],
];
const timeoutNow: Shape = [
  [1, 'term', 'uint32'],
  [2, 'leader_id', 'string'],
];
const forward: Shape = [
  [1, 'term', 'uint32'],
  [2, 'id', 'string'],
  [3, 'read', 'bool'],
  [4, 'data', 'json'],
];
const forwardReply: Shape = [
  [1, 'term', 'uint32'],
  [2, 'id', 'string'],
  [3, 'index', 'uint32'],
];

export const raftService: Shape = [
  [1, 'request_vote', requestVote],
  [2, 'request_vote_reply', requestVoteReply],
  [3, 'append_entries', appendEntries],
  [4, 'append_entries_reply', appendEntriesReply],
  [5, 'install_snapshot', installSnapshot],
  [6, 'install_snapshot_reply', installSnapshotReply],
  [7, 'timeout_now', timeoutNow],
  [8, 'forward', forward],
  [9, 'forward_reply', forwardReply],
];

import { expect, test } from 'vitest';
import type { Json } from '../../../workers/core/util/json.ts';
import { messageLabel } from './message-names.ts';

test.each<[string, string, Json]>([
  ['raft', 'Vote', { kind: 'RequestVoteReply', voteGranted: true }],
  ['raft', 'Vote refused', { kind: 'RequestVoteReply', voteGranted: false }],
  ['raft', 'Heartbeat', { kind: 'AppendEntries', entries: [] }],
  ['paxos', 'Accept 3: tea', { kind: 'Accept', ballot: 3, wish: { value: 'tea' } }],
  ['paxos', 'Accept', { kind: 'Accept', ballot: 3, wish: { value: 'a value too long for a label' } }],
  ['paxos', 'Refusal 3', { kind: 'Refused', ballot: 3, promised: 4 }],
  ['commit', 'No vote', { kind: 'Refused' }],
  ['path-vector', 'Withdrawal', { kind: 'Update', offers: [['0', null]] }],
  ['balance', 'request, attempt 2', { kind: 'Request', attempt: 2 }],
])('a message of %s is labelled “%s”', (process, label, message) => {
  expect(messageLabel(message, process)).toBe(label);
});

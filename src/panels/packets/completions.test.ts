import { expect, test } from 'vitest';
import { completed, completionsOf } from './completions.ts';

const known = {
  names: ['ip.dst', 'raft', 'raft.kind', 'raft.term', 'raft.prevLogTerm'],
  values: [{ name: 'raft.kind', values: ['AppendEntries', 'RequestVote'] }],
  addresses: [
    { node: 'S1', ip: '10.0.0.1' },
    { node: 'S2', ip: '10.0.0.2' },
  ],
};

test.each([
  ['raft.t', ['raft.term']],
  ['raft && term', ['raft && raft.term']],
  ['RAFT.K', ['raft.kind']],
  ['ip.dst == ', ['ip.dst == 10.0.0.1', 'ip.dst == 10.0.0.2']],
  ['ip.dst eq s2', ['ip.dst eq 10.0.0.2']],
  ['raft.kind == "Req', ['raft.kind == "RequestVote"']],
  ['raft.kind != app', ['raft.kind != "AppendEntries"']],
  ['raft.kind == "RequestVote"', []],
  ['raft.term > ', []],
  ['raft', []],
  ['', []],
])('%j is completed to %j', (typed, expected) => {
  expect(completionsOf(typed, known, (node) => node).map((completion) => completed(typed, completion))).toEqual(
    expected,
  );
});

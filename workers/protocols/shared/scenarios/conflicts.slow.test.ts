import { expect, test } from 'vitest';
import { runYaml, warningsIn } from '../../../dev/testing/short-run.ts';

const running = (run: string, events = ''): string =>
  `{ nodes: { s: 3, c: 1 }, run: { ${run} }, events: [${events}], until: 5s }`;
const codesOf = (run: string, events?: string): string[] => warningsIn(running(run, events)).map(({ code }) => code);

test.each([
  ['raft: { electionTimeoutMin: 1s, electionTimeoutMax: 500ms }', 'range-empty'],
  ['raft: { electionTimeoutMin: 1s, electionTimeoutMax: 1s }', 'range-empty'],
  ['raft: { heartbeatInterval: 200ms }', 'timeout-too-short'],
  ['raft: { syncDelay: 200ms }', 'timeout-too-short'],
  ['raft: { like: etcd, election-timeout: 300 }', 'etcd-refuses'],
  ['raft: { heartbeat-interval: 50, heartbeatInterval: 60ms }', 'setting-overruled'],
  ['raft: { voters: s, learners: s1 }', 'roles-overlap'],
  ['raft: { on: s, voters: all }', 'named-but-absent'],
  ['raft: { clockDriftBound: 100 }', 'setting-ineffective'],
  ['raft: { noOp: false }, kv: { servers: s }', 'reads-wait'],
  ['raft: { reads: log }, kv: { servers: s }', 'setting-ineffective'],
  ['raft: { reads: read-index }, kv: { servers: s, reads: lease }', 'setting-ineffective'],
  ['kv: { servers: s, log: multi-paxos, reads: lease }', 'setting-ineffective'],
  ['multi-paxos: { electionTimeoutMin: 1s }', 'setting-completed'],
  ['viewstamped: { heartbeatInterval: 1s }', 'timeout-too-short'],
  ['link-state: { helloInterval: 60s }', 'timeout-too-short'],
  ['link-state: { lateBy: 1s }', 'setting-ineffective'],
  ['path-vector: { holdTime: 9s }', 'timeout-too-short'],
  ['path-vector: { leaks: s1 }', 'setting-ineffective'],
  ['distance-vector: { updateInterval: 1s }', 'setting-too-large'],
  ['distance-vector: { routeTimeout: 20s }', 'timeout-too-short'],
  ['distance-vector: { triggeredWaitMin: 10s }', 'range-empty'],
  ['balance: { timeout: 10ms }', 'timeout-too-short'],
  ['balance: { choices: 3 }', 'setting-ineffective'],
  ['balance: { scaleTarget: 10, scaleMin: 3, scaleMax: 2 }', 'setting-too-large'],
])('%s gives %s', (run, code) => {
  expect(codesOf(run)).toEqual([code]);
});

test.each([
  'raft: { like: etcd }',
  'kv: { servers: s }',
  'link-state: {}',
  'path-vector: {}',
  'distance-vector: {}',
  'balance: {}',
])('%s gives no warning', (run) => {
  expect(codesOf(run)).toEqual([]);
});

test('a change during the run can bring a conflict about, or give a setting its effect', () => {
  expect(codesOf('raft: {}', '{ at: 1s, configure: raft, set: { electionTimeoutMin: 1s } }')).toEqual(['range-empty']);
  expect(codesOf('balance: { choices: 3 }', '{ at: 1s, configure: balance, set: { policy: power-of-two } }')).toEqual(
    [],
  );
});

test('one end of the election timeout brings the other along, and a leader is elected', () => {
  const text = running('raft: { electionTimeoutMin: 1s }');
  expect(warningsIn(text)).toMatchObject([
    { text: 'raft.electionTimeoutMax is taken as 2s, because electionTimeoutMin is 1s.' },
  ]);
  expect(runYaml(text).notes('raft.leader')).toHaveLength(1);
});

test('the store’s lease reads turn Raft’s lease on', () => {
  const text = running('kv: { servers: s, reads: lease }');
  expect(warningsIn(text)).toEqual([]);
  expect(runYaml(text).notes('raft.read-lease')).not.toEqual([]);
});

// `like: etcd`, and the graceful stop of a leader. The suite `etcd` compares them with the real program.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { readYaml, runYaml } from '../../../dev/testing/short-run.ts';
import { registry } from '../../registry.ts';

/** s1 leads. Client c1 asks s1 first, c2 asks s2. */
const cluster = (raft: string, kv: string, ...events: readonly string[]): string => `
nodes: { s: 3, c: 2 }
run: { raft: { ${raft} }, kv: { servers: s, ${kv} } }
events: [{ at: 10ms, request: campaign, on: s1 }, ${events.join()}]
until: 9s`;

const quiet = 'keys: [], sessions: false, attempts: 1, timeout: 3s';
const put = (at: string, on: string) =>
  `{ at: ${at}, on: ${on}, request: { kind: operation, operation: { op: put, key: x, value: new } } }`;
const get = (at: string, on: string) =>
  `{ at: ${at}, on: ${on}, request: { kind: operation, operation: { op: get, key: x } } }`;

test.each([
  ['like: etcd', 100 * MILLISECOND, SECOND],
  ['like: etcd, heartbeat-interval: 250, election-timeout: 2.5s', 250 * MILLISECOND, 2.5 * SECOND],
  ['like: etcd, electionTimeoutMin: 3s', 100 * MILLISECOND, 3 * SECOND],
])('%s gives timeouts from T to 2T, PreVote and CheckQuorum', (raft, heartbeatInterval, timeout) => {
  expect(runYaml(cluster(raft, quiet)).kernel.worldView.config('s1', 'raft')).toMatchObject({
    heartbeatInterval,
    electionTimeoutMin: timeout,
    electionTimeoutMax: 2 * timeout,
    preVote: true,
    checkQuorum: true,
  });
});

test('a follower serves a write and a linearizable read itself, in one more round trip than the leader', () => {
  const { notes } = runYaml(cluster('like: etcd', quiet, put('1s', 'c2'), get('2s', 'c2'), get('3s', 'c1')));
  expect(notes('client.ok').map(({ server, value, took }) => [server, value, Math.round(Number(took))])).toEqual([
    ['s2', 'new', 6],
    ['s2', 'new', 6],
    ['s1', 'new', 4],
  ]);
});

test('a request waits for the first leader', () => {
  const { notes } = runYaml(cluster('like: etcd', quiet, put('1ms', 'c')));
  expect(notes('raft.forward-waits')).toHaveLength(2);
  expect(notes('client.ok')).toHaveLength(2);
});

test('a member that is cut off answers only serializable reads, whose staleness is no violation', () => {
  const events = ['{ at: 500ms, cut: [[s2, s1], [s2, s3]] }', put('1s', 'c1'), get('2s', 'c2')];
  const readsOf = (reads: string) => runYaml(cluster('like: etcd', `${quiet}, reads: ${reads}`, ...events));
  expect(readsOf('linearizable').notes('client.fail')).toMatchObject([{ client: 'c2' }]);
  const { notes, violations, kernel } = readsOf('serializable');
  expect(notes('client.ok').at(-1)).toMatchObject({ client: 'c2', value: null });
  expect([violations, kernel.world.losses]).toMatchObject([[], [{ invariant: 'linearizability' }]]);
});

test('a one-way cut stalls both directions, as it does with TCP', () => {
  const { notes } = runYaml(cluster('like: etcd', quiet, '{ at: 1s, cut: [s2, s1], from: s2 }'));
  expect(notes('raft.pre-election').at(-1)).toMatchObject({ node: 's2' });
  expect(notes('raft.leader')).toHaveLength(1);
});

test.each(['like: etcd', 'preVote: false'])(
  'with %s, a leader that is stopped hands over, and then goes down',
  (raft) => {
    const { notes, kernel } = runYaml(cluster(raft, quiet, '{ at: 1s, stop: s1 }'));
    expect(notes('raft.leader').map(({ ms }) => ms < 1010)).toEqual([true, true]);
    expect([notes('raft.stop-unanswered'), kernel.worldView.isUp('s1')]).toEqual([[], false]);
  },
);

test.each([
  ['like: etcd', 8000],
  ['preVote: false', 1150],
])('with %s, a leader without a successor goes down at %i ms', (raft, ms) => {
  const { notes } = runYaml(cluster(raft, quiet, '{ at: 1s, crash: [s2, s3] }', '{ at: 1s, stop: s1 }'));
  expect(notes('raft.stop-unanswered')).toMatchObject([{ ms }]);
});

test.each(['linearizable', 'lease'])('forwarded writes and %s reads stay linearizable under faults', (reads) => {
  const scenario = readYaml(`
nodes: { s: 3, c: 3 }
run:
  raft: { like: etcd, heartbeat-interval: 30, election-timeout: 150, snapshotThreshold: 40 }
  kv: { servers: s, reads: ${reads}, interval: 40ms }
until: 4s`);
  const faults = [...survivableFaults.filter((kind) => kind !== 'skew'), 'pause'] as const;
  const outcomes = Array.from({ length: 60 }, (_item, seed) => huntSeed({ scenario, registry, faults }, seed).outcome);
  expect(outcomes.filter(({ result }) => result !== 'fine')).toEqual([]);
});

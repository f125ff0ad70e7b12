// A stale read inside a lease, with right clocks: what becomes of a promise that ends with its term (dissertation,
// sections 4.2.3 and 6.4.1).
import { expect, test } from 'vitest';
import type { Scenario, WorkloadRequest } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { notes, run, violations } from '../../../dev/testing/run.ts';
import { meshOf, nodesOf } from '../../shared/scenarios/topology.ts';
import type { Operation } from '../kv/state.ts';
import { kvOn, raftOn } from '../public.ts';
import { raftScenario } from '../scenarios/build.ts';
import { campaign, actions, ms } from './testing/scripted.ts';

const servers = ['S1', 'S2', 'S3'];
const everybody = [...servers, 'C1', 'C2'];
const asks = (time: number, node: string, operation: Operation): WorkloadRequest => ({
  time: ms(time),
  node,
  process: 'kv',
  request: { kind: 'operation', operation },
});

const story: Scenario = raftScenario({
  id: 'raft-test',
  text: { en: { title: '', watch: '', try: '' }, zh: { title: '', watch: '', try: '' } },
  topology: { nodes: nodesOf(everybody), links: meshOf(everybody, { latency: MILLISECOND, jitter: 0 }) },
  processes: [
    raftOn(servers, {
      electionTimeoutMin: ms(300),
      electionTimeoutMax: ms(300),
      heartbeatInterval: ms(100),
      stateMachine: 'kv',
      reads: 'lease',
    }),
    kvOn(servers, ['C1', 'C2'], { gets: 0, puts: 0, compareAndSets: 0, keys: ['x'], sessions: false, reads: 'lease' }),
  ],
  workload: [
    // S2 stands first, but nobody hears of it in time: S1 is elected.
    campaign(10, 'S2'),
    campaign(40, 'S1'),
    asks(500, 'C1', { op: 'put', key: 'x', value: 'old' }),
    // S3 has not heard from S1 since 900 ms, and has stood in vain once: S2 had just heard from S1. Now it stands
    // again.
    campaign(1260, 'S3'),
    asks(1300, 'C2', { op: 'put', key: 'x', value: 'new' }),
    asks(1350, 'C1', { op: 'get', key: 'x' }),
  ],
  interventions: actions(
    [10.5, { kind: 'drop', packet: 'S2.1' }],
    // S2's request for S3's vote arrives at 1251 ms. The answer tells S2 of S3's newer term.
    [10.5, { kind: 'delay', packet: 'S2.2', by: ms(1240) }],
    [900, { kind: 'cut', link: 'S1-S3' }],
    [1255, { kind: 'cut', link: 'S1-S2' }],
  ),
});

const told = (bugs: readonly string[]) => run({ ...story, bugs }, ms(1390));

test('S2 keeps its promise to S1 though it has learnt of a newer term: S3 is not elected while S1 may read alone', () => {
  const done = told([]);
  expect(notes(done, 'raft.term').map(({ node, time }) => [node, time > ms(1250)])).toContainEqual(['S2', true]);
  expect(notes(done, 'raft.leader').map(({ node }) => node)).toEqual(['S1']);
  expect(notes(done, 'client.ok').at(-1)?.args).toMatchObject({ client: 'C1', op: 'get', value: 'old' });
  expect(violations(done)).toEqual([]);
});

test('promise-ends-with-term: S2 votes for S3, C2 writes there, and C1 still reads the old value from S1', () => {
  const done = told(['promise-ends-with-term']);
  expect(notes(done, 'raft.leader').map(({ node }) => node)).toEqual(['S1', 'S3']);
  expect(
    notes(done, 'client.ok')
      .slice(-2)
      .map(({ args }) => [args['client'], args['op'], args['value']]),
  ).toEqual([
    ['C2', 'put', 'new'],
    ['C1', 'get', 'old'],
  ]);
  expect(violations(done).join()).toContain('raft.lease-holds');
  expect(violations(done).join()).toContain('linearizability');
});

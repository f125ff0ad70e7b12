import { happens, violates } from '../../shared/scenarios/builder.ts';
import { clientsOf, meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import type { Operation } from '../kv/state.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { WorkloadRequest } from '../../../core/model/scenario.ts';
import { campaignAt, clientParameters, kvOn, raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(3);
const clients = clientsOf(2);
const all = [...servers, ...clients];
const links = meshOf(all, { latency: 10 * MILLISECOND, jitter: 2 * MILLISECOND });
const stranded = ['S1', 'C1'];
const apart = links
  .filter(({ ends: [a, b] }) => stranded.includes(a) !== stranded.includes(b))
  .map(({ id }) => ({ link: id }));
const timing = {
  electionTimeoutMin: 300 * MILLISECOND,
  electionTimeoutMax: 400 * MILLISECOND,
  heartbeatInterval: 50 * MILLISECOND,
};
/** S1's clock advances by 30 ms where 100 ms pass. */
const SLOW = -700_000;
const work = {
  gets: 0,
  puts: 0,
  compareAndSets: 0,
  keys: ['x'],
  timeout: 100 * MILLISECOND,
  attempts: 12,
  reads: 'lease',
} as const;

function asks(time: Nanoseconds, node: string, operation: Operation): WorkloadRequest {
  return { time, node, process: 'kv', request: { kind: 'operation', operation } };
}

/** A leader answers reads from its lease, by a clock that is far too slow. */
export const lease = raftScenario({
  id: 'raft-lease',
  text: {
    en: {
      title: 'Raft leases: reads with a slow clock',
      watch:
        'S1 answers reads from its lease, but its clock runs at 30% speed. Cut off at 1 s, it must stop answering before S2 or S3 becomes leader.',
      try: 'See that C1 gets no stale answer at 1.8 s. Then turn the rule about clock drift off, and C1 reads an old value.',
    },
    zh: {
      title: 'Raft 租约：时钟偏慢时的读取',
      watch:
        'S1 在租约期内直接答复读请求，但它的时钟只有正常速度的 30%。1 s 时它被隔离，必须在 S2 或 S3 当选之前停止答复。',
      try: '确认 C1 在 1.8 s 没有读到旧值。再关掉时钟漂移的规则，C1 就会读到旧值。',
    },
  },
  suggestion: { bugs: ['lease-ignores-drift'], expect: [violates('linearizability')] },
  topology: {
    nodes: nodesOf(all).map((node) => (node.id === 'S1' ? { ...node, clock: { offset: 0, drift: SLOW } } : node)),
    links,
  },
  processes: [
    raftOn(servers, { ...timing, stateMachine: 'kv', reads: 'lease', checkQuorum: true, clockDriftBound: 750_000 }),
    kvOn(servers, clients, work),
  ],
  parameters: [
    ...timingParameters,
    ...clientParameters.filter(({ name }) => name === 'reads'),
    ...raftParameters('clockDriftBound'),
  ],
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    asks(500 * MILLISECOND, 'C1', { op: 'put', key: 'x', value: '1' }),
    asks(1400 * MILLISECOND, 'C2', { op: 'put', key: 'x', value: '2' }),
    asks(1800 * MILLISECOND, 'C1', { op: 'get', key: 'x' }),
  ],
  interventions: [
    happens('apart', SECOND, { kind: 'partition', cuts: apart }),
    happens('whole', 3 * SECOND, { kind: 'heal', links: apart.map(({ link }) => link) }),
  ],
  horizon: 8 * SECOND,
  opening: { time: 990 * MILLISECOND, speed: 0.1, select: 'S1' },
});

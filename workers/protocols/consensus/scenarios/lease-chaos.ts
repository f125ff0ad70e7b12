import type { WorkloadRequest } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { violates } from '../../shared/scenarios/builder.ts';
import { clientMesh, clientsOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { clientParameters, kvOn, raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(3);
const clients = clientsOf(2);
const timing = {
  electionTimeoutMin: 100 * MILLISECOND,
  electionTimeoutMax: 130 * MILLISECOND,
  heartbeatInterval: 50 * MILLISECOND,
};
// Few writes: who misses one cannot be elected, and then no lease is put to the test.
const work = {
  interval: 25 * MILLISECOND,
  count: 160,
  keys: ['x'],
  gets: 40,
  puts: 1,
  compareAndSets: 0,
  timeout: 100 * MILLISECOND,
  reads: 'lease',
} as const;

/** Every half second, for as long as faults come (checks/faults.ts), whoever leads hands over to the next server. */
const handovers = Array.from({ length: 9 }, (_item, index) => (index + 1) * 500 * MILLISECOND).flatMap((time) =>
  servers.map((node, at): WorkloadRequest => ({
    time,
    node,
    process: 'raft',
    request: { kind: 'transfer', to: servers[(at + 1) % servers.length]! },
  })),
);

/** Leases that change hands often: what the search for bugs disturbs to find a stale read. */
export const leaseChaos = raftScenario({
  id: 'raft-lease-chaos',
  text: {
    en: {
      title: 'Raft leases: the leader keeps changing',
      watch:
        'Until 4.5 s the leader changes every half second. Each answers reads locally while its lease lasts, and no read may be stale.',
      try: 'Turn off the rule that a server which has just heard from a leader does not vote. Then let “Find a bug…” look for a deposed leader that still answers reads.',
    },
    zh: {
      title: 'Raft 租约：领导者不断更换',
      watch: '4.5 s 之前，每半秒换一次领导者。租约期内，领导者在本地直接答复读请求，但任何一次读取都不能返回旧值。',
      try: '关掉“刚收到过领导者消息的服务器不投票”这条规则，再用“找出错误…”查找已被取代却仍在答复读请求的领导者。',
    },
  },
  suggestion: { bugs: ['promise-ends-with-term'], open: 'hunt', expect: [violates('raft.lease-holds')] },
  topology: {
    nodes: nodesOf([...servers, ...clients]),
    links: clientMesh(servers, clients, { latency: MILLISECOND, jitter: MILLISECOND }),
  },
  // Clocks in a hunt run up to 10% fast or slow: (1 - 0.2) / 0.9 is less than 1 / 1.1.
  processes: [
    raftOn(servers, { ...timing, stateMachine: 'kv', reads: 'lease', clockDriftBound: 200_000 }),
    kvOn(servers, clients, work),
  ],
  parameters: [...timingParameters, ...raftParameters('clockDriftBound'), ...clientParameters],
  workload: handovers,
  horizon: 8 * SECOND,
  opening: { time: 490 * MILLISECOND, speed: 0.02, select: 'S1' },
});

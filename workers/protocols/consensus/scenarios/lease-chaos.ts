import type { WorkloadRequest } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { countOf, figure, holds } from '../../shared/scenarios/question.ts';
import { clientsOf, meshedWithClients, serversOf } from '../../shared/scenarios/topology.ts';
import { clientParameters, kvOn, raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(3);
const clients = clientsOf(2);
const timing = {
  electionTimeoutMin: 100 * MILLISECOND,
  electionTimeoutMax: 130 * MILLISECOND,
  heartbeatInterval: 50 * MILLISECOND,
};
// Few writes: a server that misses one cannot be elected, and then no lease is tested.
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

/** Every half second, while faults are injected (checks/faults.ts), the leader hands over to the next server. */
const handovers = Array.from({ length: 9 }, (_item, index) => (index + 1) * 500 * MILLISECOND).flatMap((time) =>
  servers.map((node, at): WorkloadRequest => ({
    time,
    node,
    process: 'raft',
    request: { kind: 'transfer', to: servers[(at + 1) % servers.length]! },
  })),
);

/** Leases that change hands often: a target for fault injection in search of a stale read. */
export const leaseChaos = raftScenario({
  id: 'raft-lease-chaos',
  text: {
    en: {
      title: 'Raft leases: the leader keeps changing',
      watch:
        'Until 4.5 s the leader changes every half second, and no read may return an old value. “Find a bug…” in the ⋯ menu tests that with random faults.',
      try: 'With a lease, the leader answers reads alone. How much does that save?',
    },
    zh: {
      title: 'Raft 租约：领导者不断更换',
      watch:
        '4.5 s 之前，每半秒换一次领导者，但任何一次读取都不能返回旧值。⋯ 菜单里的“找出错误…”会用随机故障检验这一点。',
      try: '有了租约，领导者可以独自答复读请求。这能省下多少？',
    },
  },
  suggestion: {
    label: { en: 'Read without a lease', zh: '不用租约读取' },
    set: { reads: 'read-index', clockDriftBound: 0 },
    answer: {
      en: 'A round trip. Without a lease the leader first asks a majority, so a typical request takes {delayP50Ms} instead of {before.delayP50Ms}.',
      zh: '一次往返。没有租约，领导者要先询问多数派，请求的典型时延从 {before.delayP50Ms} 变成 {delayP50Ms}。',
    },
    figures: [
      figure('delayP50Ms', 'Median delay', '时延中位数'),
      countOf('leaseReads', 'raft.read-lease', 'Reads from lease', '凭租约的读取'),
    ],
    expect: ['delayP50Ms > 1.3 * before', 'leaseReads = 0', holds('linearizability')],
  },
  topology: meshedWithClients(servers, clients, { latency: MILLISECOND, jitter: MILLISECOND }),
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

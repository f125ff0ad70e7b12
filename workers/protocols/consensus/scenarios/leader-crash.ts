import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { campaignAt, proposals, raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(5);

/** The leader crashes while a client writes, and comes back later. */
export const leaderCrash = raftScenario({
  id: 'raft-leader-crash',
  text: {
    en: {
      title: 'Raft: the leader crashes',
      watch:
        'S1 crashes at 2.02 s while it is replicating entries. The others miss its heartbeats and elect a new leader. S1 comes back as a follower.',
      try: 'Crash S1 at 2.005 s instead, with x ← 7 on the wire and on no follower yet. Does that entry survive?',
    },
    zh: {
      title: 'Raft：领导者崩溃',
      watch: 'S1 在 2.02 s 崩溃，当时还有条目正在复制。其他服务器收不到心跳，选出了新的领导者；S1 重启后成为跟随者。',
      try: '改让 S1 在 2.005 s 崩溃：这时 x ← 7 还在路上，没有一个跟随者收到。这个条目能保留下来吗？',
    },
  },
  suggestion: {
    label: { en: 'Crash S1 earlier', zh: '让 S1 早一点崩溃' },
    at: 2005 * MILLISECOND,
    without: ['crash-1'],
    do: [{ kind: 'crash', node: 'S1' }],
    expect: ['entriesCommitted < before'],
  },
  topology: { nodes: nodesOf(servers), links: meshOf(servers, { latency: 15 * MILLISECOND, jitter: 5 * MILLISECOND }) },
  processes: [raftOn(servers)],
  parameters: [...timingParameters, ...raftParameters('preVote', 'noOp')],
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    ...proposals('S1', 500 * MILLISECOND, 250 * MILLISECOND, 7),
    ...proposals('S1', 2010 * MILLISECOND, 250 * MILLISECOND, 1, 8),
  ],
  interventions: [
    happens('crash-1', 2020 * MILLISECOND, { kind: 'crash', node: 'S1' }),
    happens('restart-1', 4 * SECOND, { kind: 'restart', node: 'S1' }),
  ],
  horizon: 10 * SECOND,
  opening: { time: 1.95 * SECOND, speed: 0.05, select: 'S1' },
});

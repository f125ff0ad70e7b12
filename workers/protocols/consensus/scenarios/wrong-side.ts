import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { campaignAt, proposals, raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(5);
const timing = {
  electionTimeoutMin: 300 * MILLISECOND,
  electionTimeoutMax: 600 * MILLISECOND,
  heartbeatInterval: 120 * MILLISECOND,
};

/** A steady cluster with a client at its leader, to be split by hand. */
export const wrongSide = raftScenario({
  id: 'raft-wrong-side',
  text: {
    en: {
      title: 'Raft: a leader on the wrong side of a partition',
      watch:
        'S1 leads and a client writes to it. From 6 s on, other clients write to S3, S4 and S5. If cut off with a minority, S1 still leads but commits nothing.',
      try: 'Separate S1 and S2 from the rest. See who is elected on the other side, then press “Restore” at the cut.',
    },
    zh: {
      title: 'Raft：领导者被分到少数派一边',
      watch:
        'S1 是领导者，有客户端向它写入；6 s 起，其他客户端向 S3、S4 和 S5 写入。若与少数派一起被隔离，S1 仍是领导者，但无法提交任何条目。',
      try: '把 S1、S2 与其余服务器隔开。看另一边选出了谁，再在切口处点“恢复”。',
    },
  },
  suggestion: {
    label: { en: 'Cut S1 and S2 off', zh: '隔开 S1 和 S2' },
    do: [{ kind: 'partition', cuts: ['S1-S3', 'S1-S4', 'S1-S5', 'S2-S3', 'S2-S4', 'S2-S5'].map((link) => ({ link })) }],
    expect: [{ kind: 'roles', role: 'leader', from: 2 }],
  },
  topology: {
    nodes: nodesOf(servers),
    links: meshOf(servers, { latency: 30 * MILLISECOND, jitter: 10 * MILLISECOND }),
  },
  processes: [raftOn(servers, timing)],
  parameters: [...timingParameters, ...raftParameters('preVote', 'checkQuorum')],
  // Later other clients try the other servers, so that whoever leads then has something to commit.
  workload: [
    campaignAt(10 * MILLISECOND, 'S1'),
    ...proposals('S1', 1 * SECOND, 500 * MILLISECOND, 56),
    ...proposals('S3', 6 * SECOND, 1500 * MILLISECOND, 15, 101),
    ...proposals('S4', 6.5 * SECOND, 1500 * MILLISECOND, 15, 201),
    ...proposals('S5', 7 * SECOND, 1500 * MILLISECOND, 15, 301),
  ],
  horizon: 30 * SECOND,
  opening: { time: 2.4 * SECOND, speed: 0.1 },
});

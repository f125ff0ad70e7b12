import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { campaignAt, proposals, raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(5);
const links = meshOf(servers, { latency: 15 * MILLISECOND, jitter: 5 * MILLISECOND });
const lonely = links.filter(({ ends }) => ends.includes('S5')).map(({ id }) => id);

const story = {
  topology: { nodes: nodesOf(servers), links },
  workload: [campaignAt(10 * MILLISECOND, 'S1'), ...proposals('S1', 500 * MILLISECOND, 400 * MILLISECOND, 20)],
  interventions: [
    happens('cut-off', 1000 * MILLISECOND, { kind: 'partition', cuts: lonely.map((link) => ({ link })) }),
    happens('back', 3000 * MILLISECOND, { kind: 'heal', links: lonely }),
  ],
  horizon: 10 * SECOND,
  opening: { time: 2.9 * SECOND, speed: 0.05, select: 'S5' },
} as const;

/**
 * A server that was cut off comes back with a high term and brings down a leader that did nothing wrong (dissertation,
 * section 4.2.3).
 */
export const disruptive = raftScenario({
  id: 'raft-disruptive',
  text: {
    en: {
      title: 'Raft: a returning server deposes the leader',
      watch:
        'S5 is cut off at 1 s, and each failed election raises its term. Its links are restored at 3 s: the higher term makes a healthy leader step down. The client goes on writing to S1, and is refused.',
      try: 'Watch S1 step down although it can reach every server. Then turn PreVote on.',
    },
    zh: {
      title: 'Raft：重新连上的节点逼领导者下台',
      watch:
        '1 s 时 S5 被隔离，每次选举失败都让它的任期增加。3 s 时链路恢复，这个更高的任期使正常工作的领导者退位。客户端仍向 S1 写入，都被拒绝。',
      try: '观察 S1 明明能联系所有服务器，却仍然退位。再打开预投票（PreVote）。',
    },
  },
  suggestion: { set: { preVote: true }, expect: ['leaderElections = 1'] },
  processes: [raftOn(servers)],
  parameters: [...timingParameters, ...raftParameters('preVote', 'checkQuorum')],
  ...story,
});

/** The same story with the two remedies of the dissertation (sections 9.6 and 4.2.3). */
export const preVote = raftScenario({
  id: 'raft-prevote',
  text: {
    en: {
      title: 'Raft PreVote: the leader stays',
      watch:
        'S5 is cut off from 1 to 3 s. In run A it asks whether it could win before it raises its term (PreVote), so the leader stays. In run B it makes S1 step down, and the client, which goes on writing to S1, is refused.',
      try: 'Follow S5 when its links are restored at 3 s: in run A its term is still 1, so it accepts the next heartbeat and follows S1 again.',
    },
    zh: {
      title: 'Raft 预投票：领导者不受干扰',
      watch:
        'S5 从 1 s 到 3 s 被隔离。运行 A 启用了预投票（PreVote）：S5 先询问自己能否当选，再提高任期，恢复连接后不会扰乱集群。运行 B 里它迫使 S1 退位，客户端却继续写 S1，于是被拒绝。',
      try: '在运行 A 中跟踪 S5 在 3 s 链路恢复后的过程：它的任期仍是 1，收到下一次心跳后就重新跟随 S1。',
    },
  },
  suggestion: {
    label: { en: 'Follow S5 from 3 s', zh: '从 3 s 起跟踪 S5' },
    at: 3 * SECOND,
    select: 'S5',
    expect: [noted('raft.concede', { node: 'S5', term: 1 }), 'leaderElections = 1'],
  },
  processes: [raftOn(servers, { preVote: true, checkQuorum: true })],
  parameters: [...timingParameters, ...raftParameters('preVote', 'checkQuorum')],
  ...story,
  opening: { ...story.opening, beside: { preVote: false, checkQuorum: false } },
});

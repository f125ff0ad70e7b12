import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Paxos', zh: 'Paxos' },
    aliases:
      'single-decree Paxos, basic Paxos, Synod, proposer, acceptor, ballot, consensus, 共识, 提议者, 接受者, 帕克索斯',
    scenarios: ['paxos-round', 'paxos-multi'],
    protocol: 'paxos',
    listed: true,
  },
  {
    name: { en: 'Multi-Paxos', zh: 'Multi-Paxos' },
    aliases: 'Chubby, Raft vs Paxos',
    scenarios: ['paxos-multi', 'paxos-beside-raft'],
    protocol: 'multi-paxos',
    listed: true,
  },
  {
    name: { en: 'Viewstamped Replication', zh: 'Viewstamped Replication' },
    aliases: 'VR, VSR, view change, TigerBeetle, 视图变更, 视图切换',
    scenarios: ['paxos-view-change'],
    protocol: 'viewstamped',
    listed: true,
  },
  {
    name: { en: 'Majority', zh: '多数派' },
    aliases: 'two majorities, quorum intersection, overlapping quorums, 过半, 过半数, 多数派相交',
    scenarios: ['paxos-majority'],
  },
  {
    name: { en: 'Livelock', zh: '活锁' },
    aliases: 'duelling proposers, dueling proposers, FLP',
    scenarios: ['paxos-two-proposers', 'paxos-back-off'],
  },
];

export const variants = [
  ['paxos-round', 'paxos-majority', 'paxos-memory', 'paxos-learner', 'paxos-count'],
  ['paxos-two-proposers', 'paxos-back-off', 'paxos-distinguished'],
  ['paxos-multi', 'paxos-gap', 'paxos-failover', 'paxos-beside-raft', 'paxos-chaos'],
  ['paxos-view-change', 'paxos-amnesia', 'paxos-view-chaos'],
];

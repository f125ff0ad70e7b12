import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Raft', zh: 'Raft' },
    aliases:
      'consensus, etcd, replicated log, log replication, state machine replication, quorum, majority, 共识, 一致性算法, 日志复制, 多数派, 法定人数, agreement, atomic broadcast, 状态机复制, 原子广播',
    scenarios: ['raft-election', 'raft-wrong-side', 'raft-leader-crash'],
    protocol: 'raft',
    listed: true,
  },
  {
    name: { en: 'Leader election', zh: '领导者选举' },
    aliases: 'election, vote, term, election timeout, 选举, 选主, 投票, 任期',
    scenarios: ['raft-election', 'raft-split-vote', 'raft-leader-crash', 'raft-prevote', 'raft-disruptive'],
    listed: true,
  },
  {
    name: { en: 'Split brain', zh: '脑裂' },
    aliases: 'network partition, netsplit, two leaders, CAP theorem, minority, wrong side, 网络分区, CAP 定理',
    scenarios: ['raft-wrong-side'],
    listed: true,
  },
  {
    name: { en: 'Membership change', zh: '成员变更' },
    aliases: 'reconfiguration, joint consensus, add a node, 联合共识, 配置变更',
    scenarios: ['raft-membership', 'raft-joint', 'raft-bug-2015'],
  },
  {
    name: { en: 'Raft’s log', zh: 'Raft 日志' },
    aliases: 'Raft log',
    scenarios: ['raft-leader-crash', 'raft-figure-7', 'raft-figure-8'],
  },
  {
    name: { en: 'Snapshot', zh: '快照' },
    aliases: 'log compaction, InstallSnapshot, 日志压缩',
    scenarios: ['raft-snapshot'],
  },
  {
    name: { en: 'Lease', zh: '租约' },
    aliases: 'leader lease, clock drift, clock skew, ReadIndex, 时钟漂移',
    scenarios: ['raft-lease', 'raft-lease-chaos'],
  },
  {
    name: { en: 'Linearizability', zh: '线性一致性' },
    aliases:
      'linearisability, strong consistency, Jepsen, chaos testing, key-value store, 强一致性, 混沌测试, 键值存储',
    scenarios: ['raft-chaos', 'raft-lease-chaos', 'raft-retry'],
  },
  {
    name: { en: 'Idempotence', zh: '幂等' },
    aliases: 'idempotency, idempotent, deduplication, 去重, 幂等性',
    scenarios: ['raft-retry'],
  },
  {
    name: { en: 'Model checking', zh: '模型检测' },
    aliases: 'TLA+, state space, formal verification, 形式化验证',
    scenarios: ['raft-small'],
  },
  {
    name: { en: 'Consistency', zh: '一致性' },
    aliases: 'data consistency, consistency model, 数据一致性, 一致性模型',
    scenarios: ['raft-wrong-side', 'raft-chaos', 'raft-lease'],
  },
  {
    name: { en: 'Fault tolerance', zh: '容错' },
    aliases: 'high availability, availability, resilience, redundancy, crash recovery, 高可用, 可用性, 冗余, 故障恢复',
    scenarios: ['raft-leader-crash', 'raft-wrong-side', 'raft-snapshot'],
  },
];

export const variants = [
  ['raft-wrong-side', 'raft-leader-crash', 'raft-backbone'],
  ['raft-election', 'raft-split-vote', 'raft-disruptive', 'raft-prevote', 'raft-transfer'],
  ['raft-figure-8', 'raft-figure-7', 'raft-snapshot'],
  ['raft-membership', 'raft-joint', 'raft-bug-2015'],
  ['raft-lease', 'raft-retry', 'raft-lease-chaos'],
  ['raft-chaos', 'raft-small'],
];

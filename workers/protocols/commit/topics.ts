import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Two-phase commit', zh: '两阶段提交' },
    aliases:
      '2PC, XA, distributed transaction, atomic commit, coordinator, 二阶段提交, 分布式事务, 原子提交, transaction, ACID, atomicity, distributed commit, 事务, 原子性, 分布式提交',
    scenarios: ['commit-two-phase', 'commit-refused', 'commit-blocked', 'commit-count'],
    listed: true,
  },
  {
    name: { en: 'Three-phase commit', zh: '三阶段提交' },
    aliases: '3PC, non-blocking commit',
    scenarios: ['commit-three-phase', 'commit-backup', 'commit-split'],
    listed: true,
  },
];

export const variants = [
  ['commit-two-phase', 'commit-refused', 'commit-blocked', 'commit-count'],
  ['commit-three-phase', 'commit-backup', 'commit-split'],
];

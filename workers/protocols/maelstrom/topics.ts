import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Gossip Glomers', zh: 'Gossip Glomers 挑战' },
    aliases: 'Maelstrom, Jepsen, Fly.io, distributed systems challenge, nemesis, 分布式系统挑战',
    scenarios: ['maelstrom-broadcast', 'maelstrom-lost-message', 'maelstrom-tree'],
    listed: true,
  },
];

export const variants = [['maelstrom-broadcast', 'maelstrom-lost-message', 'maelstrom-tree']];

import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Flooding and echo', zh: '洪泛与回声' },
    aliases: 'wave algorithm, spanning tree, convergecast, PIF, 泛洪, 生成树',
    scenarios: ['algorithm-flooding', 'algorithm-echo'],
  },
  {
    name: { en: 'Ring and bully election', zh: '环形选举与 Bully 选举' },
    aliases: 'Chang-Roberts, LCR, Garcia-Molina, 霸道选举, 欺负算法, 环选举, election algorithm, 选举算法',
    scenarios: ['algorithm-ring-election', 'algorithm-bully'],
  },
  {
    name: { en: 'Logical clocks', zh: '逻辑时钟' },
    aliases:
      'Lamport timestamp, vector clock, happened-before, causality, 向量时钟, 兰伯特时钟, 因果关系, logical time, event ordering, 逻辑时间, 事件排序',
    scenarios: ['algorithm-lamport-clocks', 'algorithm-vector-clocks'],
    listed: true,
  },
  {
    name: { en: 'Mutual exclusion', zh: '互斥' },
    aliases: 'Ricart-Agrawala, mutex, critical section, 临界区',
    scenarios: ['algorithm-ricart-agrawala'],
  },
  {
    name: { en: 'Distributed snapshot', zh: '分布式快照' },
    aliases: 'Chandy-Lamport, consistent cut, global state, checkpoint, 全局快照, checkpointing, 全局状态, 检查点',
    scenarios: ['algorithm-chandy-lamport'],
  },
  {
    name: { en: 'Bellman–Ford', zh: 'Bellman–Ford 算法' },
    aliases: 'Kurose, stored vectors, 贝尔曼-福特',
    scenarios: ['algorithm-bellman-ford'],
  },
  {
    name: { en: 'Go-Back-N and selective repeat', zh: '回退 N 步与选择重传' },
    aliases:
      'GBN, SR, ARQ, reliable data transfer, 自动重传, data link layer, error control, sliding window protocol, 后退 N 帧, 回退 N 帧, 数据链路层, 差错控制, 可靠数据传输',
    scenarios: ['algorithm-go-back-n', 'algorithm-selective-repeat'],
  },
  {
    name: { en: 'N/R/W quorums', zh: 'NRW 仲裁读写' },
    aliases: 'Dynamo, Cassandra, read repair, leaderless replication, 读修复, 无主复制',
    scenarios: ['algorithm-quorums'],
  },
  {
    name: { en: 'Chain replication', zh: '链式复制' },
    aliases: 'CRAQ, head, tail',
    scenarios: ['algorithm-chain-replication'],
  },
  {
    name: { en: 'Chord', zh: 'Chord' },
    aliases: 'DHT, distributed hash table, finger table, 分布式哈希表, overlay network, 覆盖网络',
    scenarios: ['algorithm-chord'],
  },
  {
    name: { en: 'CRDT', zh: 'CRDT' },
    aliases: 'conflict-free replicated data type, G-Counter, PN-Counter, OR-Set, 无冲突复制数据类型',
    scenarios: ['algorithm-crdt-counter', 'algorithm-crdt-set'],
    listed: true,
  },
  {
    name: { en: 'Byzantine fault tolerance', zh: '拜占庭容错' },
    aliases: 'PBFT, BFT, Byzantine generals, 拜占庭将军, blockchain, 区块链',
    scenarios: ['algorithm-pbft'],
    listed: true,
  },
];

export const variants = [
  ['algorithm-vector-clocks', 'algorithm-lamport-clocks', 'algorithm-chandy-lamport'],
  ['algorithm-bully', 'algorithm-ring-election', 'algorithm-ricart-agrawala'],
  ['algorithm-flooding', 'algorithm-echo', 'algorithm-bellman-ford'],
  ['algorithm-go-back-n', 'algorithm-selective-repeat'],
  ['algorithm-quorums', 'algorithm-chain-replication', 'algorithm-pbft'],
  ['algorithm-crdt-set', 'algorithm-crdt-counter'],
];

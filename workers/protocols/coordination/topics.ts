import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'ZooKeeper', zh: 'ZooKeeper' },
    aliases: 'ZK, Zab, znode, Curator, ephemeral node, watch, 临时节点',
    scenarios: ['coordination-lock'],
    protocol: 'zookeeper',
    listed: true,
  },
  {
    name: { en: 'Consul', zh: 'Consul' },
    aliases:
      'service discovery, service registry, 服务发现, 服务注册, 注册中心, 服务摘除, naming, name service, directory service, 命名, 名字服务, 目录服务',
    scenarios: ['coordination-service-gone'],
    protocol: 'consul',
    listed: true,
  },
  {
    name: { en: 'Gossip', zh: 'Gossip' },
    aliases:
      'SWIM, epidemic protocol, memberlist, Serf, failure detector, failure detection, heartbeat, membership, 流言协议, 故障检测, 心跳',
    scenarios: ['coordination-rumours'],
    protocol: 'gossip',
    listed: true,
  },
  {
    name: { en: 'Distributed lock', zh: '分布式锁' },
    aliases: 'lock, mutex, mutual exclusion, fencing token, GC pause, 互斥, concurrency control, 锁, 并发控制',
    scenarios: [
      'coordination-lock',
      'coordination-fencing',
      'coordination-session',
      'coordination-lock-delay',
      'coordination-herd',
    ],
  },
  {
    name: { en: 'Leader election', zh: '领导者选举' },
    aliases: '选主',
    scenarios: ['coordination-leader'],
  },
  {
    name: { en: 'Split brain', zh: '脑裂' },
    aliases: 'network partition, CAP theorem, 网络分区',
    scenarios: ['coordination-split-registry', 'coordination-old-leader'],
  },
  {
    name: { en: 'Thundering herd', zh: '惊群' },
    aliases: 'herd effect, 羊群效应',
    scenarios: ['coordination-herd'],
  },
  {
    name: { en: 'Stale read', zh: '过期读' },
    aliases: '旧数据',
    scenarios: ['coordination-old-read', 'coordination-old-leader', 'coordination-split-registry'],
  },
];

export const variants = [
  [
    'coordination-lock',
    'coordination-herd',
    'coordination-session',
    'coordination-fencing',
    'coordination-zookeeper-stop',
  ],
  ['coordination-leader', 'coordination-old-read', 'coordination-old-leader'],
  ['coordination-rumours', 'coordination-false-suspicion', 'coordination-leave-or-die', 'coordination-gossip-chaos'],
  ['coordination-service-gone', 'coordination-split-registry', 'coordination-lock-delay', 'coordination-consul-leave'],
];

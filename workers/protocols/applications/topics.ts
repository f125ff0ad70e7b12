import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Database replication', zh: '数据库复制' },
    aliases:
      'primary-replica, master-slave, leader-follower, MySQL, PostgreSQL, Redis, failover, 主从复制, 主备, 故障转移, 主从切换, replication, distributed database, 复制, 副本, 分布式数据库',
    scenarios: ['application-lost-write'],
    protocol: 'replication',
    listed: true,
  },
  {
    name: { en: 'Multi-primary', zh: '多主复制' },
    aliases:
      'multi-master, multi-leader, eventual consistency, conflict resolution, last write wins, LWW, Dynamo, CRDT, version vector, 最终一致性, 写冲突, weak consistency, 弱一致性',
    scenarios: ['application-two-primaries'],
    protocol: 'multi-primary',
    listed: true,
  },
  {
    name: { en: 'BitTorrent', zh: 'BitTorrent' },
    aliases: 'P2P, peer-to-peer, file sharing, torrent, 点对点, 文件共享',
    scenarios: ['application-file-sharing'],
    protocol: 'bittorrent',
    listed: true,
  },
  {
    name: { en: 'Replication lag', zh: '复制延迟' },
    aliases:
      'read your writes, stale read, read replica, 主从延迟, 读写分离, client-centric consistency, session guarantees, monotonic reads, 单调读, 以客户为中心的一致性',
    scenarios: ['application-own-writes'],
  },
  {
    name: { en: 'Split brain', zh: '脑裂' },
    aliases: 'network partition, 网络分区',
    scenarios: ['application-two-primaries', 'application-lost-write'],
  },
  {
    name: { en: 'Clock skew', zh: '时钟偏差' },
    aliases: 'NTP, clock drift, timestamp, 时钟漂移, physical clock, clock synchronization, 物理时钟, 时钟同步',
    scenarios: ['application-fast-clock'],
  },
  {
    name: { en: 'IoT', zh: '物联网' },
    aliases: 'sensors, telemetry, batching, 传感器, 批处理, Internet of Things, edge computing, 边缘计算',
    scenarios: ['application-sensor-fleet', 'application-fleet-broker'],
  },
  {
    name: { en: 'Network layers', zh: '网络分层' },
    aliases:
      'OSI model, protocol stack, 协议栈, layering, network architecture, encapsulation, reference model, 体系结构, 参考模型, 封装',
    scenarios: ['application-layers'],
  },
];

export const variants = [
  ['application-lost-write', 'application-semi-synchronous', 'application-own-writes'],
  ['application-two-primaries', 'application-siblings', 'application-fast-clock'],
  ['application-file-sharing', 'application-last-copy', 'application-damaged-pieces'],
  ['application-sensor-fleet', 'application-fleet-broker'],
];

import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Microservices', zh: '微服务' },
    aliases:
      'system design, capacity planning, bottleneck, utilisation, waterfall, distributed tracing, 系统设计, 容量规划, 瓶颈, 链路追踪',
    scenarios: ['system-checkout', 'system-chain-or-queue', 'system-fan-out', 'system-connection-pool'],
    listed: true,
  },
  {
    name: { en: 'Caching', zh: '缓存' },
    aliases:
      'cache stampede, dogpile, singleflight, request coalescing, TTL, LRU, Redis, memcached, hot key, 缓存击穿, 缓存雪崩, 热点',
    scenarios: ['system-cache-stampede', 'system-checkout'],
    listed: true,
  },
  {
    name: { en: 'Thundering herd', zh: '惊群' },
    aliases: 'herd effect, 惊群效应',
    scenarios: ['system-cache-stampede'],
    listed: true,
  },
  {
    name: { en: 'Cascading failure', zh: '级联故障' },
    aliases: 'metastable failure, retry amplification, circuit breaker, load shedding, 亚稳态, 雪崩, 熔断, 重试放大',
    scenarios: ['system-metastable', 'system-retry-amplification'],
  },
  {
    name: { en: 'Connection pool', zh: '连接池' },
    aliases: 'pool exhaustion, HikariCP, PgBouncer, max_connections, 连接耗尽',
    scenarios: ['system-connection-pool', 'system-scale-out'],
  },
  {
    name: { en: 'Scaling out', zh: '水平扩容' },
    aliases:
      'HorizontalPodAutoscaler, HPA, traffic spike, 弹性伸缩, 突发流量, scalability, elasticity, 可扩展性, 可伸缩性',
    scenarios: ['system-late-autoscaler', 'system-scale-out'],
  },
  {
    name: { en: 'Kubernetes', zh: 'Kubernetes' },
    aliases: 'k8s, kube-proxy, ClusterIP, gRPC load balancing, service mesh, uneven load, 长连接, 负载不均, 服务网格',
    scenarios: ['system-grpc-one-pod', 'system-late-autoscaler'],
  },
  {
    name: { en: 'Fan-out', zh: '扇出' },
    aliases: 'scatter-gather, tail at scale, straggler, 长尾',
    scenarios: ['system-fan-out'],
  },
  {
    name: { en: 'Multi-region', zh: '跨地域' },
    aliases: 'geo-replication, data center, availability zone, 异地多活, 多机房',
    scenarios: ['system-raft-regions', 'system-connection-pool'],
  },
  {
    name: { en: 'Outbox and saga', zh: '发件箱与 Saga' },
    aliases:
      'dual write, transactional outbox, lost event, compensation, compensating transaction, 双写, 本地消息表, 补偿事务',
    scenarios: ['system-dual-write', 'system-saga'],
  },
  {
    name: { en: 'Cloud computing', zh: '云计算' },
    aliases: 'cloud, cloud native, 云原生, 云服务',
    scenarios: ['system-late-autoscaler', 'system-checkout', 'system-scale-out', 'system-raft-regions'],
  },
];

export const variants = [
  ['system-checkout', 'system-chain-or-queue'],
  ['system-metastable', 'system-retry-amplification', 'system-cache-stampede'],
  ['system-late-autoscaler', 'system-scale-out', 'system-grpc-one-pod'],
  ['system-fan-out', 'system-connection-pool', 'system-raft-regions'],
  ['system-dual-write', 'system-saga'],
];

import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Round-robin', zh: '轮询' },
    aliases: 'RR, load balancer, load balancing, LB, nginx, HAProxy, reverse proxy, 负载均衡, 轮转, 反向代理',
    scenarios: ['balance-round-robin', 'balance-turns', 'balance'],
    listed: true,
  },
  {
    name: { en: 'Weighted round-robin', zh: '加权轮询' },
    aliases: 'WRR, smooth weighted round-robin, SWRR, weights, IPVS, LVS, credits, 平滑加权轮询, 加权轮转, 权重',
    scenarios: ['balance-plain-or-weighted', 'balance-weighted', 'balance-credits'],
    listed: true,
  },
  {
    name: { en: 'Least connections', zh: '最少连接' },
    aliases: 'leastconn, least requests, join the shortest queue, JSQ, 最小连接数, 最少连接数',
    scenarios: ['balance-unequal', 'balance-black-hole', 'balance-closed-loop', 'balance-herd'],
    listed: true,
  },
  {
    name: { en: 'Consistent hashing', zh: '一致性哈希' },
    aliases:
      'hash ring, ring hash, Maglev, IP hash, sticky sessions, session affinity, sharding, 哈希环, 会话保持, 分片',
    scenarios: ['balance-losing-a-server'],
    listed: true,
  },
  {
    name: { en: 'Power of two choices', zh: '两次随机选择' },
    aliases: 'P2C, two random choices, random, 随机',
    scenarios: ['balance-two-choices', 'balance-herd'],
  },
  {
    name: { en: 'Retry storm', zh: '重试风暴' },
    aliases: 'retry budget, retries, overload, cascading failure, metastable failure, 雪崩, 重试, 过载',
    scenarios: ['balance-retry-storm', 'balance-health-flapping'],
  },
  {
    name: { en: 'Health check', zh: '健康检查' },
    aliases: 'liveness, readiness, flapping, 探活',
    scenarios: ['balance-health-flapping', 'balance-turns', 'balance-losing-a-server'],
  },
  {
    name: { en: 'Circuit breaker', zh: '熔断' },
    aliases: 'outlier detection, ejection, Envoy, black hole, 熔断器, 异常检测',
    scenarios: ['balance-black-hole'],
  },
  {
    name: { en: 'Rate limiting', zh: '限流' },
    aliases: 'rate limit, throttling, load shedding, 限速',
    scenarios: ['balance', 'balance-retry-storm'],
  },
  {
    name: { en: 'Tail latency', zh: '尾延迟' },
    aliases: 'p99, percentile, queueing, queuing theory, coordinated omission, 长尾延迟, 排队, 排队论',
    scenarios: ['balance-unequal', 'balance-two-choices', 'balance-closed-loop'],
  },
  {
    name: { en: 'Autoscaling', zh: '自动扩容' },
    aliases: 'HPA, scale out, Kubernetes, 弹性伸缩, 扩缩容',
    scenarios: ['balance-autoscaling'],
  },
  {
    name: { en: 'Warm-up', zh: '预热' },
    aliases: 'cold start, 冷启动',
    scenarios: ['balance-slow-start'],
  },
  {
    name: { en: 'Thundering herd', zh: '惊群' },
    aliases: 'herd effect, stale load, 羊群效应',
    scenarios: ['balance-herd'],
  },
];

export const variants = [
  ['balance-unequal', 'balance-two-choices', 'balance-herd', 'balance-closed-loop'],
  [
    'balance-round-robin',
    'balance-plain-or-weighted',
    'balance-weighted',
    'balance-credits',
    'balance-turns',
    'balance',
  ],
  ['balance-losing-a-server'],
  ['balance-retry-storm', 'balance-black-hole', 'balance-health-flapping'],
  ['balance-autoscaling', 'balance-slow-start'],
];

/** For each word of the short form, what Kubernetes, Compose and everyday speech call it. */
import type { KindName } from '../../../../protocols/systems/parts/kinds.ts';

type Words<Word extends string = string> = { readonly [word in Word]: string };

/** `max_connections`, `maxConnections` and `max-connections` are one word. */
export const bare = (word: string): string => word.toLowerCase().replace(/[-_. ]/g, '');

const singular = (word: string): string => bare(word).replace(/(?<=...)s$/, '');

/** A system asks for the meanings of each of its keys many times. */
const spellings = new Map<string, readonly string[]>();

function spellingsOf(line: string): readonly string[] {
  if (!spellings.has(line)) spellings.set(line, line.split(' ').map(singular));
  return spellings.get(line)!;
}

/** The words that a typed one may stand for, in the order of the table. Singular and plural count as the same. */
export function meanings<Word extends string>(typed: string, words: Words<Word>): Word[] {
  const wanted = singular(typed);
  return (Object.keys(words) as Word[]).filter((word) =>
    [word, words[word]].some((line) => spellingsOf(line).includes(wanted)),
  );
}

export const documentWords = {
  parts: 'services components microservices apps deployments containers tiers nodes 服务 组件 部件 节点',
  title: 'name system scenario app 标题 名称 名字 系统',
  until: 'duration time runtime runfor length simulate end 时长 持续时间 运行时间',
  events: 'faults failures chaos incidents timeline scenarios outages 事件 故障',
  expect: 'slo sla expectations assert assertions goals checks 期望 目标',
  watch: 'description 描述 说明',
  links: 'network 网络 connections edges flows dependencies calls topology 连接 调用关系',
};

/** Keys that only hold other keys. */
export const wrapperWords = {
  spec: 'system architecture scenario simulation deploy config settings options resources retry load traffic 系统 配置',
};

export const identityWords = { is: 'type kind role 类型 种类 角色', image: 'engine 镜像', name: 'id 名称 名字' };

export const kindWords: Words<KindName> = {
  clients:
    'users customers visitors browser mobile devices sensors load loadgen loadgenerator generator traffic workload source k6 locust 客户端 用户 流量',
  balancer:
    'lb loadbalancer ingress proxy reverseproxy nginx haproxy envoy traefik alb elb nlb slb 负载均衡 负载均衡器',
  service:
    'server app api web http grpc backend frontend gateway microservice deployment worker consumer 服务 微服务 应用 网关',
  cache: 'redis memcached valkey cdn varnish 缓存',
  database:
    'db sql postgres postgresql pg mysql mariadb mongo mongodb oracle cassandra dynamodb elasticsearch clickhouse rds storage datastore 数据库',
  kafka: 'redpanda pulsar kinesis rocketmq stream topic',
  rabbitmq: 'rabbit queue mq messagequeue broker amqp sqs nats activemq 队列 消息队列',
  mqtt: 'mosquitto emqx',
  raft: 'etcd consul zookeeper',
  router: 'switch 路由器',
};

export const arrowWords = {
  calls:
    'dependson depends dependencies deps needs requires uses to targets backends upstreams downstreams servers routes routesto forwardsto sendsto talksto connects connectsto links next hits reads readsfrom writes writesto queries db database cache queue fallback otherwise 降级 onmiss origin 调用 依赖 后端 目标 下游 访问',
  publishes: 'publish publishesto publishto produces producesto emits 发布 生产',
  consumes: 'consumesfrom consumefrom subscribes subscribesto listensto from 消费 订阅',
  consumers: 'subscribers 消费者',
};

const COUNT = 'count replicas replicacount instances pods nodes servers copies scale size 副本 副本数 实例 实例数 数量';

const AUTOSCALER = 'autoscale autoscaling autoscaler hpa horizontalpodautoscaler asg autoscalinggroup scaling 自动扩容';

/** Words for which the short form has no single key or kind. */
export const otherWords = {
  autoscaler: AUTOSCALER,
  broker: 'queue mq messagequeue stream topic 队列 消息队列',
  fallback: 'otherwise 降级',
  hitRate: 'hitratio missrate missratio cachehitrate 命中率',
};

/** A part takes the first meaning that is one of its settings, and that the value fits. */
export const settingWords: Words = {
  count: `${COUNT} ${AUTOSCALER}`,
  brokers: COUNT,
  workers: 'threads threadpool maxthreads concurrency maxconcurrency processes 线程 线程数 并发 并发数',
  users: 'count concurrency concurrentusers vus 用户数 并发 并发数',
  work: 'latency delay time duration takes responsetime servicetime processing processingtime processtime querytime querylatency avglatency 延迟 时延 耗时 处理时间 响应时间',
  rate: 'rps qps tps load traffic requests requestrate arrivalrate requestspersecond throughput 速率 请求速率 每秒请求 每秒请求数 流量',
  rateLimit: 'maxrps maxqps throttle 限流',
  connections: 'maxconnections maxconns conns pool poolsize connectionpool 连接数 最大连接数 连接池',
  pool: 'poolsize connectionpool dbpool 连接池',
  timeout: 'requesttimeout deadline 超时 超时时间',
  retries: 'retry attempts maxattempts maxretries retrycount 重试 重试次数',
  errors: 'errorrate failurerate failrate 错误率 失败率',
  policy: 'algorithm strategy method balance balancing 算法 策略',
  queueLimit: 'queue queuesize maxqueue backlog 队列长度',
  healthInterval: 'healthcheck healthcheckinterval 健康检查',
  breaker: 'circuitbreaker circuitbreakerthreshold 熔断',
  think: 'thinktime',
  ttl: 'expire expiry 过期时间',
  size: 'capacity entries maxsize maxentries 容量',
  'max-length': 'capacity size maxsize maxmessages queuesize limit 容量 队列长度',
  group: 'consumergroup groupid 消费组',
  partitions: '分区 分区数',
  'default.replication.factor': 'replication replicationfactor',
};

export const scalingWords = {
  min: 'minreplicas mininstances 最小',
  max: 'maxreplicas maxinstances 最大',
  target: 'cpu targetcpu cputarget targetutilization targetcpuutilization targetcpuutilizationpercentage',
  stabilisation: 'stabilization cooldown',
};

export const eventWords = {
  at: 'time t when after start 时间 时刻',
  for: 'duration lasts downtime recoverafter restartafter 持续 持续时间',
  action: 'type kind event fault do what 动作 类型 操作',
  target: 'service node part component pod instance on who between 目标 对象',
};

export const faultWords = {
  crash: 'crashes kill killpod podkill down fail failure outage dies 宕机 崩溃 挂掉',
  restart: 'recover up start revive restore 重启 恢复',
  pause: 'hang freeze stall 暂停 卡住',
  stop: 'shutdown 停止',
  cut: 'disconnect 断开',
  partition: 'isolate networkpartition 分区 隔离',
  configure: 'slow slowdown latency degrade spike trafficspike 变慢',
};

export const figureWords = {
  reliability: 'availability success successrate uptime 可用性 成功率',
  delayP50Ms: 'p50 p50latency latencyp50',
  delayP95Ms: 'p95 p95latency latencyp95',
  delayP99Ms: 'p99 p99latency latencyp99 p99ms',
  delayMeanMs: 'latency 延迟',
  throughputPerS: 'throughput 吞吐量',
};

export const timeWords = {
  ms: 'msec millis milliseconds 毫秒',
  s: 'sec seconds 秒 秒钟',
  min: 'm minutes 分 分钟',
  h: 'hr hours 小时',
};

export const isWordFor = (word: keyof typeof otherWords, typed: string): boolean =>
  meanings(typed, otherWords).includes(word);

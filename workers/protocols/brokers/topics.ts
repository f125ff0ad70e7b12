import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Kafka', zh: 'Kafka' },
    aliases: 'Apache Kafka, partition, event streaming, commit log, offset, message key, 卡夫卡, 分区, 分区键, 偏移量',
    scenarios: ['broker-partitions'],
    protocol: 'kafka',
    listed: true,
  },
  {
    name: { en: 'RabbitMQ', zh: 'RabbitMQ' },
    aliases:
      'AMQP, consumer acknowledgement, 消息确认, message queue, MQ, work queue, task queue, message broker, 消息队列, 消息中间件, middleware, message-oriented middleware, indirect communication, 间接通信',
    scenarios: ['broker-work-queue', 'broker-same-job'],
    protocol: 'rabbitmq',
    listed: true,
  },
  {
    name: { en: 'MQTT', zh: 'MQTT' },
    aliases: 'mosquitto, EMQX, IoT, QoS, 物联网',
    scenarios: ['broker-sensors'],
    protocol: 'mqtt',
    listed: true,
  },
  {
    name: { en: 'ZeroMQ', zh: 'ZeroMQ' },
    aliases: 'ZMQ, 0MQ, ØMQ',
    scenarios: ['broker-slow-subscriber'],
    protocol: 'zeromq',
    listed: true,
  },
  {
    name: { en: 'Publish/subscribe', zh: '发布订阅' },
    aliases: 'pub/sub, fan-out, topic, subscriber',
    scenarios: [
      'broker-topic-exchange',
      'broker-retained',
      'broker-sensors',
      'broker-slow-joiner',
      'broker-slow-subscriber',
    ],
  },
  {
    name: { en: 'Consumer group', zh: '消费者组' },
    aliases: 'rebalance, rebalancing, 消费组, 再均衡, 重平衡',
    scenarios: ['broker-rebalance', 'broker-dead-consumer', 'broker-partitions'],
  },
  {
    name: { en: 'Consumer lag', zh: '消费积压' },
    aliases: 'backlog, lag, slow consumer, 消息积压, 消息堆积',
    scenarios: ['broker-lag', 'broker-prefetch'],
  },
  {
    name: { en: 'Message loss', zh: '消息丢失' },
    aliases: 'lost messages, data loss, durability, acks, ISR, publisher confirms, 丢消息, 数据丢失, 持久化',
    scenarios: ['broker-dead-leader', 'broker-unclean-election', 'broker-restart', 'broker-unroutable'],
  },
  {
    name: { en: 'Exactly once', zh: '精确一次' },
    aliases: 'EOS, Kafka transactions, duplicate messages, idempotent producer, 恰好一次, 幂等, 重复消费, 事务消息',
    scenarios: ['broker-exactly-once', 'broker-dead-consumer'],
  },
  {
    name: { en: 'Dead-letter queue', zh: '死信队列' },
    aliases: 'DLQ, DLX, poison message, 死信',
    scenarios: ['broker-poison', 'broker-expiry'],
  },
  {
    name: { en: 'Message ordering', zh: '消息顺序' },
    aliases: 'order by key, 顺序消息, 顺序消费',
    scenarios: ['broker-partitions'],
  },
  {
    name: { en: 'Backpressure', zh: '背压' },
    aliases: 'prefetch, high-water mark, queue full',
    scenarios: ['broker-prefetch', 'broker-full-queue', 'broker-slow-subscriber'],
  },
  {
    name: { en: 'Big data', zh: '大数据' },
    aliases: 'stream processing, data pipeline, Flink, Spark, 流处理, 流计算, 数据管道',
    scenarios: ['broker-partitions', 'broker-pipeline', 'broker-lag', 'broker-replay', 'broker-exactly-once'],
  },
];

export const variants = [
  ['broker-partitions', 'broker-lag', 'broker-replay', 'broker-compaction', 'broker-topics'],
  [
    'broker-dead-consumer',
    'broker-rebalance',
    'broker-static-membership',
    'broker-consumer-protocol',
    'broker-same-job',
  ],
  ['broker-dead-leader', 'broker-unclean-election', 'broker-controllers', 'broker-kafka-rolling-restart'],
  ['broker-exactly-once', 'broker-pipeline'],
  ['broker-work-queue', 'broker-prefetch', 'broker-poison', 'broker-rabbitmq-pipeline', 'broker-rabbitmq-rpc'],
  ['broker-topic-exchange', 'broker-unroutable', 'broker-rabbitmq-vhosts'],
  ['broker-full-queue', 'broker-expiry', 'broker-rabbitmq-memory-alarm'],
  ['broker-restart', 'broker-quorum-queue', 'broker-rabbitmq-home-node', 'broker-rabbitmq-rolling-restart'],
  ['broker-sensors', 'broker-shared-subscription', 'broker-mqtt-pipeline'],
  ['broker-last-will', 'broker-retained', 'broker-session', 'broker-mqtt-shutdown'],
  ['broker-slow-subscriber', 'broker-slow-joiner', 'broker-zeromq-pipeline', 'broker-zeromq-linger'],
  ['broker-stuck-request', 'broker-dealer'],
];

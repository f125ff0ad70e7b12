import type { Requests, Settings } from '../../../core/model/setting.ts';
import { applicationSettings, workloadSettings } from '../workload.ts';

/** Java's largest `int`: most of these settings are an `int` of milliseconds. */
const INT_MAX = 2_147_483_647;
/** 100 days in milliseconds: the longest age that fits into a run's time range. */
const AGE_MAX = 8_640_000_000;

const time = { type: 'integer', minimum: 0, maximum: INT_MAX } as const;
/** An interval of 0 would repeat without time advancing. */
const interval = { ...time, minimum: 1 } as const;

const producing = { group: 'producer' } as const;
const consuming = { group: 'consumer' } as const;
const keeping = { group: 'broker' } as const;

const count = { type: 'integer', minimum: 1, maximum: 64 } as const;
const optional = { optional: true } as const;

/** A topic as `kafka-topics.sh --create` makes it. Omitted settings take the broker's defaults (`topics.ts`). */
const topicFields = {
  name: { type: 'text' },
  partitions: { ...count, ...optional },
  'replication.factor': { ...count, ...optional },
  'min.insync.replicas': { ...count, ...optional },
  'unclean.leader.election.enable': { type: 'boolean', ...optional },
  'max.message.bytes': { type: 'integer', minimum: 0, maximum: INT_MAX, ...optional },
  'cleanup.policy': { type: 'text', choices: ['delete', 'compact', 'compact,delete'], ...optional },
  'segment.bytes': { type: 'integer', minimum: 14, maximum: INT_MAX, ...optional },
  'retention.bytes': { type: 'integer', minimum: -1, maximum: Number.MAX_SAFE_INTEGER, ...optional },
  'retention.ms': { type: 'integer', minimum: -1, maximum: AGE_MAX, ...optional },
  'delete.retention.ms': { type: 'integer', minimum: 0, maximum: AGE_MAX, ...optional },
  'min.cleanable.dirty.ratio': { type: 'number', minimum: 0, maximum: 1, ...optional },
} as const;

/**
 * Names, units and defaults of Kafka 4.0 (kafka.apache.org/40/documentation, "Configuration"): settings that end in
 * `.ms` are in milliseconds. `${HOSTNAME}` in `group.instance.id` and `transactional.id` stands for the node's id.
 */
export const kafkaSettings = {
  ...workloadSettings,
  ...applicationSettings,
  brokers: { type: 'node', list: true, default: [], fixed: true },
  /** Dedicated controllers (`process.roles=controller`). Without any, the brokers are controllers too. */
  controllers: { type: 'node', list: true, default: [], fixed: true },
  /** The topics that exist before a run begins. Empty: those that the brokers' own settings name. */
  topics: { type: 'object', list: true, fields: topicFields, default: [], fixed: true },
  /** Producers write to it, and consumers read it unless `subscribe` names others. */
  topic: { type: 'text', default: 'orders', fixed: true },
  subscribe: { type: 'text', list: true, default: [], fixed: true },
  /** The topic to which consumers write one message for each handled one. Empty: none. */
  output: { type: 'text', default: '', fixed: true },

  // Brokers and topics
  'num.partitions': { type: 'integer', default: 1, minimum: 1, maximum: 64, fixed: true, ...keeping },
  'default.replication.factor': { type: 'integer', default: 1, minimum: 1, maximum: 64, fixed: true, ...keeping },
  'min.insync.replicas': {
    type: 'integer',
    default: 1,
    minimum: 1,
    maximum: 64,
    ...keeping,
    live: { at: 'brokers', step: 'one' },
  },
  'unclean.leader.election.enable': { type: 'boolean', default: false, ...keeping, live: { at: 'brokers' } },
  'replica.lag.time.max.ms': { ...interval, default: 30_000, ...keeping },
  'replica.fetch.wait.max.ms': { ...interval, default: 500, ...keeping },
  'broker.heartbeat.interval.ms': { ...interval, default: 2_000, fixed: true, ...keeping },
  'broker.session.timeout.ms': { ...interval, default: 9_000, ...keeping },
  'offsets.topic.num.partitions': { type: 'integer', default: 50, minimum: 1, maximum: 64, fixed: true, ...keeping },
  'offsets.topic.replication.factor': { ...count, default: 3, fixed: true, ...keeping },
  'transaction.state.log.replication.factor': { ...count, default: 3, fixed: true, ...keeping },
  'transaction.state.log.min.isr': { ...count, default: 2, fixed: true, ...keeping },
  'auto.create.topics.enable': { type: 'boolean', default: true, fixed: true, ...keeping },
  'auto.leader.rebalance.enable': { type: 'boolean', default: true, fixed: true, ...keeping },
  'leader.imbalance.check.interval.seconds': {
    type: 'integer',
    default: 300,
    minimum: 1,
    maximum: AGE_MAX / 1000,
    fixed: true,
    ...keeping,
  },
  'controlled.shutdown.enable': { type: 'boolean', default: true, ...keeping },
  'message.max.bytes': { type: 'integer', default: 1_048_588, minimum: 0, maximum: INT_MAX, ...keeping },
  'group.min.session.timeout.ms': { ...time, default: 6_000, fixed: true, ...keeping },
  'group.max.session.timeout.ms': { ...time, default: 1_800_000, fixed: true, ...keeping },
  'group.consumer.session.timeout.ms': { ...interval, default: 45_000, fixed: true, ...keeping },
  'group.consumer.min.session.timeout.ms': { ...interval, default: 45_000, fixed: true },
  'group.consumer.max.session.timeout.ms': { ...interval, default: 60_000, fixed: true },
  'group.consumer.heartbeat.interval.ms': { ...interval, default: 5_000, fixed: true, ...keeping },
  'group.consumer.min.heartbeat.interval.ms': { ...interval, default: 5_000, fixed: true },
  'group.consumer.max.heartbeat.interval.ms': { ...interval, default: 15_000, fixed: true },
  'group.initial.rebalance.delay.ms': { ...time, default: 3_000, ...keeping },
  'log.cleanup.policy': {
    type: 'text',
    choices: ['delete', 'compact', 'compact,delete'],
    default: 'delete',
    ...keeping,
  },
  'log.segment.bytes': { type: 'integer', default: 1_073_741_824, minimum: 14, maximum: INT_MAX, ...keeping },
  /** −1: no limit. */
  'log.retention.bytes': { type: 'integer', default: -1, minimum: -1, maximum: Number.MAX_SAFE_INTEGER, ...keeping },
  'log.retention.ms': { type: 'integer', default: 604_800_000, minimum: -1, maximum: AGE_MAX, ...keeping },
  'log.retention.check.interval.ms': { ...interval, default: 300_000, ...keeping },
  /** The interval between the log cleaner's runs. */
  'log.cleaner.backoff.ms': { ...interval, default: 15_000, ...keeping },
  /** How long a tombstone stays after it was first compacted. */
  'log.cleaner.delete.retention.ms': { type: 'integer', default: 86_400_000, minimum: 0, maximum: AGE_MAX, ...keeping },
  'log.cleaner.min.cleanable.ratio': { type: 'number', default: 0.5, minimum: 0, maximum: 1, ...keeping },

  // Producers
  acks: { type: 'text', choices: ['0', '1', 'all'], default: 'all', ...producing, live: { at: 'producers' } },
  'enable.idempotence': { type: 'boolean', default: true, ...producing },
  /** If set, consumers with an `output` write it, and commit their offsets, in transactions. */
  'transactional.id': { type: 'text', default: '', fixed: true, ...producing },
  'transaction.timeout.ms': { ...interval, default: 60_000, ...producing },
  'linger.ms': { ...time, default: 5, ...producing, live: { at: 'producers', step: 'double' } },
  'batch.size': {
    type: 'integer',
    default: 16_384,
    minimum: 0,
    maximum: INT_MAX,
    ...producing,
    live: { at: 'producers', step: 'double' },
  },
  'max.request.size': { type: 'integer', default: 1_048_576, minimum: 0, maximum: INT_MAX, ...producing },
  'max.in.flight.requests.per.connection': { type: 'integer', default: 5, minimum: 1, maximum: 1_000, ...producing },
  retries: { type: 'integer', default: INT_MAX, minimum: 0, maximum: INT_MAX, ...producing },
  'retry.backoff.ms': { ...interval, default: 100, ...producing },
  'delivery.timeout.ms': { ...interval, default: 120_000, ...producing },
  /** Applies to both producers and consumers. */
  'request.timeout.ms': { ...interval, default: 30_000, ...producing },

  // Consumers
  'group.id': { type: 'text', default: 'billing', fixed: true, ...consuming },
  'group.instance.id': { type: 'text', default: '', fixed: true, ...consuming },
  'group.protocol': { type: 'text', choices: ['classic', 'consumer'], default: 'classic', fixed: true, ...consuming },
  'group.remote.assignor': {
    type: 'text',
    choices: ['uniform', 'range'],
    default: 'uniform',
    fixed: true,
    ...consuming,
  },
  'partition.assignment.strategy': {
    type: 'text',
    choices: ['range', 'roundrobin', 'sticky', 'cooperative-sticky'],
    default: 'range',
    fixed: true,
    ...consuming,
  },
  'auto.offset.reset': { type: 'text', choices: ['earliest', 'latest'], default: 'latest', ...consuming },
  'enable.auto.commit': { type: 'boolean', default: true, ...consuming },
  'auto.commit.interval.ms': { ...interval, default: 5_000, ...consuming, live: { at: 'consumers', step: 'double' } },
  'max.poll.records': {
    type: 'integer',
    default: 500,
    minimum: 1,
    maximum: INT_MAX,
    ...consuming,
    live: { at: 'consumers', step: 'double' },
  },
  'max.poll.interval.ms': { ...interval, default: 300_000, ...consuming },
  'session.timeout.ms': { ...interval, default: 45_000, fixed: true, ...consuming },
  'heartbeat.interval.ms': { ...interval, default: 3_000, ...consuming },
  'fetch.min.bytes': { type: 'integer', default: 1, minimum: 1, maximum: INT_MAX, ...consuming },
  'fetch.max.wait.ms': { ...interval, default: 500, ...consuming },
  'max.partition.fetch.bytes': { type: 'integer', default: 1_048_576, minimum: 1, maximum: INT_MAX, ...consuming },
  'isolation.level': {
    type: 'text',
    choices: ['read_uncommitted', 'read_committed'],
    default: 'read_uncommitted',
    ...consuming,
  },
} as const satisfies Settings;

/** A user's requests to a client: send a message or a tombstone, seek to an offset, or leave the group. */
export const kafkaRequests = {
  send: { key: { type: 'text', optional: true } },
  delete: { key: { type: 'text' } },
  seek: { offset: { type: 'integer', minimum: 0 } },
  leave: {},
} as const satisfies Requests;

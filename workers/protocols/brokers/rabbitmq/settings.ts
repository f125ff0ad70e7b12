import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { workloadSettings } from '../workload.ts';
import { overflows } from './definitions.ts';

const NO_LIMIT = 1_000_000_000;
const policy = { group: 'policy' } as const;
const client = { group: 'client' } as const;

/** What can be set of RabbitMQ and of the programs that use it, under the names that it has there. */
export const rabbitmqSettings = {
  ...workloadSettings,
  /** The nodes of the cluster. Classic queues live on the first one, quorum queues on all. */
  brokers: { type: 'node', list: true, default: [], fixed: true },
  /** Exchanges, queues, bindings and policies, as `rabbitmqctl export_definitions` writes them. */
  definitions: { type: 'json', default: { queues: [{ name: 'work', durable: true }] }, fixed: true },

  /** A policy for all queues, where their own arguments say nothing else. 0: none. */
  'message-ttl': { type: 'duration', default: 0, maximum: 365 * DAY, ...policy, live: { at: 'brokers' } },
  'max-length': {
    type: 'integer',
    default: 0,
    minimum: 0,
    maximum: NO_LIMIT,
    ...policy,
    live: { at: 'brokers', step: 'one' },
  },
  overflow: { type: 'text', choices: overflows, default: 'drop-head', ...policy, live: { at: 'brokers' } },
  /** Of quorum queues: how often a message may come back; 0: as often as it does. */
  'delivery-limit': {
    type: 'integer',
    default: 0,
    minimum: 0,
    maximum: NO_LIMIT,
    ...policy,
    live: { at: 'brokers', step: 'one' },
  },
  /** How long a delivery may stay unacknowledged before its channel is closed. 0: for ever. */
  consumer_timeout: {
    type: 'duration',
    default: 1800 * SECOND,
    maximum: DAY,
    least: 10 * MILLISECOND,
    fixed: true,
    ...policy,
  },
  /** How long the broker's disk needs to flush what was written. */
  fsync: { type: 'duration', default: 8 * MILLISECOND, maximum: SECOND, ...policy },

  /** Half a connection's timeout: who has heard nothing for two of them gives it up. 0: never. */
  heartbeat: { type: 'duration', default: 60 * SECOND, maximum: DAY, least: 10 * MILLISECOND, ...client },
  /** How long a client waits before it connects again. */
  networkRecoveryInterval: { type: 'duration', default: 5 * SECOND, minimum: MILLISECOND, maximum: DAY, ...client },

  /** Where producers publish; empty: the default exchange, which knows each queue by its name. */
  exchange: { type: 'text', default: '' },
  /** Whether a producer wants to know that its messages are safe, and sends them again where it does not. */
  confirms: { type: 'boolean', default: true, ...client },
  mandatory: { type: 'boolean', default: false, ...client },
  /** Delivery mode 2. In turn, where there are several. */
  persistent: { type: 'boolean', list: true, default: [true] },
  /** Of each message in turn; −1: it has none. */
  priority: { type: 'integer', list: true, default: [], minimum: -1, maximum: 255 },
  /** How long each message may wait, in turn; 0: as long as it wants. */
  expiration: { type: 'duration', list: true, default: [], maximum: 365 * DAY },
  /** Headers of each message in turn. */
  headers: { type: 'json', default: [] },

  /** From which queue each consumer takes its messages, in their order; the last one also holds for all after it. */
  consume: { type: 'text', list: true, filled: true, default: ['work'] },
  /** Messages that a consumer may have without having acknowledged them; 0: no limit. */
  prefetch: {
    type: 'integer',
    default: 0,
    minimum: 0,
    maximum: 65_535,
    ...client,
    live: { at: 'consumers', step: 'one' },
  },
  /** Consumers acknowledge nothing: a message is done when it was sent to one. */
  'no-ack': { type: 'boolean', default: false, ...client },
  /** Numbers of messages that no consumer can handle, and whether these put them back into the queue. */
  poison: { type: 'integer', list: true, default: [], minimum: 1 },
  requeue: { type: 'boolean', default: true, ...client, live: { at: 'consumers' } },
} as const satisfies Settings;

/** What a program can be asked to do by hand, on its channel. */
export const rabbitmqRequests = {
  publish: {
    exchange: { type: 'text', optional: true },
    key: { type: 'text' },
    mandatory: { type: 'boolean', optional: true },
    persistent: { type: 'boolean', optional: true },
    priority: { type: 'integer', minimum: 0, maximum: 255, optional: true },
    /** Milliseconds, as in AMQP. */
    expiration: { type: 'integer', minimum: 0, optional: true },
    headers: { type: 'json', optional: true },
  },
  /** With `passive` it only asks whether the queue exists. */
  declare: {
    queue: { type: 'text' },
    durable: { type: 'boolean', optional: true },
    passive: { type: 'boolean', optional: true },
  },
  get: { queue: { type: 'text' } },
  consume: {
    queue: { type: 'text' },
    prefetch: { type: 'integer', minimum: 0, maximum: 65_535, optional: true },
    exclusive: { type: 'boolean', optional: true },
  },
  ack: { tag: { type: 'integer', minimum: 0 }, multiple: { type: 'boolean', optional: true } },
  nack: {
    tag: { type: 'integer', minimum: 0 },
    multiple: { type: 'boolean', optional: true },
    requeue: { type: 'boolean', optional: true },
  },
  /** Ends its connection without a word. */
  abort: {},
} as const satisfies Requests;

/** The kinds of parts that a system is made of: the settings of each, and the arrows that may leave it. */
import { pickSettings, type Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { programDefaults } from '../../balancing/public.ts';
import { kafkaSettings, mqttSettings, rabbitmqSettings } from '../../brokers/public.ts';
import { raftSettings } from '../../consensus/public.ts';
import { replicationSettings } from '../../applications/public.ts';
import { cacheSettings } from '../service/cache.ts';
import { autoscalingFields, serviceSettings as service, settingsOfGroup, targetFields } from '../service/settings.ts';

/**
 * An arrow names other parts. `publishes` and `consumes` may name a topic too, as `PART/TOPIC`: for RabbitMQ that is
 * the routing key or the queue, and for MQTT the topic or the filter.
 */
export type Arrow = 'calls' | 'publishes' | 'consumes' | 'connects';

export const kindNames = [
  'clients',
  'balancer',
  'service',
  'cache',
  'database',
  'kafka',
  'rabbitmq',
  'mqtt',
  'raft',
  'router',
] as const;
export type KindName = (typeof kindNames)[number];

export type PartKind = {
  /** An SVG path in a square of 16 units. */
  readonly icon: string;
  /** The tint of its cards. */
  readonly hue?: 'blue' | 'teal' | 'violet' | 'orange';
  /** The most used first. */
  readonly settings: Settings;
  /** The setting for the number of instances, if it is not `count`. */
  readonly countedBy?: string;
  /** The part may have `endpoints`, or `steps` for its only one. */
  readonly hasSteps?: true;
  /** The kinds of parts at which each arrow may end. */
  readonly arrows: { readonly [arrow in Arrow]?: readonly KindName[] };
};

export const INSTANCES_MAX = 200;
const count = (usual: number, maximum = INSTANCES_MAX) =>
  ({ type: 'integer', default: usual, minimum: 1, maximum }) as const;

const called: readonly KindName[] = ['balancer', 'service', 'cache', 'database', 'raft'];
export const brokerKinds: readonly KindName[] = ['kafka', 'rabbitmq', 'mqtt'];

const retryBudget = { type: 'number', default: 0, minimum: 0, maximum: 100, unit: 'share' } as const;
/** For each of `calls`, the fraction of the requests that make this call. Default: 1. */
const callShares = { type: 'number', list: true, default: [], minimum: 0, maximum: 1 } as const;
const rateLimit = { rateLimit: { ...service.rateLimit, unit: 'rate' }, rateBurst: service.rateBurst } as const;

const working = { ...settingsOfGroup('work'), errors: { ...service.errors, unit: 'share' } } as const;

const calling = {
  ...pickSettings(service, ['timeout', 'retries', 'backOff']),
  retryBudget,
  ...settingsOfGroup('calls'),
  /** The size of each instance's connection pool to each database server; 0: it uses the database's connections. */
  pool: { type: 'integer', default: 0, minimum: 0, maximum: 100_000 },
  ...settingsOfGroup('pool'),
} as const;

const { timeout, retries, optional, share, write, async, hedge, fanOut, pool, hold, perConnection } = targetFields;
const failureOptions = { timeout, retries, optional };
/** The options of a call in a step. They override the caller's settings. */
export const callOptions = { ...failureOptions, share, write, async, hedge, fanOut, pool, hold, perConnection };

/** The settings of a part's control plane. */
export const supervisionSettings = settingsOfGroup('supervision');
const lifecycle = { ...settingsOfGroup('stopping'), ...supervisionSettings } as const;

/** `count` of a service with an autoscaler. The defaults are those of Kubernetes, which has none for `startup`. */
export const basicScalingSettings = {
  min: count(1),
  max: count(10),
  /** The utilisation of the workers, or a rate for each instance, such as `100/s`. */
  target: { type: 'number', default: 0.8, minimum: 0.01, maximum: 1 },
  startup: { ...autoscalingFields.startup, default: 10 * SECOND },
  period: { ...autoscalingFields.period, default: 15 * SECOND },
  tolerance: { ...autoscalingFields.tolerance, default: 0.1 },
  stabilisation: { ...autoscalingFields.stabilisation, default: 300 * SECOND },
} as const satisfies Settings;

export const autoscalingSettings = {
  ...basicScalingSettings,
  /** The initial number of instances; 0: `min`. */
  initial: { type: 'integer', default: 0, minimum: 0, maximum: INSTANCES_MAX },
  backlog: { ...autoscalingFields.backlog, default: 0 },
  upStabilisation: { ...autoscalingFields.upStabilisation, default: 0 },
  scaleUp: { ...autoscalingFields.scaleUp, default: [] },
  scaleDown: { ...autoscalingFields.scaleDown, default: [] },
} as const satisfies Settings;

/** The broker settings that the page has labels for, except those of the workload: services produce the messages. */
function ofBroker(settings: Settings, without: readonly string[]): Settings {
  const isOffered = (name: string): boolean =>
    ![undefined, 'workload'].includes(settings[name]!.group) && !without.includes(name);
  return pickSettings(settings, Object.keys(settings).sort().filter(isOffered));
}

/** Instances, or whole services, among those that a balancer calls. */
const serverNames = { type: 'text', list: true, default: [] } as const;

/** A real balancer's defaults, converted to the part's setting names. Its fractions are all 0, so need no scaling. */
function inTermsOfPart({ attempts = 1, attemptTimeout = 0, ...others }: JsonObject): JsonObject {
  return { ...others, retries: Number(attempts) - 1, timeout: attemptTimeout };
}

const { nginx, haproxy, envoy } = programDefaults;
const balancerPresets = { nginx: inTermsOfPart(nginx), haproxy: inTermsOfPart(haproxy), envoy: inTermsOfPart(envoy) };

/** Unless a balancer imitates a program or is told otherwise, each of its retries goes to another server. */
export const retriesElsewhere = ({ retries: stated, retryAt, like = 'generic' }: JsonObject): boolean =>
  Boolean(stated) && retryAt === undefined && like === 'generic';

const { checking, misses } = replicationSettings;
export const FAILOVER_DEFAULT = checking.default * misses.default;

const queueFields = {
  name: { type: 'text' },
  type: { type: 'text', choices: ['classic', 'quorum'], optional: true },
  /** Patterns of routing keys, as for a topic exchange. Default: the queue's name. */
  bindings: { type: 'text', list: true, optional: true },
} as const;

export const partKinds: { readonly [kind in KindName]: PartKind } = {
  clients: {
    icon: 'M4 5a2 2 0 1 0 4 0 2 2 0 0 0-4 0M2 13a4 4 0 0 1 8 0M10.5 3.2a2 2 0 0 1 0 3.6M12 9.6a4 4 0 0 1 2 3.4',
    settings: {
      count: count(1),
      rate: { ...service.rate, unit: 'rate' },
      ...pickSettings(service, ['arrivals', 'burst', 'users', 'think', 'requests', 'start']),
      /** A factor on the load that `rate`, `users` or `trace` specify. */
      scale: { type: 'number', default: 1, minimum: 0.001, maximum: 1_000_000 },
      ...settingsOfGroup('load'),
      keys: { ...service.keys, default: 1000 },
      writes: { ...service.writes, unit: 'share' },
      ...calling,
      timeout: { ...service.timeout, default: 10 * SECOND },
      ...pickSettings(service, ['parallel', 'fanOut']),
      callShares,
    },
    arrows: { calls: called, publishes: brokerKinds },
  },
  balancer: {
    icon: 'M2 8h12M6 8c2.5 0 2-4.5 4.5-4.5H14M6 8c2.5 0 2 4.5 4.5 4.5H14',
    hue: 'teal',
    settings: {
      count: count(1, 12),
      ...pickSettings(service, ['policy', 'weights']),
      like: { ...service.like, presets: balancerPresets },
      ...pickSettings(service, ['choices', 'sticky', 'virtualNodes', 'loadBound']),
      backups: serverNames,
      allBackups: service.allBackups,
      draining: serverNames,
      ...pickSettings(service, ['timeout', 'retries', 'backOff']),
      retryBudget: { ...retryBudget, default: 0.2 },
      ...pickSettings(service, [
        'retriesMax',
        'retryOn',
        'retryAt',
        'redispatch',
        'retryWrites',
        'retryTime',
        'connectTimeout',
      ]),
      retryAt: { ...service.retryAt, follows: (given) => (retriesElsewhere(given) ? 'other' : undefined) },
      redispatch: { ...service.redispatch, follows: (given) => (retriesElsewhere(given) ? 1 : undefined) },
      healthInterval: { ...service.healthInterval, default: SECOND },
      ...pickSettings(service, ['healthCheck', 'healthTimeout', 'unhealthyAfter', 'healthyAfter', 'closeOnDown']),
      ...pickSettings(service, ['maxFails', 'failTimeout', 'ejectAfter', 'ejectTime', 'slowStart']),
      /** The share of the servers that may be ejected at once; with Envoy's default, none of fewer than ten. */
      ejectMost: { type: 'number', default: 0.1, minimum: 0, maximum: 1, unit: 'share' },
      panicThreshold: { type: 'number', default: 0.5, minimum: 0, maximum: 1, unit: 'share' },
      ...pickSettings(service, [
        'requestsMax',
        'serverLimits',
        'queueWhenFull',
        'queueTimeout',
        'connectionsMax',
        'pendingMax',
      ]),
      ...rateLimit,
    },
    arrows: { calls: ['service', 'balancer'] },
  },
  service: {
    icon: 'M2.5 3h11v4h-11zM2.5 9h11v4h-11zM5 5h.01M5 11h.01',
    hue: 'blue',
    settings: {
      count: count(1),
      ...working,
      ...rateLimit,
      ...settingsOfGroup('handling'),
      callShares,
      ...calling,
      /** The default of the calls to this service. A balancer chooses for each request in any case. */
      perConnection: { type: 'boolean', default: false },
      probe: service.probe,
      ...lifecycle,
      /** The consumer group; empty: the part's name. */
      group: { type: 'text', default: '' },
      ...settingsOfGroup('messages'),
    },
    hasSteps: true,
    arrows: { calls: called, publishes: brokerKinds, consumes: brokerKinds },
  },
  cache: {
    icon: 'M4.5 4.5h7v7h-7zM6.5 2v2.5M9.5 2v2.5M6.5 11.5V14M9.5 11.5V14M2 6.5h2.5M2 9.5h2.5M11.5 6.5H14M11.5 9.5H14',
    hue: 'violet',
    settings: {
      count: count(1),
      ...pickSettings(cacheSettings, ['size', 'ttl']),
      keys: { type: 'integer', default: 1000, minimum: 1, maximum: 1_000_000_000 },
      /** Zipf's exponent; 0: all keys are equally likely. */
      skew: { type: 'number', default: 0, minimum: 0, maximum: 5 },
      ...cacheSettings,
      ...working,
      workers: { ...service.workers, default: 1 },
      work: { ...service.work, default: MILLISECOND / 10 },
      ...calling,
      ...lifecycle,
    },
    arrows: { calls: called },
  },
  database: {
    icon: 'M3 4c0-2.6 10-2.6 10 0S3 6.6 3 4v8c0 2.6 10 2.6 10 0V4M3 8c0 2.6 10 2.6 10 0',
    hue: 'violet',
    settings: {
      /** The primary and its replicas. */
      count: count(1, 9),
      connections: { ...service.workers, default: 10 },
      ...pickSettings(service, ['work', 'distribution', 'shape', 'queueLimit']),
      errors: working.errors,
      ...pickSettings(service, ['deadlines', 'responseBytes']),
      /** The queries that run at once; 0: one on each connection. */
      workers: { ...service.workers, default: 0, minimum: 0 },
      /** A request's key chooses the shard, and each shard has `count` servers. */
      shards: count(1, 64),
      replication: replicationSettings.mode,
      readFrom: { type: 'text', choices: ['primary', 'replicas', 'any'], default: 'primary' },
      /** A monitor on a separate node promotes a replica when the primary has been silent for this long; 0: never. */
      failover: { type: 'duration', default: FAILOVER_DEFAULT, least: 30 * MILLISECOND, maximum: DAY, orBoolean: true },
      ...pickSettings(replicationSettings, ['stepDown', 'fallback']),
      idempotent: service.idempotent,
    },
    hasSteps: true,
    arrows: {},
  },
  kafka: {
    icon: 'M2.5 4h2M7 4h2M11.5 4h2M2.5 8h2M7 8h2M2.5 12h2M7 12h2M11.5 12h2',
    hue: 'orange',
    countedBy: 'brokers',
    settings: {
      brokers: count(3, 9),
      partitions: count(3, 64),
      /** Topics with settings of their own. Those that arrows name need not be listed. */
      topics: kafkaSettings.topics,
      messageBytes: kafkaSettings.messageBytes,
      ...ofBroker(kafkaSettings, [
        'num.partitions',
        'group.id',
        'group.instance.id',
        'transactional.id',
        'transaction.timeout.ms',
      ]),
      'default.replication.factor': { ...kafkaSettings['default.replication.factor'], default: 3 },
      'min.insync.replicas': { ...kafkaSettings['min.insync.replicas'], default: 2 },
      'offsets.topic.num.partitions': { ...kafkaSettings['offsets.topic.num.partitions'], default: 1 },
      'auto.offset.reset': { ...kafkaSettings['auto.offset.reset'], default: 'earliest' },
      'group.initial.rebalance.delay.ms': { ...kafkaSettings['group.initial.rebalance.delay.ms'], default: 100 },
    },
    arrows: {},
  },
  rabbitmq: {
    icon: 'M2 5h12v6H2M6.5 7v2M9 7v2M11.5 7v2',
    hue: 'orange',
    countedBy: 'brokers',
    settings: {
      brokers: count(1, 7),
      /** Queues with bindings of their own. Those that arrows name need not be listed. */
      queues: { type: 'object', list: true, fields: queueFields, default: [] },
      messageBytes: rabbitmqSettings.messageBytes,
      ...ofBroker(rabbitmqSettings, ['requeue', 'acknowledge']),
      republish: { ...rabbitmqSettings.republish, default: false },
    },
    arrows: {},
  },
  mqtt: {
    icon: 'M3 13h.01M3 9a4 4 0 0 1 4 4M3 6a7 7 0 0 1 7 7M3 3a10 10 0 0 1 10 10',
    hue: 'orange',
    settings: {
      messageBytes: mqttSettings.messageBytes,
      ...ofBroker(mqttSettings, ['subscriptionQos', 'disconnectAfter']),
    },
    arrows: {},
  },
  raft: {
    icon: 'M6.3 3.4a1.7 1.7 0 1 1 3.4 0 1.7 1.7 0 0 1-3.4 0M2 12.3a1.7 1.7 0 1 1 3.4 0 1.7 1.7 0 0 1-3.4 0M10.6 12.3a1.7 1.7 0 1 1 3.4 0 1.7 1.7 0 0 1-3.4 0M7.2 5 4.5 10.8M8.8 5l2.7 5.8M5.4 12.3h5.2',
    hue: 'violet',
    settings: {
      count: count(3, 15),
      ...pickSettings(raftSettings, [
        'electionTimeoutMin',
        'electionTimeoutMax',
        'heartbeatInterval',
        'preVote',
        'checkQuorum',
        'like',
        'heartbeat-interval',
        'election-timeout',
      ]),
      /** After this time without an answer, a caller asks the next server. */
      requestTimeout: { type: 'duration', default: SECOND, minimum: MILLISECOND, maximum: DAY },
    },
    arrows: {},
  },
  router: {
    icon: 'M3 5.5h10l-2.5-2.5M13 10.5H3l2.5 2.5',
    settings: {},
    arrows: { connects: kindNames },
  },
};

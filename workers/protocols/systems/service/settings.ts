import { disciplines } from '../../shared/requests/queue.ts';
import { pickSettings, type Requests, type Setting, type Settings } from '../../../core/model/setting.ts';
import { DAY, HOUR, MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { ALPHA_MIN, distributions } from '../../shared/variates.ts';
import { balancerSettings, balanceSettings } from '../../balancing/public.ts';
import { cacheSettings } from './cache.ts';

const MANY = 1_000_000;

/** An index into the list `calls`. */
const place = { type: 'integer', minimum: 0, maximum: 10_000 } as const;

/** A call to a part. */
export const targetFields = {
  part: { type: 'text' },
  nodes: { type: 'node', list: true, filled: true },
  /**
   * Which node gets a call: one at random, the owner of the key, or the primary (`replicas`: for writes only). With
   * `kv` the store's client on the caller's own node finds the leader.
   */
  route: { type: 'text', choices: ['random', 'key', 'primary', 'replicas', 'kv'] },
  /** The call's key is drawn from this many keys, with Zipf's exponent `skew`. Absent: the request keeps its key. */
  keys: { type: 'integer', minimum: 1, maximum: 1_000_000_000, optional: true },
  skew: { type: 'number', minimum: 0, maximum: 5, optional: true },
  hashing: { type: 'text', choices: cacheSettings.hashing.choices, optional: true },
  /** `nodes` is divided into this many shards of equal size, and the key chooses one. */
  shards: { type: 'integer', minimum: 1, maximum: 1000, optional: true },
  /** The share of the requests that make this call. Absent: all. */
  share: { type: 'number', minimum: 0, maximum: 1, optional: true },
  /** The callee's endpoint, and the group in which these calls are counted. */
  endpoint: { type: 'text', optional: true },
  group: { type: 'text', optional: true },
  /** These override the caller's settings; `write` overrides whether the request is a write. */
  timeout: { type: 'duration', maximum: HOUR, optional: true },
  retries: { type: 'integer', minimum: 0, maximum: 99, optional: true },
  hedge: { type: 'duration', maximum: HOUR, optional: true },
  pool: { type: 'integer', minimum: 0, maximum: 100_000, optional: true },
  fanOut: { type: 'integer', minimum: 1, maximum: 1000, optional: true },
  write: { type: 'boolean', optional: true },
  /** The request keeps the pool's connection for its next call to this part, or until it ends. */
  hold: { type: 'boolean', optional: true },
  /** An instance is chosen for each connection, and all calls share one, as with gRPC behind a Kubernetes Service. */
  perConnection: { type: 'boolean', optional: true },
  /** Nobody waits for the call. */
  async: { type: 'boolean', optional: true },
  /** A failure of the call does not fail the request. */
  optional: { type: 'boolean', optional: true },
  /** Indices into `calls`: the fallback after a failure or a miss, and the calls after a success (cache fills). */
  otherwise: { ...place, optional: true },
  afterwards: { ...place, list: true, optional: true },
  /** The index of the call that undoes this one if the request fails. */
  undo: { ...place, optional: true },
  /** The index of an earlier call to the same part, whose circuit breaker and primary this call shares. */
  peer: { ...place, optional: true },
} as const;

const percentiles = {
  type: 'object',
  list: true,
  fields: { share: { type: 'number', minimum: 0, maximum: 1 }, time: { type: 'duration', maximum: HOUR } },
} as const;

/** A step is work, a set of parallel calls, or a publish. */
const stepFields = {
  /** The mean service time. Without `percentiles`, it follows the `distribution` of its part. */
  work: { type: 'duration', maximum: HOUR, optional: true },
  percentiles: { ...percentiles, optional: true },
  calls: { ...place, list: true, optional: true },
  publish: { type: 'text', optional: true },
  broker: { type: 'text', optional: true },
  /** The share of the requests that fail after this work. */
  errors: { type: 'number', minimum: 0, maximum: 1, optional: true },
} as const;

const endpointFields = {
  name: { type: 'text' },
  /** For clients: the share of their requests. */
  share: { type: 'number', minimum: 0, maximum: 1, optional: true },
  steps: { type: 'object', list: true, fields: stepFields },
  idempotent: { type: 'boolean', optional: true },
} as const;

const scalingPolicies = {
  type: 'object',
  list: true,
  fields: {
    instances: { type: 'integer', minimum: 0, maximum: MANY, optional: true },
    percent: { type: 'integer', minimum: 0, maximum: MANY, optional: true },
    period: { type: 'duration', maximum: HOUR, optional: true },
  },
} as const;

/** `target` is a utilisation, or with `isRate` the requests a second of one instance. */
export const autoscalingFields = {
  min: { type: 'integer', minimum: 1 },
  max: { type: 'integer', minimum: 1 },
  target: { type: 'number', minimum: 0.001 },
  isRate: { type: 'boolean' },
  tolerance: { type: 'number', minimum: 0, maximum: 1 },
  period: { type: 'duration', minimum: SECOND, maximum: HOUR },
  stabilisation: { type: 'duration', maximum: HOUR },
  startup: { type: 'duration', maximum: HOUR },
  initial: { type: 'integer', minimum: 0, maximum: MANY, optional: true },
  /** Instead of `target`: the number of messages that may wait at the broker for each instance. */
  backlog: { type: 'integer', minimum: 0, maximum: MANY, optional: true },
  upStabilisation: { type: 'duration', maximum: HOUR, optional: true },
  scaleUp: { ...scalingPolicies, optional: true },
  scaleDown: { ...scalingPolicies, optional: true },
} as const;

/** Requests at a `rate` for the keys `PREFIX-1` and so on. */
const prefillFields = {
  prefix: { type: 'text' },
  keys: { type: 'integer', minimum: 1, maximum: 1_000_000_000 },
  skew: { type: 'number', minimum: 0, maximum: 5 },
  rate: { type: 'number', minimum: 0 },
  writes: { type: 'number', minimum: 0, maximum: 1 },
} as const;

const addedNodes = { type: 'node', list: true, default: [], fixed: true, isAdded: true } as const;

/**
 * A live control of `balance` changes every node of the protocol, but here each part has its own values. A part's
 * settings change during a run by the event `configure: PART`.
 */
function withoutControls<S extends Settings>(settings: S): S {
  const entries = Object.keys(settings)
    .sort()
    .map((name) => {
      const { live: _live, ...setting } = settings[name]!;
      return [name, setting] as const;
    });
  return { ...settings, ...Object.fromEntries(entries) };
}

/**
 * Which parts take a setting: `load` clients; `handling` and `messages` services; `work`, `stopping` and `supervision`
 * services and caches; `calls` and `pool` all three.
 */
type PartGroup = 'load' | 'handling' | 'messages' | 'work' | 'stopping' | 'supervision' | 'calls' | 'pool';
type ServiceSettings = { readonly [name: string]: Setting & { readonly partGroup?: PartGroup } };

/**
 * One process is one instance of a part. A balancer reads the settings of `balance`, and none of the others.
 * Keep their order: an event that changes one lists all, so digests depend on it.
 */
export const serviceSettings = {
  ...withoutControls(balancerSettings),
  keys: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000, partGroup: 'load' },
  /** The name of the part; empty: the node's own. */
  part: { type: 'text', default: '', fixed: true },
  /** The role of each node; a node in none of these lists, and not among the balancers, is a service. */
  clients: { type: 'node', list: true, default: [], fixed: true },
  caches: { type: 'node', list: true, default: [], fixed: true },
  databases: { type: 'node', list: true, default: [], fixed: true },

  ...withoutControls(pickSettings(balanceSettings, ['rate', 'burst', 'requests'])),
  arrivals: { type: 'text', choices: ['poisson', 'constant', 'bursty'], default: 'poisson', partGroup: 'load' },
  /** Instead of `rate`, a closed loop: this many users, each of whom thinks between an answer and the next request. */
  users: { type: 'integer', default: 0, minimum: 0, maximum: 100_000, fixed: true, isAdded: true, partGroup: 'load' },
  think: { type: 'duration', default: SECOND, minimum: MILLISECOND, maximum: DAY, isAdded: true, partGroup: 'load' },
  /** Instead of `rate`: a rate that changes over time, or the requests of a log. */
  curve: {
    type: 'object',
    list: true,
    fields: { at: { type: 'duration' }, rate: { type: 'number', minimum: 0, maximum: MANY } },
    default: [],
    isAdded: true,
  },
  trace: { type: 'trace', default: [], fixed: true, isAdded: true, partGroup: 'load' },
  /** Zipf's exponent for the requests' keys; 0: all are equally likely. */
  skew: { type: 'number', default: 0, minimum: 0, maximum: 5, isAdded: true, partGroup: 'load' },
  start: { type: 'duration', default: 0, maximum: DAY, partGroup: 'load' },
  /** The share of the clients' requests that write. */
  writes: { type: 'number', default: 0, minimum: 0, maximum: 1, partGroup: 'load' },

  /** The number of requests that an instance works on at once; for a database, its connections. */
  workers: { type: 'integer', default: 4, minimum: 1, maximum: 100_000, partGroup: 'work' },
  /** This many workers of an instance compute at once, and the others wait for a core; 0: all. */
  cores: { type: 'integer', default: 0, minimum: 0, maximum: 1024, fixed: true, isAdded: true, partGroup: 'handling' },
  /** The mean service time of a request. `shape` is σ of a log-normal, and α of a Pareto distribution. */
  work: { type: 'duration', default: 10 * MILLISECOND, maximum: HOUR, partGroup: 'work' },
  percentiles: { ...percentiles, default: [], isAdded: true },
  distribution: { type: 'text', choices: distributions, default: 'exponential', partGroup: 'work' },
  shape: {
    type: 'number',
    default: 2,
    minimum: 0.01,
    maximum: 20,
    bounds: ({ distribution }) => (distribution === 'pareto' ? { minimum: ALPHA_MIN, because: 'distribution' } : null),
    partGroup: 'work',
  },
  /** Requests that may wait for a worker; more are refused (503). */
  queueLimit: { type: 'integer', default: 10_000, minimum: 0, maximum: MANY, partGroup: 'work' },
  discipline: { type: 'text', choices: disciplines, default: 'FIFO', fixed: true, partGroup: 'work' },
  /** How long an instance is slower after a restart, and how many times slower at first. */
  warmUp: { type: 'duration', default: 0, maximum: HOUR, isAdded: true, partGroup: 'work' },
  coldFactor: { type: 'number', default: 4, minimum: 1, maximum: 1000, isAdded: true, partGroup: 'work' },
  /** The share of requests that fail (500) after their work. */
  errors: { type: 'number', default: 0, minimum: 0, maximum: 1, partGroup: 'work' },
  responseBytes: { type: 'integer', default: 200, minimum: 0, maximum: 100_000_000, partGroup: 'work' },

  calls: { type: 'object', list: true, fields: targetFields, default: [], fixed: true },
  /** A repeated call has no further effect here, nor below unless it had failed. It changes only `writesRepeated`. */
  idempotent: { type: 'boolean', default: false, isAdded: true, partGroup: 'messages' },
  /** Without endpoints, a request's steps are `work`, `calls` and `publishes`. A message takes the first endpoint. */
  endpoints: { type: 'object', list: true, fields: endpointFields, default: [], isAdded: true },
  /** All parts are called at once, not one after the other. */
  parallel: { type: 'boolean', default: false, partGroup: 'handling' },
  /** The request is answered without waiting for its calls. */
  async: { type: 'boolean', default: false, partGroup: 'handling' },
  /** A worker stays with its request during the calls. */
  blocking: { type: 'boolean', default: false, partGroup: 'handling' },
  /** This many instances of each part are called at once, and all must answer. */
  fanOut: { type: 'integer', default: 1, minimum: 1, maximum: 1000, partGroup: 'handling' },
  /** The timeout of each attempt; 0: none. */
  timeout: { type: 'duration', default: 0, maximum: HOUR, partGroup: 'calls' },
  /** The caller's timeout is a deadline: a request that is past it is dropped, and calls get only the time left. */
  deadlines: { type: 'boolean', default: false, partGroup: 'work' },
  /** Further attempts of a call that failed. They wait by `backOff`, within `retryBudget` unless that is 0. */
  retries: { type: 'integer', default: 0, minimum: 0, maximum: 99, partGroup: 'calls' },
  /** After this time without an answer, the call is also sent to another instance; 0: never. */
  hedge: { type: 'duration', default: 0, maximum: HOUR, isAdded: true, partGroup: 'calls' },
  /** First attempts go to instances in the caller's region, if there are any. */
  preferLocal: { type: 'boolean', default: false, isAdded: true, partGroup: 'calls' },
  /** The number of connections that a pool opens with its first call; 0: all. */
  poolMin: { type: 'integer', default: 0, minimum: 0, maximum: 100_000, isAdded: true, partGroup: 'pool' },
  /** How long a call waits for a connection of its pool; 0: for ever. */
  poolTimeout: { type: 'duration', default: 30 * SECOND, maximum: HOUR, isAdded: true, partGroup: 'pool' },
  /** While its server is down, a pool lets calls wait, as HikariCP does. Otherwise they fail, as with SQLAlchemy. */
  poolWaits: { type: 'boolean', default: false, isAdded: true, partGroup: 'pool' },
  /** For a database: the connections that the callers' pools may hold open; 0: as many as `workers`. */
  maxConnections: { type: 'integer', default: 0, minimum: 0, maximum: 100_000, isAdded: true },
  /** After this many failures in a row, calls to a part fail at once for `breakerTime`; 0: no circuit breaker. */
  breaker: { type: 'integer', default: 0, minimum: 0, maximum: MANY, partGroup: 'calls' },
  /** Below 1, the breaker opens when this share of the last `breaker` calls has failed. */
  breakerRate: {
    type: 'number',
    default: 1,
    minimum: 0.01,
    maximum: 1,
    unit: 'share',
    isAdded: true,
    partGroup: 'calls',
  },
  breakerTime: { type: 'duration', default: 5 * SECOND, minimum: MILLISECOND, maximum: DAY, partGroup: 'calls' },

  /** The protocol of the broker's client on this node, and the topics that get a message for each request. */
  broker: { type: 'text', default: '', fixed: true },
  publishes: { type: 'text', list: true, default: [], fixed: true },
  /** Where the topics are of several kinds of brokers: the protocol for each of `publishes`. */
  publishBrokers: { type: 'text', list: true, default: [], fixed: true, isAdded: true },
  /** A request waits, at most for `timeout`, until the broker has confirmed each of its messages. */
  waitForPublish: { type: 'boolean', default: false, fixed: true, isAdded: true, partGroup: 'messages' },
  /** A database stores a write's messages with it, and they are published until the broker has confirmed them. */
  outbox: { type: 'boolean', default: false, fixed: true, isAdded: true, partGroup: 'messages' },
  consumes: { type: 'boolean', default: false, fixed: true },
  /** Further attempts at a message whose handling has failed, each after `messageBackOff`. */
  messageRetries: { type: 'integer', default: 0, minimum: 0, maximum: MANY, isAdded: true, partGroup: 'messages' },
  messageBackOff: {
    type: 'duration',
    default: SECOND,
    minimum: MILLISECOND,
    maximum: HOUR,
    isAdded: true,
    partGroup: 'messages',
  },
  /** The topic or queue for a message whose last attempt has failed; empty: the message is skipped. */
  deadLetter: { type: 'text', default: '', fixed: true, isAdded: true, partGroup: 'messages' },
  /** Dead letters that nobody consumes are only counted: at the broker they would be a backlog without end. */
  publishesDeadLetters: { type: 'boolean', default: false, fixed: true, isAdded: true },
  /** The protocol on a database's node that replicates its writes; empty: none. */
  replication: { type: 'text', default: '', fixed: true },
  /** Whether a replica refuses reads too, as a standby does. */
  readsAtPrimary: { type: 'boolean', default: false, fixed: true, isAdded: true },

  /** For a part's control plane: the instances that it watches, and the callers that it keeps informed of them. */
  instances: addedNodes,
  callers: addedNodes,
  /** An instance that has been silent for this long is no longer called; 0: only if its machine is lost. */
  deregisterAfter: { type: 'duration', default: 0, maximum: HOUR, isAdded: true, partGroup: 'stopping' },
  autoscaling: { type: 'object', fields: autoscalingFields, default: null, isAdded: true },
  /** The wait before a dead instance is restarted a second time; 0: none is restarted. */
  restartBackOff: { type: 'duration', default: 0, maximum: HOUR, isAdded: true, partGroup: 'supervision' },
  restartedBy: {
    type: 'text',
    choices: ['kubernetes', 'docker'],
    default: 'kubernetes',
    isAdded: true,
    partGroup: 'supervision',
  },
  /** The endpoint that probes and HTTP health checks run; `/`: the first one; empty: none. */
  probe: { type: 'text', default: '', isAdded: true },
  /** An instance that has hung for this long is stopped and restarted, as by a liveness probe; 0: never. */
  killAfter: { type: 'duration', default: 0, maximum: HOUR, isAdded: true, partGroup: 'supervision' },
  /** The time from an instance's start to its first request, as by the initial delay of a readiness probe. */
  readyAfter: { type: 'duration', default: 0, maximum: HOUR, isAdded: true, partGroup: 'supervision' },
  gracePeriod: { type: 'duration', default: 30 * SECOND, maximum: HOUR, isAdded: true, partGroup: 'stopping' },
  /** A new `revision` begins a rolling update, with at most `maxSurge` extra and `maxUnavailable` missing instances. */
  revision: { type: 'integer', default: 0, minimum: 0, isAdded: true },
  maxSurge: { type: 'integer', default: 1, minimum: 0, maximum: 200, isAdded: true, partGroup: 'supervision' },
  maxUnavailable: { type: 'integer', default: 0, minimum: 0, maximum: 200, isAdded: true, partGroup: 'supervision' },
  /** For an instance: its control plane. */
  controlPlane: { type: 'node', default: '', fixed: true, isAdded: true },
  /** The instances that have not been started at the beginning. */
  standby: addedNodes,

  ...cacheSettings,
  /** A cache begins the run as these earlier requests would have left it. After a restart it is empty. */
  prefill: { type: 'object', list: true, fields: prefillFields, default: [], isAdded: true },
} as const satisfies ServiceSettings;

/** The settings of a group, in the order of their declarations. */
export function settingsOfGroup(group: PartGroup): Settings {
  const own: ServiceSettings = { ...serviceSettings };
  for (const name of Object.keys(own).sort()) if (own[name]!.partGroup !== group) Reflect.deleteProperty(own, name);
  return own;
}

/** The request that a user can make of clients: send one request now. */
export const serviceRequests = { ask: {} } as const satisfies Requests;

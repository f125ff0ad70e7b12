import { disciplines } from '../../shared/requests/queue.ts';
import type { Live } from '../../../core/model/presentation/control.ts';
import { pickSettings, type Requests, type Settings } from '../../../core/model/setting.ts';
import { DAY, HOUR, MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { distributions } from '../../shared/variates.ts';
import { inTurn, madeForWeights, policyIds } from '../policies/policy.ts';
import { failures, programDefaults, programs } from './programs.ts';

/** A generous upper bound for settings that count requests or servers. */
const MANY = 1_000_000;
/** A value large enough to stand for "no limit". */
const NO_LIMIT = 1_000_000_000_000;

/**
 * Which nodes a setting applies to when it is changed during a run: the balancers, the servers, or the clients (all
 * other nodes).
 */
const balancers = { at: 'balancers' } as const satisfies Live;
const servers = { at: 'servers' } as const satisfies Live;
const clients = { at: null } as const satisfies Live;
const balancersByOne = { ...balancers, step: 'one' } as const satisfies Live;
const added = { live: balancers, isAdded: true } as const;
const withPolicy = (is: string) => ({ at: 'balancers', when: { setting: 'policy', is } }) as const satisfies Live;

/**
 * The settings of clients, servers and balancers, the most used first. Defaults follow real systems: Kubernetes for
 * autoscaling, and Envoy for the rest unless a comment names another system. Their order is part of digests.
 */
export const balanceSettings = {
  /** The balancers' nodes. Every node that is neither balancer nor server is a client. */
  balancers: { type: 'node', list: true, default: [], fixed: true },
  servers: { type: 'node', list: true, default: [], fixed: true },
  /** Servers that answer every request with an error (500), at once. */
  failing: { type: 'node', list: true, default: [], live: { at: 'servers', members: true } },
  /** Servers that finish their current requests and get no new ones. */
  draining: { type: 'node', list: true, default: [], live: { at: 'servers', to: 'balancers', members: true } },

  /** Servers that get requests only when no other server can take them. */
  backups: {
    type: 'node',
    list: true,
    default: [],
    isAdded: true,
    live: { at: 'servers', to: 'balancers', members: true },
  },

  policy: {
    type: 'text',
    choices: policyIds,
    default: 'round-robin',
    group: 'first',
    live: {
      at: 'balancers',
      groups: [
        { id: 'turn', choices: inTurn },
        { id: 'chance', choices: ['random', 'weighted-random', 'power-of-two'] },
        {
          id: 'load',
          choices: [
            'least-connections',
            'weighted-least-connections',
            'leastconn',
            'first',
            'peak-ewma',
            'shortest-queue',
          ],
        },
        { id: 'key', choices: ['source-hash', 'rehash', 'ring-hash', 'maglev'] },
      ],
    },
  },
  /** The number of random servers that the `power-of-two` policy compares. */
  choices: {
    type: 'integer',
    default: 2,
    minimum: 1,
    maximum: 100,
    group: 'first',
    live: { ...withPolicy('power-of-two'), step: 'one', beside: true },
  },
  /** For `ring-hash`: the number of points on the ring for a server of weight 1. */
  virtualNodes: {
    type: 'integer',
    default: 100,
    minimum: 1,
    maximum: 10_000,
    group: 'first',
    live: withPolicy('ring-hash'),
  },
  /** Consistent hashing with bounded loads: a server takes at most this multiple of the mean load; 0: unbounded. */
  loadBound: { type: 'number', default: 0, minimum: 0, maximum: 100, group: 'first', live: withPolicy('ring-hash') },
  /** Entries of Maglev's table, a prime. */
  tableSize: {
    type: 'integer',
    default: 65_537,
    minimum: 2,
    maximum: 5_000_011,
    prime: true,
    group: 'first',
    live: withPolicy('maglev'),
  },
  /** The time constant of the `peak-ewma` policy: after this time, a latency sample has 1/e of its original weight. */
  decay: { type: 'duration', default: 10 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /**
   * The servers' weights, in the order of `servers`; an empty list gives each weight 1. A server with weight 0, or
   * beyond the list, gets nothing.
   */
  weights: {
    type: 'number',
    list: true,
    default: [],
    minimum: 0,
    maximum: MANY,
    group: 'first',
    live: { at: 'balancers', each: 'servers', step: 'one', proportional: { to: 'speeds', under: madeForWeights } },
  },
  /** The requests per second of all clients together (0: none). With bursty arrivals, `burst` requests come at once. */
  rate: {
    type: 'number',
    default: 100,
    minimum: 0,
    least: 0.001,
    maximum: MANY,
    group: 'first',
    live: { at: null, step: 'tenth' },
  },
  /** The total number of requests that the clients send; 0: unlimited. */
  requests: { type: 'integer', default: 0, minimum: 0, maximum: MANY, group: 'first', live: clients, limitsLoad: true },
  /** The servers' speeds, in their order; 1 for a server beyond the list. */
  speeds: {
    type: 'number',
    list: true,
    default: [],
    minimum: 0.001,
    maximum: 1000,
    group: 'first',
    live: { at: 'servers', each: 'servers', step: 'double' },
  },
  /** The real program that the balancer imitates in its defaults, status codes, connections and health checks. */
  like: {
    type: 'text',
    choices: programs,
    default: 'generic',
    presets: programDefaults,
    fixed: true,
    isAdded: true,
    group: 'first',
  },

  /** Requests that a server works on at once. */
  workers: {
    type: 'integer',
    default: 1,
    minimum: 1,
    maximum: 10_000,
    group: 'work',
    live: { ...servers, step: 'one' },
  },
  /** The distribution of a request's service time on a server of speed 1. */
  service: { type: 'text', choices: distributions, default: 'constant', group: 'work', live: clients },
  serviceMean: { type: 'duration', default: 20 * MILLISECOND, maximum: HOUR, group: 'work', live: clients },
  serviceShape: { type: 'number', default: 2, minimum: 0.01, maximum: 20, group: 'work', live: clients },
  /** Requests that may wait at a server; more are refused (503). */
  queueLimit: { type: 'integer', default: 1000, minimum: 0, maximum: NO_LIMIT, group: 'work', live: servers },
  /** The queue discipline: first in, last in, or shortest job first. */
  discipline: { type: 'text', choices: disciplines, default: 'FIFO', group: 'work', live: servers },
  /** How long a server runs slowly after it starts. At first it is `coldFactor` times slower than normal. */
  warmUp: { type: 'duration', default: 0, maximum: HOUR, group: 'work', live: servers },
  coldFactor: { type: 'number', default: 4, minimum: 1, maximum: 1000, group: 'work', live: servers },

  arrivals: {
    type: 'text',
    choices: ['constant', 'poisson', 'bursty', 'trace'],
    default: 'constant',
    group: 'clients',
    live: clients,
  },
  burst: {
    type: 'integer',
    default: 10,
    minimum: 1,
    maximum: 10_000,
    group: 'clients',
    live: { at: null, step: 'one', when: { setting: 'arrivals', is: 'bursty' } },
  },
  /** Recorded requests to replay, sorted by time. They are dealt out to the clients in turn. */
  trace: { type: 'trace', default: [], group: 'clients' },
  /**
   * In an open loop, clients send regardless of the requests in flight. In a closed loop, each client waits for its
   * answer, and then for the time `think`, before it sends again.
   */
  loop: { type: 'text', choices: ['open', 'closed'], default: 'open', group: 'clients' },
  think: {
    type: 'duration',
    default: 0,
    maximum: DAY,
    group: 'clients',
    live: { at: null, when: { setting: 'loop', is: 'closed' } },
  },
  start: { type: 'duration', default: 10 * MILLISECOND, maximum: DAY },
  /** How long a client waits for its answer; 0: for ever. */
  timeout: { type: 'duration', default: 0, maximum: HOUR, group: 'clients', live: clients },
  /** The mean body sizes in bytes, and their distribution. */
  requestBytes: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000, group: 'clients', live: clients },
  responseBytes: {
    type: 'integer',
    default: 1000,
    minimum: 0,
    maximum: 1_000_000_000,
    group: 'clients',
    live: clients,
  },
  sizes: { type: 'text', choices: distributions, default: 'constant', group: 'clients', live: clients },
  sizesShape: { type: 'number', default: 2, minimum: 0.01, maximum: 20, group: 'clients', live: clients },

  /** The maximum number of attempts per request. `attemptTimeout` limits each attempt; 0: no timeout. */
  attempts: { type: 'integer', default: 1, minimum: 1, maximum: 100, group: 'retries', live: balancersByOne },
  attemptTimeout: { type: 'duration', default: 0, maximum: HOUR, group: 'retries', live: balancers },
  /**
   * The base of the exponential backoff (Envoy). A retry waits a random time below a bound that starts at this value,
   * and doubles with each retry up to ten times this value.
   */
  backOff: { type: 'duration', default: 25 * MILLISECOND, maximum: HOUR, group: 'retries', live: balancers },
  /**
   * The maximum number of concurrent retries, as a percentage of the active and pending requests (Envoy). At least 3
   * retries are always allowed. 0: no budget.
   */
  retryBudget: { type: 'number', default: 20, minimum: 0, maximum: MANY, group: 'retries', live: balancers },
  /** The maximum number of concurrent retries if there is no retry budget (Envoy, `max_retries`); 0: no limit. */
  retriesMax: { type: 'integer', default: 0, minimum: 0, maximum: MANY, group: 'retries', ...added },
  /** The failures after which a request is sent again. */
  retryOn: { type: 'text', list: true, choices: failures, default: failures, group: 'retries', isAdded: true },
  /**
   * Where a retry goes. `any`: wherever the policy chooses. `untried`: to a server that this request has not tried
   * (nginx). `same`: to the same server (HAProxy). `other`: to any but the last server (HAProxy, `option redispatch`).
   */
  retryAt: { type: 'text', choices: ['any', 'untried', 'same', 'other'], default: 'any', group: 'retries', ...added },
  /**
   * With `retryAt: other`, a request that is pinned to a server by its key or session moves to another server only at
   * every nth retry; −1: only at the last retry.
   */
  redispatch: { type: 'integer', default: -1, minimum: -100, maximum: 100, group: 'retries', ...added },
  /** Whether a write is retried even though a server may already have received it. */
  retryWrites: { type: 'boolean', default: true, group: 'retries', ...added },
  /** No retry begins later than this after the first attempt; 0: no limit. */
  retryTime: { type: 'duration', default: 0, maximum: HOUR, group: 'retries', ...added },
  /** How long a connection may take to open; 0: until Linux gives up. Applies only if `like` names a real program. */
  connectTimeout: { type: 'duration', default: 0, maximum: HOUR, group: 'retries', ...added },

  /**
   * The interval of active health checks; 0: none. Consecutive failures mark a server down, and consecutive answers
   * mark it up.
   */
  healthInterval: { type: 'duration', default: 0, least: MILLISECOND, maximum: HOUR, group: 'health', live: balancers },
  unhealthyAfter: { type: 'integer', default: 3, minimum: 1, maximum: 1000, group: 'health', live: balancersByOne },
  healthyAfter: { type: 'integer', default: 2, minimum: 1, maximum: 1000, group: 'health', live: balancersByOne },
  /** Whether a health check is an HTTP request or only a TCP connect. */
  healthCheck: { type: 'text', choices: ['http', 'tcp'], default: 'http', group: 'health', ...added },
  /** 0: one interval. Applies only if `like` names a real program. */
  healthTimeout: { type: 'duration', default: 0, least: MILLISECOND, maximum: HOUR, group: 'health', ...added },
  /**
   * Passive health checks as in nginx: after this many failed attempts a server gets nothing for `failTimeout`; 0:
   * never. Both settings list a value for each server, and the last value also holds for the servers after it.
   */
  maxFails: {
    type: 'integer',
    list: true,
    filled: true,
    default: [0],
    minimum: 0,
    maximum: MANY,
    group: 'health',
    isAdded: true,
  },
  failTimeout: {
    type: 'duration',
    list: true,
    filled: true,
    default: [10 * SECOND],
    maximum: DAY,
    group: 'health',
    isAdded: true,
  },
  /** Whether all backups share the requests, or the first one that is up gets them. */
  allBackups: { type: 'boolean', default: true, group: 'health', ...added },
  /** Whether health checks wait in the server's queue like requests. */
  checksWait: { type: 'boolean', default: false, group: 'health', live: servers },
  /**
   * Whether requests in flight fail at once when their server is marked down (Envoy,
   * close_connections_on_host_health_failure).
   */
  closeOnDown: { type: 'boolean', default: false, group: 'health', live: balancers },
  /** Whether responses also report the server's queue length; otherwise only health checks do. */
  reports: { type: 'boolean', default: true },
  /**
   * The number of consecutive errors after which a server is ejected as an outlier; 0: never. An ejection lasts
   * `ejectTime` × the number of the server's recent ejections. At most `ejectMost` per cent of the servers are ejected.
   */
  ejectAfter: { type: 'integer', default: 0, minimum: 0, maximum: 1000, group: 'health', live: balancersByOne },
  ejectMost: { type: 'number', default: 10, minimum: 0, maximum: 100, group: 'health', live: balancers },
  ejectTime: {
    type: 'duration',
    default: 30 * SECOND,
    minimum: MILLISECOND,
    maximum: DAY,
    group: 'health',
    live: balancers,
  },
  sweepInterval: { type: 'duration', default: 10 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Panic mode: when fewer than this percentage of the servers are available, the balancer ignores their health. */
  panicThreshold: { type: 'number', default: 50, minimum: 0, maximum: 100, group: 'health', live: balancers },
  /** The duration of slow start, in which a recovered server's weight ramps up; 0: no slow start. */
  slowStart: { type: 'duration', default: 0, maximum: HOUR, group: 'health', live: balancers },
  aggression: { type: 'number', default: 1, minimum: 0.01, maximum: 100, group: 'health', live: balancers },

  /** Circuit breaker: the maximum number of requests in flight at one server; 0: no limit. */
  requestsMax: { type: 'integer', default: 0, minimum: 0, maximum: NO_LIMIT, group: 'limits', live: balancers },
  /**
   * Per-server limits on the requests in flight, in the order of `servers`. Servers beyond the list use `requestsMax`.
   */
  serverLimits: {
    type: 'integer',
    list: true,
    default: [],
    minimum: 0,
    maximum: NO_LIMIT,
    group: 'limits',
    isAdded: true,
  },
  /**
   * Whether a request queues at the balancer when servers are at their limit. `queueTimeout` limits the wait. If that
   * is 0, `connectTimeout` applies instead; if both are 0, the wait is unlimited.
   */
  queueWhenFull: { type: 'boolean', default: false, group: 'limits', ...added },
  queueTimeout: { type: 'duration', default: 0, maximum: HOUR, group: 'limits', ...added },
  /**
   * Circuit breaker: the maximum number of requests in flight at all servers together; 0: no limit. Up to `pendingMax`
   * more wait at the balancer, and the rest are refused. These are Envoy's `max_connections` (over HTTP/1.1 a
   * connection carries one request at a time) and `max_pending_requests`.
   */
  connectionsMax: { type: 'integer', default: 1024, minimum: 0, maximum: NO_LIMIT, group: 'limits', live: balancers },
  pendingMax: { type: 'integer', default: 1024, minimum: 0, maximum: NO_LIMIT, group: 'limits', live: balancers },
  /** The rate limit of a balancer in requests a second, as a token bucket of size `rateBurst`; 0: no limit. */
  rateLimit: { type: 'number', default: 0, minimum: 0, maximum: MANY, group: 'limits', live: balancers },
  rateBurst: { type: 'number', default: 10, minimum: 1, maximum: MANY },

  /** How many keys (users, sessions) there are; 0: a client's only key is its own name. */
  keys: { type: 'integer', default: 0, minimum: 0, maximum: MANY, group: 'keys', live: clients },
  /** Whether a key stays with the server that it was given first. */
  sticky: { type: 'boolean', default: false, group: 'keys', live: balancers },

  /**
   * Autoscaling: the target of requests a second for each server; 0: none. The count is adjusted every `scaleInterval`,
   * unless the rate is within the fraction `scaleTolerance` of the target.
   */
  scaleTarget: { type: 'number', default: 0, minimum: 0, maximum: MANY, group: 'scaling', live: balancersByOne },
  scaleInterval: {
    type: 'duration',
    default: 15 * SECOND,
    minimum: MILLISECOND,
    maximum: HOUR,
    group: 'scaling',
    live: balancers,
  },
  scaleTolerance: { type: 'number', default: 0.1, minimum: 0, maximum: 1, group: 'scaling', live: balancers },
  /** Servers are removed only after fewer have been needed for this long. */
  scaleDownWindow: { type: 'duration', default: 300 * SECOND, maximum: HOUR, group: 'scaling', live: balancers },
  scaleMin: { type: 'integer', default: 1, minimum: 1, maximum: 10_000, group: 'scaling', live: balancersByOne },
  /** The maximum number of servers that autoscaling uses; 0: all. */
  scaleMax: { type: 'integer', default: 0, minimum: 0, maximum: 10_000, group: 'scaling', live: balancersByOne },
  /** The time from a server's start by the autoscaler until it takes requests. */
  bootTime: { type: 'duration', default: 10 * SECOND, maximum: HOUR, group: 'scaling', live: balancers },
} as const satisfies Settings;

/** The subset of the settings that a balancer reads. The `service` protocol reuses it for its own balancers. */
export const balancerSettings = pickSettings(balanceSettings, [
  'balancers',
  'servers',
  'draining',
  'policy',
  'choices',
  'virtualNodes',
  'loadBound',
  'tableSize',
  'decay',
  'weights',
  'attempts',
  'attemptTimeout',
  'backOff',
  'retryBudget',
  'healthInterval',
  'unhealthyAfter',
  'healthyAfter',
  'closeOnDown',
  'reports',
  'ejectAfter',
  'ejectMost',
  'ejectTime',
  'sweepInterval',
  'panicThreshold',
  'slowStart',
  'aggression',
  'requestsMax',
  'connectionsMax',
  'pendingMax',
  'rateLimit',
  'rateBurst',
  'keys',
  'sticky',
  'scaleTarget',
  'scaleInterval',
  'scaleTolerance',
  'scaleDownWindow',
  'scaleMin',
  'scaleMax',
  'bootTime',
  'backups',
  'like',
  'retriesMax',
  'retryOn',
  'retryAt',
  'redispatch',
  'retryWrites',
  'retryTime',
  'connectTimeout',
  'healthCheck',
  'healthTimeout',
  'maxFails',
  'failTimeout',
  'allBackups',
  'serverLimits',
  'queueWhenFull',
  'queueTimeout',
]);

/** The request that a user can make of a client: send one request now. */
export const balanceRequests = { ask: {} } as const satisfies Requests;

/** The default settings of nginx, HAProxy and Envoy. */
import { SECOND } from '../../../core/model/time.ts';

/**
 * The real balancers that `like` can name. `generic` imitates none: it retries every failure at any server, and has
 * Envoy's limits.
 */
export const programs = ['generic', 'nginx', 'haproxy', 'envoy'] as const;

/** How an attempt fails without a response. `reset`: the connection ended after the request was sent. */
export const connectionFailures = ['refused', 'connect-timeout', 'reset', 'timeout'] as const;
export type ConnectionFailure = (typeof connectionFailures)[number];

export const failures = [...connectionFailures, '429', '500', '502', '503', '504'] as const;
export type Failure = (typeof failures)[number];

/** The status that each program gives the client when no server has answered. `nobody`: no server was available. */
export const ownStatuses = {
  generic: { refused: 502, 'connect-timeout': 504, reset: 502, timeout: 504, nobody: 503 },
  nginx: { refused: 502, 'connect-timeout': 504, reset: 502, timeout: 504, nobody: 502 },
  haproxy: { refused: 503, 'connect-timeout': 503, reset: 502, timeout: 504, nobody: 503 },
  envoy: { refused: 503, 'connect-timeout': 503, reset: 503, timeout: 504, nobody: 503 },
} as const;

const withoutEnvoysLimits = { retryBudget: 0, panicThreshold: 0, connectionsMax: 0 } as const;

export const programDefaults = {
  // The defaults of nginx's ngx_http_proxy_module and ngx_http_upstream_module.
  nginx: {
    ...withoutEnvoysLimits,
    policy: 'smooth-wrr',
    attempts: 100,
    attemptTimeout: 60 * SECOND,
    connectTimeout: 60 * SECOND,
    retryOn: connectionFailures,
    retryAt: 'untried',
    retryWrites: false,
    backOff: 0,
    healthInterval: 0,
    maxFails: [1],
    virtualNodes: 160,
  },
  // HAProxy 2.6, with `check` on every server. It has no timeouts unless they are set.
  haproxy: {
    ...withoutEnvoysLimits,
    policy: 'fast-wrr',
    attempts: 4,
    retryOn: ['refused', 'connect-timeout'],
    retryAt: 'same',
    backOff: SECOND,
    healthInterval: 2 * SECOND,
    healthCheck: 'tcp',
    allBackups: false,
    queueWhenFull: true,
    virtualNodes: 16,
  },
  // The defaults of an Envoy cluster and route (API v3). If retries are enabled, they follow `retry_on: 5xx`.
  envoy: {
    policy: 'edf',
    attemptTimeout: 15 * SECOND,
    connectTimeout: 5 * SECOND,
    retryOn: failures.filter((failure) => failure !== '429'),
    retryTime: 15 * SECOND,
    retryBudget: 0,
    retriesMax: 3,
    healthInterval: 0,
  },
} as const;

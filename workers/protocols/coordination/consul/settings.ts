import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

const interval = { type: 'duration', minimum: MILLISECOND, maximum: DAY } as const;

/** The settings of a service registry and of the programs that use it. Defaults are Consul's, where it has one. */
export const consulSettings = {
  /** The servers, and the nodes that look the service up. Every other node runs an instance of the service. */
  servers: { type: 'node', list: true, filled: true, default: [''], fixed: true },
  readers: { type: 'node', list: true, default: [], fixed: true },

  /** Whether the agent probes its program at intervals, or the program has to report in time (TTL). */
  check: { type: 'text', choices: ['interval', 'ttl'], default: 'interval', fixed: true },
  checkInterval: { ...interval, default: 10 * SECOND },
  /** The `status` of a check until its first result. */
  checkStatus: { type: 'text', choices: ['critical', 'passing'], default: 'critical', fixed: true },
  /** Anti-entropy: how often an agent compares its services with their entries in the catalogue. */
  syncInterval: { ...interval, default: 60 * SECOND },

  /** How often each reader looks the service up, and which of the three modes it uses; `all`: each in turn. */
  lookInterval: { ...interval, default: SECOND },
  mode: { type: 'text', choices: ['default', 'consistent', 'stale', 'all'], default: 'default' },
  /** How long an agent waits for an answer before it asks another server. */
  timeout: { ...interval, default: 2 * SECOND },

  /** The instances compete for a lock on this key; empty: they do not. */
  lock: { type: 'text', default: '', fixed: true },
  /** A session that was not renewed for twice this time ends. The default is `DefaultLockSessionTTL`. */
  sessionTtl: { ...interval, default: 15 * SECOND },
  /** After a session has ended, nobody gets its locks for this long. */
  lockDelay: { type: 'duration', default: 15 * SECOND, maximum: 60 * SECOND },
} as const satisfies Settings;

/** Settings of Consul's agents, checks and sessions that are not simulated. */
export const consulUnsimulated = [
  'acl',
  'autopilot',
  'behavior',
  'bootstrap_expect',
  'deregister_critical_service_after',
  'dns_config',
  'failures_before_critical',
  'leave_on_terminate',
  'max_stale',
  'raft_multiplier',
  'rpc_hold_timeout',
  'session_ttl_min',
  'success_before_passing',
];

/** The requests that a user or a scenario can make of the program beside an agent. */
export const consulRequests = { fail: {}, recover: {} } as const satisfies Requests;

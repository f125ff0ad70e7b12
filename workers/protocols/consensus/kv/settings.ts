import type { JsonObject } from '../../../core/util/json.ts';
import { type Bounds, type Requests, type Settings } from '../../../core/model/setting.ts';
import { DAY, MICROSECOND, MILLISECOND } from '../../../core/model/time.ts';

/** An endless open loop needs a minimum interval, because nothing else separates its requests in time. */
function apart({ loop, count }: JsonObject): Bounds | null {
  return loop === 'open' && count === 0 ? { minimum: 100 * MICROSECOND, because: 'loop' } : null;
}

export const kvSettings = {
  /** The nodes that keep the store; on every other node that runs this protocol there is a client. */
  servers: { type: 'node', list: true, default: [] },
  /** The protocol below the store that replicates its log. */
  log: { type: 'text', choices: ['raft', 'multi-paxos', 'viewstamped'], default: 'raft' },
  /** A protocol on the servers that answers the requests itself, instead of this store and its log. */
  servedBy: { type: 'text', default: '', fixed: true, isAdded: true },
  /** Whether a repeated request is recognised (dissertation, section 6.3). */
  sessions: { type: 'boolean', default: true },
  /**
   * Whether queries go through the log or use Raft's reads (section 6.4). etcd calls `read-index` linearizable; any
   * server answers a serializable read from its own state.
   */
  reads: {
    type: 'text',
    choices: ['log', 'read-index', 'lease', 'linearizable', 'serializable'],
    default: 'read-index',
  },
  /** Closed loop: the next request follows an answer after `interval`. Open loop: one every `interval`. */
  loop: { type: 'text', choices: ['closed', 'open'], default: 'closed' },
  interval: { type: 'duration', default: 20 * MILLISECOND, minimum: 0, maximum: DAY, bounds: apart },
  start: { type: 'duration', default: 400 * MILLISECOND, maximum: DAY },
  /** The total number of requests of each client; 0: unlimited. */
  count: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000, limitsLoad: true },
  keys: { type: 'text', list: true, default: ['x', 'y'] },
  /** The relative weights of the kinds of operation in the workload. */
  gets: { type: 'integer', default: 2, minimum: 0, maximum: 1_000_000 },
  puts: { type: 'integer', default: 2, minimum: 0, maximum: 1_000_000 },
  compareAndSets: { type: 'integer', default: 1, minimum: 0, maximum: 1_000_000 },
  /** How long a client waits for an answer before it asks the next server, and how often it asks in all. */
  timeout: { type: 'duration', default: 250 * MILLISECOND, minimum: MILLISECOND, maximum: DAY },
  attempts: { type: 'integer', default: 8, minimum: 1, maximum: 1_000_000 },
} as const satisfies Settings;

/** The requests that a user can make of a client. A compare-and-set succeeds only if the key holds `expected`. */
export const kvRequests = {
  operation: {
    operation: {
      type: 'variant',
      by: 'op',
      of: {
        get: { key: { type: 'text' } },
        put: { key: { type: 'text' }, value: { type: 'text' } },
        cas: { key: { type: 'text' }, expected: { type: 'text', orNull: true }, value: { type: 'text' } },
      },
    },
  },
} as const satisfies Requests;

import { validateValue, type Fields, type Requests, type Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { isObject, type JsonObject } from '../../../core/util/json.ts';
import { electionTiming, halfIfBelow } from '../../shared/scenarios/election-timing.ts';
import { eachNode } from '../../shared/scenarios/givens.ts';

/** A server's disk contents at its first start. */
const initialFields = {
  currentTerm: { type: 'integer', minimum: 0, maximum: 1_000_000_000, optional: true },
  votedFor: { type: 'node', orNull: true, optional: true },
  /** `terms[i]` is the term of the entry at index i + 1; `commands[i]` its command, if it has one. */
  terms: { type: 'integer', list: true, minimum: 1, maximum: 1_000_000_000 },
  commands: { type: 'text', list: true, optional: true },
} as const satisfies Fields;

const misfitOfLogs = eachNode((log, name, nodes) =>
  validateValue(isObject(log) ? { type: 'object', fields: initialFields } : initialFields.terms, log, name, nodes),
);

const [ETCD_HEARTBEAT_MS, ETCD_TIMEOUT_MS] = [100, 1000];
const etcdFlag = { type: 'integer', minimum: 1, maximum: 3_600_000, fixed: true, isAdded: true } as const;

/** The value of one of etcd's timing flags: as given, or etcd's default if `like` is `etcd`; otherwise undefined. */
function readFlag(given: JsonObject, flag: string, usualMs: number): Nanoseconds | undefined {
  const milliseconds = given[flag] ?? (given['like'] === 'etcd' ? usualMs : undefined);
  return typeof milliseconds === 'number' ? milliseconds * MILLISECOND : undefined;
}

function shortestTimeout(given: JsonObject): Nanoseconds | undefined {
  const ofEtcd = readFlag(given, 'election-timeout', ETCD_TIMEOUT_MS);
  if (ofEtcd === undefined) return electionTiming.electionTimeoutMin.follows(given);
  return 'election-timeout' in given ? ofEtcd : (halfIfBelow(given, ofEtcd) ?? ofEtcd);
}

function longestTimeout(given: JsonObject): Nanoseconds | undefined {
  const ofEtcd = readFlag(given, 'election-timeout', ETCD_TIMEOUT_MS);
  if (ofEtcd === undefined) return electionTiming.electionTimeoutMax.follows(given);
  return Math.min(DAY, 2 * Number(given['electionTimeoutMin'] ?? ofEtcd));
}

/** The settings of Raft. Each optional feature of the algorithm has its own setting. */
export const raftSettings = {
  /** Voters of the first configuration; empty: every node that runs Raft. */
  voters: { type: 'node', list: true, default: [] },
  /** Non-voting members of the first configuration (Ongaro's dissertation, section 4.2.1). */
  learners: { type: 'node', list: true, default: [] },
  /**
   * With `etcd`, the server has etcd's defaults, and etcd's behaviour where that differs from the paper
   * (`forwarding.ts`).
   */
  like: {
    type: 'text',
    choices: ['paper', 'etcd'],
    default: 'paper',
    fixed: true,
    isAdded: true,
    presets: { etcd: { preVote: true, checkQuorum: true } },
  },
  /**
   * etcd's timing flags, in milliseconds. They supply the defaults of the three timer settings below; an
   * `election-timeout` of T gives timeouts in [T, 2T].
   */
  'heartbeat-interval': { ...etcdFlag, default: ETCD_HEARTBEAT_MS },
  'election-timeout': { ...etcdFlag, default: ETCD_TIMEOUT_MS },
  electionTimeoutMin: { ...electionTiming.electionTimeoutMin, follows: shortestTimeout },
  electionTimeoutMax: { ...electionTiming.electionTimeoutMax, follows: longestTimeout },
  heartbeatInterval: {
    ...electionTiming.heartbeatInterval,
    follows: (given) => readFlag(given, 'heartbeat-interval', ETCD_HEARTBEAT_MS),
  },
  /**
   * Pre-Vote: a server checks that it could win an election before it raises its term (Ongaro's dissertation, section
   * 9.6).
   */
  preVote: { type: 'boolean', default: false },
  /**
   * CheckQuorum: a leader steps down if no majority answers for an election timeout, and a follower that hears from a
   * leader refuses votes (Ongaro's dissertation, sections 6.2 and 4.2.3).
   */
  checkQuorum: { type: 'boolean', default: false },
  /** A new leader commits a blank entry of its own term (Raft paper, section 8). */
  noOp: { type: 'boolean', default: true, follows: ({ logs }) => (logs ? false : undefined) },
  /** A refused AppendEntries names the conflicting term and its first index (Raft paper, end of section 5.3). */
  conflictBackup: { type: 'boolean', default: true },
  /** The maximum number of entries in one AppendEntries. */
  entriesMax: { type: 'integer', default: 64, minimum: 1, maximum: 1_000_000 },
  /**
   * How members change: one at a time (Ongaro's dissertation, section 4.2), or any number by joint consensus (Raft
   * paper, section 6).
   */
  membership: { type: 'text', choices: ['single', 'joint'], default: 'single' },
  /** Rounds of replication in which a new server must catch up (Ongaro's dissertation, section 4.2.1). */
  catchUpRounds: { type: 'integer', default: 10, minimum: 1, maximum: 1_000_000 },
  /**
   * The log is compacted once this many entries have been applied since the last snapshot; 0: never (Raft paper,
   * section 7).
   */
  snapshotThreshold: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000 },
  /** Bytes of a snapshot in one InstallSnapshot. */
  snapshotChunk: { type: 'integer', default: 1024, minimum: 1, maximum: 1_000_000_000 },
  /** How a read is served (Ongaro's dissertation, section 6.4). */
  reads: { type: 'text', choices: ['log', 'read-index', 'lease'], default: 'read-index' },
  /**
   * The maximum difference between the servers' clock rates, in parts per million. A lease is shorter than the election
   * timeout by this fraction.
   */
  clockDriftBound: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000 },
  /** How long the disk takes to sync, which delays the messages that depend on the write. 0: no delay. */
  syncDelay: { type: 'duration', default: 0, maximum: DAY },
  /** The process on the same node that applies the committed entries; empty: none. */
  stateMachine: { type: 'text', choices: ['', 'kv', 'kafka', 'rabbitmq', 'consul'], default: '' },
  /** The contents of the disk at the first start, for a scenario that begins with existing logs. */
  initial: { type: 'object', fields: initialFields, default: null },
  /** The same for all servers at once, each as `initial` or as the terms of its log: `{ s1: [1, 2, 2], s2: [1] }`. */
  logs: { type: 'json', misfit: misfitOfLogs, default: null, fixed: true, isAdded: true },
} as const satisfies Settings;

/**
 * The requests that a server takes from a user, a scenario or its state machine. `ref` is a correlation id that is
 * returned with the answer.
 */
export const raftRequests = {
  propose: { data: { type: 'json' }, ref: { type: 'text', optional: true } },
  /**
   * Requests a read. With `unchecked`, a server that believes it is the leader answers without confirming that, so the
   * result may be stale. Without `ref` it is a user's read of `x`.
   */
  read: { ref: { type: 'text', optional: true }, unchecked: { type: 'boolean', optional: true } },
  /** Starts an election now, as if the election timeout had elapsed. */
  campaign: {},
  transfer: { to: { type: 'node' } },
  'add-server': { server: { type: 'node' } },
  'add-learner': { server: { type: 'node' } },
  'remove-server': { server: { type: 'node' } },
  /** Replaces the whole set of voters, by joint consensus: `voters` is C_new. */
  'change-configuration': { voters: { type: 'node', list: true, filled: true } },
  /**
   * Supplies a snapshot up to `index`, as the state machine's answer to `take-snapshot`. Without a state machine, a
   * user can send this request to compact the log now.
   */
  snapshot: { index: { type: 'integer', minimum: 0 }, data: { type: 'json' } },
} as const satisfies Requests;

import { defaultsOf, type Requests, type Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';

/**
 * Every optional part of the algorithm is a setting. Timeouts are those that the paper's section 9.3 recommends; a
 * heartbeat every half of the shortest.
 */
export const raftSettings = {
  /** Voters of the first configuration; empty: every node that runs Raft. */
  voters: { type: 'node', list: true, default: [] },
  /** Non-voting members of the first configuration (dissertation, section 4.2.1). */
  learners: { type: 'node', list: true, default: [] },
  /** The election timeout is drawn uniformly from [min, max] (paper, section 5.2); it is `min` where `max` is less. */
  electionTimeoutMin: { type: 'duration', default: 150 * MILLISECOND, minimum: MILLISECOND, maximum: DAY },
  electionTimeoutMax: { type: 'duration', default: 300 * MILLISECOND, minimum: MILLISECOND, maximum: DAY },
  heartbeatInterval: { type: 'duration', default: 75 * MILLISECOND, minimum: MILLISECOND, maximum: DAY },
  /** Ask whether an election could be won before the term is raised (dissertation, section 9.6). */
  preVote: { type: 'boolean', default: false },
  /**
   * A leader that hears of no majority for an election timeout steps down; a follower that hears of one refuses votes
   * (6.2, 4.2.3).
   */
  checkQuorum: { type: 'boolean', default: false },
  /** A new leader commits a blank entry of its own term (paper, section 8). */
  noOp: { type: 'boolean', default: true },
  /** A refused AppendEntries names the conflicting term and its first index (paper, end of section 5.3). */
  conflictBackup: { type: 'boolean', default: true },
  /** Most entries in one AppendEntries. */
  entriesMax: { type: 'integer', default: 64, minimum: 1, maximum: 1_000_000 },
  /**
   * How members change: one at a time (dissertation, section 4.2), or any number by joint consensus (paper, section 6).
   */
  membership: { type: 'text', choices: ['single', 'joint'], default: 'single' },
  /** Rounds of replication in which a new server must catch up (dissertation, section 4.2.1). */
  catchUpRounds: { type: 'integer', default: 10, minimum: 1, maximum: 1_000_000 },
  /** Applied entries after which the log is compacted; 0: never (paper, section 7). */
  snapshotThreshold: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000 },
  /** Bytes of a snapshot in one InstallSnapshot. */
  snapshotChunk: { type: 'integer', default: 1024, minimum: 1, maximum: 1_000_000_000 },
  /** How a read is served (dissertation, section 6.4). */
  reads: { type: 'text', choices: ['log', 'read-index', 'lease'], default: 'read-index' },
  /** By how much clocks may run apart, in parts per million: a lease is that much shorter than an election timeout. */
  clockDriftBound: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000 },
  /** How long the disk takes to sync; what depends on it waits. 0: at once. */
  syncDelay: { type: 'duration', default: 0, maximum: DAY },
  /** The process above, which is told what to apply; empty: none. */
  stateMachine: { type: 'text', choices: ['', 'kv', 'kafka', 'rabbitmq', 'consul'], default: '' },
  /** What is on the disk at the first start, for a scenario that begins in the middle of a story. */
  initial: {
    type: 'object',
    fields: {
      currentTerm: { type: 'integer', minimum: 0, maximum: 1_000_000_000 },
      votedFor: { type: 'node', orNull: true },
      /** `terms[i]` is the term of the entry at index i + 1; `commands[i]` its command, if it has one. */
      terms: { type: 'integer', list: true, minimum: 1, maximum: 1_000_000_000 },
      commands: { type: 'text', list: true, optional: true },
    },
    default: null,
  },
} as const satisfies Settings;

export const raftDefaults = defaultsOf(raftSettings);

/**
 * What may be asked of a server, by a person, a scenario, or the process above (`told`). `ref` comes back with the
 * answer.
 */
export const raftRequests = {
  propose: { data: { type: 'json' }, ref: { type: 'text', optional: true } },
  /** `unchecked`: whoever takes itself for the leader answers at once, though another one may have been elected. */
  read: { ref: { type: 'text' }, unchecked: { type: 'boolean', optional: true } },
  /** The election timeout elapses now. */
  campaign: {},
  transfer: { to: { type: 'node' } },
  'add-server': { server: { type: 'node' } },
  'add-learner': { server: { type: 'node' } },
  'remove-server': { server: { type: 'node' } },
  /** Joint consensus: all voters of C_new. */
  'change-configuration': { voters: { type: 'node', list: true, filled: true } },
  /** The state machine's answer to `take-snapshot`, or a request to compact now where there is no state machine. */
  snapshot: { index: { type: 'integer', minimum: 0 }, data: { type: 'json' } },
} as const satisfies Requests;

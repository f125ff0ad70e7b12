/**
 * Raft's state and message types, named as in the extended paper (Ongaro, Ousterhout: "In Search of an Understandable
 * Consensus Algorithm", extended version, 2014) and in the dissertation (Ongaro: "Consensus: Bridging Theory and
 * Practice", 2014).
 */
import type { Json } from '../../../core/util/json.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Log } from './log.ts';
import type { raftRequests, raftSettings } from './settings.ts';

export type Config = ConfigOf<typeof raftSettings>;
/** The contents of the disk at the first start, for a scenario that begins with existing logs. */

/**
 * The cluster's members. In a joint configuration (C_old,new) `votersOld` holds the voters of C_old; otherwise it is
 * empty.
 */
export type Configuration = {
  readonly voters: readonly NodeId[];
  readonly votersOld: readonly NodeId[];
  readonly learners: readonly NodeId[];
};

export type Entry =
  | { readonly term: number; readonly kind: 'command'; readonly data: Json }
  | { readonly term: number; readonly kind: 'no-op' }
  | { readonly term: number; readonly kind: 'configuration'; readonly configuration: Configuration };

/** A snapshot of the state machine, which replaces a prefix of the log (Raft paper, Figure 12). */
export type Snapshot = {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly configuration: Configuration;
  readonly data: Json;
};

/** What survives a crash (Raft paper, Figure 2, "Persistent state"; section 7 for the snapshot). */
export type Disk = {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly log: Log;
  readonly snapshot: Snapshot | null;
};

export type Message =
  | {
      readonly kind: 'RequestVote';
      readonly term: number;
      readonly candidateId: NodeId;
      readonly lastLogIndex: number;
      readonly lastLogTerm: number;
      /** The request is a Pre-Vote, which changes no server's term (Ongaro's dissertation, section 9.6). */
      readonly preVote: boolean;
      /**
       * The leader asked for this election (Ongaro's dissertation, section 3.10), so voters grant it even though they
       * have a leader.
       */
      readonly transfer: boolean;
    }
  | {
      readonly kind: 'RequestVoteReply';
      readonly term: number;
      readonly voteGranted: boolean;
      readonly preVote: boolean;
    }
  | {
      readonly kind: 'AppendEntries';
      readonly term: number;
      readonly leaderId: NodeId;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly entries: readonly Entry[];
      readonly leaderCommit: number;
      /**
       * The number of the leader's heartbeat round. A reply echoes it, which proves for reads and leases that the
       * sender was still leader when the round began.
       */
      readonly round: number;
    }
  | {
      readonly kind: 'AppendEntriesReply';
      readonly term: number;
      readonly success: boolean;
      /**
       * On success, the last index at which the follower's log is known to match the leader's; on refusal, the
       * request's `prevLogIndex`.
       */
      readonly matchIndex: number;
      /**
       * On refusal: the term of the conflicting entry (0: there is none) and the first index that the leader should
       * try.
       */
      readonly conflictTerm: number;
      readonly conflictIndex: number;
      /**
       * The heartbeat round of the AppendEntries that is answered; 0 if that message was of an older term, so that the
       * reply proves nothing to the current leader.
       */
      readonly round: number;
    }
  | {
      readonly kind: 'InstallSnapshot';
      readonly term: number;
      readonly leaderId: NodeId;
      readonly lastIncludedIndex: number;
      readonly lastIncludedTerm: number;
      readonly configuration: Configuration;
      readonly offset: number;
      /** Bytes of the snapshot in this chunk. */
      readonly bytes: number;
      /** The snapshot's content, which only the last chunk carries; the other chunks have only a length. */
      readonly data: Json;
      readonly done: boolean;
      /**
       * The leader's heartbeat round, as in AppendEntries. Needed here too, because a follower that is receiving a
       * snapshot gets no other message from the leader.
       */
      readonly round: number;
    }
  | {
      readonly kind: 'InstallSnapshotReply';
      readonly term: number;
      readonly lastIncludedIndex: number;
      /** How many bytes of the snapshot the follower has received so far. */
      readonly offset: number;
      readonly done: boolean;
      readonly round: number;
    }
  | { readonly kind: 'TimeoutNow'; readonly term: number; readonly leaderId: NodeId }
  /** A follower passes a proposal (etcd's MsgProp) or a read (MsgReadIndex) on to its leader. */
  | {
      readonly kind: 'Forward';
      readonly term: number;
      readonly id: string;
      readonly read: boolean;
      readonly data: Json;
    }
  /** The leader's answer to `Forward`: the log index of the proposal, or the read index. */
  | { readonly kind: 'ForwardReply'; readonly term: number; readonly id: string; readonly index: number };

export type Timer = 'election' | 'heartbeat' | 'sync' | 'transfer' | 'stop';

export type Request = RequestOf<typeof raftRequests>;

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** A leader's record of another server (Raft paper, Figure 2, "Volatile state on leaders"). */
export type Progress = {
  readonly server: NodeId;
  readonly nextIndex: number;
  readonly matchIndex: number;
  /** When the follower last answered in this term, by the leader's clock. */
  readonly heardAt: Nanoseconds;
  /** The newest round of heartbeats that the follower has answered. */
  readonly round: number;
  /** How many bytes of the snapshot the follower has received; null unless a snapshot is being sent to it. */
  readonly snapshotOffset: number | null;
  /**
   * Whether the leader is still searching for the point where the follower's log matches its own. It then sends one
   * AppendEntries at a time, repeated by the heartbeat; otherwise messages are pipelined.
   */
  readonly probing: boolean;
};

/** A read waiting for its round of heartbeats and for its index to be applied (Ongaro's dissertation, section 6.4). */
export type PendingRead = Reader & { readonly index: number; readonly round: number };

/** The origin of a read: the state machine of this server, or of the follower `from`. */
export type Reader = { readonly ref: string; readonly from: NodeId | null };

/**
 * A state machine's request that a follower forwards to the leader. `index` is a read's read index, once the leader has
 * sent it.
 */
export type Forwarded = {
  readonly ref: string;
  readonly since: Nanoseconds;
  readonly read: boolean;
  readonly data: Json;
  readonly isSent: boolean;
  readonly index: number | null;
};

/**
 * The progress of copying the log to a new `server` before it gets a vote. The current `round` ends when the server has
 * the log up to index `target`. `waiting` lists the other new servers, and `goal` is the configuration to adopt
 * afterwards.
 */
export type CatchUp = {
  readonly server: NodeId;
  readonly round: number;
  readonly target: number;
  readonly startedAt: Nanoseconds;
  readonly waiting: readonly NodeId[];
  readonly goal: Configuration;
};

export type State = Disk & {
  readonly role: Role;
  readonly leaderId: NodeId | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The newest configuration in the log, committed or not (Ongaro's dissertation, 4.1), and its log index. */
  readonly configuration: Configuration;
  readonly configurationIndex: number;
  /** Servers that have answered this candidate. */
  readonly votes: readonly { readonly server: NodeId; readonly granted: boolean }[];
  /** On a leader: the progress of each other member, in the order of the configuration. */
  readonly progress: readonly Progress[];
  /**
   * The number of this leader's latest heartbeat round. `rounds` has the start times of the recent rounds, by the
   * leader's clock.
   */
  readonly round: number;
  readonly rounds: readonly { readonly round: number; readonly at: Nanoseconds }[];
  readonly reads: readonly PendingRead[];
  /** The requests forwarded to the leader, oldest first. */
  readonly forwarded: readonly Forwarded[];
  /** The server was asked to shut down while it was the leader, and is waiting for its successor to take over. */
  readonly isStopping: boolean;
  /** When this server last heard from a leader of its term (own clock); null: never since it started. */
  readonly leaderHeardAt: Nanoseconds | null;
  /**
   * When the server last restarted from its disk (own clock). Until it hears from a leader, `leaderHeardAt` has the
   * same time.
   */
  readonly recoveredAt: Nanoseconds | null;
  /** The target of an ongoing leadership transfer (Ongaro's dissertation, section 3.10). */
  readonly transferTo: NodeId | null;
  /** This leader has sent TimeoutNow, so an election may come at any time, and the lease is void. */
  readonly timeoutNowSent: boolean;
  /** A server being caught up before it is added (Ongaro's dissertation, section 4.2.1). */
  readonly catchingUp: CatchUp | null;
  /**
   * The snapshot that is arriving in chunks from the leader of `term`. `offset` is the number of bytes received so far.
   */
  readonly arriving: { readonly term: number; readonly lastIncludedIndex: number; readonly offset: number } | null;
  /** Whether there are writes that have not been synced to disk yet. */
  readonly syncing: boolean;
  /** The outgoing messages that are held until the disk sync ends. */
  readonly outbox: readonly { readonly to: NodeId; readonly message: Message; readonly background: boolean }[];
};

/** A writable copy of the state that has not been returned to the kernel yet. */
export type Draft = { -readonly [Field in keyof State]: State[Field] };

/**
 * A mutable shallow copy of the state. Written out key by key because this runs for every message, and object spread
 * costs ten times as much.
 */
export function draftOfState(state: State): Draft {
  return {
    currentTerm: state.currentTerm,
    votedFor: state.votedFor,
    log: state.log,
    snapshot: state.snapshot,
    role: state.role,
    leaderId: state.leaderId,
    commitIndex: state.commitIndex,
    lastApplied: state.lastApplied,
    configuration: state.configuration,
    configurationIndex: state.configurationIndex,
    votes: state.votes,
    progress: state.progress,
    round: state.round,
    rounds: state.rounds,
    reads: state.reads,
    forwarded: state.forwarded,
    isStopping: state.isStopping,
    leaderHeardAt: state.leaderHeardAt,
    recoveredAt: state.recoveredAt,
    transferTo: state.transferTo,
    timeoutNowSent: state.timeoutNowSent,
    catchingUp: state.catchingUp,
    arriving: state.arriving,
    syncing: state.syncing,
    outbox: state.outbox,
  };
}

/**
 * A copy of the state with some fields changed. All states are built by `draftOfState`, so they share one hidden class in
 * V8; a spread would create a new class and slow down every later read.
 */
export function stateWith(state: State, fields: Partial<State>): Draft {
  return Object.assign(draftOfState(state), fields);
}

/**
 * The state and messages of Viewstamped Replication (Liskov, Cowling, "Viewstamped Replication Revisited",
 * MIT-CSAIL-TR-2012-021). The view number determines the primary, which orders the clients' operations. If the primary
 * fails, a backup takes over. Nothing is written to disk, so a crashed replica recovers its state from the others.
 *
 * The rule that votes from before a crash no longer count comes from Michael, Ports, Sharma, Szekeres, "Recovering
 * Shared Objects Without Stable Storage", DISC 2017.
 */
import type { Json } from '../../../core/util/json.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Incarnation } from './crash-vectors.ts';
import type { viewstampedRequests, viewstampedSettings } from './settings.ts';

export type Config = ConfigOf<typeof viewstampedSettings>;
export type Request = RequestOf<typeof viewstampedRequests>;

/** A log entry: an operation, and the view in which the primary ordered it. `data` is null for a read. */
export type Entry = { readonly view: number; readonly data: Json };

export type Message =
  /** Asks a backup to append `entry` as operation number `op`. All operations up to `commit` are committed. */
  | {
      readonly kind: 'Prepare';
      readonly view: number;
      readonly op: number;
      readonly entry: Entry;
      readonly commit: number;
    }
  /** Acknowledges that the backup has all operations up to `op`. */
  | { readonly kind: 'PrepareOk'; readonly view: number; readonly op: number }
  | { readonly kind: 'Commit'; readonly view: number; readonly commit: number }
  | { readonly kind: 'StartViewChange'; readonly view: number }
  | {
      readonly kind: 'DoViewChange';
      readonly view: number;
      readonly lastNormal: number;
      readonly log: readonly Entry[];
      readonly commit: number;
      readonly lives: readonly Incarnation[];
    }
  | { readonly kind: 'StartView'; readonly view: number; readonly log: readonly Entry[]; readonly commit: number }
  | { readonly kind: 'Recovery'; readonly nonce: number }
  /** The reply to Recovery. `log` is null unless the sender is the primary. */
  | {
      readonly kind: 'RecoveryResponse';
      readonly view: number;
      readonly nonce: number;
      readonly log: readonly Entry[] | null;
      readonly commit: number;
      readonly lives: readonly Incarnation[];
    }
  | { readonly kind: 'GetState'; readonly view: number; readonly op: number }
  /** The reply to GetState: the log entries after operation number `op`. */
  | {
      readonly kind: 'NewState';
      readonly view: number;
      readonly op: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
    };

/** A received message of the given kind, with its sender. */
export type Received<Kind extends Message['kind']> = {
  readonly from: NodeId;
  readonly message: Extract<Message, { readonly kind: Kind }>;
};

export type State = {
  /** All replicas, including this one. */
  readonly servers: readonly NodeId[];
  /**
   * `primary` or `backup` in normal operation. During a view change or recovery, the replica processes no operations.
   */
  readonly role: 'primary' | 'backup' | 'view-change' | 'recovering';
  readonly view: number;
  /** The last view in which this replica was in normal operation, as primary or backup. */
  readonly lastNormal: number;
  readonly log: Table<Entry>;
  /** The number of the newest operation in the log. */
  readonly op: number;
  /** All operations up to this one are committed, and applied. */
  readonly commit: number;
  /** The crash vector: the latest known incarnation of each replica that has restarted. */
  readonly lives: readonly Incarnation[];
  /** As primary: the highest operation number that each backup has acknowledged. */
  readonly prepared: readonly { readonly node: NodeId; readonly op: number }[];
  /** As primary: the number of the newest operation at the time of the last heartbeat. */
  readonly reminded: number;
  /** As primary: the pending reads, each with the operation number of its log entry. */
  readonly reads: readonly { readonly ref: string; readonly op: number }[];
  /**
   * During a view change: the replicas that have voted for the new view. `logs` has the DoViewChange messages that the
   * new primary has received.
   */
  readonly wanting: readonly NodeId[];
  readonly logs: readonly Received<'DoViewChange'>[];
  /** During recovery: the responses received so far. */
  readonly responses: readonly Received<'RecoveryResponse'>[];
};

export type Timer = 'election' | 'heartbeat';

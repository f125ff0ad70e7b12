/** Messages and state of primary-replica replication. */
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { replicationRequests, replicationSettings } from './settings.ts';
import type { Entry, Log, LogPosition } from '../../shared/layers/database-log.ts';

export type Config = ConfigOf<typeof replicationSettings>;
export type Request = RequestOf<typeof replicationRequests>;

export type Message =
  | { readonly kind: 'Write'; readonly number: number }
  | { readonly kind: 'Written'; readonly number: number; readonly place: LogPosition }
  | { readonly kind: 'Read'; readonly number: number; readonly after: number }
  | { readonly kind: 'Row'; readonly number: number; readonly value: number; readonly timeline: number }
  /** A replica refuses a write, and names its primary. */
  | { readonly kind: 'ReadOnly'; readonly number: number; readonly primary: NodeId | null }
  /** A replica requests the entries after its log position. */
  | { readonly kind: 'Follow'; readonly place: LogPosition }
  /** The primary's log after `after`; without entries, a keepalive. `length`: the length of the whole log. */
  | {
      readonly kind: 'Log';
      readonly timeline: number;
      readonly after: LogPosition;
      readonly entries: readonly Entry[];
      readonly length: number;
      /** The primary has no connection to this replica yet, as after a restart. */
      readonly isNew?: true;
    }
  | { readonly kind: 'Received'; readonly timeline: number; readonly length: number }
  /** The replica's log has diverged from the primary's; they can match up to `place` at most. */
  | { readonly kind: 'Diverged'; readonly timeline: number; readonly place: LogPosition }
  /** `behind`: the replicas that may lack a synchronous write. The primary names them, and the monitor repeats them. */
  | { readonly kind: 'Check'; readonly behind?: readonly NodeId[] }
  | {
      readonly kind: 'Alive';
      readonly primary: boolean;
      readonly timeline: number;
      readonly behind?: readonly NodeId[];
    }
  /** The primary is shutting down. */
  | { readonly kind: 'Resign' }
  /** Tells a server to stop following primaries of older timelines. */
  | { readonly kind: 'Stop'; readonly timeline: number }
  | { readonly kind: 'Stopped'; readonly timeline: number; readonly place: LogPosition }
  | { readonly kind: 'Promote'; readonly timeline: number; readonly heard: number };

/** A write that is not confirmed yet. */
export type Pending = { readonly index: number; readonly client: NodeId; readonly number: number };
/** A read that waits until the replica has applied `after` entries. */
export type WaitingRead = { readonly client: NodeId; readonly number: number; readonly after: number };

export type ServerState = {
  readonly role: 'primary' | 'replica' | 'diverged';
  readonly log: Log;
  /** The newest known timeline. Primaries of older ones are ignored. */
  readonly timeline: number;
  readonly source: NodeId | null;
  /** This server's log is a prefix of its source's. */
  readonly joined: boolean;
  /** When the source's log last arrived without a gap. */
  readonly heardAt: Nanoseconds;
  readonly applied: number;
  /** The value of each client's row, from the applied entries. */
  readonly rows: { readonly [client: NodeId]: number };
  /** On a primary: the log length that each replica has acknowledged. */
  readonly received: readonly { readonly node: NodeId; readonly length: number }[];
  readonly pending: readonly Pending[];
  readonly readings: readonly WaitingRead[];
  /** The primary has fallen back to asynchronous replication, until a replica has caught up. */
  readonly fallen: boolean;
  /** On a synchronous primary: the replicas that the monitor has agreed not to promote. */
  readonly excused: readonly NodeId[];
  /** The writes of a service on this node that are not confirmed yet (`application.ts`). */
  readonly delegated: readonly { readonly ref: number; readonly at: Nanoseconds }[];
};

export type ClientState = {
  readonly role: 'client';
  /** The number of writes so far, the last confirmed write, and that write's log position. */
  readonly written: number;
  readonly confirmed: number;
  readonly place: LogPosition;
  /** When the newest write was first sent, so that its latency includes retries. */
  readonly writtenAt: Nanoseconds;
  readonly server: NodeId;
  readonly asked: { readonly kind: 'write' | 'read'; readonly at: Nanoseconds; readonly of: NodeId } | null;
  /** The number of reads that returned a value older than the client's own write. */
  readonly stale: number;
};

export type MonitorState = {
  readonly role: 'monitor';
  readonly primary: NodeId;
  /** The newest timeline that the monitor has assigned, or begun a failover for. */
  readonly timeline: number;
  /** The number of consecutive unanswered health checks. */
  readonly missed: number;
  /** The replicas that must not be promoted. */
  readonly behind: readonly NodeId[];
  /** During a failover: the servers that have left the old primary, with their log positions. Otherwise null. */
  readonly stopped: readonly { readonly node: NodeId; readonly place: LogPosition }[] | null;
};

export type State = ServerState | ClientState | MonitorState;
/** The durable part of a process's state. */
export type Disk = Pick<ServerState, 'role' | 'log' | 'timeline'> | MonitorState;
export type Timer =
  | 'keepalive'
  | 'apply'
  | 'fallback'
  | 'write'
  | 'patience'
  | 'check'
  | 'lease'
  | 'handover'
  | 'resume';
export type Process = Self<Config, Message, Timer>;

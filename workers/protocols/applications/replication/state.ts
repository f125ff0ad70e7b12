/** A database and its replicas: one writes, the others follow its log. */
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { replicationRequests, replicationSettings } from './settings.ts';

export type Config = ConfigOf<typeof replicationSettings>;
export type Request = RequestOf<typeof replicationRequests>;

/**
 * The `number`-th write of a client: it sets that client's row to this number. A timeline is the log of one primary
 * (PostgreSQL, section 25.3.6).
 */
export type Entry = { readonly timeline: number; readonly client: NodeId; readonly number: number };

/** A place in a log: so many entries, the last of them of this timeline. */
export type Place = { readonly timeline: number; readonly length: number };

/** What a server has written down; entries are counted from 1. */
export type Log = { readonly entries: Table<Entry>; readonly length: number };

export type Message =
  | { readonly kind: 'Write'; readonly number: number }
  | { readonly kind: 'Written'; readonly number: number; readonly place: Place }
  | { readonly kind: 'Read'; readonly number: number; readonly after: number }
  | { readonly kind: 'Row'; readonly number: number; readonly value: number; readonly timeline: number }
  /** It does not take writes; whom it follows does. */
  | { readonly kind: 'ReadOnly'; readonly number: number; readonly primary: NodeId | null }
  /** A replica asks for what comes after its own log. */
  | { readonly kind: 'Follow'; readonly place: Place }
  /** The primary's log after `after`; without entries, a sign of life. `length`: how long it is in all. */
  | {
      readonly kind: 'Log';
      readonly timeline: number;
      readonly after: Place;
      readonly entries: readonly Entry[];
      readonly length: number;
    }
  | { readonly kind: 'Received'; readonly timeline: number; readonly length: number }
  /** The replica's log has something that the primary's has not: they can be the same up to this place. */
  | { readonly kind: 'Diverged'; readonly timeline: number; readonly place: Place }
  | { readonly kind: 'Check' }
  | { readonly kind: 'Alive'; readonly primary: boolean; readonly timeline: number }
  /** Nobody listens to a primary of an older timeline any more. */
  | { readonly kind: 'Stop'; readonly timeline: number }
  | { readonly kind: 'Stopped'; readonly timeline: number; readonly place: Place }
  | { readonly kind: 'Promote'; readonly timeline: number; readonly heard: number };

/** A write that is not confirmed yet. */
export type Pending = { readonly index: number; readonly client: NodeId; readonly number: number };
/** A read that waits until the replica has applied so much. */
export type Reading = { readonly client: NodeId; readonly number: number; readonly after: number };

export type ServerState = {
  readonly role: 'primary' | 'replica' | 'diverged';
  readonly log: Log;
  /** The newest timeline that it has heard of: it listens to no older primary. */
  readonly timeline: number;
  readonly source: NodeId | null;
  /** Its log is the beginning of its source's. */
  readonly joined: boolean;
  readonly applied: number;
  /** What the rows of the clients hold, as far as the log is applied. */
  readonly rows: { readonly [client: NodeId]: number };
  /** Of a primary: how far each replica has its log. */
  readonly received: readonly { readonly node: NodeId; readonly length: number }[];
  readonly pending: readonly Pending[];
  readonly readings: readonly Reading[];
  /** It has waited for replicas too long, and does without them until one has caught up. */
  readonly fallen: boolean;
  /** The writes of a service on this node that are not confirmed yet (`application.ts`). */
  readonly delegated: readonly { readonly ref: number; readonly at: Nanoseconds }[];
};

export type ClientState = {
  readonly role: 'client';
  /** Its writes so far, and the last that was confirmed, with its place. */
  readonly written: number;
  readonly confirmed: number;
  readonly place: Place;
  /** When the newest write was first sent: its repetitions add to its time. */
  readonly writtenAt: Nanoseconds;
  readonly server: NodeId;
  readonly asked: { readonly kind: 'write' | 'read'; readonly at: Nanoseconds; readonly of: NodeId } | null;
  /** How often it read an older value than it had written. */
  readonly stale: number;
};

export type MonitorState = {
  readonly role: 'monitor';
  readonly primary: NodeId;
  /** The newest that it has given to a server, or asked others to stop for. */
  readonly timeline: number;
  /** Checks in a row that nobody answered. */
  readonly missed: number;
  /** Who has stopped listening to the old primary, and how long each log is; null while the primary is well. */
  readonly stopped: readonly { readonly node: NodeId; readonly place: Place }[] | null;
};

export type State = ServerState | ClientState | MonitorState;
/** What survives a crash. */
export type Disk = Pick<ServerState, 'role' | 'log' | 'timeline'> | MonitorState;
export type Timer = 'keepalive' | 'apply' | 'fallback' | 'write' | 'patience' | 'check';
export type Process = Self<Config, Message, Timer>;

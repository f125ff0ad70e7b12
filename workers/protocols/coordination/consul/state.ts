import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { consulRequests, consulSettings } from './settings.ts';

export type Config = ConfigOf<typeof consulSettings>;
export type Request = RequestOf<typeof consulRequests>;

export type Mode = 'default' | 'consistent' | 'stale';

/** The commands that the servers replicate through Raft. */
export type Command =
  | { readonly kind: 'register'; readonly node: NodeId; readonly passing: boolean }
  /** A machine's gossip status. One that has left is removed from the catalogue. */
  | { readonly kind: 'member'; readonly node: NodeId; readonly standing: 'alive' | 'dead' | 'left' }
  | { readonly kind: 'session'; readonly node: NodeId; readonly session: string }
  | { readonly kind: 'end-session'; readonly session: string }
  | { readonly kind: 'acquire'; readonly key: string; readonly session: string }
  | { readonly kind: 'release'; readonly key: string; readonly session: string };

/** `HELD`: another session has the lock. */
export type Status = 'OK' | 'REFUSED' | 'NO_LEADER' | 'HELD';
/** `WAITING`: the query is still open. `CLOSED`: the server's process is gone. */
export type WatchStatus = 'WAITING' | 'CHANGED' | 'NO_LEADER' | 'CLOSED';

/** A blocking query on the key of a lock. */
export type Watch = {
  readonly kind: 'Watch';
  readonly number: number;
  readonly client: NodeId;
  readonly forwarded: boolean;
  readonly key: string;
  readonly session: string;
  readonly holds: boolean;
};
export type Watcher = { readonly from: NodeId; readonly watch: Watch; readonly isForwarded: boolean };

/** A request goes to any server, which forwards it if only the leader may answer. */
export type Message =
  | Watch
  | { readonly kind: 'WatchAnswer'; readonly number: number; readonly client: NodeId; readonly status: WatchStatus }
  | {
      readonly kind: 'Write';
      readonly number: number;
      readonly client: NodeId;
      readonly forwarded: boolean;
      readonly command: Command;
    }
  | {
      readonly kind: 'Read';
      readonly number: number;
      readonly client: NodeId;
      readonly forwarded: boolean;
      readonly mode: Mode;
    }
  | {
      readonly kind: 'Renew';
      readonly number: number;
      readonly client: NodeId;
      readonly forwarded: boolean;
      readonly session: string;
    }
  | {
      readonly kind: 'Answer';
      readonly number: number;
      readonly client: NodeId;
      readonly status: Status;
      readonly index: number;
      readonly nodes: readonly NodeId[];
    };

export type Asked = Exclude<Message, { kind: 'Answer' | 'WatchAnswer' }>;

/** An instance of the service: whether its own check passes, and whether its machine is alive. */
export type Instance = { readonly passing: boolean; readonly present: boolean };

export type Store = {
  readonly instances: Table<Instance>;
  /** The node of each session, by session id. */
  readonly sessions: Table<NodeId>;
  /** By key, the session that holds it. */
  readonly locks: Table<string>;
};

/** A request that waits for Raft, with the node from which it came. */
export type Pending = { readonly ref: string; readonly from: NodeId; readonly asked: Asked };

export type ServerState = {
  readonly role: 'server';
  readonly store: Store;
  readonly index: number;
  readonly pending: readonly Pending[];
  readonly refs: number;
  /** The blocking queries, by client. */
  readonly watchers: Table<Watcher>;
  /** Member statuses from gossip that the catalogue does not have yet. */
  readonly members: Table<'alive' | 'dead' | 'left'>;
  /** By this server's clock: each session's last renewal, and the end of each key's lock-delay. */
  readonly renewed: Table<Nanoseconds>;
  readonly delays: Table<Nanoseconds>;
};

/** A reader's last answer in each read mode. */
export type Found = {
  readonly mode: Mode;
  readonly status: Status | 'SILENCE';
  readonly nodes: readonly NodeId[];
  readonly index: number;
};

export type Task = 'register' | 'session' | 'renew' | 'acquire' | 'release' | 'destroy' | Mode;

export type AgentState = {
  readonly role: 'reader' | 'instance';
  readonly phase: 'running' | 'stopping' | 'left';
  /** The index of the server to ask, and the servers that gossip reports as gone. */
  readonly server: number;
  readonly gone: readonly NodeId[];
  readonly number: number;
  /** The request under way, and the queued ones. */
  readonly asking: Task | null;
  readonly tasks: readonly Task[];
  /** The server that the agent asked last. Gossip may have changed the list of servers since. */
  readonly asked: NodeId | null;
  readonly found: readonly Found[];
  /** Whether the program works, the result of the agent's check, and the result last sent to the catalogue. */
  readonly works: boolean;
  readonly passing: boolean;
  readonly registered: boolean | null;
  readonly checkedAt: Nanoseconds;
  readonly session: string | null;
  readonly holds: boolean;
  /** The blocking query: since when it has been without an answer, and how many errors in a row the program got. */
  readonly watch: {
    readonly number: number;
    readonly isSent: boolean;
    readonly since: Nanoseconds | null;
    readonly failures: number;
  } | null;
};

export type State = ServerState | AgentState;
export type Timer =
  | 'check'
  | 'sync'
  | 'look'
  | 'timeout'
  | 'retry'
  | 'lock'
  | 'session'
  | 'acquire'
  | 'watch'
  | 'reconcile'
  | 'sessions';
export type Process = Self<Config, Message, Timer>;

/** The state and messages of ZooKeeper: servers replicate a tree of znodes, by which clients coordinate. */
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { zookeeperRequests, zookeeperSettings } from './settings.ts';

export type Config = ConfigOf<typeof zookeeperSettings>;
export type Request = RequestOf<typeof zookeeperRequests>;

/** The number of a transaction: the epoch of its leader in the upper 32 bits, a counter in the lower ones. */
export type Zxid = number;
/** A 64-bit session id as a string of digits; `NO_SESSION` where there is none. */
export type SessionId = string;

/**
 * A node of the tree, with the field names of `Stat` in zookeeper.jute. `cversion` counts the children ever created.
 */
export type Znode = {
  readonly data: string;
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  readonly ctime: Nanoseconds;
  readonly mtime: Nanoseconds;
  readonly version: number;
  readonly cversion: number;
  /** The session that owns an ephemeral node. */
  readonly owner: SessionId | null;
  /** In the order in which they were created. */
  readonly children: readonly string[];
};

/**
 * A session lasts while some server hears from its client at least every `timeout`. Real servers know only the session
 * id; `client` is the name for captions.
 */
export type Session = { readonly timeout: Nanoseconds; readonly client: NodeId };

/** The replicated state: nodes by their paths, and sessions. */
export type Database = { readonly nodes: Table<Znode>; readonly sessions: Table<Session> };

export type ErrorName =
  | 'OK'
  | 'NONODE'
  | 'NODEEXISTS'
  | 'NOTEMPTY'
  | 'BADVERSION'
  | 'NOCHILDRENFOREPHEMERALS'
  | 'BADARGUMENTS'
  | 'RUNTIMEINCONSISTENCY'
  | 'CONNECTIONLOSS'
  | 'SESSIONEXPIRED';

export type Write =
  | {
      readonly type: 'create';
      readonly path: string;
      readonly data: string;
      readonly ephemeral: boolean;
      readonly sequential: boolean;
    }
  | { readonly type: 'setData'; readonly path: string; readonly data: string; readonly version: number }
  /** `check` occurs only in a `multi`. */
  | { readonly type: 'delete' | 'check'; readonly path: string; readonly version: number };

/** The operations that a client can request. */
export type Operation =
  | Write
  | { readonly type: 'exists' | 'getData' | 'getChildren'; readonly path: string; readonly watch: boolean }
  | { readonly type: 'sync'; readonly path: string }
  | { readonly type: 'multi'; readonly operations: readonly Write[] }
  | {
      readonly type: 'setWatches';
      readonly relativeZxid: Zxid;
      readonly data: readonly string[];
      readonly exist: readonly string[];
      readonly child: readonly string[];
    }
  | { readonly type: 'ping' }
  | { readonly type: 'closeSession' };

/** The effect of a transaction. It is deterministic, so all servers reach the same state. */
export type Change =
  | { readonly type: 'create'; readonly path: string; readonly data: string; readonly ephemeral: boolean }
  | { readonly type: 'setData'; readonly path: string; readonly data: string; readonly version: number }
  | { readonly type: 'delete'; readonly path: string }
  | { readonly type: 'check'; readonly path: string; readonly version: number }
  | ({ readonly type: 'createSession' } & Session)
  | { readonly type: 'closeSession' }
  | {
      readonly type: 'error';
      readonly error: ErrorName;
      /** For a `multi`: the result of each operation. */
      readonly errors?: readonly ErrorName[];
    }
  | { readonly type: 'multi'; readonly changes: readonly Change[] };

/** `cxid`: the client's own number of its request. */
export type Transaction = {
  readonly zxid: Zxid;
  readonly session: SessionId;
  readonly cxid: number;
  readonly time: Nanoseconds;
  readonly change: Change;
};

export type Stat = Omit<Znode, 'data' | 'children'> & { readonly dataLength: number; readonly numChildren: number };

export type Answer = {
  readonly kind: 'Response';
  readonly to: Operation['type'];
  readonly xid: number;
  readonly zxid: Zxid;
  readonly error: ErrorName;
  readonly path?: string;
  readonly data?: string;
  readonly stat?: Stat;
  readonly children?: readonly string[];
  /** For a `multi`: the result of each operation, and the path of each created node. */
  readonly results?: readonly {
    readonly type: Write['type'];
    readonly error: ErrorName;
    readonly path?: string;
    readonly stat?: Stat;
  }[];
};

export type EventType = 'NodeCreated' | 'NodeDeleted' | 'NodeDataChanged' | 'NodeChildrenChanged';

/** A server's vote in the leader election. */
export type Vote = {
  readonly leader: NodeId;
  /** The proposed leader's `myid`. The field's name is part of the digests of recordings. */
  readonly number: number;
  /** The proposed leader's last zxid. */
  readonly zxid: Zxid;
  readonly epoch: number;
};
export type Standing = 'LOOKING' | 'FOLLOWING' | 'LEADING' | 'OBSERVING';
export type Notification = {
  readonly kind: 'Notification';
  readonly standing: Standing;
  readonly vote: Vote;
  /** The election round (`electionEpoch`). */
  readonly round: number;
};

/** Packets between a leader and its learners, as `Leader.java` names them. */
export type QuorumPacket =
  | { readonly kind: 'FOLLOWERINFO' | 'OBSERVERINFO'; readonly epoch: number }
  | { readonly kind: 'LEADERINFO'; readonly epoch: number }
  | { readonly kind: 'ACKEPOCH'; readonly epoch: number; readonly zxid: Zxid }
  | { readonly kind: 'DIFF' | 'TRUNC' | 'NEWLEADER' | 'UPTODATE' | 'ACK' | 'COMMIT'; readonly zxid: Zxid }
  | { readonly kind: 'SNAP'; readonly zxid: Zxid; readonly database: Database }
  | { readonly kind: 'PROPOSAL' | 'INFORM'; readonly transaction: Transaction }
  | { readonly kind: 'REQUEST'; readonly session: SessionId; readonly cxid: number; readonly asks: LeaderRequest }
  | { readonly kind: 'SYNC'; readonly session: SessionId; readonly cxid: number }
  /** The leader's heartbeat. A learner's reply lists the sessions that it has heard from. */
  | { readonly kind: 'PING'; readonly zxid: Zxid; readonly touched: readonly SessionId[] | null }
  | {
      readonly kind: 'REVALIDATE';
      readonly session: SessionId;
      readonly timeout: Nanoseconds;
      readonly valid: boolean | null;
    };

/** A request that only the leader may execute. */
export type LeaderRequest =
  | Write
  | { readonly type: 'multi'; readonly operations: readonly Write[] }
  | ({ readonly type: 'createSession' } & Session)
  | { readonly type: 'closeSession' }
  | { readonly type: 'sync' };

/** The id of the connection over which a message travels. */
export type ClientConnection = { readonly connection: number };

export type Message = ClientConnection &
  (
    | {
        readonly kind: 'ConnectRequest';
        readonly lastZxidSeen: Zxid;
        readonly timeout: Nanoseconds;
        readonly session: SessionId;
      }
    | { readonly kind: 'ConnectResponse'; readonly timeout: Nanoseconds; readonly session: SessionId }
    | { readonly kind: 'Request'; readonly xid: number; readonly operation: Operation }
    | Answer
    | { readonly kind: 'WatcherEvent'; readonly type: EventType; readonly path: string }
    | Notification
    | QuorumPacket
    /** A write to the storage that the lock protects, and its answer. */
    | { readonly kind: 'Write'; readonly token: number }
    | { readonly kind: 'Written'; readonly token: number; readonly newest: number; readonly accepted: boolean }
  );

/** A server's persistent state. */
export type Disk = {
  /** The newest epoch that the server has promised to follow, and the epoch of the last leader that it followed. */
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly snapshot: { readonly zxid: Zxid; readonly database: Database };
  /** The transactions after `dropped`, keyed by zxid as sortable digits. The snapshot covers the earlier ones. */
  readonly log: Table<Transaction>;
  readonly dropped: Zxid;
};

/** A client's connection to a server. A request waits until those before it are answered. */
export type Connected = {
  readonly node: NodeId;
  readonly connection: number;
  readonly session: SessionId;
  readonly timeout: Nanoseconds;
  readonly isOpen: boolean;
  /** The first waiting request has been forwarded to the leader. */
  readonly isBusy: boolean;
  readonly waits: readonly { readonly xid: number; readonly operation: Operation }[];
};

/** One-time watches by path. A watcher is named like its connection. */
export type Watches = { readonly data: Table<readonly string[]>; readonly child: Table<readonly string[]> };

export type Learner = {
  readonly node: NodeId;
  readonly connection: number;
  readonly votes: boolean;
  readonly acceptedEpoch: number;
  /** The learner's last written transaction, as reported when it accepted the epoch. */
  readonly last: Zxid;
  readonly stage: 'informed' | 'acknowledged' | 'repeated' | 'synchronising' | 'synchronised';
  readonly heardAt: Nanoseconds;
};

/** The leader's state during its epoch. */
export type Leadership = {
  readonly stage: 'discovery' | 'synchronisation' | 'broadcast';
  /** 0 until a majority has reported its accepted epochs. */
  readonly epoch: number;
  readonly learners: Table<Learner>;
  /** The last zxid assigned, and the database as it will be when all proposals are committed. */
  readonly last: Zxid;
  readonly ahead: Database;
  /** The servers that have acknowledged each uncommitted proposal. */
  readonly acknowledged: Table<{ readonly zxid: Zxid; readonly by: readonly NodeId[] }>;
  /** The `sync` requests that wait for a transaction to be committed. */
  readonly syncs: readonly {
    readonly after: Zxid;
    readonly node: NodeId;
    readonly session: SessionId;
    readonly cxid: number;
  }[];
  /** When each session was heard of last, and when it ends if nobody hears of it again. */
  readonly sessions: Table<{ readonly heardAt: Nanoseconds; readonly endsAt: Nanoseconds }>;
};

/** A follower's or observer's record of its leader. */
export type Following = {
  readonly leader: NodeId;
  readonly connection: number;
  readonly stage: 'discovery' | 'synchronisation' | 'acknowledged' | 'broadcast';
  readonly epoch: number;
  /** The last zxid that the leader has declared committed. */
  readonly commit: Zxid;
  readonly touched: readonly SessionId[];
};

export type ServerState = {
  readonly role: 'server';
  readonly votes: boolean;
  readonly standing: Standing;
  readonly disk: Disk;
  /** The data after all transactions up to `delivered`. */
  readonly database: Database;
  readonly delivered: Zxid;
  readonly round: number;
  readonly vote: Vote;
  /** The servers to which this one has an election connection. */
  readonly reached: readonly NodeId[];
  /** The votes received: those of this round, and those of servers that already have a leader. */
  readonly heard: Table<Notification>;
  readonly patience: Nanoseconds;
  readonly reign: Leadership | null;
  readonly following: Following | null;
  readonly connections: Table<Connected>;
  readonly watches: Watches;
  /** How many session ids this server has assigned. */
  readonly sessionsMade: number;
};

/** The purpose of a client's request, which decides what it does with the answer. */
export type Purpose =
  | 'asked'
  | 'prepare'
  | 'queue'
  | 'find'
  | 'look'
  | 'watch'
  | 'release'
  | 'write'
  | 'sync'
  | 'read'
  | 'session';
export type Asked = { readonly xid: number; readonly operation: Operation; readonly purpose: Purpose };

/** How far a program has got with its recipe. */
export type Work = {
  readonly step: 'rests' | 'counts' | 'prepares' | 'queues' | 'looks' | 'waits' | 'holds' | 'releases';
  /** The client's own node below the recipe's path; empty if it has none. */
  readonly own: string;
  /** The node that the client watches. */
  readonly before: string;
  /** The client watches only that node, not the whole queue. */
  readonly watchesOne?: boolean;
  /** The client holds the leadership, not a lock. */
  readonly leads?: boolean;
  /** How many clients were ahead in the queue at the last read. */
  readonly ahead: number;
  /** The value that the client wrote or read last, and how often the storage has refused its writes. */
  readonly value: number;
  readonly refused: number;
};

export type ClientState = {
  readonly role: 'client';
  readonly phase: 'away' | 'connecting' | 'connected' | 'closed';
  readonly server: NodeId;
  readonly connection: number;
  readonly session: SessionId;
  readonly timeout: Nanoseconds;
  readonly lastZxid: Zxid;
  readonly lastXid: number;
  readonly asked: readonly Asked[];
  /** Requests that wait for a connection (`outgoingQueue`). */
  readonly queued: readonly Operation[];
  /** The server of the last connection, or else the first that was tried: a round of attempts ends here. */
  readonly lastServer: NodeId;
  readonly heardAt: Nanoseconds;
  readonly sentAt: Nanoseconds;
  /** The client's watches by path, so that it can register them again at another server. */
  readonly watches: Table<'data' | 'exist' | 'child'>;
  readonly work: Work;
  /** While the program is paused: the inputs that have arrived since. */
  readonly paused: { readonly since: Nanoseconds; readonly missed: readonly Missed[] } | null;
};

export type Missed =
  | { readonly from: NodeId; readonly message: Message }
  | { readonly timer: string }
  | { readonly operation: Operation }
  | { readonly ended: number };

export type StorageState = {
  readonly role: 'storage';
  readonly newest: number;
  /** The last writes, oldest first. */
  readonly writes: readonly { readonly client: NodeId; readonly token: number; readonly accepted: boolean }[];
};

export type State = ServerState | ClientState | StorageState;
export type Process = Self<Config, Message, string>;

import type { Replicas } from '../../shared/requests/autoscaler.ts';
import type { NumberMap } from '../../../core/util/number-map.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { TokenBucket } from '../../shared/requests/token-bucket.ts';
import type { BalancerState, Message as Http, Timer as BalancerTimer } from '../../balancing/balancer.ts';
import type { JobQueue } from '../../shared/requests/queue.ts';
import type { serviceRequests, serviceSettings } from './settings.ts';

export type Config = ConfigOf<typeof serviceSettings>;
export type Request = RequestOf<typeof serviceRequests>;
export type Target = Config['calls'][number];
export type Endpoint = Config['endpoints'][number];
export type EndpointStep = Endpoint['steps'][number];

/** `outbox`: the messages that a database stores with this write. */
export type HttpRequest = Extract<Http, { kind: 'Request' }> & { readonly outbox?: readonly Announcement[] };
/**
 * `connection`: the database holds this connection until `Release`. `primary`: where the write has to go instead.
 * `granted`: the caller's pool is limited to this many connections.
 */
export type HttpResponse = Extract<Http, { kind: 'Response' }> & {
  readonly connection?: number;
  readonly primary?: NodeId;
  readonly granted?: number;
};
/** Why a call has to be sent again. That does not count as a retry. */
export type Redirect = Pick<HttpResponse, 'primary' | 'granted'>;
export type Message =
  | Exclude<Http, { kind: 'Request' | 'Response' | 'HealthReply' }>
  | HttpRequest
  | (Extract<Http, { kind: 'HealthReply' }> & { readonly isFailing?: true })
  | HttpResponse
  | { readonly kind: 'Release'; readonly connection: number }
  | ControlMessage
  | OutboxMessage;

/** `held`: the jobs and the rows that the instance is still at work on. */
export type OutboxMessage =
  | { readonly kind: 'OutboxPoll'; readonly part: string; readonly held: readonly string[] }
  | { readonly kind: 'OutboxRows'; readonly messages: readonly Announcement[] }
  | { readonly kind: 'OutboxDelete'; readonly id: string };

/** The message about a write that the job with the span `job` is to publish. */
export type Announcement = {
  readonly id: string;
  readonly job: string;
  readonly part: string;
  readonly broker: string;
  readonly to: string;
  readonly key: string;
  readonly trace: string;
  readonly parent: string;
};

/** A message in the outbox of a database's server. */
export type Stored = { readonly message: Announcement; readonly server: NodeId };

/** A database's rows by id, each with the instance that is to publish it; and when each instance last wrote or polled. */
export type Outbox = {
  readonly rows: Table<{ readonly message: Announcement; readonly owner: NodeId }>;
  readonly heardAt: Table<Nanoseconds>;
};

/** A job with steps that can be undone. `undo` is an index into `calls`. */
export type Saga = {
  /** The attempts that may have been carried out, and are not yet undone. */
  readonly made: readonly { readonly call: number; readonly undo: number }[];
  readonly failure: Outcome | null;
  readonly undoing: { readonly undo: number; readonly hasFailed: boolean } | null;
  /** How many undos have succeeded, and how many have failed. */
  readonly undone: number;
  readonly left: number;
};

/** Whether an instance gets requests. Those of a part without an autoscaler are always ready. */
export type Phase = 'ready' | 'starting' | 'standby';

/**
 * `Report`: busy time and requests since the instance started. `Members`: the instances of a part that are not to be
 * called; `unready` ones keep their open connections. If all are absent, `lastResort` has those that may yet answer.
 */
export type ControlMessage =
  | { readonly kind: 'Probe'; readonly phase: Phase }
  | {
      readonly kind: 'Report';
      readonly busy: number;
      readonly requests: number;
      readonly isStopping: boolean;
      readonly isFailing?: true;
    }
  | {
      readonly kind: 'Members';
      readonly instances: readonly NodeId[];
      readonly absent: readonly NodeId[];
      readonly unready?: readonly NodeId[];
      readonly lastResort?: readonly NodeId[];
    };

/** In a `Release`, the connection id that means all connections of the caller's pool. */
export const WHOLE_POOL = 0;

/** How a request or a call ended. */
export type Outcome = 'ok' | 'miss' | 'timeout' | 'overload' | 'rate-limit' | 'error' | 'connection' | 'breaker';

/** Where a job comes from: a caller, a broker, a balancer's health check, a probe, or the clients' own arrivals. */
export type Source =
  | {
      readonly kind: 'call';
      readonly from: NodeId;
      readonly client: NodeId;
      readonly request: number;
      readonly attempt: number;
      readonly stream: number;
      /** The connection is one of the caller's pool, and so needs no `Release`. */
      readonly isPooled: boolean;
    }
  | { readonly kind: 'message'; readonly origin: NodeId; readonly number: number; readonly attempt: number }
  | { readonly kind: 'check'; readonly from: NodeId; readonly number: number }
  | { readonly kind: 'probe' }
  | { readonly kind: 'user' };

/** The context that a job passes to its calls. `deadline` is on this node's monotonic clock. */
export type Scope = {
  readonly trace: string;
  /** The span that the calls belong to. */
  readonly parent: string;
  readonly key: string;
  readonly write: boolean;
  readonly deadline: Nanoseconds | null;
  /** For a dual write: the messages that will announce it. */
  readonly announcements?: readonly Announcement[];
  /** For a step that can be undone and for its undo: the job. For the undo also its own index in `calls`. */
  readonly saga?: number;
  readonly undo?: number;
};

/** A request at an instance, from its arrival to its answer. */
export type Job = {
  readonly id: number;
  readonly source: Source;
  readonly scope: Scope;
  readonly arrivedAt: Nanoseconds;
  /** The endpoint's name; for a cache, the operation on the key. */
  readonly endpoint: string;
  /** The work step that the job is queued for or began last. `queuedAt` is when it was queued. */
  readonly step: number;
  readonly queuedAt: Nanoseconds;
  /** The job's messages that are in an outbox. */
  readonly stored?: readonly Stored[];
};

/** A job that waits for `open` calls, and then goes on with the step `next`. A message waits here for its retry too. */
export type Calling = { readonly job: Job; readonly next: number; readonly open: number };

/** A worker with its job. `until` is the end of the work; a database's connection stays busy until after the answer. */
export type Worker = {
  readonly job: Job;
  readonly from: Nanoseconds;
  readonly until: Nanoseconds;
  readonly isAnswered: boolean;
};

/** An attempt of a call. `job` is 0 where nobody waits for it, and `node` is null until the node is chosen. */
export type Call = {
  /** The attempt's number at this instance; 0 until it has one. */
  readonly id: number;
  readonly job: number;
  readonly scope: Scope;
  readonly target: number;
  readonly node: NodeId | null;
  /** The node is fixed: by a fan-out, or by a replica that has named the primary. */
  readonly isPinned: boolean;
  readonly attempt: number;
  /** When the attempt went out; null before that. */
  readonly at: Nanoseconds | null;
  /** The number of the call's first attempt. */
  readonly first: number;
  /** The other attempt of a hedged call; 0 without one. */
  readonly twin: number;
  /** When the attempt began, which may be before it went out. */
  readonly since: Nanoseconds;
  /** The nodes at which earlier attempts have failed. */
  readonly tried: readonly NodeId[];
  /** For a call that fills a cache: the fills that follow it. */
  readonly fills: readonly number[] | null;
};

/** A caller's connections to one node. `waiting`: the numbers of the calls that have none yet. */
export type Pool = {
  readonly inUse: number;
  readonly waiting: NumberMap<number>;
  /** `inUse`, integrated over the time up to `at`. */
  readonly area: number;
  readonly at: Nanoseconds;
  /** The jobs that hold one of the connections in use between their calls. */
  readonly holders: NumberMap<number>;
  /** The database has refused a further connection, so the pool keeps this size until that time. */
  readonly capped: { readonly size: number; readonly until: Nanoseconds };
};

/** A control plane's record of an instance: its `last` report, and the one `counted` at the last scaling decision. */
export type Watched = {
  readonly heardAt: Nanoseconds;
  readonly isStopping: boolean;
  readonly isFailing: boolean;
  readonly last: LoadSample | null;
  readonly counted: LoadSample | null;
  /** `leaving`: no longer called, and stopped with the next probe. `killed`: stopping because it has hung. */
  readonly status: 'running' | 'leaving' | 'stopping' | 'killed' | 'dead';
  /** When a dead instance is restarted, and when a running one is or was ready. */
  readonly due: Nanoseconds;
  /** The number of crashes since the back-off was last reset. */
  readonly crashes: number;
};
export type LoadSample = { readonly at: Nanoseconds; readonly busy: number; readonly requests: number };

/** A rolling update to `count` new instances. `Replicas` counts the instances in this `order`. */
export type Rollout = {
  readonly revision: number;
  readonly count: number;
  readonly outdated: readonly NodeId[];
  readonly order: readonly NodeId[];
};

export type Control = {
  readonly replicas: Replicas;
  readonly rollout: Rollout;
  readonly decidedAt: Nanoseconds;
  readonly probedAt: Nanoseconds;
  /** The absent instances, as last sent to the callers. */
  readonly absent: readonly NodeId[];
  readonly watched: readonly Watched[];
};

/** A caller's record of a part. `openUntil` is null while the breaker is closed; `probe` is its trial call. */
export type Peer = {
  /** The calls that the breaker counts, the oldest first: `x` for a failure, and `.` for a success. */
  readonly recent: string;
  readonly openUntil: Nanoseconds | null;
  readonly probe: number;
  /** For each shard, the index of its primary among its nodes. */
  readonly primaries: readonly number[];
  /** The instances that may be called, and those of them that first attempts prefer. */
  readonly usable: readonly NodeId[];
  readonly preferred: readonly NodeId[];
  /** The instance that gets all calls with `perConnection`. */
  readonly connected?: NodeId | null;
  /** After a refused connection: when the next one may be tried, and the wait before jitter. */
  readonly reconnect?: { readonly at: Nanoseconds; readonly backOff: Nanoseconds } | null;
};

export type CacheEntry = { readonly expires: Nanoseconds | null; readonly used: number };

export type Cache = {
  readonly entries: Table<CacheEntry>;
  /** The keys by their last use, the oldest first. */
  readonly byUse: NumberMap<string>;
  readonly uses: number;
  /** With coalescing: the keys that are being fetched, each with the jobs that wait besides the one that fetches. */
  readonly fetching: Table<readonly Job[]>;
  readonly hits: number;
  readonly misses: number;
};

/** Busy workers ÷ workers, integrated over the time from `since` to `at`; and the same for each of the last seconds. */
export type Load = {
  readonly since: Nanoseconds;
  readonly at: Nanoseconds;
  readonly area: number;
  /** The same integral since the instance started. */
  readonly total: number;
  /** The number of jobs that wait for calls, integrated likewise. */
  readonly calling: number;
  readonly seconds: readonly number[];
};

export type InstanceState = {
  readonly role: 'clients' | 'service' | 'cache' | 'database' | 'control';
  readonly part: string;
  /** The last number given to a job or a call. */
  readonly ids: number;
  /** For clients: how many requests they have made, and when the last one came. */
  readonly begun: number;
  readonly since: Nanoseconds;
  readonly workers: number;
  /** When each core will have finished its assigned work. */
  readonly cores: readonly Nanoseconds[];
  readonly bootedAt: Nanoseconds;
  readonly waiting: JobQueue<Job>;
  /** The next three maps are keyed by the id of the job or call. */
  readonly busy: NumberMap<Worker>;
  readonly calling: NumberMap<Calling>;
  readonly calls: NumberMap<Call>;
  /** The jobs and the rows that wait for a publish, by the broker's protocol and the message's number. */
  readonly publishing: Table<number | string>;
  /** The rows of an outbox that the broker has not yet confirmed, by id: the server of each. */
  readonly relaying: Table<NodeId>;
  readonly outbox: Outbox;
  /** By the id of the job. */
  readonly sagas: NumberMap<Saga>;
  /** The number of retries, in flight or waiting. */
  readonly retrying: number;
  readonly peers: readonly Peer[];
  readonly bucket: TokenBucket;
  readonly cache: Cache;
  readonly load: Load;
  readonly done: number;
  readonly failed: number;
  /** For the metrics: the spans of the calls that the last event has served. A response may wait in its socket. */
  readonly served: readonly string[];
  readonly isStopping: boolean;
  readonly phase: Phase;
  /** The instance has been on standby for two probes. The first leaves time for requests in flight. */
  readonly isShutDown: boolean;
  /** The job of the latest probe, until it has passed; 0 after a restart, before the first probe. */
  readonly openProbe: number | null;
  /** The instances of other parts that their control planes have taken out. */
  readonly absent: readonly NodeId[];
  /** By the callee's node. */
  readonly pools: Table<Pool>;
  /** For a database: the connections that each caller's pool holds open. */
  readonly held: Table<number>;
  readonly control: Control | null;
};

export type State = InstanceState | BalancerState;

/** A mutable copy of the state, which the handlers of one event write to. */
export type Instance = { -readonly [Key in keyof InstanceState]: InstanceState[Key] };

/** Ids must not repeat after a restart, so `ids` is above all that were assigned. */
export type Disk = { readonly ids: number; readonly begun: number } & Partial<
  Pick<Control, 'replicas' | 'rollout'> & Pick<Outbox, 'rows'>
>;
export type Timer =
  | BalancerTimer
  | 'sample'
  | 'exit'
  | 'probe'
  | 'outbox'
  | `lease:${string}`
  | `${'work' | 'think' | 'wait' | 'back-off' | 'hedge' | 'pool' | 'refused' | 'publish' | 'message'}:${number}`;
export type Process = Self<Config, Message, Timer>;

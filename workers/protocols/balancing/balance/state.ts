/** Clients, balancers and servers, and the HTTP messages that go between them. */
import type { Replicas } from '../../shared/requests/autoscaler.ts';
import type { NumberMap } from '../../../core/util/number-map.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Json } from '../../../core/util/json.ts';
import type { RESET } from '../../../core/model/packet.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { LaneChoice } from '../../../core/model/presentation/process-view.ts';
import type { JobQueue } from '../../shared/requests/queue.ts';
import type { Members } from '../policies/members.ts';
import type { Candidate, PolicyId } from '../policies/policy.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { balanceRequests, balancerSettings, balanceSettings } from './settings.ts';

export type Config = ConfigOf<typeof balanceSettings>;
export type BalancerConfig = ConfigOf<typeof balancerSettings>;
export type Process = Self<BalancerConfig, Message, Timer>;

/** The current and the previous set of servers under a hashing policy, from which the page draws which keys moved. */
export type KeyAssignment = {
  readonly servers: readonly NodeId[];
  readonly keys: readonly string[];
  readonly now: Members;
  /** The previous set of candidates; null if the set has never changed. */
  readonly before: Members | null;
};

/** The context that is propagated with a request from service to service. A balancer passes it on unchanged. */
export type RequestContext = {
  /** The trace id: identifies the end user's request that caused this request. */
  readonly trace: string;
  readonly write: boolean;
  /** How long the caller will wait; 0: for ever. */
  readonly timeout: Nanoseconds;
  /** The endpoint that is called; absent if the callee has only one. */
  readonly endpoint?: string;
  /** If the caller has a connection pool: its connections in use, including this one, and its open connections. */
  readonly pool?: readonly [inUse: number, open: number];
  /** With chained balancers: the upstream balancer that has forwarded this request, and so gets the reply. */
  readonly via?: NodeId;
};

/** The fields of a request that stay the same on every hop. */
export type ClientRequest = {
  readonly client: NodeId;
  readonly request: number;
  readonly key: string;
  /** The request's service time on a server of speed 1. */
  readonly demand: Nanoseconds;
  /** The body sizes of the request and of its response. */
  readonly bytes: number;
  readonly answer: number;
  readonly context?: RequestContext;
};

/**
 * A message between client, balancer and server. `leg` is 1 for client → balancer, 2 for balancer → server, and 3 and 4
 * for the way back. `stream` matches a response to its request, as in HTTP/2.
 */
export type Message =
  | (ClientRequest & {
      readonly kind: 'Request';
      readonly attempt: number;
      readonly leg: 1 | 2;
      readonly stream: number;
    })
  | {
      readonly kind: 'Response';
      readonly client: NodeId;
      readonly request: number;
      readonly attempt: number;
      readonly leg: 3 | 4;
      readonly stream: number;
      readonly status: Status;
      /** The server that answered; empty if none did. */
      readonly server: NodeId;
      /** The server's requests waiting and in service, not counting this one. */
      readonly queue: number;
      readonly bytes: number;
    }
  /** A TCP reset from the machine of a crashed server. */
  | typeof RESET
  | { readonly kind: 'HealthCheck'; readonly number: number }
  | { readonly kind: 'HealthReply'; readonly number: number; readonly queue: number };

/**
 * An HTTP status. 404: cache miss. 429: too many requests. 500: the server failed. 502: the connection to the server
 * was closed. 503: a queue is full, or no server is available. 504: no answer in time.
 */
export type Status = 200 | 404 | 429 | 500 | 502 | 503 | 504;

export type PendingRequest = { readonly request: number; readonly at: Nanoseconds };

export type ClientState = {
  readonly role: 'client';
  /** The client's index among all clients, and the number of clients, as of this client's start. */
  readonly place: number;
  readonly clients: number;
  /** The number of requests that this client has sent so far. */
  readonly begun: number;
  /** The time from which the next request is scheduled: the last one's arrival (open loop) or end (closed loop). */
  readonly since: Nanoseconds;
  readonly pending: NumberMap<PendingRequest>;
  readonly done: number;
  readonly failed: number;
};

/** Failed attempts as nginx counts them, with times in whole seconds of its clock. */
export type Fails = {
  readonly count: number;
  readonly failedAt: number;
  /** nginx's `checked`: the time of the last failure, or of the last trial request after `failTimeout` had passed. */
  readonly checkedAt: number;
  readonly isSuspended: boolean;
};

/** A queue of requests that wait for a server with a free slot, ordered by the sequence number `place`. */
export type Backlog = NumberMap<{ readonly asked: PendingRetry; readonly place: number; readonly at: Nanoseconds }>;

/** A balancer's record of a server. */
export type Known = Required<Candidate> & {
  readonly fails: Fails;
  /** The requests that wait for a free slot at this server. They are also counted in `Candidate.bound`. */
  readonly backlog: Backlog;
  /**
   * When the server's last health check began or ended, and whether any check has passed. Used when the balancer
   * imitates a real program (`like`), which checks each server on its own schedule.
   */
  readonly check: { readonly at: Nanoseconds; readonly hasPassed: boolean };
  readonly healthy: boolean;
  /**
   * The sequence number of the pending health check (0: none), and the count of consecutive failed or passed checks.
   */
  readonly checked: number;
  readonly streak: number;
  readonly errors: number;
  readonly ejectedUntil: Nanoseconds;
  /** The multiplier of the base ejection time. It grows with each ejection, and falls while the server does well. */
  readonly ejections: number;
  /** When the server's last ejection ended; −1: never ejected. */
  readonly returnedAt: Nanoseconds;
  /** When the server came back and its slow start began; −1: the server was up from the beginning. */
  readonly since: Nanoseconds;
};

/** The servers that a request has already tried, and the time of its first attempt. */
type History = { readonly tried: readonly number[]; readonly since: Nanoseconds };

/** A request as the balancer stores it. `history` is null during the first attempt. */
type KeptRequest = Omit<ClientRequest, 'context'> & {
  readonly context: RequestContext | null;
  readonly history: History | null;
};

/** A request that this balancer has sent to a server. */
export type ForwardedRequest = KeptRequest & {
  readonly attempt: number;
  readonly server: number;
  readonly at: Nanoseconds;
  readonly stream: number;
  /** The client's stream number for the request. */
  readonly asked: number;
  /**
   * The server refused the handshake because no process listens, so the reset that follows counts as a refused
   * connection.
   */
  readonly isRefused: boolean;
};

/** A request that waits to be sent again. */
export type PendingRetry = KeptRequest & {
  readonly attempt: number;
  readonly asked: number;
  readonly due: Nanoseconds;
  /**
   * The server's index if the retry goes to the same server, where it still counts against the request limit while it
   * waits. Absent if a server is chosen anew.
   */
  readonly staysAt?: number;
};

/** The autoscaler's state: the ready and the starting servers, and the requests counted since its last step. */
export type Scale = Replicas & {
  readonly on: boolean;
  /** The number of requests since the autoscaler's last step. */
  readonly requests: number;
  readonly syncedAt: Nanoseconds;
};

export type BalancerState = {
  readonly role: 'balancer';
  /** The policy in effect. `memory` is that policy's private state, such as a round-robin position. */
  readonly policy: PolicyId;
  readonly memory: Json;
  readonly servers: readonly Known[];
  readonly streams: number;
  /** The requests in flight by stream number, so the oldest is first. */
  readonly underway: NumberMap<ForwardedRequest>;
  /** Requests whose server has not answered the handshake yet, by stream. */
  readonly connecting: NumberMap<ForwardedRequest>;
  /**
   * The shared queue of requests that any server may take. `backlogged` counts these plus the requests in all
   * per-server queues.
   */
  readonly backlog: Backlog;
  readonly backlogged: number;
  /**
   * A logical clock that ticks when a server's load changes. Servers are stamped with it, so that the `leastconn`
   * policy can break ties by the oldest stamp.
   */
  readonly changes: number;
  readonly again: readonly PendingRetry[];
  /** The number of retries in flight. */
  readonly retrying: number;
  readonly checks: number;
  /** When the last health checks went out. */
  readonly checkedAt: Nanoseconds;
  /** The time of the last outlier sweep. */
  readonly sweptAt: Nanoseconds;
  /** The pending requests that the circuit breaker holds back, in their order. */
  readonly waiting: JobQueue<PendingRetry>;
  readonly scale: Scale;
  readonly bucket: { readonly level: number; readonly at: Nanoseconds };
  /** Sticky sessions: the server index of each key. */
  readonly held: Table<number>;
  readonly placing: KeyAssignment;
  /** The server chosen for the last request, and the other servers that the policy sampled, for the page to show. */
  readonly chosen: { readonly to: NodeId | null; readonly among: readonly NodeId[] };
  /** The candidates that were in slow start at the last choice, with their reduced weights. */
  readonly eased: readonly Pick<Known, 'index' | 'weight'>[];
  /**
   * The indices of the servers that may get requests. Like `out` and `panic`, recomputed when a server's status
   * changes, not for every request.
   */
  readonly open: readonly number[];
  /** The indices of the backups that are up and on standby. */
  readonly spare: readonly number[];
  readonly out: LaneChoice['out'];
  readonly panic: boolean;
  /** As in Envoy: the backups that get `percent` of the requests, with their own policy state once they are used. */
  readonly spill: (Pick<BalancerState, 'open' | 'panic' | 'memory'> & { readonly percent: number }) | null;
};

/** A request, or a health check, at a server. */
export type Job = {
  readonly from: NodeId;
  readonly client: NodeId;
  readonly request: number;
  readonly attempt: number;
  readonly stream: number;
  readonly demand: Nanoseconds;
  readonly answer: number;
  readonly arrivedAt: Nanoseconds;
  /** The job's arrival number at this server, from 1. */
  readonly place: number;
  /** The number of a health check; 0 for a request. */
  readonly check: number;
};

export type Serving = { readonly job: Job; readonly startedAt: Nanoseconds; readonly until: Nanoseconds };

export type ServerState = {
  readonly role: 'server';
  readonly bootedAt: Nanoseconds;
  /** The server's index among all servers. */
  readonly index: number;
  /** Copies of the settings, so that a reconfiguration can compare old and new values. */
  readonly workers: number;
  readonly speed: number;
  readonly discipline: Config['discipline'];
  /** The server's mean capacity in requests a second; null if requests take no time. */
  readonly rate: number | null;
  /** The server answers every request with an error. */
  readonly failing: boolean;
  readonly arrived: number;
  readonly served: number;
  readonly refused: number;
  readonly waiting: JobQueue<Job>;
  readonly serving: readonly Serving[];
};

export type State = ClientState | BalancerState | ServerState;
export type Timer =
  | 'next'
  | 'timeout'
  | 'retry'
  | 'health'
  | 'sweep'
  | 'scale'
  | 'boot'
  | 'done'
  | 'backlog'
  | `${'check' | 'resume' | 'connect' | 'timeout'}:${number}`;
export type Request = RequestOf<typeof balanceRequests>;
/**
 * What a client persists: the number of requests begun, so that no request number is reused after a restart, and how
 * many of them had ended.
 */
export type Disk = { readonly begun: number; readonly ended: number };

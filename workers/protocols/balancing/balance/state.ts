/** Clients, balancers and servers, and the HTTP messages that go between them. */
import type { Replicas } from '../../shared/requests/autoscaler.ts';
import type { NumberMap } from '../../../core/util/number-map.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Json } from '../../../core/util/json.ts';
import type { RESET } from '../../../core/model/packet.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { LaneChoice } from '../../../core/model/presentation/view.ts';
import type { JobQueue } from '../../shared/requests/queue.ts';
import type { Members } from '../policies/members.ts';
import type { Candidate, PolicyId } from '../policies/policy.ts';
import type { balanceRequests, balancerSettings, balanceSettings } from './settings.ts';

export type Config = ConfigOf<typeof balanceSettings>;
export type BalancerConfig = ConfigOf<typeof balancerSettings>;

/** Where keys lie: who could be chosen at the last choice by a hash, and before that set changed last. */
export type KeyAssignment = {
  readonly servers: readonly NodeId[];
  readonly keys: readonly string[];
  readonly now: Members;
  /** Null where the set has not changed. */
  readonly before: Members | null;
};

/** What travels with a request from service to service. A balancer passes it on unchanged. */
export type RequestContext = {
  /** Names the user's request that caused this one. */
  readonly trace: string;
  readonly write: boolean;
  /** How long the caller will wait; 0: for ever. */
  readonly timeout: Nanoseconds;
  /** What the callee is to do; absent where it does only one thing. */
  readonly endpoint?: string;
  /** Of a caller with a pool: the connections that it uses with this one, and those that it keeps open. */
  readonly pool?: readonly [inUse: number, open: number];
  /** The balancer that has forwarded the request to another, and so gets the reply. */
  readonly via?: NodeId;
};

/** What a request is, wherever it is. */
export type ClientRequest = {
  readonly client: NodeId;
  readonly request: number;
  readonly key: string;
  /** Work (ns at speed 1). */
  readonly demand: Nanoseconds;
  /** Of its body, and of the body of its answer. */
  readonly bytes: number;
  readonly answer: number;
  readonly context?: RequestContext;
};

/**
 * Legs: 1 client → balancer, 2 balancer → server, 3 and 4 back. `stream` is the sender's number for the exchange, as in
 * HTTP/2.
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
      /** Requests waiting and in service there, once this one has left. */
      readonly queue: number;
      readonly bytes: number;
    }
  /** From the machine of a crashed server. */
  | typeof RESET
  | { readonly kind: 'HealthCheck'; readonly number: number }
  | { readonly kind: 'HealthReply'; readonly number: number; readonly queue: number };

/**
 * 404: not in the cache; 429: too many requests; 500: the server failed; 502: its connection was closed; 503: no room, or nobody to send it
 * to; 504: no answer in time.
 */
export type Status = 200 | 404 | 429 | 500 | 502 | 503 | 504;

export type PendingRequest = { readonly request: number; readonly at: Nanoseconds };

export type ClientState = {
  readonly role: 'client';
  /** Which of how many clients it is, as it found them when it started. */
  readonly place: number;
  readonly clients: number;
  /** Requests begun, and which of them have no answer yet, by their number. */
  readonly begun: number;
  /** From when the time to its next request counts: when the last one came (open loop) or ended (closed loop). */
  readonly since: Nanoseconds;
  readonly pending: NumberMap<PendingRequest>;
  readonly done: number;
  readonly failed: number;
};

/** Failed attempts as nginx counts them, with times in whole seconds of its clock. */
export type Fails = {
  readonly count: number;
  readonly failedAt: number;
  /** The last failure, or the last choice of the server that came more than `failTimeout` after the one before. */
  readonly checkedAt: number;
  readonly isSuspended: boolean;
};

/** Requests that wait for a server with room, by their `place`. */
export type Backlog = NumberMap<{ readonly asked: PendingRetry; readonly place: number; readonly at: Nanoseconds }>;

/** What a balancer knows of a server. */
export type Known = Required<Candidate> & {
  readonly fails: Fails;
  /** The requests among `bound` that have no place at the server yet. */
  readonly backlog: Backlog;
  /** With checks on a schedule of its own: when the last one began or ended, and whether any has passed. */
  readonly check: { readonly at: Nanoseconds; readonly hasPassed: boolean };
  readonly healthy: boolean;
  /** The health check that is not answered, 0 without one; failures or answers in a row. */
  readonly checked: number;
  readonly streak: number;
  readonly errors: number;
  readonly ejectedUntil: Nanoseconds;
  /** How many times the base time its next ejection adds to; it falls again while the server does well. */
  readonly ejections: number;
  /** When its last ejection ended; −1: it never was ejected. */
  readonly returnedAt: Nanoseconds;
  /** When it came back; its slow start begins there. −1: it was there from the beginning. */
  readonly since: Nanoseconds;
};

/** The servers that a request has been to, and when its first attempt began. */
type History = { readonly tried: readonly number[]; readonly since: Nanoseconds };

/** `history` is null during the first attempt. */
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
  /** The client's own number for it. */
  readonly asked: number;
  /** Nobody listens there, so a reset is a refusal. */
  readonly isRefused: boolean;
};

/** A request that waits to be sent again. */
export type PendingRetry = KeptRequest & {
  readonly attempt: number;
  readonly asked: number;
  readonly due: Nanoseconds;
  /** The request keeps its slot at the server of its last attempt. */
  readonly staysAt?: number;
};

/** How many servers there are, and what the autoscaler has seen. */
export type Scale = Replicas & {
  readonly on: boolean;
  /** Requests since the last sync. */
  readonly requests: number;
  readonly syncedAt: Nanoseconds;
};

export type BalancerState = {
  readonly role: 'balancer';
  /** Whose memory this is. */
  readonly policy: PolicyId;
  readonly memory: Json;
  readonly servers: readonly Known[];
  readonly streams: number;
  /** By stream, so the oldest is the first. */
  readonly underway: NumberMap<ForwardedRequest>;
  /** Requests whose server has not answered the handshake yet, by stream. */
  readonly connecting: NumberMap<ForwardedRequest>;
  /** Requests that any server may take, and how many wait here and in the servers' backlogs together. */
  readonly backlog: Backlog;
  readonly backlogged: number;
  /** The highest `changed` of a server. */
  readonly changes: number;
  readonly again: readonly PendingRetry[];
  /** Requests under way that are not the first attempt. */
  readonly retrying: number;
  readonly checks: number;
  /** When the last health checks went out. */
  readonly checkedAt: Nanoseconds;
  /** When it was last seen who may come back from an ejection. */
  readonly sweptAt: Nanoseconds;
  /** Requests that wait for one under way to end, in their order. */
  readonly waiting: JobQueue<PendingRetry>;
  readonly scale: Scale;
  readonly bucket: { readonly level: number; readonly at: Nanoseconds };
  /** Keys that are held to a server, by its index. */
  readonly held: Table<number>;
  readonly placing: KeyAssignment;
  /** Where the last request was sent, and whom its policy drew besides. */
  readonly chosen: { readonly to: NodeId | null; readonly among: readonly NodeId[] };
  /** Whether one of them was in its slow start then. */
  readonly isEased: boolean;
  /**
   * Places of those that may get something now, those that get nothing, and whether only because too few are left
   * (panic). Brought up to date when one of them changes, not with every request.
   */
  readonly open: readonly number[];
  /** Places of the backups that are up and not open. */
  readonly spare: readonly number[];
  readonly out: LaneChoice['out'];
  readonly panic: boolean;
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
  /** How many had come before it, itself included. */
  readonly place: number;
  /** The number of a health check; 0 for a request. */
  readonly check: number;
};

export type Serving = { readonly job: Job; readonly startedAt: Nanoseconds; readonly until: Nanoseconds };

export type ServerState = {
  readonly role: 'server';
  readonly bootedAt: Nanoseconds;
  /** Its place among all servers. */
  readonly index: number;
  /** As the configuration says, so that it is seen what a change of it changes. */
  readonly workers: number;
  readonly speed: number;
  readonly discipline: Config['discipline'];
  /** Requests a second that it can serve on average; null where requests are no work. */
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
  | `${'check' | 'resume' | 'connect'}:${number}`;
export type Request = RequestOf<typeof balanceRequests>;
/** A client's disk: requests begun, so that no number is given twice, and how many of them had ended. */
export type Disk = { readonly begun: number; readonly ended: number };

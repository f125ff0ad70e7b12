import type { AnyMessageBytes, ProtocolBytes } from './bytes.ts';
import type { ChartFold } from './presentation/chart.ts';
import type { SystemFold } from './presentation/system.ts';
import type { NoteArgs } from './event.ts';
import type { Family } from './presentation/family.ts';
import type { Headline } from './headline.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { Invariant, Metric } from './invariant.ts';
import type { CarriedMessage, DropReason } from './packet.ts';
import type { Placement } from './placement.ts';
import type { ConfigOf, RequestOf, Requests, Settings } from './setting.ts';
import type { SizeLimit } from './size-limit.ts';
import type { ProcessSpec, Scenario } from './scenario.ts';
import type { Table } from '../util/table.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, NodeId, Topology } from './topology.ts';
import type { AnyProtocolView, ProtocolView } from './presentation/appearance.ts';

/** A next hop: a neighbour, and the link to it. */
export type NextHop = { readonly link: LinkId; readonly node: NodeId };

/** One entry of a forwarding table: the cost of the path, and all equal-cost next hops. */
export type Route = { readonly cost: number; readonly next: readonly NextHop[] };
/** A forwarding table: routes by destination node. */
export type Routes = Table<Route>;

/** An interface of a node, as its own operating system reports it. */
export type Interface = {
  readonly link: LinkId;
  readonly neighbour: NodeId;
  readonly cost: number;
  /** Whether the link is up, as far as this end has detected. */
  readonly up: boolean;
};

/** `refused`: the machine runs, and its process does not. `unanswered`: the machine is off, or cannot be reached. */
export type Handshake = 'accepted' | 'refused' | 'unanswered';

/** A lost message, with its link and its time of sending by the sender's monotonic clock. */
export type Loss<Message> = { readonly message: Message; readonly link: LinkId; readonly sentAt: Nanoseconds };

/** The key of a random draw: integers, node ids and names of purposes. */
export type DrawKey = readonly (number | string)[];

/** A process's interface to the simulation. Each action through this object becomes an effect of the current event. */
export interface Self<Config, Message, Timer extends string> {
  readonly id: NodeId;
  /**
   * The current configuration. After an intervention changes the configuration, the process's `told` is called with the
   * layer `config`.
   */
  readonly config: Config;
  /** The node's interfaces, in a deterministic order. */
  readonly links: readonly Interface[];
  /** Ids of all nodes that run this protocol, including this node, in a deterministic order. */
  readonly peers: readonly NodeId[];
  /**
   * The configuration of one of `peers`. A real program cannot know that, so use the result only for notes, and for
   * fields of a message that the tape leaves out. Not available during `explore`.
   */
  peerConfig?(node: NodeId): Config | undefined;
  /** The node's wall clock: virtual time plus the clock's error. Only an intervention can set this clock back. */
  readonly now: Nanoseconds;
  /** The node's monotonic clock, for timers and durations. Setting `now` does not change this clock. */
  readonly monotonic: Nanoseconds;
  /**
   * Whether only checks read this run's notes, as in a hunt. A handler may then skip costly arguments that only
   * captions need.
   */
  readonly isUnwatched?: boolean;
  /**
   * Reports that a decision depended on the clock. Only `explore` supplies this function, because no time passes there.
   */
  dependOnClock?(): void;
  /** The whole current topology, for centralised algorithms such as Dijkstra's (see `Protocol.seesMap`). */
  map(): Topology;
  /** Whether a link physically works in one direction, for centralised algorithms. */
  isLinkUsable(link: LinkId, from: NodeId): boolean;
  /**
   * The result that a TCP handshake with a node would have now; no packets are simulated. A paused node accepts,
   * because its operating system does. Not available during `explore`.
   */
  handshake?(node: NodeId): Handshake;
  /** Makes the next reliable message to a node open a new connection, whatever the state of the old connection. */
  reconnect?(node: NodeId): void;
  /** Whether a bug switch is on. */
  bug(name: string): boolean;
  /** A random integer in [0, below), keyed by seed, node, process and the number of the process's earlier draws. */
  random(below: number): number;
  /**
   * A random integer in [0, below), keyed by seed, node, process and `of`, such as (client, request, attempt). The same
   * key always gives the same number, whatever else is drawn.
   */
  draw(of: DrawKey, below: number): number;
  /**
   * Sends a message to any node: over `link` if given (one of `links`), otherwise by the node's forwarding table.
   * Background traffic (hellos, refreshes, streams) does not keep a run from being quiescent.
   */
  send(to: NodeId, message: Message, link?: LinkId, background?: boolean): void;
  /** Sets or moves the named timer. The delay is measured by the node's own clock. */
  setTimer(timer: Timer, delay: Nanoseconds, background?: boolean): void;
  clearTimer(timer: Timer): void;
  /**
   * Replaces the process's disk contents. A write that is not `synced` survives a process crash, but a power failure
   * only after the operating system has written it back, at most 35 s later.
   */
  persist(disk: Json, synced?: boolean): void;
  /** Flushes earlier writes, so that they survive a power failure too. */
  sync(): void;
  /** Ends the process after this event. Has an effect only after `Protocol.stop` was called. */
  exit(): void;
  /**
   * Passes data to another process on this node. That process's `told` runs in an event of its own, at the same
   * instant.
   */
  tell(layer: string, data: Json): void;
  /**
   * For a carrier: the carried protocols on this node that want notifications about their connections
   * (`Protocol.followsConnections`).
   */
  readonly followers: readonly string[];
  /**
   * For a carrier: `deliver` passes a message to the receiving process on this node; `abandon` reports that a message
   * will never arrive.
   */
  deliver(carried: CarriedMessage): void;
  abandon(carried: CarriedMessage): void;
  installRoutes(routes: Routes): void;
  /**
   * Records what happened and why, as a key with arguments. The page turns notes into captions, and checks subscribe to
   * notes.
   */
  note(key: string, args: NoteArgs): void;
}

/**
 * A protocol as a state machine: pure functions from a state and an input to the next state, with all effects through
 * `self`. A handler returns a new state that shares the unchanged parts. States, messages, timers and requests are
 * JSON.
 */
export interface Protocol<Config, State, Message, Timer extends string, Request> {
  readonly name: string;
  /** The version of the protocol's behaviour. Raised whenever the same scenario gives other events. */
  readonly behaviour: number;
  /** The bytes of lower-layer headers that are added to each message. */
  readonly header: number;
  /** How long only background work must remain for the run to count as quiescent (ns). */
  readonly settling: (config: Config) => Nanoseconds;
  /**
   * The protocol is centralised: `linkChanged` is called at once for every link that changes, anywhere in the network.
   */
  readonly seesMap?: true;
  /** Exact length of the message's encoding in bytes. */
  readonly size: (message: Message) => number;
  /**
   * A key for the network's random draws on this message, such as (client, request, attempt, leg). With a key, the loss
   * of the answer to a client's tenth request does not depend on how many other messages took the same link before.
   * Without a key, draws use the packet's sequence number from this sender to this receiver.
   */
  readonly identity?: (message: Message) => DrawKey | null;
  /**
   * Makes this protocol a carrier, like TCP: the names of the protocols on the same node whose messages the carrier
   * transports. The carrier's `told` receives each message, and the carrier at the other end calls `self.deliver`. The
   * carried protocols need no change. A message that is sent over an explicit link bypasses the carrier.
   */
  readonly carriedProtocols?: (config: Config) => readonly string[];
  /** The protocol is part of the operating system, like TCP, so it runs on while its node is paused. */
  readonly isOperatingSystem?: true;
  /** For a carrier: the messages in its send and receive buffers. */
  readonly buffered?: (state: State) => readonly CarriedMessage[];
  /**
   * For a carried protocol: the index of the connection that a message uses, if there are several to the same node.
   * Default: 0.
   */
  readonly connection?: (message: Message) => number;
  /**
   * For a carrier: each stream of a connection is ordered independently. The carried protocol's `stream` then gives
   * each message's stream.
   */
  readonly hasStreams?: true;
  readonly stream?: (message: Message) => number;
  /** For a carried protocol: the carrier calls `told` when a connection of this protocol ends. */
  readonly followsConnections?: true;
  /** The protocol can send reliable messages (`ProcessSpec.transport`): `receive` takes `RESET`. */
  readonly takesResets?: true;
  /**
   * For a protocol that models its own TCP between neighbours without acknowledgements on the tape: the delay until the
   * sender notices that a message is lost (null: never). Its `told` then gets a `Loss` from the layer `connection`.
   */
  readonly noticesLossAfter?: (message: Message, reason: DropReason, roundTrip: Nanoseconds) => Nanoseconds | null;
  /** Whether the scenario's settings drop this message on its first link. */
  readonly shouldDrop?: (message: Message, config: Config, sender: NodeId) => boolean;
  /**
   * Draws a latency for one packet, which replaces the link's latency. Such packets can overtake each other.
   * @param mean the link's latency
   * @param fraction draws uniformly from [0, 1)
   * @returns null for the link's own latency
   */
  readonly latencyOf?: (config: Config, mean: Nanoseconds, fraction: () => number) => Nanoseconds | null;
  /**
   * Returns the initial state.
   * @param disk the contents last written by `self.persist`, if any
   * @param reason first boot or restart after a crash; after a lost disk, only this tells the two apart
   */
  readonly start: (
    self: Self<Config, Message, Timer>,
    config: Config,
    disk?: Json,
    reason?: 'boot' | 'restart',
  ) => State;
  readonly receive: (
    self: Self<Config, Message, Timer>,
    state: State,
    from: NodeId,
    message: Message,
    link: LinkId | null,
  ) => State;
  readonly expire?: (self: Self<Config, Message, Timer>, state: State, timer: Timer) => State;
  readonly request?: (self: Self<Config, Message, Timer>, state: State, request: Request) => State;
  readonly told?: (self: Self<Config, Message, Timer>, state: State, layer: string, data: Json) => State;
  /**
   * Begins a graceful stop, as SIGTERM does. The process runs on, with the layers below it, until it calls `self.exit`
   * or is killed 30 s later. Without this handler the process exits at once.
   */
  readonly stop?: (self: Self<Config, Message, Timer>, state: State) => State;
  /** Whether `stop` has anything to do. If not, the process exits at once. Default: it has. */
  readonly needsStop?: (state: State, config: Config) => boolean;
  /**
   * Sends what the operating system still sends after a process crash while the machine keeps running (`DiskFate`
   * 'kept'), such as TCP resets.
   * @param state the process's last state
   */
  readonly onCrash?: (self: Self<Config, Message, Timer>, state: State) => void;
  /**
   * Answers a message for a crashed process as its operating system would, such as with a TCP reset, until the node
   * restarts.
   */
  readonly receiveAfterCrash?: (self: Self<Config, Message, Timer>, from: NodeId, message: Message) => void;
  /**
   * The part of a lost disk that survives because only the simulation keeps it there, such as the counter by which a
   * workload names its messages. Default: nothing.
   */
  readonly afterDiskLoss?: (disk: Json) => Json | undefined;
  readonly linkChanged?: (self: Self<Config, Message, Timer>, state: State, link: LinkId, up: boolean) => State;
}

/** A protocol with its types erased, as the kernel calls it. */
export type AnyProtocol = Protocol<Json, Json, Json, string, Json>;

/** A warning that a protocol gives about a scenario. */
export type ProtocolWarning = { readonly key: `warning.${string}`; readonly args: NoteArgs };

/** A rule of the protocol that can be turned off, to show which invariant then fails. */
export type BugSwitch = { readonly name: string; readonly rule: string };

/**
 * Everything that the simulator needs of a protocol, without the protocol's own types: what `defineEntry` returns,
 * and `definition.ts` of the protocol's folder exports.
 */
export interface ProtocolEntry {
  readonly protocol: AnyProtocol;
  readonly view: AnyProtocolView;
  readonly invariants: readonly Invariant[];
  readonly metrics: readonly Metric[];
  /** Defines the live metrics of runs in which this protocol is the highest layer. */
  readonly headline?: Headline;
  /** The metric that stands beside delay, throughput and reliability. */
  readonly keyMetric?: string;
  /** The metrics that replace delay, throughput and reliability while no work has been offered. */
  readonly idleMetrics?: readonly string[];
  /** For `--set load`: the settings with which requests arrive at this share of the capacity; null if there are none. */
  atLoad?(config: JsonObject, load: number): JsonObject | null;
  /** The load of a system's parts, and its bottleneck. */
  readonly system?: SystemFold;
  readonly charts?: readonly ChartFold[];
  readonly bugs: readonly BugSwitch[];
  /**
   * The protocol's settings configure a test, not the system under test, so "What would have helped?" does not vary
   * them.
   */
  readonly isTest?: true;
  /** The part of the network that a hunt may disturb, and when it repairs all faults. Default: all, by the horizon. */
  readonly faultScope?: (scenario: Scenario) => { readonly topology: Topology; readonly until: Nanoseconds };
  /** How messages are encoded in packets. Without this, the protocol's messages do not appear in captures. */
  readonly bytes?: AnyMessageBytes;
  /** The network size that the protocol runs well. Only the small protocols of tests have no limit. */
  readonly limit?: SizeLimit;
  /** The protocol's settings, with their ranges and defaults. */
  readonly settings: Settings;
  /** Settings of the real system that are not simulated. A name that ends in `*` is a prefix. */
  readonly unsimulated?: readonly string[];
  /** The requests that users and workloads can send to a process. Default: none. */
  readonly requests?: Requests;
  /** The process accepts any JSON as a request, so `requests` is not declared. */
  readonly takesAnyRequest?: true;
  /**
   * Ways to set the protocol up on any network. Without a placement, the protocol runs only in scenarios that name it.
   */
  readonly placements?: readonly Placement[];
  /** Values that the short form gives in place of the real system's defaults, where those do not suit a short run. */
  readonly shortDefaults?: JsonObject;
  /** The processes that this protocol needs below it, lowest first. The short form of a scenario adds them. */
  readonly lowerLayers?: (config: JsonObject, nodes: readonly NodeId[]) => readonly ProcessSpec[];
  /**
   * Warnings about a scenario that runs this protocol: a set-up that cannot work, or a departure from the real system.
   * Each `key` is a text `warning.CODE` in `workers/io/text/`.
   */
  readonly warnings?: (scenario: Scenario) => readonly ProtocolWarning[];
  /**
   * Whether a scenario replays a recording of real processes. Those processes cannot react, so the run accepts no
   * interventions.
   */
  readonly isRecorded?: (scenario: Scenario) => boolean;
  /**
   * For a user's algorithm: the first and last line of each key of its definition, and its default scenario in the
   * short form.
   */
  readonly code?: {
    readonly keys: { readonly [key: string]: readonly [number, number] };
    readonly scenario: JsonObject;
  };
  /**
   * The texts, by language and key, of a protocol that is written with the public interface and so has no text files.
   */
  readonly texts?: { readonly [language in 'en' | 'zh']: { readonly [key: string]: string } };
  /** The id of the protocol's family, which the catalog adds when it loads the family. */
  readonly family?: string;
}

/**
 * A `ProtocolEntry` whose parts are checked against each other. The state machine decides the types of state and
 * message; `settings` and `requests` decide the types of configuration and request.
 */
export interface EntryDefinition<
  S extends Settings,
  R extends Requests,
  State,
  Message,
  Timer extends string,
> extends Omit<ProtocolEntry, 'protocol' | 'view' | 'bytes' | 'charts' | 'lowerLayers'> {
  readonly settings: S;
  readonly requests?: R;
  readonly lowerLayers?: (config: NoInfer<ConfigOf<S>>, nodes: readonly NodeId[]) => readonly ProcessSpec[];
  readonly protocol: Protocol<NoInfer<ConfigOf<S>>, State, Message, Timer, NoInfer<RequestOf<R>>>;
  readonly view: NoInfer<ProtocolView<State, Message, RequestOf<R>>>;
  readonly bytes?: NoInfer<ProtocolBytes<Message, State, ConfigOf<S>>>;
  readonly charts?: NoInfer<readonly ChartFold<Json, ConfigOf<S>>[]>;
}

/**
 * Checks that the parts of a protocol fit together, and erases their types for the registry. Erasing is safe because
 * each part is only given states, messages and configurations of its own protocol.
 */
export function defineEntry<
  const S extends Settings,
  State extends Json,
  Message extends Json,
  Timer extends string,
  const R extends Requests = never,
>(definition: EntryDefinition<S, R, State, Message, Timer>): ProtocolEntry {
  const erased: object = definition;
  return erased as ProtocolEntry;
}

/** A family with its protocols. */
export type FamilyDefinition = Family & { readonly protocols: readonly ProtocolEntry[] };

/** The protocols that a run may use. The kernel is given a registry, and imports no protocol itself. */
export type Registry = readonly ProtocolEntry[];

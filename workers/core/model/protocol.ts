import type { AnyMessageBytes, ProtocolBytes } from './bytes.ts';
import type { ChartFold } from './presentation/chart.ts';
import type { StepRecorderOf } from './presentation/steps.ts';
import type { SystemFold } from './presentation/system.ts';
import type { ConditionFinder } from './condition.ts';
import type { NoteArgs } from './event.ts';
import type { Family } from './presentation/family.ts';
import type { Headline } from './headline.ts';
import type { NoteKey, Notes } from './note.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { Invariant, Metric } from './invariant.ts';
import type { CarriedMessage } from './packet.ts';
import type { NetworkRules, OverTransport, Shutdown, Transport } from './protocol-extras.ts';
import type { Placement } from './placement.ts';
import type { ConfigOf, RequestOf, Requests, Settings } from './setting.ts';
import type { SizeLimit } from './size-limit.ts';
import type { ProcessSpec, Scenario } from './scenario.ts';
import type { Table } from '../util/table.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, NodeId, Topology } from './topology.ts';
import type { ResultDescriber } from './result.ts';
import type { Trials } from './trials.ts';
import type { AnyPresenter, Presenter } from './presentation/appearance.ts';
import type { Roster } from './members.ts';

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

/**
 * The result of a TCP handshake. `refused`: the machine is up, but its process is not. `unanswered`: the machine is off
 * or unreachable.
 */
export type Handshake = 'accepted' | 'refused' | 'unanswered';

/** A lost message, with its link and its time of sending by the sender's monotonic clock. */
export type Loss<Message> = { readonly message: Message; readonly link: LinkId; readonly sentAt: Nanoseconds };

/** The key that determines a pseudo-random number, made of integers, node ids and names for the number's purpose. */
export type DrawKey = readonly (number | string)[];

/** A process's interface to the simulation. Each action through this object becomes an effect of the current event. */
export interface Self<Config, Message, Timer extends string> {
  readonly id: NodeId;
  /**
   * The current configuration. After an intervention changes it, the process is notified: its `told` handler is called
   * with the layer `config`.
   */
  readonly config: Config;
  /** The node's interfaces, in a deterministic order. */
  readonly links: readonly Interface[];
  /** Ids of all nodes that run this protocol, including this node, in a deterministic order. */
  readonly peers: readonly NodeId[];
  /** The changes among the nodes of this protocol, as an operator knows them. Not available during `explore`. */
  readonly roster?: Roster;
  /**
   * Reads the configuration of another node that runs this protocol. A real program could not do that, so the result
   * must not affect behaviour: use it only in notes, or for message fields that are not part of recorded events. Not
   * available in the model checker (`explore`).
   */
  peerConfig?(node: NodeId): Config | undefined;
  /** The node's wall clock: virtual time plus the clock's error. Only an intervention can set this clock back. */
  readonly now: Nanoseconds;
  /** The node's monotonic clock, for timers and durations. Setting `now` does not change this clock. */
  readonly monotonic: Nanoseconds;
  /**
   * True if no user will see this run's notes, as in a hunt, a sweep or a run without a tape file. A handler may then
   * skip costly note arguments that only captions need.
   */
  readonly isUnwatched?: boolean;
  /**
   * Reports that a decision depended on the clock. Only the model checker (`explore`) supplies this function: no time
   * passes there, so it may miss states.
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
  /** Stops a node gracefully or restarts it, in an event of its own. Not available during `explore`. */
  supervise?(node: NodeId, action: 'stop' | 'restart'): void;
  /** The messages that wait for a consumer at the running brokers of a protocol; no packets are simulated. */
  backlog?(protocol: string, consumer: NodeId): number | null;
  /** Whether the user has switched on the deliberate bug of this name. */
  bug(name: string): boolean;
  /**
   * A random integer in [0, below), determined by the seed, node, process and how many numbers the process drew before.
   */
  random(below: number): number;
  /**
   * A random integer in [0, below), determined by the seed, node, process and the key `of`, such as (client, request,
   * attempt). The same key always gives the same number, whatever else is drawn.
   */
  draw(of: DrawKey, below: number): number;
  /** Sends a message to any node: over `link` if given (one of `links`), otherwise by the node's forwarding table. */
  send(to: NodeId, message: Message, link?: LinkId, background?: boolean): void;
  /** Sends background traffic, such as a hello or a health check, which does not keep a run from being quiescent. */
  sendInBackground(to: NodeId, message: Message): void;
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
   * Passes data to another protocol's process on this node. That process's `told` handler receives the data in a
   * separate event at the same instant.
   */
  tell(layer: string, data: Json): void;
  /**
   * For a transport such as TCP: the protocols above it on this node that want to be notified when a connection ends.
   */
  readonly followers: readonly string[];
  /**
   * For a transport such as TCP: `deliver` hands a message to the receiving process on this node; `abandon` reports
   * that a message will never arrive.
   */
  deliver(carried: CarriedMessage): void;
  abandon(carried: CarriedMessage): void;
  installRoutes(routes: Routes): void;
  /**
   * Writes a note: a structured log message on what happened and why. The page turns notes into captions, and checks
   * subscribe to them by key.
   */
  note<Key extends NoteKey>(key: Key, args: Notes[Key]): void;
}

/**
 * A protocol as a state machine: pure functions from a state and an input to the next state, with all effects through
 * `self`. A handler returns a new state that shares the unchanged parts. States, messages, timers and requests are
 * JSON. Most protocols need only the members below; `protocol-extras.ts` has the rare ones.
 */
export interface Protocol<Config, State, Message, Timer extends string, Request>
  extends
    Transport<Config, State>,
    OverTransport<Message>,
    NetworkRules<Config, Message>,
    Shutdown<Config, State, Message, Timer> {
  readonly name: string;
  /**
   * The version of the protocol's behaviour. Increase it whenever a change makes the same scenario produce different
   * events.
   */
  readonly behaviour: number;
  /** The bytes of lower-layer headers that are added to each message. */
  readonly header: number;
  /**
   * How long nothing but background traffic, such as heartbeats, must happen before the run counts as quiescent (ns).
   * Default: 0.
   */
  readonly settling?: (config: Config) => Nanoseconds;
  /** Exact length of the message's encoding in bytes. */
  readonly size: (message: Message) => number;
  /** The state without what only the drawing reads, so that the model checker (`explore`) counts no state twice. */
  readonly withoutDrawing?: (state: State) => State;
  /**
   * Starts the process, and returns its initial state.
   * @param disk the contents last written by `self.persist`, if any
   * @param reason first boot, or restart after a crash; if the crash lost the disk, only `reason` tells the two apart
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
  readonly linkChanged?: (self: Self<Config, Message, Timer>, state: State, link: LinkId, up: boolean) => State;
}

/** A protocol with its types erased, as the kernel calls it. */
export type AnyProtocol = Protocol<Json, Json, Json, string, Json>;

/** A warning that a protocol gives about a scenario. */
export type ProtocolWarning = { readonly key: `warning.${string}`; readonly args: NoteArgs };

/** A deliberate bug: a rule of the protocol that the user can turn off, to see which invariant then fails. */
export type BugSwitch = { readonly name: string; readonly rule: string };

/**
 * Everything that the simulator needs of a protocol, without the protocol's own types: what `defineEntry` returns,
 * and `definition.ts` of the protocol's folder exports.
 */
export interface ProtocolEntry {
  readonly protocol: AnyProtocol;
  readonly presenter: AnyPresenter;
  readonly invariants: readonly Invariant[];
  readonly metrics: readonly Metric[];
  /** Defines the live metrics (delay, throughput, reliability) of runs in which this protocol is the highest layer. */
  readonly headline?: Headline;
  /** The protocol elects a leader or finds routes before work can be done, so a run's first work gets extra time. */
  readonly startsSlowly?: true;
  /** The name of the protocol's own metric to show next to delay, throughput and reliability. */
  readonly keyMetric?: string;
  /** Whether the key metric can have a value in a scenario; if not, that of a lower layer is shown. Default: it can. */
  readonly hasKeyMetric?: (scenario: Scenario) => boolean;
  /**
   * The names of the metrics shown in place of delay, throughput and reliability until the first request or message.
   */
  readonly idleMetrics?: readonly string[];
  /** The metrics that the page omits, because its live metrics measure the same thing by another rule or period. */
  readonly unlistedMetrics?: readonly string[];
  /**
   * For a scenario in which the protocol does one finite job, such as an election: the names of the metrics of its
   * result, which are shown instead of delay, throughput and reliability. Null for ongoing traffic.
   */
  readonly resultMetrics?: (scenario: Scenario) => readonly string[] | null;
  /**
   * Implements `--set load`: returns the settings that make requests arrive at the fraction `load` of the system's
   * capacity; null if no settings achieve that.
   */
  atLoad?(config: JsonObject, load: number): JsonObject | null;
  /** The sentence with which the answer to a change begins. */
  readonly result?: ResultDescriber;
  /** Why the protocol cannot serve, as far as its own state says. */
  readonly conditions?: ConditionFinder;
  readonly trials?: Trials;
  /** For a system of services: the reducer that measures each component's load and finds the bottleneck. */
  readonly system?: SystemFold;
  /** Computes `Self.backlog` from a cluster's running processes and a consumer's configuration; null: unknown. */
  backlog?(states: readonly Json[], consumer: Json): number | null;
  readonly charts?: readonly ChartFold[];
  /** The tables of `--steps`, and of the view "Steps" on the page. */
  readonly steps?: StepRecorderOf;
  readonly bugs: readonly BugSwitch[];
  /**
   * The protocol's settings configure a test harness, not the system under test, so the what-if analysis ("What would
   * have helped?") does not vary them.
   */
  readonly isTest?: true;
  /**
   * Limits random fault injection: the part of the network that it may disturb, and the time by which it repairs all
   * faults. Default: the whole network, and the scenario's end time.
   */
  readonly faultScope?: (scenario: Scenario) => { readonly topology: Topology; readonly until: Nanoseconds };
  /** How messages are encoded in packets. Without this, the protocol's messages do not appear in captures. */
  readonly bytes?: AnyMessageBytes;
  /** The largest network on which the protocol runs well. Omitted only by the small protocols used in tests. */
  readonly limit?: SizeLimit;
  /** The protocol's settings, with their ranges and defaults. */
  readonly settings: Settings;
  /** Settings of the real system that are not simulated. A name that ends in `*` is a prefix. */
  readonly unsimulated?: readonly string[];
  /** The requests that users and workloads can send to a process. Default: none. */
  readonly requests?: Requests;
  /** The process accepts any JSON value as a client request, so the protocol needs no request schema (`requests`). */
  readonly takesAnyRequest?: true;
  /**
   * Recipes for setting the protocol up on any network, such as one that the user draws. Without any, the protocol runs
   * only in scenarios that list it.
   */
  readonly placements?: readonly Placement[];
  /**
   * Default settings for user-written (short-form) scenarios. They replace real-system defaults that do not suit a
   * short run.
   */
  readonly shortDefaults?: JsonObject;
  /**
   * The processes that this protocol needs below it, lowest first. They are added automatically when a user-written
   * (short-form) scenario is expanded.
   */
  readonly lowerLayers?: (config: JsonObject, nodes: readonly NodeId[]) => readonly ProcessSpec[];
  /**
   * Warnings about a scenario that runs this protocol: a set-up that cannot work, or a departure from the real system.
   * Each `key` is a translation key `warning.<code>` in `workers/io/text/`.
   */
  readonly warnings?: (scenario: Scenario) => readonly ProtocolWarning[];
  /**
   * Whether a scenario replays a recording of real processes. Those processes cannot react, so the run accepts no
   * interventions.
   */
  readonly isRecorded?: (scenario: Scenario) => boolean;
  /**
   * For a user's algorithm: the first and last source line of each property of its definition, such as a handler, and
   * its default scenario in the short form.
   */
  readonly code?: {
    readonly keys: { readonly [key: string]: readonly [number, number] };
    readonly scenario: JsonObject;
  };
  /**
   * The translations, by language and key, of a protocol that is written with the public API and so has no translation
   * files.
   */
  readonly texts?: { readonly [language in 'en' | 'zh']: { readonly [key: string]: string } };
  /**
   * The id of the protocol's family (its section in the gallery). The catalog fills this in when it loads the family.
   */
  readonly family?: string;
}

/**
 * The typed form of a `ProtocolEntry`, which lets the compiler check that its fields use the same types. The state and
 * message types are inferred from `protocol`, the configuration type from `settings`, and the request type from
 * `requests`.
 */
export interface EntryDefinition<
  S extends Settings,
  R extends Requests,
  State,
  Message,
  Timer extends string,
> extends Partial<Omit<ProtocolEntry, 'protocol' | 'presenter' | 'bytes' | 'charts' | 'lowerLayers' | 'result'>> {
  readonly result?: NoInfer<ResultDescriber<State>>;
  readonly settings: S;
  readonly requests?: R;
  readonly lowerLayers?: (config: NoInfer<ConfigOf<S>>, nodes: readonly NodeId[]) => readonly ProcessSpec[];
  readonly protocol: Protocol<NoInfer<ConfigOf<S>>, State, Message, Timer, NoInfer<RequestOf<R>>>;
  readonly presenter: NoInfer<Presenter<State, Message, RequestOf<R>>>;
  readonly bytes?: NoInfer<ProtocolBytes<Message, State, ConfigOf<S>>>;
  readonly charts?: NoInfer<readonly ChartFold<Json, ConfigOf<S>>[]>;
}

/**
 * Defines a protocol's registry entry. The compiler checks that the state machine, presenter, encoding and charts use the
 * same types, which are then erased. That is safe because each of the four is only ever given the states, messages and
 * configurations of its own protocol.
 */
export function defineEntry<
  const S extends Settings,
  State extends Json,
  Message extends Json,
  Timer extends string,
  const R extends Requests = never,
>(definition: EntryDefinition<S, R, State, Message, Timer>): ProtocolEntry {
  const erased: object = { invariants: [], metrics: [], bugs: [], ...definition };
  return erased as ProtocolEntry;
}

/** A family (one section of the scenario gallery) together with its protocols. */
export type FamilyDefinition = Family & { readonly protocols: readonly ProtocolEntry[] };

/** The protocols that a run may use. The kernel is given a registry, and imports no protocol itself. */
export type Registry = readonly ProtocolEntry[];

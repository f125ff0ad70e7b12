import type { AnyMessageBytes, ProtocolBytes } from './bytes.ts';
import type { ChartFold } from './presentation/chart.ts';
import type { NoteArgs } from './event.ts';
import type { Family } from './presentation/family.ts';
import type { Invariant, Metric } from './invariant.ts';
import type { Json } from '../util/json.ts';
import type { CarriedMessage } from './packet.ts';
import type { Placement } from './placement.ts';
import type { ConfigOf, RequestOf, Requests, Settings } from './setting.ts';
import type { SizeLimit } from './size-limit.ts';
import type { Table } from '../util/table.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, NodeId, Topology } from './topology.ts';
import type { AnyProtocolView, ProtocolView } from './presentation/appearance.ts';

/** A next hop: a neighbour, and the link to it. */
export type NextHop = { readonly link: LinkId; readonly node: NodeId };

/** A forwarding table: destination → the equal-cost next hops and the cost of the path. */
export type Route = { readonly cost: number; readonly next: readonly NextHop[] };
export type Routes = Table<Route>;

/** An interface of a node, as its own operating system reports it. */
export type Interface = {
  readonly link: LinkId;
  readonly neighbour: NodeId;
  readonly cost: number;
  /** Carrier, as far as this end has been told. */
  readonly up: boolean;
};

/** What names a draw: whole numbers, and names of nodes or of purposes. */
export type DrawKey = readonly (number | string)[];

/** What a process may use and do. Everything it does becomes an effect of the event being handled. */
export interface Self<Config, Message, Timer extends string> {
  readonly id: NodeId;
  /** The configuration as it stands; an intervention may change it (the process is then `told('config', config)`). */
  readonly config: Config;
  /** Own interfaces, in a defined order. */
  readonly links: readonly Interface[];
  /** Ids of the nodes that run the same protocol, itself included, in a defined order. */
  readonly peers: readonly NodeId[];
  /**
   * What the node's own clock shows: virtual time, unless the clock is off. It goes back only when an intervention sets
   * it.
   */
  readonly now: Nanoseconds;
  /**
   * The node's monotonic clock, by which its timers run: interventions set `now`, never this. Durations are measured by
   * it.
   */
  readonly monotonic: Nanoseconds;
  /**
   * The whole network as it is, for an algorithm that works on a map instead of in a network (see `Protocol.seesMap`).
   */
  map(): Topology;
  /** Whether the link is physically whole; for the same algorithms. */
  isLinkUsable(link: LinkId, from: NodeId): boolean;
  /** Whether a bug switch is on. */
  bug(name: string): boolean;
  /** A whole number in [0, below), keyed by (seed, node, process, how many draws it made before). */
  random(below: number): number;
  /**
   * A whole number in [0, below), keyed by (seed, node, process) and by what it is of, such as (client, request,
   * attempt): the same key always gives the same number, whatever else was drawn and in whatever order.
   */
  draw(of: DrawKey, below: number): number;
  /**
   * Sends to any node: over `link` if given (it must be one of `links`), otherwise by the node's forwarding table.
   * Background traffic (hellos, refreshes, streams) does not keep a run from being quiescent.
   */
  send(to: NodeId, message: Message, link?: LinkId, background?: boolean): void;
  /** Sets or moves the timer of that name. Its delay is measured by the node's own clock. */
  setTimer(timer: Timer, delay: Nanoseconds, background?: boolean): void;
  clearTimer(timer: Timer): void;
  /**
   * Replaces what survives a crash. What is not `synced` is only written, not yet flushed: a power failure loses it, a
   * crash of the process does not.
   */
  persist(disk: Json, synced?: boolean): void;
  /** Flushes what was written: from now on it survives a power failure too. */
  sync(): void;
  /** Tells another process on this node; it is an event of its own, at once. */
  tell(layer: string, data: Json): void;
  /**
   * Of a protocol that carries others: which of them on this node want to know what becomes of their connections
   * (`Protocol.followsConnections`).
   */
  readonly followers: readonly string[];
  /**
   * Of a protocol that carries others: gives a message to the process on this node that it is for; or says that it will
   * never arrive.
   */
  deliver(carried: CarriedMessage): void;
  abandon(carried: CarriedMessage): void;
  installRoutes(routes: Routes): void;
  /** Says what happened and why, with numbers: the page makes a sentence of it. */
  note(key: string, args: NoteArgs): void;
}

/**
 * A protocol: pure functions from (state, input) to the next state; what it does goes through `self`.
 * A handler returns a new state and shares what did not change.
 * State, message, timer and request types are type aliases of JSON.
 */
export interface Protocol<Config, State, Message, Timer extends string, Request> {
  readonly name: string;
  /** Goes up when a golden tape changes. */
  readonly behaviour: number;
  /** Bytes of the headers below a message, a stated constant. */
  readonly header: number;
  /** The run is quiescent when only background work was left for this long (ns). */
  readonly settling: (config: Config) => Nanoseconds;
  /** Works on the map of the network: told at once (`linkChanged`) of every link that changes anywhere. */
  readonly seesMap?: true;
  /** Exact length of the message's encoding in bytes. */
  readonly size: (message: Message) => number;
  /**
   * What a message is part of, and which part: (client, request, attempt, leg). The network's draws for its packet are
   * keyed by that; without it, or where it is null, by the packet's number from this sender to this receiver. So
   * whether the answer to a client's tenth request is lost does not depend on how many other messages went the same way
   * before.
   */
  readonly identity?: (message: Message) => DrawKey | null;
  /**
   * The protocols on its nodes whose messages it carries, instead of letting them travel as packets of their own. It is
   * told of each (`told(PROTOCOL, parcel)`), and delivers it at the other end. They know nothing of it. What they send
   * over a certain link is meant for that neighbour's interface, and stays a packet.
   */
  readonly carriedProtocols?: (config: Config) => readonly string[];
  /**
   * Where it is carried over connections: over which of those to the same node a message travels; without it, over the
   * first (0).
   */
  readonly connection?: (message: Message) => number;
  /**
   * Of a protocol that carries others: each stream of a connection is in order by itself. Then `stream` says of a
   * message to which it belongs.
   */
  readonly hasStreams?: true;
  readonly stream?: (message: Message) => number;
  /** It is told when a connection that carries its messages ends: `News` in `messaging/tcp/socket.ts`. */
  readonly followsConnections?: true;
  /** Whether the scenario has this packet lost on its first link. */
  readonly shouldDrop?: (message: Message, config: Config, sender: NodeId) => boolean;
  /** @param reason whether the node begins, or comes back after a crash; with a lost disk, nothing else tells it */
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
   * What the operating system still sends for a program that has crashed while the machine runs on (`DiskFate` 'kept').
   * @param state the last one; there is none after it
   */
  readonly onCrash?: (self: Self<Config, Message, Timer>, state: State) => void;
  readonly linkChanged?: (self: Self<Config, Message, Timer>, state: State, link: LinkId, up: boolean) => State;
}

export type AnyProtocol = Protocol<Json, Json, Json, string, Json>;

/** One rule of a paper that can be turned off, to see which check catches it. */
export type BugSwitch = { readonly name: string; readonly rule: string };

/**
 * Everything that the simulator needs of a protocol, without the protocol's own types: what `defineProtocol` returns,
 * and `definition.ts` of the protocol's folder exports.
 */
export interface ProtocolEntry {
  readonly protocol: AnyProtocol;
  readonly view: AnyProtocolView;
  readonly invariants: readonly Invariant[];
  readonly metrics: readonly Metric[];
  readonly charts?: readonly ChartFold[];
  readonly bugs: readonly BugSwitch[];
  /** How its messages stand in packets; without it, none does. */
  readonly bytes?: AnyMessageBytes;
  /** How large a network it runs well. Only the small protocols of tests have none. */
  readonly limit?: SizeLimit;
  /** What can be set, and what `config` holds where a scenario says nothing. */
  readonly settings: Settings;
  /**
   * Names of settings that the real system has as well, and that would change nothing here; one that ends in `*` stands
   * for all that begin so.
   */
  readonly unsimulated?: readonly string[];
  /** What may be asked of a process; without it, nothing. */
  readonly requests?: Requests;
  /** Ways in which it runs on any network; without one, only where a scenario has it. */
  readonly placements?: readonly Placement[];
  /** The id of the protocol's family, which the catalog adds when it loads the family. */
  readonly family?: string;
}

/**
 * A `ProtocolEntry` whose parts are checked against each other. The state machine decides the types of state and
 * message; `settings` and `requests` decide the types of configuration and request.
 */
export interface ProtocolDefinition<
  S extends Settings,
  R extends Requests,
  State,
  Message,
  Timer extends string,
> extends Omit<ProtocolEntry, 'protocol' | 'view' | 'bytes' | 'charts'> {
  readonly settings: S;
  readonly requests?: R;
  readonly protocol: Protocol<NoInfer<ConfigOf<S>>, State, Message, Timer, NoInfer<RequestOf<R>>>;
  readonly view: NoInfer<ProtocolView<State, Message, RequestOf<R>>>;
  readonly bytes?: NoInfer<ProtocolBytes<Message, State, ConfigOf<S>>>;
  readonly charts?: NoInfer<readonly ChartFold<Json, ConfigOf<S>>[]>;
}

/**
 * Checks that the parts of a protocol fit together, and erases their types for the registry. Erasing is safe because
 * each part is only given states, messages and configurations of its own protocol.
 */
export function defineProtocol<
  const S extends Settings,
  State extends Json,
  Message extends Json,
  Timer extends string,
  const R extends Requests = never,
>(definition: ProtocolDefinition<S, R, State, Message, Timer>): ProtocolEntry {
  const erased: object = definition;
  return erased as ProtocolEntry;
}

/** A family with its protocols: what `definition.ts` of its folder exports. */
export type FamilyDefinition = Family & { readonly protocols: readonly ProtocolEntry[] };

/** Protocols by name; the kernel is given one and knows no protocol itself. */
export type Registry = readonly ProtocolEntry[];

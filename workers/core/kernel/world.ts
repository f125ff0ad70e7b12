/**
 * The state of a run: everything that later events depend on. The kernel mutates these records, and snapshots copy
 * them.
 */
import type { MistakeKind } from '../model/fault.ts';
import type { Clock } from '../model/clock.ts';
import type { AwaitedMessage, AddressedIntervention } from '../model/intervention.ts';
import type { Violation, Traffic } from '../model/invariant.ts';
import type { Json } from '../util/json.ts';
import type { NumberMap } from '../util/number-map.ts';
import type { ConnectionCounts, DropReason, Flight, PacketId } from '../model/packet.ts';
import type { Interface, ProtocolEntry, Registry, Routes } from '../model/protocol.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, LinkSpec, NodeId, NodeSpec } from '../model/topology.ts';
import { EventQueue } from './event-queue.ts';
import type { DrawWords } from './draws.ts';
import { emptyRoster, type Roster } from '../model/members.ts';

/** The inputs of a run, which never change while the kernel runs. */
export type Setup = {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly registry: Registry;
  /**
   * All interventions, in the order in which they apply: by time, then by position among the events of that instant.
   */
  readonly interventions: readonly AddressedIntervention[];
  /**
   * What is computed from the events; default: all. A search for bugs needs only `invariants`. `metrics` adds the
   * metrics, including the live ones, and `all` adds the charts, which only the page reads.
   */
  readonly folds?: 'all' | 'metrics' | 'invariants' | 'none';
  /** If given, only the metrics with these names are computed. */
  readonly metrics?: readonly string[];
  /** Whether the events are never displayed, so that no captions are made. Default: if `folds` is `invariants`. */
  readonly isUnwatched?: boolean;
  /** Leaves out the invariants with `isSelfTest`, unless a bug switch is on. */
  readonly skipsSelfTests?: boolean;
  /** Leaves out the conditions and the load of a system's parts: they explain the live metrics, and change none. */
  readonly skipsDiagnosis?: boolean;
};

/** A packet's data that stays the same over all hops. */
export type Packet = {
  readonly id: PacketId;
  /** Index of the sending process. `source` and `destination` are indices of nodes. */
  readonly sender: number;
  readonly source: number;
  readonly destination: number;
  /** Name of the protocol of both the sending and the receiving process. */
  readonly process: string;
  readonly message: Json;
  readonly bytes: number;
  readonly background: boolean;
  /**
   * Identifies the packet when the network draws random numbers for it, as for loss. `number` counts the packets from
   * this process to this receiver; it is null if `Protocol.identity` is used instead. `copy` distinguishes duplicates.
   */
  readonly number: number | null;
  readonly copy: number;
  /** The position of a reliable message in its connection; null for other packets. */
  readonly place: StreamSlot | null;
};

/**
 * A reliable message's position in its connection. `number` counts from 1, and is 0 for a reset; `size` excludes
 * headers.
 */
export type StreamSlot = {
  readonly connection: number;
  readonly number: number;
  readonly size: number;
  /** When the message was transmitted; null if it has not been sent yet. */
  readonly sentAt: Nanoseconds | null;
};

/** One end of a connection for reliable messages (`connections.ts`). */
export type Socket = {
  /** The connection's id, which is the same at both ends. */
  readonly id: number;
  readonly process: number;
  readonly peer: number;
  isAccepted: boolean;
  /** Counts of messages: written by the process, transmitted at least once, and received by the process. */
  written: number;
  transmitted: number;
  received: number;
  /** The number of consecutive retransmission timeouts, and the time of the latest one. */
  tries: number;
  triedAt: Nanoseconds;
  /** How many bytes of buffered messages may be sent in one burst, and the earliest time of the next burst. */
  window: number;
  freeAt: Nanoseconds;
  roundTrip: Nanoseconds;
  /**
   * When this end received the oldest message that it has not acknowledged yet (−1: there is none). `ackDelay` is the
   * smoothed delay of this end's ACKs.
   */
  unansweredSince: Nanoseconds;
  ackDelay: Nanoseconds;
  peerAckDelay: Nanoseconds;
  /** The send time of the most recently sent message that has reached the peer. */
  arrivedSentAt: Nanoseconds;
  /** By message number: the messages that were lost or wait to be sent, and those that have arrived out of order. */
  unsent: NumberMap<Packet>;
  early: NumberMap<{ readonly packet: Packet; readonly delay: Delay; readonly at: Nanoseconds }>;
};

/** The three parts of a packet's delay, over all hops. */
export type Delay = Pick<Traffic, 'queueing' | 'transmission' | 'propagation'>;

/** The delay of a message that crossed no link. */
export const atOnce: Delay = { queueing: 0, transmission: 0, propagation: 0 };

/** A packet in flight on one link. */
export type Transit = {
  readonly kind: 'transit';
  /** What happens to the packet next: arrival at the far end, random loss, or reaching a cut. */
  readonly stage: 'arrive' | 'lose' | 'reach';
  readonly packet: Packet;
  /** The link and the direction of travel, encoded as 2 × link index + the sending side (0 or 1). */
  readonly direction: number;
  /**
   * Index of the next-hop node when that node lies behind switches; −1 when the next hop is the far end of this link.
   */
  readonly via: number;
  readonly flight: Flight;
  /** The number of the event that put the packet on this link. */
  readonly sent: number;
  readonly ttl: number;
  readonly hops: number;
  /** The number of duplicates made of the packet so far. */
  readonly copies: number;
  /** The position on the link (0 to 1) at which the packet is lost; null if the packet is not lost. */
  readonly lossAt: number | null;
  /** Whether an intervention has damaged the packet on this hop. */
  readonly damaged: boolean;
  /** The delay accumulated on earlier hops. */
  readonly delay: Delay;
};

/** How a packet leaves a node: the link direction (2 × link + side), and the next hop (`Transit.via`). */
export type Exit = { readonly direction: number; readonly via: number };

/** What the kernel does when an entry of the event queue is due. */
export type Work =
  | { readonly kind: 'start'; readonly process: number; readonly reason: 'boot' | 'restart' }
  | { readonly kind: 'stop'; readonly process: number }
  /** The end of a node's graceful stop. */
  | { readonly kind: 'exit'; readonly node: number }
  | { readonly kind: 'supervise'; readonly node: number; readonly action: 'stop' | 'restart' }
  /** The end of a node's pause. */
  | { readonly kind: 'resume'; readonly node: number }
  | Transit
  /** Delivers a packet to a process on the sender's node. */
  | { readonly kind: 'local'; readonly packet: Packet }
  /**
   * Delivers a message that a transport protocol such as TCP has brought; `way` is the breakdown of the message's
   * delay.
   */
  | { readonly kind: 'carried'; readonly packet: Packet; readonly way: Delay }
  /**
   * Expires a timer. `setAt` and `due` are times on the node's own clock. Postponing a timer leaves its old entry in
   * the event queue, and the new entry is queued only when the old one is due; `alarm` is that old entry, or null.
   */
  | {
      readonly kind: 'timer';
      readonly process: number;
      readonly timer: string;
      readonly setAt: Nanoseconds;
      readonly due: Nanoseconds;
      readonly alarm: QueueEntry | null;
    }
  | { readonly kind: 'request'; readonly process: number; readonly request: Json }
  | { readonly kind: 'told'; readonly process: number; readonly layer: string; readonly data: Json }
  /** One end of a link checks whether the link is up, after the detection delay. */
  | { readonly kind: 'carrier'; readonly link: number; readonly end: 0 | 1 }
  | { readonly kind: 'link'; readonly process: number; readonly link: number }
  | {
      readonly kind: 'drop';
      readonly packet: Packet;
      readonly reason: DropReason;
      readonly node: number | null;
      readonly link: number | null;
      readonly position: number | null;
      /**
       * The packet's current hop, so that the page can draw it until the drop; null if the packet was not on a link.
       */
      readonly transit: Transit | null;
    };

/**
 * An entry of the event queue, immutable once queued. The time is Infinity for a held packet, which only an
 * intervention can release.
 */
export type QueueEntry = {
  readonly time: Nanoseconds;
  readonly sequence: number;
  readonly cause: number | null;
  readonly by: string | null;
  readonly background: boolean;
  readonly work: Work;
};

/** The mutable state of a node. */
export type NodeRecord = {
  spec: NodeSpec;
  readonly words: DrawWords;
  up: boolean;
  /**
   * Whether, while the node is down, its operating system still answers (with TCP resets, say) because only the
   * processes have crashed.
   */
  answers: boolean;
  /**
   * The forwarding table that the node had before it went down. Used to route the replies that its operating system
   * still sends, such as TCP resets.
   */
  lastRoutes: Routes | null;
  /** During a graceful stop: the intervention that began it, and whether the node is to start again afterwards. */
  shutdown: { readonly by: string | null; readonly restarts: boolean } | null;
  isPaused: boolean;
  clock: Clock;
  removed: boolean;
  /** The number of packets sent so far. The next packet's id is `NODE.(sent + 1)`. */
  sent: number;
  /** The id of the node's next packet without its last three digits, cached because formatting numbers is slow. */
  packetStem: string;
  /** The forwarding table; null until a process installs one. */
  routes: Routes | null;
  /** Indices of the node's links, without removed ones. */
  links: readonly number[];
  /** Cache of the outgoing links by the neighbour's index; null when the cache must be rebuilt. */
  ways: ReadonlyMap<number, readonly Exit[]> | null;
  /** Cache of `Self.links`; null when the cache must be rebuilt. */
  interfaces: readonly Interface[] | null;
  /** Indices of the node's processes, lowest layer first. */
  processes: readonly number[];
};

/** The mutable state of one protocol on one node. */
export type ProcessRecord = {
  readonly node: number;
  readonly entry: ProtocolEntry;
  readonly name: string;
  readonly cluster: string | null;
  /**
   * Index of the transport process (such as TCP) on the same node that sends this process's messages; null if the
   * messages travel directly as packets.
   */
  carrier: number | null;
  /** The connections by the peer's index; null unless the process sends reliable messages. */
  readonly sockets: Map<number, Socket> | null;
  readonly skipsHandshake: boolean;
  readonly words: DrawWords;
  config: Json;
  /** The process's volatile state; undefined while the node is down. */
  state: Json | undefined;
  disk: Json | undefined;
  /** The disk contents that survive a power failure. */
  synced: Json | undefined;
  /** When the operating system writes `disk` back; null if `disk` is synced. */
  writeBackAt: Nanoseconds | null;
  /**
   * During a graceful stop: the process has exited, and waits for the layers below to stop. It keeps its last state,
   * and gets no input.
   */
  hasExited: boolean;
  /** The process has called `exit`, and its sockets still have messages to send. */
  isExiting: boolean;
  draws: number;
  /** The number of packets sent so far, by the destination node's index. */
  sentTo: Map<number, number>;
  /**
   * Each timer's current queue entry, by timer name; any other entry with that name is stale. The current entry is not
   * in the event queue yet if the timer was postponed and its old entry (`alarm`) is still queued, or if the node's
   * clock is stopped (time Infinity).
   */
  timers: Map<string, QueueEntry>;
};

/** The reason why a run has halted, as a translation key and its arguments. */
export type Halt = {
  readonly key:
    | 'kernel.instant'
    | 'kernel.storm'
    | 'kernel.fault'
    | 'kernel.misfit'
    | `code.${MistakeKind | 'transcript' | 'instant' | 'stopped'}`;
  readonly args: { readonly [slot: string]: string | number };
};

/** The mutable state of a link. */
export type LinkRecord = {
  /** The link as it was added. `spec` holds the current parameters. */
  readonly origin: LinkSpec;
  spec: LinkSpec;
  readonly words: DrawWords;
  readonly ends: readonly [number, number];
  removed: boolean;
  /** The position of the cut in each direction, counted from that direction's sender; null if not cut. */
  cut: readonly [number | null, number | null];
  /**
   * For each direction, the time until which the transmitter is busy. `lastArrive` is the arrival time of the last
   * packet.
   */
  busyUntil: [Nanoseconds, Nanoseconds];
  lastArrive: [Nanoseconds, Nanoseconds];
  /**
   * The link's traffic counters: the five fields of `Traffic` (packets, bytes, three delays) for the first direction,
   * then for the second. Updated in place for every packet.
   */
  carried: number[];
  /** Whether each end believes the link to be up. This lags behind the real state by the detection delay. */
  told: [boolean, boolean];
};

/** The smallest size of the event queue at which stale timers are removed. */
export const SWEEP_MIN = 1024;

/**
 * The whole state of a run: everything that later events depend on, and the state of its invariants, metrics and
 * charts. A class, because V8 compiles the kernel again when an object literal is evaluated a second time.
 */
export class World {
  time: Nanoseconds = 0;
  /** Number of the next event. */
  event = 0;
  /** The number of events so far at the current virtual instant, not counting interventions. */
  done = 0;
  /**
   * Used to detect a protocol that loops while no simulated time passes. `chain` is the length of the longest causal
   * chain of events at the current instant; `chainFrom` is the number of the first event that reached this length.
   */
  chain = 0;
  chainFrom = 0;
  sequence = 0;
  /** The number of entries that have had to wait for a paused node. */
  postponed = 0;
  /** Index of the next intervention. */
  intervention = 0;
  /** The filters of the active breakpoints. The array is replaced, never mutated. */
  breakpoints: readonly string[] = [];
  /** The messages that `drop-next` still waits for. The array is replaced, never mutated. */
  awaitedDrops: readonly AwaitedMessage[] = [];
  halt: Halt | null = null;
  nodes: NodeRecord[] = [];
  processes: ProcessRecord[] = [];
  links: LinkRecord[] = [];
  /** Node indices by id; for an id that was used twice, the later node. The map is replaced, never mutated. */
  nodeIndices: ReadonlyMap<string, number> = new Map();
  linkIndices: ReadonlyMap<string, number> = new Map();
  /** Incremented whenever a node or link is added or removed; invalidates cached lists of peers. */
  membership = 0;
  roster: Roster = emptyRoster;
  /** Indices of the dismissed nodes that their protocols still need. The array is replaced, never mutated. */
  leaving: readonly number[] = [];
  /** The number of paused nodes. While the number is 0, the kernel skips the check for pauses. */
  pausedNodes = 0;
  eventQueue = new EventQueue();
  /**
   * The number of queued entries that are not background work such as heartbeats. The run is quiescent once this has
   * been 0 for the duration `settling`.
   */
  foreground = 0;
  /**
   * The number of client requests in the event queue. They are included in `foreground`, but may be due far in the
   * future.
   */
  requests = 0;
  settling: Nanoseconds = 0;
  lastForeground: Nanoseconds = 0;
  lastDisturbance: Nanoseconds = 0;
  /** The event number at which the run last became quiescent; null after any later foreground work. */
  settledAt: number | null = null;
  /** Whether the run has been quiescent since the last disturbance (an intervention or a request). */
  rested = false;
  /** How many of the invariants' deadlines for quiescence have been missed since the last intervention or request. */
  overdue = 0;
  /**
   * How far the kernel has gone since the last event; else −∞. A look for the next event passes inputs that make none,
   * such as the check of a link, so the state is of no use to a run that intervenes before this time.
   * With a small integer for −∞, V8 would change the world's layout at the end of a run, and compile the kernel again.
   */
  passedUntil: Nanoseconds = -Infinity;
  /** The size of the event queue at which stale entries are next removed. */
  sweepAt = SWEEP_MIN;
  /** Packets sent and dropped so far, for the timeline. */
  sent = 0;
  dropped = 0;
  readonly connectionCounts: { -readonly [Count in keyof ConnectionCounts]: ConnectionCounts[Count] } = {
    segments: 0,
    timeouts: 0,
    halvings: 0,
    read: 0,
    firstAt: null,
    lastAt: null,
  };
  /** The time of the last important note that a protocol wrote: one whose weight is at least `STORY_WEIGHT`. */
  storyEnd: Nanoseconds = 0;
  /** The number of events so far in each protocol layer. */
  readonly steps: { [layer: string]: number } = {};
  drops: { readonly [reason: string]: number } = {};
  /** The packet that was dropped last, and the number of that event: the event itself names only the packet's id. */
  lastDropped: { readonly event: number; readonly packet: Packet } | null = null;
  /**
   * The current state of each reducer over events: the invariants first, in the registry's order, then metrics and
   * charts.
   */
  folds: Json[] = [];
  /** For each fold, whether only this world holds its value, so that a step may mutate it (`Fold.copy`). */
  ownsFold: boolean[] = [];
  violations: readonly Violation[] = [];
  /**
   * Violations of properties that the system does not promise with these settings, such as a write lost by asynchronous
   * replication.
   */
  losses: readonly Violation[] = [];
}

/** Puts work in the event queue. */
export function schedule(
  world: World,
  time: Nanoseconds,
  work: Work,
  cause: number | null,
  background: boolean,
  by: string | null,
): QueueEntry {
  const entry = createQueueEntry(world, time, work, cause, background, by);
  enqueueEntry(world, entry);
  return entry;
}

/**
 * Creates a queue entry without queueing it. All new entries are built here, so that they share one V8 hidden class.
 */
export function createQueueEntry(
  world: World,
  time: Nanoseconds,
  work: Work,
  cause: number | null,
  background: boolean,
  by: string | null,
): QueueEntry {
  return { time, sequence: world.sequence++, cause, by, background, work };
}

/**
 * Creates a replacement for a queue entry, with the same sequence number. Avoids object spread, so that all entries
 * share one V8 hidden class.
 */
export function replacementEntry(
  { sequence, cause, background }: QueueEntry,
  time: Nanoseconds,
  work: Work,
  by: string | null,
): QueueEntry {
  return { time, sequence, cause, by, background, work };
}

/**
 * Copies a packet in flight with some fields changed. Avoids object spread for speed, so that all `Transit` objects
 * share one V8 hidden class.
 */
export function transitWith(transit: Transit, fields: Partial<Transit>): Transit {
  const { kind, stage, packet, direction, via, flight, sent, ttl, hops, copies, lossAt, damaged, delay } = transit;
  return Object.assign(
    { kind, stage, packet, direction, via, flight, sent, ttl, hops, copies, lossAt, damaged, delay },
    fields,
  );
}

/** Queues an entry that `createQueueEntry` has created. */
export function enqueueEntry(world: World, entry: QueueEntry): void {
  if (!entry.background) world.foreground++;
  world.eventQueue.push(entry);
}

/** Puts a client's request in the event queue. */
export function scheduleRequest(
  world: World,
  time: Nanoseconds,
  process: number,
  request: Json,
  cause: number | null,
  by: string | null,
): void {
  world.requests++;
  schedule(world, time, { kind: 'request', process, request }, cause, false, by);
}

/**
 * Snapshots the simulation state: copies the mutable records, and shares the immutable process states, tables and queue
 * entries. Both worlds share the values of the folds too, until their next step.
 *
 * The records are copied field by field, in the order in which they are created. A spread would give a copy another
 * hidden class, for which the engine compiles the whole kernel again.
 */
export function copyWorld(world: World): World {
  world.ownsFold.fill(false);
  return Object.assign(new World(), world, {
    nodes: Array.from(world.nodes, copyNode),
    processes: Array.from(world.processes, copyProcess),
    links: Array.from(world.links, copyLink),
    eventQueue: world.eventQueue.copy(),
    connectionCounts: { ...world.connectionCounts },
    steps: { ...world.steps },
    folds: world.folds.slice(),
    ownsFold: world.ownsFold.slice(),
  });
}

function copyNode(node: NodeRecord): NodeRecord {
  return {
    spec: node.spec,
    words: node.words,
    up: node.up,
    answers: node.answers,
    shutdown: node.shutdown,
    isPaused: node.isPaused,
    lastRoutes: node.lastRoutes,
    clock: node.clock,
    removed: node.removed,
    sent: node.sent,
    packetStem: node.packetStem,
    routes: node.routes,
    links: node.links,
    ways: node.ways,
    interfaces: node.interfaces,
    processes: node.processes,
  };
}

function copyProcess(process: ProcessRecord): ProcessRecord {
  return {
    node: process.node,
    entry: process.entry,
    name: process.name,
    cluster: process.cluster,
    carrier: process.carrier,
    sockets: process.sockets && new Map([...process.sockets].map(([peer, socket]) => [peer, copySocket(socket)])),
    skipsHandshake: process.skipsHandshake,
    words: process.words,
    config: process.config,
    state: process.state,
    disk: process.disk,
    synced: process.synced,
    writeBackAt: process.writeBackAt,
    hasExited: process.hasExited,
    isExiting: process.isExiting,
    draws: process.draws,
    sentTo: new Map(process.sentTo),
    timers: new Map(process.timers),
  };
}

function copyLink(link: LinkRecord): LinkRecord {
  return {
    origin: link.origin,
    spec: link.spec,
    words: link.words,
    ends: link.ends,
    removed: link.removed,
    cut: link.cut,
    busyUntil: [...link.busyUntil],
    lastArrive: [...link.lastArrive],
    carried: link.carried.slice(),
    told: [...link.told],
  };
}

function copySocket(socket: Socket): Socket {
  return {
    id: socket.id,
    process: socket.process,
    peer: socket.peer,
    isAccepted: socket.isAccepted,
    written: socket.written,
    transmitted: socket.transmitted,
    received: socket.received,
    tries: socket.tries,
    window: socket.window,
    roundTrip: socket.roundTrip,
    freeAt: socket.freeAt,
    triedAt: socket.triedAt,
    unansweredSince: socket.unansweredSince,
    ackDelay: socket.ackDelay,
    peerAckDelay: socket.peerAckDelay,
    arrivedSentAt: socket.arrivedSentAt,
    unsent: socket.unsent,
    early: socket.early,
  };
}

/** Whether a process has started and has neither crashed nor exited, so that it can take inputs. */
export function isRunning(process: ProcessRecord): boolean {
  return process.state !== undefined && !process.hasExited;
}

/** Index of a node that is part of the network, or −1. */
export function findNode(world: World, id: NodeId): number {
  const index = world.nodeIndices.get(id);
  return index === undefined || world.nodes[index]!.removed ? -1 : index;
}

/** Index of the process with a given protocol name on a node. */
export function processNamed({ processes }: World, node: NodeRecord, name: string): number | undefined {
  for (const index of node.processes) if (processes[index]!.name === name) return index;
  return undefined;
}

/** Index of a link that is part of the network, or −1. */
export function findLink(world: World, id: LinkId): number {
  const index = world.linkIndices.get(id);
  return index === undefined || world.links[index]!.removed ? -1 : index;
}

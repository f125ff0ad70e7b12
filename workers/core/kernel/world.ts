/** The state of a run: everything that its future depends on, as records that the kernel changes and keyframes copy. */
import type { Clock } from '../model/clock.ts';
import type { AddressedIntervention } from '../model/intervention.ts';
import type { Violation } from '../model/invariant.ts';
import type { Json } from '../util/json.ts';
import type { DropReason, Flight, PacketId } from '../model/packet.ts';
import type { Interface, ProtocolEntry, Registry, Routes } from '../model/protocol.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, LinkSpec, NodeId, NodeSpec } from '../model/topology.ts';
import type { EventQueue } from './event-queue.ts';
import type { DrawWords } from './draws.ts';

/** What never changes during a run. */
export type Setup = {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly registry: Registry;
  /** In the order of their addresses. */
  readonly interventions: readonly AddressedIntervention[];
  /** Which folds run; default: all. A hunt needs the invariants, but no metrics or charts. */
  readonly folds?: 'all' | 'invariants' | 'none';
};

/** A packet, whatever hop it is on. */
export type Packet = {
  readonly id: PacketId;
  /** Index of the process that sent it. */
  readonly sender: number;
  readonly source: number;
  readonly destination: number;
  /** Name of the protocol: of the process that sent it, and of the one that it is for. */
  readonly process: string;
  readonly message: Json;
  readonly bytes: number;
  readonly background: boolean;
  /**
   * What names it in keyed draws: its number from this process to this receiver (null: its protocol names it), and
   * which copy it is.
   */
  readonly number: number | null;
  readonly copy: number;
};

/** The three parts of a packet's delay, over all hops. */
export type Delay = {
  readonly queueing: Nanoseconds;
  readonly transmission: Nanoseconds;
  readonly propagation: Nanoseconds;
};

/** The delay of a message that crossed no link. */
export const atOnce: Delay = { queueing: 0, transmission: 0, propagation: 0 };

/** A packet on one hop. */
export type Transit = {
  readonly kind: 'transit';
  /** What happens to it next: it arrives at the far end, is lost, or reaches a cut. */
  readonly stage: 'arrive' | 'lose' | 'reach';
  readonly packet: Packet;
  /** 2 × link + direction. */
  readonly direction: number;
  /**
   * The node to which it is handed, where that lies behind others that only pass it on, as a switch does; −1: the one
   * at the end of this hop.
   */
  readonly via: number;
  readonly flight: Flight;
  /** The event that put it on this link. */
  readonly sent: number;
  readonly ttl: number;
  readonly hops: number;
  /** Copies that were made of it so far. */
  readonly copies: number;
  /** Where it is lost, if the draw says so; otherwise null. */
  readonly lossAt: number | null;
  /** Whether an intervention has damaged its bytes on this hop. */
  readonly damaged: boolean;
  /** On the hops before this one. */
  readonly delay: Delay;
};

/**
 * Where a packet leaves a node: the direction of a link (2 × link + side), and to whom it is handed over it
 * (`Transit.via`).
 */
export type Exit = { readonly direction: number; readonly via: number };

/** What is to be done at some time. */
export type Work =
  | { readonly kind: 'start'; readonly process: number; readonly reason: 'boot' | 'restart' }
  | Transit
  /** To a process on the same node. */
  | { readonly kind: 'local'; readonly packet: Packet }
  /** What another process has carried here; the parts of its delay are known. */
  | { readonly kind: 'carried'; readonly packet: Packet; readonly way: Delay }
  /**
   * `setAt` and `due` in the node's own time. `alarm`: the entry in the event queue that stands for it until then; null
   * when it is there itself.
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
  /** One end of a link checks its carrier, after the detection delay. */
  | { readonly kind: 'carrier'; readonly link: number; readonly end: 0 | 1 }
  | { readonly kind: 'link'; readonly process: number; readonly link: number }
  | {
      readonly kind: 'drop';
      readonly packet: Packet;
      readonly reason: DropReason;
      readonly node: number | null;
      readonly link: number | null;
      readonly position: number | null;
      /** The hop on which it was, and is seen until this event; null when it was on none. */
      readonly transit: Transit | null;
    };

/**
 * An entry of the event queue. Never changed once it is in. Its time is Infinity where only an intervention can bring
 * it about.
 */
export type QueueEntry = {
  readonly time: Nanoseconds;
  readonly sequence: number;
  readonly cause: number | null;
  readonly by: string | null;
  readonly background: boolean;
  readonly work: Work;
};

export type NodeRecord = {
  spec: NodeSpec;
  readonly words: DrawWords;
  up: boolean;
  clock: Clock;
  removed: boolean;
  /** Packets sent so far: the next one's id is `id.(sent + 1)`. */
  sent: number;
  /** What that id begins with: all but the last three digits. */
  packetStem: string;
  /** Null while no process has installed any. */
  routes: Routes | null;
  /** Indices of its links that are not removed, in order. */
  links: readonly number[];
  /** What leads to each neighbour, by its index; null when that has changed and must be looked at again. */
  ways: ReadonlyMap<number, readonly Exit[]> | null;
  /** What its processes see of its links; null when that has changed and must be looked at again. */
  interfaces: readonly Interface[] | null;
  /** Indices of its processes, lowest layer first. */
  processes: readonly number[];
};

export type ProcessRecord = {
  readonly node: number;
  readonly entry: ProtocolEntry;
  readonly name: string;
  /** Index of the process on the same node that carries its messages; null where they travel as packets. */
  carrier: number | null;
  readonly words: DrawWords;
  config: Json;
  /** Undefined while the node is down. */
  state: Json | undefined;
  disk: Json | undefined;
  /** What of the disk survives a power failure. */
  synced: Json | undefined;
  draws: number;
  /** Packets sent so far to each node, by its index. */
  sentTo: Map<number, number>;
  /**
   * The entry that counts for each timer; others of that name are stale. One that stands (time Infinity) or has an
   * alarm is not in the event queue.
   */
  timers: Map<string, QueueEntry>;
};

/** A run that cannot go on: what stopped it, for the user to read. */
export type Halt = {
  readonly key: 'kernel.instant' | 'kernel.storm' | 'kernel.fault' | 'kernel.misfit';
  readonly args: { readonly [slot: string]: string | number };
};

export type LinkRecord = {
  /** As it was added, and as it is now. */
  readonly origin: LinkSpec;
  spec: LinkSpec;
  readonly words: DrawWords;
  readonly ends: readonly [number, number];
  removed: boolean;
  /** Where each direction is cut, counted from its sender. */
  cut: readonly [number | null, number | null];
  /** Until when each direction's transmitter is busy, and when its last packet arrives. */
  busyUntil: [Nanoseconds, Nanoseconds];
  lastArrive: [Nanoseconds, Nanoseconds];
  /**
   * What each direction has carried: the five sums of `Traffic` in their order, first of the one and then of the other.
   * Added to in place, for every packet.
   */
  carried: number[];
  /** Carrier as each end has been told. */
  told: [boolean, boolean];
};

/** Everything that a run's future depends on, and the folds over its past. */
export type World = {
  time: Nanoseconds;
  /** Number of the next event. */
  event: number;
  /** Events done at this instant, interventions not counted. */
  done: number;
  sequence: number;
  /** Index of the next intervention. */
  intervention: number;
  /** Filters of the breakpoints that are set: replaced, never changed. */
  breakpoints: readonly string[];
  halt: Halt | null;
  nodes: NodeRecord[];
  processes: ProcessRecord[];
  links: LinkRecord[];
  /** Index by id; of ids used twice over time, the last one. Replaced, never changed, when something is added. */
  nodeIndices: ReadonlyMap<string, number>;
  linkIndices: ReadonlyMap<string, number>;
  /** Counts how often a node or a link came or went. */
  membership: number;
  eventQueue: EventQueue;
  /** Entries of foreground work in the event queue; with none for `settling`, the run is quiescent. */
  foreground: number;
  /** Requests among them, which may lie far ahead. */
  requests: number;
  settling: Nanoseconds;
  lastForeground: Nanoseconds;
  lastDisturbance: Nanoseconds;
  /** Where the run last became quiescent and was judged; null since something happened. */
  settledAt: number | null;
  /** Whether it has been quiescent since the last disturbance. */
  rested: boolean;
  /** How many deadlines have passed since the last disturbance without the run having come to rest. */
  overdue: number;
  /** The size of the event queue at which stale entries are next removed. */
  sweepAt: number;
  /** Counters for the index of the tape. */
  sent: number;
  dropped: number;
  drops: { readonly [reason: string]: number };
  /** Values of the folds, invariants first, in the registry's order. */
  folds: Json[];
  violations: readonly Violation[];
  /**
   * Violations of properties that the system does not promise with these settings, such as a write lost by asynchronous
   * replication.
   */
  losses: readonly Violation[];
};

/** Puts work in the event queue. */
export function schedule(
  world: World,
  time: Nanoseconds,
  work: Work,
  cause: number | null,
  background: boolean,
  by: string | null,
): QueueEntry {
  const entry = entryOf(world, time, work, cause, background, by);
  put(world, entry);
  return entry;
}

/** Entries are made here alone, so that all have one shape. */
export function entryOf(
  world: World,
  time: Nanoseconds,
  work: Work,
  cause: number | null,
  background: boolean,
  by: string | null,
): QueueEntry {
  return { time, sequence: world.sequence++, cause, by, background, work };
}

/** An entry that takes the place of another one. Written out, so that it has the shape of all the others. */
export function replaced(
  { sequence, cause, background }: QueueEntry,
  time: Nanoseconds,
  work: Work,
  by: string | null,
): QueueEntry {
  return { time, sequence, cause, by, background, work };
}

/** A packet's hop with other values in some fields. Written out, so that all have one shape: every event reads them. */
export function transitWith(transit: Transit, fields: Partial<Transit>): Transit {
  const { kind, stage, packet, direction, via, flight, sent, ttl, hops, copies, lossAt, damaged, delay } = transit;
  return Object.assign(
    { kind, stage, packet, direction, via, flight, sent, ttl, hops, copies, lossAt, damaged, delay },
    fields,
  );
}

export function put(world: World, entry: QueueEntry): void {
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

/** A copy that shares whatever is never changed: states, tables, entries of the event queue. */
export function copyWorld(world: World): World {
  return {
    ...world,
    nodes: world.nodes.map((node) => ({ ...node })),
    processes: world.processes.map((process) => ({
      ...process,
      sentTo: new Map(process.sentTo),
      timers: new Map(process.timers),
    })),
    links: world.links.map((link) => ({
      ...link,
      busyUntil: [...link.busyUntil],
      lastArrive: [...link.lastArrive],
      carried: link.carried.slice(),
      told: [...link.told],
    })),
    eventQueue: world.eventQueue.copy(),
    folds: world.folds.slice(),
  };
}

/** Index of a node that is part of the network, or −1. */
export function findNode(world: World, id: NodeId): number {
  const index = world.nodeIndices.get(id);
  return index === undefined || world.nodes[index]!.removed ? -1 : index;
}

/** Index of the process of that name on a node. */
export function processNamed({ processes }: World, node: NodeRecord, name: string): number | undefined {
  for (const index of node.processes) if (processes[index]!.name === name) return index;
  return undefined;
}

/** Index of a link that is part of the network, or −1. */
export function findLink(world: World, id: LinkId): number {
  const index = world.linkIndices.get(id);
  return index === undefined || world.links[index]!.removed ? -1 : index;
}

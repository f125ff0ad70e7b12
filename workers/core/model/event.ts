import type { Clock } from './clock.ts';
import type { AddressedIntervention } from './intervention.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { DropReason, Flight, PacketId } from './packet.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkDirection, LinkId, LinkSpec, NodeId, NodeSpec } from './topology.ts';
import type { ProcessView } from './presentation/process-view.ts';

/** The input that triggered an event. */
export type Input<Message = Json, Request = Json> =
  | { readonly kind: 'start'; readonly reason: 'boot' | 'restart' }
  | {
      readonly kind: 'receive';
      readonly packet: PacketId;
      readonly from: NodeId;
      /**
       * The link of the last hop; null if the message was local, or was delivered by a transport protocol such as TCP.
       */
      readonly link: LinkId | null;
      readonly message: Message;
      readonly bytes: number;
      /** The packet's queueing, transmission and propagation delays, each summed over all hops (ns). */
      readonly queueing: Nanoseconds;
      readonly transmission: Nanoseconds;
      readonly propagation: Nanoseconds;
    }
  | { readonly kind: 'timer'; readonly timer: string }
  | { readonly kind: 'request'; readonly request: Request }
  | { readonly kind: 'told'; readonly layer: string; readonly data: Json }
  /** The node has detected that a link went down or came back up, or that the link's cost changed. */
  | { readonly kind: 'link'; readonly link: LinkId; readonly up: boolean; readonly cost: number }
  /** This node forwarded a packet for another node. */
  | {
      readonly kind: 'hop';
      readonly packet: PacketId;
      readonly from: NodeId;
      readonly to: NodeId;
      readonly ttl: number;
    }
  | {
      readonly kind: 'drop';
      readonly packet: PacketId;
      readonly reason: DropReason;
      /** The packet's destination. */
      readonly to: NodeId;
      /**
       * The link and the position on it (0 at the hop's sender, 1 at its receiver); absent if the packet was dropped in
       * a node.
       */
      readonly link?: LinkId;
      readonly position?: number;
    }
  /** The process is asked to stop (SIGTERM). */
  | { readonly kind: 'stop' }
  /** A graceful stop has ended, and the node is down. `killed`: a process had not exited in time. */
  | { readonly kind: 'exit'; readonly killed: boolean }
  /** The supervisor on the node's machine, such as the kubelet, stops or restarts it. */
  | { readonly kind: 'supervise'; readonly action: 'stop' | 'restart' }
  /** A message, timer or other input has reached a paused node, and waits until the node resumes. */
  | { readonly kind: 'wait'; readonly what: 'message' | 'timer' | 'other' }
  /** A pause with a fixed duration has ended, and the node resumes. */
  | { readonly kind: 'resume' }
  | { readonly kind: 'intervention'; readonly intervention: AddressedIntervention; readonly applied: boolean };

/** One thing that an event did. An event has a list of effects. */
export type Effect<Message = Json> =
  | {
      readonly kind: 'send';
      readonly packet: PacketId;
      /** The packet's final destination node. */
      readonly to: NodeId;
      /** The first link of the path; null if the packet reached no link, or is local. */
      readonly link: LinkId | null;
      readonly bytes: number;
      readonly message: Message;
      /**
       * The timing of the packet's first hop; null if it was put on no link. If it was dropped, a drop event gives the
       * reason.
       */
      readonly flight: Flight | null;
      /** For a retransmission of a reliable message: the packet that was lost. */
      readonly again?: PacketId;
    }
  | { readonly kind: 'note'; readonly key: string; readonly args: NoteArgs }
  /** A timer was set. `at` is the virtual time of expiry; null if the node's clock is stopped. */
  | { readonly kind: 'timer'; readonly timer: string; readonly at: Nanoseconds | null }
  | { readonly kind: 'clear'; readonly timer: string }
  /**
   * The process wrote to its disk. With `synced: false` the write was not flushed, and a power failure loses the write.
   */
  | { readonly kind: 'persist'; readonly synced?: false }
  | { readonly kind: 'sync' }
  | { readonly kind: 'tell'; readonly layer: string; readonly data: Json }
  /** The forwarding table was replaced. `changed` is the number of destinations whose route differs. */
  | { readonly kind: 'routes'; readonly changed: number }
  // This effect and all those below it are produced by interventions.
  | { readonly kind: 'link'; readonly link: LinkId; readonly state: LinkState }
  | { readonly kind: 'node'; readonly node: NodeId; readonly up: boolean }
  /** A graceful stop has begun. `restarts`: the node will start again as soon as it has stopped. */
  | { readonly kind: 'stopping'; readonly node: NodeId; readonly restarts: boolean }
  | { readonly kind: 'paused'; readonly node: NodeId; readonly paused: boolean }
  | { readonly kind: 'clock'; readonly node: NodeId; readonly clock: Clock }
  /** A packet in flight was delayed, held, released or duplicated. */
  | {
      readonly kind: 'flight';
      readonly packet: PacketId;
      readonly process: string;
      readonly to: NodeId;
      readonly bytes: number;
      readonly message: Message;
      readonly flight: Flight;
    }
  /** A packet was removed from its link at `position`, from 0 at the hop's sender to 1 at its receiver. */
  | { readonly kind: 'lost'; readonly packet: PacketId; readonly link: LinkId; readonly position: number }
  | { readonly kind: 'added-node'; readonly node: NodeSpec }
  | { readonly kind: 'removed-node'; readonly node: NodeId }
  | { readonly kind: 'added-link'; readonly link: LinkSpec }
  | { readonly kind: 'removed-link'; readonly link: LinkId }
  | { readonly kind: 'requested'; readonly node: NodeId; readonly process: string }
  | { readonly kind: 'configured'; readonly process: string; readonly set: JsonObject }
  /** A message will be lost when it is sent. */
  | { readonly kind: 'drop-next' }
  /** A breakpoint was set, or cleared. */
  | { readonly kind: 'breakpoint'; readonly filter: string; readonly on: boolean };

/**
 * The arguments of a note or other message: flat values for the placeholders of its text. If a note has `<slot>Shown`,
 * its caption shows that instead of `<slot>`.
 */
export type NoteArgs = { readonly [slot: string]: string | number | boolean | null | readonly (string | null)[] };

/**
 * The current state of a link. `cut[d]` is the position of the cut in direction d (0 at the sender, 1 at the receiver),
 * or null.
 */
export type LinkState = {
  readonly cut: readonly [number | null, number | null];
  readonly directions: readonly [LinkDirection, LinkDirection];
};

/** One event of a run. An event changes at most one process on one node. */
export type TapeEvent<Message = Json, Request = Json> = {
  readonly event: number;
  readonly time: Nanoseconds;
  /** The number of the event that caused this event; null for a process's first start and for interventions. */
  readonly cause: number | null;
  /** The node at which the event happens; null if there is none, as for an intervention or a packet lost on a link. */
  readonly node: NodeId | null;
  readonly process: string | null;
  /** The id of the intervention that directly triggered this event. */
  readonly by?: string;
  readonly input: Input<Message, Request>;
  readonly effects: readonly Effect<Message>[];
  /**
   * What the page draws for the process after the event. Present only in events sent to the page or exported to a file,
   * and not covered by the run's digest.
   */
  readonly view?: ProcessView;
  /** The process's whole state after the event, if requested. Not part of the digest. */
  readonly state?: Json;
};

/**
 * The packet that has reached the end of a link, if any. A socket may keep or discard a reliable message (early,
 * duplicate, stale), and then no process receives it.
 */
export function arrivedPacket(input: Input): PacketId | undefined {
  if (input.kind === 'receive' || input.kind === 'hop') return input.packet;
  return input.kind === 'told' && input.layer === 'connection'
    ? (input.data as { packet?: PacketId }).packet
    : undefined;
}

/** The arguments of a note, with each `<slot>Shown` in the place of `<slot>`. */
export function shownArgs(args: NoteArgs): NoteArgs {
  const slots = Object.keys(args).sort();
  return Object.fromEntries(slots.map((slot) => [slot, args[`${slot}Shown`] ?? args[slot]!]));
}

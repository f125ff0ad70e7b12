import type { ClockError } from './clock.ts';
import type { Nanoseconds } from './time.ts';

export type NodeId = string;
export type LinkId = string;

/** A place on Earth in degrees. */
export type GeographicPosition = { readonly longitude: number; readonly latitude: number };

/**
 * A position in a drawing, in arbitrary units: `x` grows to the right, `y` downwards. Positions do not affect events.
 */
export type DrawingPosition = { readonly x: number; readonly y: number };

/** A node as a scenario describes it. */
export type NodeSpec = {
  readonly id: NodeId;
  /** The short name that is drawn in the node, such as `DNVR`. */
  readonly label: string;
  /** The long name, such as `Denver`. */
  readonly name?: string;
  readonly position?: GeographicPosition;
  /** The node's position in the drawing, for a node without a geographic position. */
  readonly drawn?: DrawingPosition;
  /**
   * The node's column in the network diagram, counted from the left. Overrides the default column for its kind of node.
   */
  readonly column?: number;
  /** The region in which the node is drawn, and with which it fails. Latencies between regions come from the links. */
  readonly region?: string;
  /** The initial error of the node's clock. By default the clock shows virtual time. */
  readonly clock?: ClockError;
};

/** One direction of a link. */
export type LinkDirection = {
  /** The routing cost of this direction. */
  readonly cost: number;
  readonly latency: Nanoseconds;
  /**
   * The largest extra delay; each packet draws uniformly from [0, jitter]. Jitter never reorders the packets of a
   * direction.
   */
  readonly jitter: Nanoseconds;
  /** Bits a second; 0 is unlimited. */
  readonly bandwidth: number;
  /**
   * The capacity of the transmit queue in bytes, including the rest of the packet being transmitted. A packet that does
   * not fit is dropped. An idle transmitter accepts any packet.
   */
  readonly queue: number;
  /** Probability in [0, 1] that a packet is lost on the way. */
  readonly loss: number;
  /** Probability in [0, 1] that a packet arrives twice. */
  readonly duplication: number;
  /**
   * Probability in [0, 1] that a packet is delayed by a uniformly random fraction of the latency, so that later packets
   * can overtake it. Default: 0.
   */
  readonly reordering?: number;
};

/** A link as a scenario describes it. */
export type LinkSpec = {
  readonly id: LinkId;
  readonly ends: readonly [NodeId, NodeId];
  /** `directions[0]` leads from `ends[0]` to `ends[1]`, `directions[1]` back. */
  readonly directions: readonly [LinkDirection, LinkDirection];
  /**
   * The delay until each end detects that the link went down or came back; null if only the protocol's own timeouts
   * detect that.
   */
  readonly detection: Nanoseconds | null;
  /**
   * The link is an edge of a directed graph: routes may use it only from `ends[0]` to `ends[1]`. Packets still cross it
   * both ways, so only a protocol that computes routes from the whole topology is affected.
   */
  readonly oneWay?: true;
};

/** The nodes and links of a network. */
export type Topology = { readonly nodes: readonly NodeSpec[]; readonly links: readonly LinkSpec[] };

/** The default parameters of a link direction: 1 ms, 1 Gb/s, 1 MB of queue, no loss, cost 1. */
export const defaultDirection: LinkDirection = {
  cost: 1,
  latency: 1_000_000,
  jitter: 0,
  bandwidth: 1_000_000_000,
  queue: 1_000_000,
  loss: 0,
  duplication: 0,
};

/** The default delay until an interface detects the loss or return of carrier. */
export const DEFAULT_DETECTION: Nanoseconds = 10_000_000;

/** Whether a route may use the link starting from `node`: false only at the far end of a one-way link. */
export function leadsFrom(link: LinkSpec, node: NodeId): boolean {
  return !link.oneWay || link.ends[0] === node;
}

/** The other end of a link; for a self-loop, the node itself. */
export function otherEnd(link: LinkSpec, node: NodeId): NodeId {
  return link.ends[0] === node ? link.ends[1] : link.ends[0];
}

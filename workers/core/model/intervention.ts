import type { ClockError } from './clock.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { PacketId } from './packet.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkDirection, LinkId, LinkSpec, NodeId, NodeSpec } from './topology.ts';

/** A link cut at `position` (0 at `ends[0]`, 1 at `ends[1]`); `from` cuts only what this end sends. */
export type Cut = { readonly link: LinkId; readonly position?: number; readonly from?: NodeId };

/**
 * What a crash leaves of a node's disk: all that was written (the process alone failed), what was synced (the power
 * failed), or nothing. Where nothing is said, all.
 */
export type DiskFate = 'kept' | 'synced' | 'lost';

/**
 * A change of what the network is made of. `from` names one direction of a link by its sending end; without it both
 * change.
 */
export type NetworkChange =
  | { readonly kind: 'add-node'; readonly node: NodeSpec }
  | { readonly kind: 'remove-node'; readonly node: NodeId }
  | { readonly kind: 'add-link'; readonly link: LinkSpec }
  | { readonly kind: 'remove-link'; readonly link: LinkId }
  | { readonly kind: 'set-link'; readonly link: LinkId; readonly from?: NodeId; readonly set: Partial<LinkDirection> };

/** What a person can do to a run. */
export type Intervention =
  | NetworkChange
  /** Several changes in one step: a copy of a node with its links, a list that was pasted. */
  | { readonly kind: 'redraw'; readonly changes: readonly NetworkChange[] }
  | ({ readonly kind: 'cut' } & Cut)
  | { readonly kind: 'restore'; readonly link: LinkId }
  | { readonly kind: 'partition'; readonly cuts: readonly Cut[] }
  | { readonly kind: 'heal'; readonly links: readonly LinkId[] }
  | { readonly kind: 'crash'; readonly node: NodeId; readonly disk?: DiskFate }
  | { readonly kind: 'restart'; readonly node: NodeId }
  /** Sets a node's clock: its reading so much ahead of virtual time now, its drift, or both. */
  | ({ readonly kind: 'set-clock'; readonly node: NodeId } & Partial<ClockError>)
  | { readonly kind: 'drop'; readonly packet: PacketId }
  | { readonly kind: 'delay'; readonly packet: PacketId; readonly by: Nanoseconds }
  /** Holds a packet where it is; `release` lets it go on from there. */
  | { readonly kind: 'hold'; readonly packet: PacketId }
  | { readonly kind: 'release'; readonly packet: PacketId }
  | { readonly kind: 'duplicate'; readonly packet: PacketId }
  /**
   * Puts another message into a packet on its way, as a proxy does: lengths and checksums follow. It has the form of
   * the one that was there.
   */
  | { readonly kind: 'change'; readonly packet: PacketId; readonly message: Json }
  /**
   * Puts other bytes (hexadecimal digits) at a place of a packet on its way, as a bad cable does: its checksums fit no
   * longer.
   */
  | { readonly kind: 'damage'; readonly packet: PacketId; readonly offset: number; readonly bytes: string }
  /**
   * From now on, whatever is sent and matches a display filter is held at once, until `clear-breakpoint` names the same
   * filter.
   */
  | { readonly kind: 'set-breakpoint'; readonly filter: string }
  | { readonly kind: 'clear-breakpoint'; readonly filter: string }
  | { readonly kind: 'request'; readonly node: NodeId; readonly process: string; readonly request: Json }
  /**
   * Without `node`, on every node that runs the process. `of`: of whom it says something, where the value is a list and
   * only this node's part of it was changed; `place` is where that stands, in a list of one value a node. Sentences
   * need it, the run does not.
   */
  | {
      readonly kind: 'configure';
      readonly node?: NodeId;
      readonly process: string;
      readonly set: JsonObject;
      readonly of?: { readonly node: NodeId; readonly place?: number };
    };

/**
 * When an intervention happens: at `time`, after `done` of that instant's events (interventions not counted),
 * and after the interventions of a lower `order` at the same place. Event numbers follow from it, never the other
 * way round, so that it stays valid when another intervention before it is removed.
 */
export type Address = { readonly time: Nanoseconds; readonly done: number; readonly order: number };

export type AddressedIntervention = {
  /** Unique within a recording: events that it starts carry it as `by`. */
  readonly id: string;
  readonly at: Address;
  readonly do: Intervention;
};

/** Orders addresses as they come on a tape. */
export function compareAddresses(a: Address, b: Address): number {
  return a.time - b.time || a.done - b.done || a.order - b.order;
}

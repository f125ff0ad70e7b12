import type { Routes } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { distanceVectorRequests } from './given.ts';
import type { distanceVectorSettings } from './settings.ts';

export type Config = ConfigOf<typeof distanceVectorSettings>;
export type Request = RequestOf<typeof distanceVectorRequests>;

/** A destination and the sender's distance to it. */
export type AdvertisedRoute = readonly [to: NodeId, metric: number];

export type Message =
  /** Asks for the whole table (3.9.1). */
  | { readonly kind: 'Request' }
  /** At most 25 entries, as many as a packet holds (4). `triggered`: it holds only what changed. */
  | { readonly kind: 'Response'; readonly routes: readonly AdvertisedRoute[]; readonly triggered: boolean };

/** A route's next hop, and when that neighbour last refreshed the route. */
export type Way = { readonly link: LinkId; readonly node: NodeId; readonly heard: Nanoseconds };

/** A routing table entry. An unreachable destination has no next hops, an infinite metric, and a time of deletion. */
export type Entry = {
  readonly metric: number;
  readonly ways: readonly Way[];
  readonly forgottenAt: Nanoseconds | null;
};

export type State = {
  readonly id: NodeId;
  readonly entries: Table<Entry>;
  /** Changed destinations that have not been advertised yet. */
  readonly untold: readonly NodeId[];
  /** When the next regular update is due. */
  readonly updateAt: Nanoseconds;
  /** The earliest time of the next triggered update; null if it need not wait. */
  readonly heldUntil: Nanoseconds | null;
  /** When the table is next scanned for timeouts; null: nothing can time out. */
  readonly agesAt: Nanoseconds | null;
  /** Links with carrier. */
  readonly carried: readonly LinkId[];
  readonly routes: Routes;
  /** The forwarding table before the last change. */
  readonly previous: Routes;
  /** The destination whose distance this router shows; empty: none. */
  readonly destination: NodeId;
};

export type Timer = 'update' | 'trigger' | 'age';

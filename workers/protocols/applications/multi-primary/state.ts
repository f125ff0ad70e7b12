import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { multiPrimarySettings } from './settings.ts';

export type Config = ConfigOf<typeof multiPrimarySettings>;
export type Resolution = Config['resolution'];

/** The `count`-th change that a server has made. */
export type Dot = { readonly node: NodeId; readonly count: number };

/** A vector clock: the number of changes seen from each server, sorted by server id. */
export type Clock = readonly Dot[];

/** The result of one change, with its server's clock `time`: one item under the resolution `set`, else a whole cart. */
export type Version = Dot & { readonly time: Nanoseconds; readonly items: readonly string[] };

/** A cart: its vector clock, and the versions that are not superseded. */
export type Cart = { readonly clock: Clock; readonly versions: readonly Version[] };

export type Message =
  | { readonly kind: 'Get'; readonly number: number }
  | { readonly kind: 'Found'; readonly number: number; readonly clock: Clock; readonly versions: readonly Version[] }
  /** Overwrites the versions that the client has read; `context` is the vector clock of that read. */
  | { readonly kind: 'Put'; readonly number: number; readonly context: Clock; readonly items: readonly string[] }
  | { readonly kind: 'Add'; readonly number: number; readonly item: string }
  | { readonly kind: 'Remove'; readonly number: number; readonly context: Clock; readonly item: string }
  | { readonly kind: 'Saved'; readonly number: number }
  | { readonly kind: 'Replicate'; readonly clock: Clock; readonly versions: readonly Version[] }
  | { readonly kind: 'Compare'; readonly clock: Clock };

export type Received<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>;

export type ServerState = {
  readonly role: 'server';
  readonly resolution: Resolution;
  readonly cart: Cart;
  /** The number of each client's last change, to ignore duplicates. */
  readonly done: { readonly [client: NodeId]: number };
  /** The last known clock and items of each other server. */
  readonly others: readonly { readonly node: NodeId; readonly clock: Clock; readonly items: readonly string[] }[];
  /** The items lost in the latest conflict: a newer cart replaced this one before they were replicated. */
  readonly gone: readonly string[];
};

export type ClientState = {
  readonly role: 'client';
  readonly number: number;
  readonly saved: number;
  readonly server: NodeId;
  /** The client's pending change; `item` is empty until the cart has been read. */
  readonly asked: { readonly at: Nanoseconds; readonly item: string; readonly removes: boolean } | null;
};

export type State = ServerState | ClientState;
/** The durable part of a server's state. */
export type ServerDisk = Pick<ServerState, 'cart' | 'done'>;
export type ClientDisk = Pick<ClientState, 'number'>;
export type Timer = 'write' | 'patience' | 'compare';
export type Process = Self<Config, Message, Timer>;

import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { gossipRequests, gossipSettings } from './settings.ts';

export type Config = ConfigOf<typeof gossipSettings>;
export type Request = RequestOf<typeof gossipRequests>;

/** What one member takes another one for. */
export type Standing = 'alive' | 'suspect' | 'dead' | 'left';

export type Member = {
  readonly incarnation: number;
  readonly standing: Standing;
  /** Since when, on the monotonic clock of whoever holds it. */
  readonly since: Nanoseconds;
  /** It has said that it goes: if it falls silent now, it has not failed. */
  readonly leaves: boolean;
};

/** What members tell each other about members, and what they were asked to tell. */
export type Rumour =
  | { readonly kind: 'alive'; readonly node: NodeId; readonly incarnation: number }
  | { readonly kind: 'suspect' | 'dead'; readonly node: NodeId; readonly incarnation: number; readonly from: NodeId }
  | { readonly kind: 'leave'; readonly node: NodeId; readonly time: number }
  | { readonly kind: 'event'; readonly name: string; readonly time: number };

/** A member as it stands in an exchange of everything. */
export type Entry = readonly [node: NodeId, incarnation: number, standing: Standing];

/** Every message may bring rumours along. */
export type Message =
  | {
      readonly kind: 'Ping';
      readonly number: number;
      readonly node: NodeId;
      readonly source: NodeId;
      /** The fallback ping, and its answer. Neither carries rumours. */
      readonly overTcp?: true;
      readonly rumours: readonly Rumour[];
    }
  | {
      readonly kind: 'IndirectPing';
      readonly number: number;
      readonly node: NodeId;
      readonly source: NodeId;
      readonly nack: boolean;
      readonly rumours: readonly Rumour[];
    }
  | {
      readonly kind: 'Ack' | 'Nack';
      readonly number: number;
      readonly overTcp?: true;
      readonly rumours: readonly Rumour[];
    }
  | { readonly kind: 'Gossip'; readonly rumours: readonly Rumour[] }
  | { readonly kind: 'PushPull'; readonly join: boolean; readonly answer: boolean; readonly members: readonly Entry[] };

export type Timer =
  | 'probe'
  | 'timeout'
  | 'verdict'
  | 'relay'
  | 'gossip'
  | 'suspicion'
  | 'exchange'
  | 'reconnect'
  | 'away';

/** A rumour that is still to be told. One about the same thing replaces it. */
export type QueuedRumour = {
  readonly about: string;
  readonly rumour: Rumour;
  readonly times: number;
  readonly order: number;
};

/** A probe that has not been answered. */
export type Probe = {
  readonly number: number;
  readonly node: NodeId;
  readonly sentAt: Nanoseconds;
  /** Who was asked to try as well. */
  readonly helpers: readonly NodeId[];
  /** Helpers that have said that they got no answer either: so the own network works. */
  readonly nacks: number;
};

/** A probe for somebody else: under which number it was sent, and under which it was asked for. */
export type Relay = {
  readonly number: number;
  readonly node: NodeId;
  readonly source: NodeId;
  readonly asked: number;
  readonly until: Nanoseconds;
  readonly nack: boolean;
};

export type Suspicion = {
  /** Whoever said so first, and all who have confirmed it since. */
  readonly from: readonly NodeId[];
  /** How many confirmations make it as short as it can be. */
  readonly wanted: number;
  readonly began: Nanoseconds;
  readonly shortest: Nanoseconds;
  readonly longest: Nanoseconds;
  readonly until: Nanoseconds;
};

/** What it learnt of something that spreads, the version, and from whom. */
export type LearntVersion = { readonly item: string; readonly version: number; readonly from: NodeId };

export type State = {
  readonly id: NodeId;
  readonly phase: 'member' | 'leaving' | 'left';
  /** Set by a Consul server, which stays a member when it is stopped (`leave_on_terminate`). */
  readonly stays?: true;
  /** Everybody it has heard of, itself included. */
  readonly members: Table<Member>;
  /** All others in the order in which they are probed, and who is next. */
  readonly order: readonly NodeId[];
  readonly next: number;
  readonly number: number;
  readonly probe: Probe | null;
  readonly relays: readonly Relay[];
  /** 0 is healthy: how often it could not tell whether the silence is its own. */
  readonly health: number;
  readonly suspicions: Table<Suspicion>;
  readonly queue: readonly QueuedRumour[];
  readonly queued: number;
  /** Lamport's clock of what members were asked to tell. */
  readonly time: number;
  readonly events: readonly string[];
  /** Newest last. */
  readonly news: readonly LearntVersion[];
  /** When the periodic tasks of this member fall: the first time of each. */
  readonly phases: {
    readonly probe: Nanoseconds;
    readonly gossip: Nanoseconds;
    readonly exchange: Nanoseconds;
    readonly reconnect: Nanoseconds;
  };
};

export type Process = Self<Config, Message, Timer>;

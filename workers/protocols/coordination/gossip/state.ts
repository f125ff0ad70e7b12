import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { gossipRequests, gossipSettings } from './settings.ts';

export type Config = ConfigOf<typeof gossipSettings>;
export type Request = RequestOf<typeof gossipRequests>;

/** A member's status, as another member sees it. */
export type Standing = 'alive' | 'suspect' | 'dead' | 'left';

export type Member = {
  readonly incarnation: number;
  readonly standing: Standing;
  /** Since when, on the monotonic clock of the member that keeps this record. */
  readonly since: Nanoseconds;
  /** The member has announced its leave, so its silence is no failure. */
  readonly leaves: boolean;
};

/** Rumours about members, and user events. */
export type Rumour =
  | { readonly kind: 'alive'; readonly node: NodeId; readonly incarnation: number }
  | { readonly kind: 'suspect' | 'dead'; readonly node: NodeId; readonly incarnation: number; readonly from: NodeId }
  | { readonly kind: 'leave'; readonly node: NodeId; readonly time: number }
  | { readonly kind: 'event'; readonly name: string; readonly time: number };

/** A member's entry in a push-pull exchange. */
export type Entry = readonly [node: NodeId, incarnation: number, standing: Standing];

/** Every message may carry piggybacked rumours. */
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

/** A rumour that is still to be transmitted. A newer one with the same subject replaces it. */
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
  /** The members that were asked to probe indirectly. */
  readonly helpers: readonly NodeId[];
  /** Helpers that have reported no answer either, which shows that this member's own network works. */
  readonly nacks: number;
};

/** An indirect probe for another member, with the sequence numbers of the ping and of the request. */
export type Relay = {
  readonly number: number;
  readonly node: NodeId;
  readonly source: NodeId;
  readonly asked: number;
  readonly until: Nanoseconds;
  readonly nack: boolean;
};

export type Suspicion = {
  /** The first accuser, and all members that have confirmed the suspicion. */
  readonly from: readonly NodeId[];
  /** The confirmations that reduce the timeout to its minimum. */
  readonly wanted: number;
  readonly began: Nanoseconds;
  readonly shortest: Nanoseconds;
  readonly longest: Nanoseconds;
  readonly until: Nanoseconds;
};

/** A version of a spreading item that this member has learnt, and from whom. */
export type LearntVersion = { readonly item: string; readonly version: number; readonly from: NodeId };

export type State = {
  readonly id: NodeId;
  readonly phase: 'member' | 'leaving' | 'left';
  /** Set by a Consul server, which stays a member when it is stopped (`leave_on_terminate`). */
  readonly stays?: true;
  /** All known members, including this one. */
  readonly members: Table<Member>;
  /** The other members in probe order, and the position of the next one. */
  readonly order: readonly NodeId[];
  readonly next: number;
  readonly number: number;
  readonly probe: Probe | null;
  readonly relays: readonly Relay[];
  /** Lifeguard's local health score: 0 is healthy, and it rises with signs that this member itself is at fault. */
  readonly health: number;
  readonly suspicions: Table<Suspicion>;
  readonly queue: readonly QueuedRumour[];
  readonly queued: number;
  /** The Lamport clock of user events. */
  readonly time: number;
  readonly events: readonly string[];
  /** Newest last. */
  readonly news: readonly LearntVersion[];
  /** The time of the first run of each of this member's periodic tasks. */
  readonly phases: {
    readonly probe: Nanoseconds;
    readonly gossip: Nanoseconds;
    readonly exchange: Nanoseconds;
    readonly reconnect: Nanoseconds;
  };
};

export type Process = Self<Config, Message, Timer>;

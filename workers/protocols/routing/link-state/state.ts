import type { Routes } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { linkStateRequests, linkStateSettings } from './settings.ts';

export type Config = ConfigOf<typeof linkStateSettings>;
export type Request = RequestOf<typeof linkStateRequests>;

/**
 * A link in a router-LSA. The link's id keeps parallel links apart. A link to a shared segment names the segment and
 * its designated router, whose network-LSA lists the other routers there.
 */
export type LinkDescription = {
  readonly neighbour: NodeId;
  readonly link: LinkId;
  readonly cost: number;
  readonly designated?: NodeId;
};

/**
 * A link-state advertisement: a router-LSA unless `other` is set. Immutable, so all routers that hold it share one
 * object.
 */
export type Lsa = {
  /** The LSA's key in the database; for a router-LSA, its router. */
  readonly origin: NodeId;
  /** The LSA's area; default: area 0. */
  readonly area?: number;
  /** For a network-LSA or summary-LSA: its type, the node that it describes, and the advertising router. */
  readonly other?: { readonly type: OtherType; readonly about: NodeId; readonly by: NodeId };
  /** The LSA's sequence number, a signed 32-bit integer (RFC 2328, 12.1.6). */
  readonly sequence: number;
  readonly checksum: number;
  readonly links: readonly LinkDescription[];
};

/**
 * The LSA types other than the router-LSA. A network-LSA lists the routers of a shared segment (RFC 2328, 12.4.2). A
 * summary-LSA gives the cost of reaching a router in another area (12.4.3).
 */
export type OtherType = 'network' | 'summary';

/** An LSA with its `age` in seconds, as it is sent and stored. */
export type Copy = { readonly lsa: Lsa; readonly age: number };

/** An LSA's header: the fields that identify one instance of the LSA (RFC 2328, 12.1). */
export type Header = Pick<Lsa, 'origin' | 'sequence' | 'checksum' | 'other'> & { readonly age: number };

/**
 * The link-state database, sorted by origin. Each LSA is stored with its age on arrival and its arrival time, so its
 * current age can be computed without ever updating the record. Parallel arrays save memory: in a large network every
 * router holds every LSA, and one object per record would take most of the memory.
 */
export type Database = { readonly size: number; readonly chunks: readonly DatabaseChunk[] };
export type DatabaseChunk = { readonly copies: readonly Copy[]; readonly learnt: readonly Nanoseconds[] };

/** LSAs that were learnt together at the time `learnt`, with their ages at that time. */
export type Batch = { readonly learnt: Nanoseconds; readonly copies: readonly Copy[] };

/**
 * A retransmission list: the batches of LSAs that were sent to a neighbour, oldest first, and in `times` when each
 * batch was sent.
 */
export type Sent = { readonly times: readonly Nanoseconds[]; readonly lists: readonly (readonly Copy[])[] };

/**
 * The two multicast groups on a shared segment: all routers, or only the designated router and its backup (RFC 2328,
 * A.1).
 */
export type Group = 'AllSPFRouters' | 'AllDRouters';

/**
 * On a shared segment, `group` is the multicast destination and `by` the sender. The segment's switch copies the packet
 * to all.
 */
export type Message = Packet & { readonly group?: Group; readonly by?: NodeId };

export type Packet =
  | ({ readonly kind: 'Hello'; readonly neighbours: readonly NodeId[] } & Partial<Candidacy>)
  /** The sender's LSA headers. `heard`: the sender has received the receiver's list. */
  | { readonly kind: 'Database'; readonly headers: readonly Header[]; readonly heard: boolean }
  | { readonly kind: 'DatabaseAck' }
  | ({ readonly kind: 'DatabaseDescription' } & Description)
  /** A request names each LSA by its origin. */
  | { readonly kind: 'LinkStateRequest'; readonly origins: readonly NodeId[] }
  | { readonly kind: 'LinkStateUpdate'; readonly lsas: readonly Copy[] }
  | { readonly kind: 'LinkStateAck'; readonly headers: readonly Header[] };

/**
 * A router's part of a Hello on a shared segment: its priority, and its view of the designated router and the backup.
 */
export type Candidacy = {
  readonly priority: number;
  readonly designated: NodeId | null;
  readonly backup: NodeId | null;
};

/** A packet of the database exchange: some headers, and the flags I, M and MS (RFC 2328, A.3.3). */
export type Description = {
  /** The I bit: this is the first packet of the exchange, and has no headers. */
  readonly initial: boolean;
  /** The M bit: more packets follow. */
  readonly more: boolean;
  /** The MS bit: the sender is the master of the exchange. */
  readonly master: boolean;
  readonly sequence: number;
  readonly headers: readonly Header[];
};

/** The progress of the database exchange with a neighbour (RFC 2328, section 10). */
export type Exchange = {
  /** The last description sent, kept for retransmission. */
  readonly sent: Description;
  /** The database summary list: the headers that have not been sent to the neighbour yet. */
  readonly summary: readonly Header[];
  /** The last description received, kept to detect duplicates. */
  readonly received: { readonly sequence: number; readonly initial: boolean } | null;
  /** The link state request list: the neighbour's LSAs that we lack, or have only in an older instance. */
  readonly requests: readonly Header[];
  /** How many entries of the request list, from the first on, have been requested. */
  readonly asked: number;
};

/**
 * Neighbour states (RFC 2328, 10.1). On a point-to-point link every neighbour becomes adjacent, so no neighbour stays
 * in 2-Way.
 */
export type NeighbourPhase = 'Down' | 'Init' | '2-Way' | 'ExStart' | 'Exchange' | 'Loading' | 'Full';

/** Our interface to a shared segment, and our role on it (RFC 2328, 9.1). */
export type Segment = {
  readonly link: LinkId;
  /** The id of the switch node that represents the segment. */
  readonly network: NodeId;
  readonly cost: number;
  readonly part: 'Down' | 'Waiting' | 'DROther' | 'Backup' | 'DR';
  readonly designated: NodeId | null;
  readonly backup: NodeId | null;
};

/** The router at the other end of one interface, or one of several on a shared segment. */
export type Neighbour = {
  /** The adjacency's key: the link's id, followed on a shared segment by the neighbour's id. */
  readonly link: LinkId;
  readonly node: NodeId;
  /**
   * Set on a shared segment: our link to the segment (`over`), and the priority, designated router and backup from the
   * neighbour's last Hello.
   */
  readonly shared?: Candidacy & { readonly over: LinkId };
  readonly cost: number;
  readonly carrier: boolean;
  readonly phase: NeighbourPhase;
  /** The time of the neighbour's last Hello. */
  readonly heard: Nanoseconds | null;
  /**
   * In a brief exchange: whether the neighbour has acknowledged our Database packet, and whether its own has arrived.
   */
  readonly acknowledged: boolean;
  readonly received: boolean;
  /** The progress of the RFC's full database exchange; null if none has begun, or the brief exchange is used. */
  readonly exchange: Exchange | null;
  /** LSAs held back by flood pacing until the next LS Update, in the batches in which they arrived. */
  readonly waiting: readonly Batch[];
  /**
   * The link state retransmission list (RFC 2328, 13.3): LSAs that were sent and are not acknowledged yet. It always
   * holds the database's current instance: a newer instance replaces the older one on every neighbour's list.
   */
  readonly sent: Sent;
  /** When the oldest LSA on the retransmission list is sent again. */
  readonly resendAt: Nanoseconds | null;
  /** The LSAs that wait for a delayed acknowledgement, grouped as they were received. */
  readonly acks: readonly (readonly Copy[])[];
};

/** The SPF back-off state of RFC 8405. */
export type Backoff = 'quiet' | 'short' | 'long';

export type Spf = {
  readonly backoff: Backoff;
  /** When the next SPF run is due; null if none is scheduled. */
  readonly due: Nanoseconds | null;
  readonly runs: number;
  /** The LSAs of the last SPF run. Routers with the same database share one list. */
  readonly lsas: readonly Lsa[];
};

/**
 * The LSA that a router installed last, kept for the inspector and the invariants. `replaced` lists all old instances
 * that the same LS Update replaced. `stood`, for the MinLSArrival check, is the shortest time that any of those
 * instances had been in the database; only instances that arrived by flooding count.
 */
export type Learnt = {
  readonly from: NodeId;
  readonly lsa: Lsa;
  readonly before: Lsa | null;
  readonly replaced: readonly Lsa[];
  readonly stood: Nanoseconds | null;
};

export type State = {
  readonly id: NodeId;
  /**
   * The neighbours: one for each interface, in order, and then those on shared segments in the order of their first
   * Hello.
   */
  readonly neighbours: readonly Neighbour[];
  /** Our interfaces to shared segments, if there are any. */
  readonly segments?: readonly Segment[];
  /** The area to which this state belongs, if there are several. */
  readonly area?: number;
  /**
   * Set at an area border router. The state of its first area also holds the states of the other areas (`beyond`), and
   * the combined forwarding table (`together`).
   */
  readonly isBorder?: true;
  readonly beyond?: readonly State[];
  readonly together?: Routes;
  /** The routes of other areas that the router advertises into this area. */
  readonly summaries?: readonly LinkDescription[];
  /** The intra-area routes, if there are several areas. */
  readonly within?: Routes;
  /** The node is the switch of a shared segment, not a router. */
  readonly passive?: true;
  readonly database: Database;
  /**
   * The origins of the LSAs that most recently arrived in answer to our request, and when. MinLSArrival does not apply
   * to these LSAs, so a newer instance may follow at once (RFC 2328, 13 (5)(a)).
   */
  readonly fetched: { readonly at: Nanoseconds; readonly origins: readonly NodeId[] };
  /** The origins of the MaxAge LSAs that stay in the database until all neighbours have acknowledged them. */
  readonly flushed: readonly NodeId[];
  /** The last sequence number of our own LSA that we used or received; null if there is none yet. */
  readonly sequence: number | null;
  readonly originatedAt: Nanoseconds | null;
  /**
   * The router is withdrawn for maintenance: it advertises its links with the highest cost, so that traffic avoids it
   * (RFC 6987).
   */
  readonly withdrawn: boolean;
  /** A new instance of our LSA must be originated even if its content has not changed. */
  readonly stale: boolean;
  /** When the first LSA in the database reaches MaxAge. */
  readonly agesAt: Nanoseconds | null;
  readonly spf: Spf;
  readonly routes: Routes;
  /**
   * The LSAs from which the previous forwarding table can be recomputed. In a large network they take less memory than
   * that table.
   */
  readonly previous: readonly Lsa[];
  /** Origins of the LSAs learnt last, newest last, at most 64. */
  readonly recent: readonly NodeId[];
  readonly last: Learnt | null;
};

export type Timer =
  | 'hello'
  | 'originate'
  | 'refresh'
  | 'age'
  | 'spf'
  | 'spf-learn'
  | 'spf-holddown'
  | `${'dead' | 'database' | 'request' | 'gather' | 'resend' | 'ack' | 'wait'}:${LinkId}`;

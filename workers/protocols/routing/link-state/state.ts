import type { Routes } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { linkStateRequests, linkStateSettings } from './settings.ts';

export type Config = ConfigOf<typeof linkStateSettings>;
export type Request = RequestOf<typeof linkStateRequests>;

/**
 * A link as its owner describes it. The link's id keeps parallel links apart. One that leads to a shared segment names
 * that, and the router that is designated there: its network-LSA says who else is on it.
 */
export type LinkDescription = {
  readonly neighbour: NodeId;
  readonly link: LinkId;
  readonly cost: number;
  readonly designated?: NodeId;
};

/** An LSA, mostly a router-LSA. One object serves all routers that have it: it never changes. */
export type Lsa = {
  /** What names it among the others: of a router-LSA, its router. */
  readonly origin: NodeId;
  /** Where it is told; without it, in area 0. */
  readonly area?: number;
  /** What it is where it is no router-LSA, of which node it tells, and who says so. */
  readonly other?: { readonly type: OtherType; readonly about: NodeId; readonly by: NodeId };
  /** Signed 32 bits (RFC 2328 12.1.6). */
  readonly sequence: number;
  readonly checksum: number;
  readonly links: readonly LinkDescription[];
};

/**
 * A network-LSA lists the routers of a shared segment (12.4.2), a summary-LSA tells how far it is to a router of
 * another area (12.4.3).
 */
export type OtherType = 'network' | 'summary';

/** An LSA as it travels and as it is kept; `age` in seconds. */
export type Copy = { readonly lsa: Lsa; readonly age: number };

/** What identifies an instance of an LSA (12.1). */
export type Header = Pick<Lsa, 'origin' | 'sequence' | 'checksum' | 'other'> & { readonly age: number };

/**
 * LSAs, ascending by origin, as old as they were when they came, and when that was: they do not tick. Lists side by
 * side, for in a large network every router holds every LSA, and an object for each would take most of the memory.
 */
export type Database = { readonly size: number; readonly chunks: readonly DatabaseChunk[] };
export type DatabaseChunk = { readonly copies: readonly Copy[]; readonly learnt: readonly Nanoseconds[] };

/** LSAs that were learnt at one moment, as old as they were then. */
export type Batch = { readonly learnt: Nanoseconds; readonly copies: readonly Copy[] };

/** LSAs that were sent to a neighbour, in the lists in which they were sent, and when; the oldest first. */
export type Sent = { readonly times: readonly Nanoseconds[]; readonly lists: readonly (readonly Copy[])[] };

/** The two groups of routers on a shared segment: all, or the designated one and its backup (A.1). */
export type Group = 'AllSPFRouters' | 'AllDRouters';

/** `group` and `by`: on a shared segment, to whom it is addressed, and who sent it. Its switch copies it to all. */
export type Message = Packet & { readonly group?: Group; readonly by?: NodeId };

export type Packet =
  | ({ readonly kind: 'Hello'; readonly neighbours: readonly NodeId[] } & Partial<Candidacy>)
  /** What the sender's database holds. `heard`: it has had the receiver's. */
  | { readonly kind: 'Database'; readonly headers: readonly Header[]; readonly heard: boolean }
  | { readonly kind: 'DatabaseAck' }
  | ({ readonly kind: 'DatabaseDescription' } & Description)
  /** By the routers whose LSAs are wanted: each has one. */
  | { readonly kind: 'LinkStateRequest'; readonly origins: readonly NodeId[] }
  | { readonly kind: 'LinkStateUpdate'; readonly lsas: readonly Copy[] }
  | { readonly kind: 'LinkStateAck'; readonly headers: readonly Header[] };

/**
 * What a router says of itself on a shared segment: how much it wants to be designated, and whom it takes for
 * designated and for the backup.
 */
export type Candidacy = {
  readonly priority: number;
  readonly designated: NodeId | null;
  readonly backup: NodeId | null;
};

/** A packet of the database exchange: some headers, and the flags I, M and MS (A.3.3). */
export type Description = {
  /** The first one, which has no headers yet. */
  readonly initial: boolean;
  /** More are to follow. */
  readonly more: boolean;
  /** From the one that leads the exchange. */
  readonly master: boolean;
  readonly sequence: number;
  readonly headers: readonly Header[];
};

/** How far the exchange with a neighbour has come (10). */
export type Exchange = {
  /** What we sent last, to be repeated where it is lost. */
  readonly sent: Description;
  /** Headers of which the neighbour has still to be told. */
  readonly summary: readonly Header[];
  /** What came last, to know it when it comes again. */
  readonly received: { readonly sequence: number; readonly initial: boolean } | null;
  /** The link state request list: what the neighbour has, and we do not, or only as an older instance. */
  readonly requests: readonly Header[];
  /** How many of them, from the first on, it has been asked for. */
  readonly asked: number;
};

/** Neighbour states (10.1). On a point-to-point link every neighbour becomes adjacent, so 2-Way is left at once. */
export type NeighbourPhase = 'Down' | 'Init' | '2-Way' | 'ExStart' | 'Exchange' | 'Loading' | 'Full';

/** Our interface to a shared segment, and what we are on it (9.1). */
export type Segment = {
  readonly link: LinkId;
  /** The node that stands for the segment. */
  readonly network: NodeId;
  readonly cost: number;
  readonly part: 'Down' | 'Waiting' | 'DROther' | 'Backup' | 'DR';
  readonly designated: NodeId | null;
  readonly backup: NodeId | null;
};

/** The router at the other end of one interface, or one of several on a shared segment. */
export type Neighbour = {
  /** Names the adjacency. On a shared segment there are several over one link, so there its router stands behind it. */
  readonly link: LinkId;
  readonly node: NodeId;
  /** On a shared segment: the link that leads there, and what the neighbour said of itself last. */
  readonly shared?: Candidacy & { readonly over: LinkId };
  readonly cost: number;
  readonly carrier: boolean;
  readonly phase: NeighbourPhase;
  /** When its last Hello came. */
  readonly heard: Nanoseconds | null;
  /** In a brief exchange: it has acknowledged our Database, and its own has come. */
  readonly acknowledged: boolean;
  readonly received: boolean;
  /** In a full one: how far it has come. */
  readonly exchange: Exchange | null;
  /** LSAs that are being gathered for the next LS Update, as they came. */
  readonly waiting: readonly Batch[];
  /**
   * The link state retransmission list (13.3): LSAs that were sent and are not acknowledged. It is always the
   * database's instance that counts: a newer one takes the older one's place on every list.
   */
  readonly sent: Sent;
  /** When the oldest of them is sent again. */
  readonly resendAt: Nanoseconds | null;
  /** What waits to be acknowledged, as it came. */
  readonly acks: readonly (readonly Copy[])[];
};

/** The state of RFC 8405: how eager a router is to compute. */
export type Backoff = 'quiet' | 'short' | 'long';

export type Spf = {
  readonly backoff: Backoff;
  /** When the next run is due. */
  readonly due: Nanoseconds | null;
  readonly runs: number;
  /** The LSAs that the last run was about: one list for all routers that know the same. */
  readonly lsas: readonly Lsa[];
};

/**
 * The LSA learnt last, for the reader. `replaced`: all that gave way to others at that moment; `stood`: how long the
 * one was there that stood shortest, of those that had come by flooding.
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
  /** One an interface, in the order of the interfaces; then those on shared segments, as they were heard first. */
  readonly neighbours: readonly Neighbour[];
  /** Our interfaces to shared segments, if there are any. */
  readonly segments?: readonly Segment[];
  /** The area of which all this is, where there are several. */
  readonly area?: number;
  /**
   * Of a border router: it is in other areas, too. The first one's state has that of the others, and the table of all
   * together.
   */
  readonly isBorder?: true;
  readonly beyond?: readonly State[];
  readonly together?: Routes;
  /** What it tells this area of the others. */
  readonly summaries?: readonly LinkDescription[];
  /** Where there are several areas: the ways within this one. */
  readonly within?: Routes;
  /** The node is the switch of a shared segment, not a router. */
  readonly passive?: true;
  readonly database: Database;
  /** Whose LSAs came last because we had requested them, and when: a newer one may follow at once (13 (5)(a)). */
  readonly fetched: { readonly at: Nanoseconds; readonly origins: readonly NodeId[] };
  /** Origins of LSAs of age MaxAge that wait to be forgotten. */
  readonly flushed: readonly NodeId[];
  /** The sequence number used last for our own LSA, or heard of it; null: none yet. */
  readonly sequence: number | null;
  readonly originatedAt: Nanoseconds | null;
  /** We ask others to route around us: our links are told with the highest cost (RFC 6987). */
  readonly withdrawn: boolean;
  /** Our LSA has to be originated although its content is what it was. */
  readonly stale: boolean;
  /** When the first LSA in the database reaches MaxAge. */
  readonly agesAt: Nanoseconds | null;
  readonly spf: Spf;
  readonly routes: Routes;
  /** The LSAs from which the table before that one followed: in a large network they take less room than the table. */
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

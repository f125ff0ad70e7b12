import type { NoteArgs } from '../event.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';

/** Something that spreads by versions (an LSA, a term, a rumour): its name and its version. */
export type Version = readonly [item: string, version: number];

/** The small projection of a process that every event carries. */
export type View = {
  /**
   * What it makes of its node: one of its protocol's `nodes`. One that is none of them leaves that to the processes
   * below it.
   */
  readonly glyph: string;
  /** A few characters beside the node, such as a distance or a term. */
  readonly badge?: string;
  /** One of the protocol's `roles`; its name is the text `role.ROLE`. */
  readonly role?: string;
  /**
   * A timer running out, drawn as a ring around the node. The kernel fills it in for the timer that `ProtocolView.ring`
   * names.
   */
  readonly ring?: Ring;
  /** A log, drawn as a strip of its newest entries. */
  readonly strip?: Strip;
  /** Those who wait at it, drawn as slots before it. */
  readonly line?: RequestQueue;
  /**
   * Where it keeps messages: queues, partitions, sessions, or the places of a worker. Drawn as rows of cells, in the
   * node or beside it.
   */
  readonly queues?: readonly Queue[];
  /** Whom it chose last, drawn as lanes. */
  readonly choice?: LaneChoice;
  /** A few words below the role, such as how many votes are still needed. */
  readonly says?: TextRef;
  /** The nodes whose majority decides, as far as this process knows. */
  readonly voters?: readonly NodeId[];
  /** While they are being replaced in two steps: those whose majority decides as well. */
  readonly votersOld?: readonly NodeId[];
  /** Its copy of a line in which others have drawn numbers. The newest of all copies is drawn above them. */
  readonly tickets?: Tickets;
  /**
   * The ticket that it believes to have, the newest version of the line that it knows of, and whether it is told of
   * every change there.
   */
  readonly ticket?: Ticket & { readonly version: number; readonly watchesAll: boolean };
  /** It has asked to be told when the ticket of this node goes. */
  readonly watches?: NodeId;
  /** Who has answered what it has begun: an outline surrounds them. */
  readonly quorum?: readonly NodeId[];
  /** Named groups of nodes in which it is, such as areas: an outline surrounds each. */
  readonly groups?: readonly TextRef[];
  /** A connection's bytes, drawn as two strips: what it sends, and what it receives. */
  readonly stream?: Stream;
  /** The steps of a search through the map, drawn over the whole network. */
  readonly search?: Search;
  readonly numbers: { readonly [name: string]: number };
  /**
   * Versions of what spreads through the network that this process has, newest learnt last, at most 64.
   * The stage derives from them who has the news, and which messages still carry some.
   */
  readonly knows?: readonly Version[];
  /** It has more than `knows` lists, however short that is: of hundreds of versions only the newest are told. */
  readonly knowsMore?: true;
  /** What it has from others, and what it makes of them. */
  readonly hearsay?: GossipState;
};

/**
 * Who told a node the newest thing that it knows, and whom it takes for doubtful or gone: drawn as arrows, and around
 * those whom it concerns.
 */
export type GossipState = {
  readonly from: NodeId | null;
  readonly doubted: readonly NodeId[];
  readonly gone: readonly NodeId[];
};

/**
 * When a timer was set and when it runs out, in the node's own time (`ownTime` in clock.ts), which is virtual time
 * unless its clock is off.
 */
export type Ring = { readonly from: Nanoseconds; readonly until: Nanoseconds };

/**
 * A log in short: how many entries it has, how many of them are committed, and the terms of its newest (at most 8),
 * oldest first.
 */
export type Strip = { readonly length: number; readonly committed: number; readonly terms: readonly number[] };

/**
 * A line of requests at a server, and its workers. All times are in the node's own time (`ownTime` in clock.ts).
 * A slot is the darker the longer it has waited: what is drawn follows from the time under the playhead.
 */
export type RequestQueue = {
  /** When those who wait came, the next one to be served first; at most 64. */
  readonly waiting: readonly Nanoseconds[];
  /** How many wait, however many are listed. */
  readonly length: number;
  /** What its workers are at, at most 16: from when until when. */
  readonly serving: readonly { readonly from: Nanoseconds; readonly until: Nanoseconds }[];
  readonly workers: number;
  /** Requests a second that it can serve on average; null where that cannot be said. */
  readonly rate: number | null;
};

/** A place in a line, such as the node of a lock. Its name ends with its number. */
export type Ticket = { readonly owner: NodeId; readonly name: string; readonly number: number };

/**
 * The lowest number stands first, and has what all wait for. Of two copies the one with the higher version is the
 * newer.
 */
export type Tickets = { readonly title: TextRef; readonly version: number; readonly list: readonly Ticket[] };

/** Messages in their order, drawn as a row of cells. */
export type Queue = {
  readonly name: string;
  /** What is routed into it, such as the keys of its bindings: below its name, where there is room. */
  readonly takes?: string;
  /** What routes into it, such as exchanges: each is drawn once, with a line to all its queues, where there is room. */
  readonly sources?: readonly { readonly name: string; readonly says: TextRef }[];
  /** As they stand from left to right, at most 32; where there are more, those at the left are left out. */
  readonly cells: readonly QueueCell[];
  /** How many there are, however many are shown. */
  readonly length: number;
  /** How many it holds at most, where free places are to be seen. */
  readonly room?: number;
  /** How it stands among its copies on other nodes: it leads, it follows, or it has fallen behind. */
  readonly look?: 'solid' | 'open' | 'hatched';
  /** Who has read how far: after so many of the cells. */
  readonly readers?: readonly { readonly name: string; readonly after: number }[];
  /** A few words beside it. */
  readonly says?: TextRef;
};

/**
 * A message that waits; one that is worked on; one that somebody else has, whose place is kept; or one that is over.
 * `attempt` is drawn from the second on.
 */
export type QueueCell = {
  readonly text: string;
  readonly state: 'waits' | 'works' | 'held' | 'over';
  readonly attempt?: number;
};

/**
 * Where a balancer sent its last request, which nodes it looked at for that, and which of its nodes get nothing now,
 * and why.
 */
export type LaneChoice = {
  readonly to: NodeId | null;
  /** Looked at and not taken; at most 8. */
  readonly among: readonly NodeId[];
  readonly out: readonly {
    readonly node: NodeId;
    readonly why: 'down' | 'ejected' | 'draining' | 'standby' | 'starting';
  }[];
};

/**
 * One end of a connection. Bytes are counted from 1 in each direction; a range ends before `to`. Of what it sends,
 * bytes below `acknowledged` are acknowledged, those up to `next` are in flight, up to `allowed` may be sent, up to
 * `written` not yet. Of what it receives, bytes below `received` are in order, and whatever is not `beyond` is missing.
 */
export type Stream = {
  readonly peer: NodeId;
  readonly segmentBytes: number;
  readonly acknowledged: number;
  /**
   * Segments that are not acknowledged, in order, at most 64: on their way, known to have arrived, or taken for lost;
   * and how often each was sent.
   */
  readonly flight: readonly {
    readonly from: number;
    readonly to: number;
    readonly fate: 'flying' | 'arrived' | 'lost';
    readonly times: number;
  }[];
  readonly next: number;
  readonly allowed: number;
  readonly written: number;
  readonly received: number;
  /** What the program has read. */
  readonly read: number;
  readonly beyond: readonly { readonly from: number; readonly to: number }[];
  /** The first byte for which there is no room. */
  readonly room: number;
};

/** A search for shortest paths, one step at a time: how certain each distance is, and what this step tried. */
export type Search = {
  /** Settled nodes in their order, then those in the queue, nearest first, then those not found yet. */
  readonly nodes: readonly SearchedNode[];
  /** The last links of the best ways so far, and the nodes to which they lead. */
  readonly ways: readonly { readonly link: LinkId; readonly to: NodeId }[];
  /** The link that this step tried; null where it tried none. */
  readonly tried: TriedLink | null;
};

/** A node of the map and the length of the best way to it; null while none is known (∞). */
export type SearchedNode = {
  readonly node: NodeId;
  readonly distance: number | null;
  readonly standing: 'settled' | 'queued' | 'unfound';
};

/** A link that was tried (relaxed): `distance` to its near end, plus its cost, beside what was known of its far end. */
export type TriedLink = {
  readonly link: LinkId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly distance: number;
  readonly cost: number;
  readonly sum: number;
  /** The length of the best way known before; null for none. */
  readonly known: number | null;
  /** What became of it. */
  readonly outcome: 'taken' | 'equal' | 'refused';
  /** The links over which its far end was reached before, where that is given up. */
  readonly replaced: readonly LinkId[];
};

/** A text by its key and slots. */
export type TextRef = { readonly key: string; readonly args?: NoteArgs };

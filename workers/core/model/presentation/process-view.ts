import type { NoteArgs } from '../event.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';

/** A versioned item that spreads through the network, such as an LSA, a term or a rumour. */
export type Version = readonly [item: string, version: number];

/** A small summary of a process's state, with only what the page draws. It is sent to the page with each event. */
export type ProcessView = {
  /**
   * The kind of node to draw, as a key of `ProtocolAppearance.nodes`. If the protocol has no such key, the node is
   * drawn as a lower protocol layer on the same node specifies.
   */
  readonly glyph: string;
  /** A few characters beside the node, such as a distance. A disc has them inside, unless it has a term. */
  readonly badge?: string | TextRef;
  /**
   * The node's role, such as leader: a key of the protocol's `roles`. Its name has the translation key `role.<role>`.
   */
  readonly role?: string;
  /**
   * A running timer, drawn as a ring around the node. The kernel adds the ring for the timer that `Presenter.ring`
   * names.
   */
  readonly ring?: Ring;
  /** The process's replicated log, drawn as a strip of its newest entries. */
  readonly strip?: Strip;
  /** At a leader: the data of the newest entry in its log, if that is a client's write of a text or a number. */
  readonly lastWrite?: string;
  /** The requests that wait at a server, drawn as slots in front of the node. */
  readonly line?: RequestQueue;
  /**
   * The node's message stores: queues, partitions, sessions or a worker's buffer. Drawn as rows of cells, in or beside
   * the node.
   */
  readonly queues?: readonly Queue[];
  /**
   * The consumer offsets committed at this node. For each `log`, the page marks the lowest committed offset on the
   * leader replica of that log.
   */
  readonly committed?: readonly { readonly log: string; readonly offset: number }[];
  /** A load balancer's last choice of a server, drawn on the connections to the servers. */
  readonly choice?: LaneChoice;
  /** A short status text drawn below the node's role, such as the number of votes still needed. */
  readonly says?: TextRef;
  /** A spare instance that has not been started. */
  readonly isOnStandby?: true;
  /** The one server to which a client is connected; null: none. Its link stands out among the client's links. */
  readonly connectedTo?: NodeId | null;
  /** The cluster's voting members, as far as this process knows. */
  readonly voters?: readonly NodeId[];
  /** During joint consensus: the old voting members, whose majority is needed too. */
  readonly votersOld?: readonly NodeId[];
  /**
   * This process's replica of a wait queue, such as a ZooKeeper lock's sequential znodes. The page draws only the most
   * up-to-date replica among all processes.
   */
  readonly tickets?: Tickets;
  /**
   * The process's own view of its place in a wait queue, such as a lock's. `version` is the newest version of the queue
   * that it has seen; `watchesAll` means that it watches the whole queue, not just one entry.
   */
  readonly ticket?: Ticket & { readonly version: number; readonly watchesAll: boolean };
  /** In a wait queue such as a ZooKeeper lock's: the node whose entry this process watches for deletion. */
  readonly watches?: NodeId;
  /** The named groups to which the node belongs, such as OSPF areas. The page draws an outline around each group. */
  readonly groups?: readonly TextRef[];
  /** Labels for the node's links that give each neighbour's relationship, such as "customer" or "provider". */
  readonly relations?: readonly { readonly link: LinkId; readonly says: TextRef }[];
  /**
   * Arrows to draw from this node to others, such as to its parent. An arrow's label is its `name`, translated by the
   * key `word.<name>` if that exists. An undirected relation, such as the neighbours in an overlay, is drawn as a band
   * along the link.
   */
  readonly arrows?: readonly { readonly name: string; readonly to: readonly NodeId[]; readonly isUndirected?: true }[];
  /**
   * A small table drawn beside the node, one value per column. A heading may be empty, and is translated by the key
   * `word.<heading>` if that exists.
   */
  readonly table?: readonly TableColumn[];
  /** The bytes of a connection, drawn as two strips: sent and received. */
  readonly stream?: Stream;
  /** The current step of a shortest-path search, drawn over the whole network. */
  readonly search?: Search;
  readonly numbers: { readonly [name: string]: number };
  /**
   * The versioned items, such as link-state advertisements, that this process has learnt: newest last, at most 64. From
   * these lists the page works out which nodes are up to date, and which messages are redundant.
   */
  readonly knows?: readonly Version[];
  /** Set if `knows` is incomplete. This may be so even if `knows` has fewer than its maximum of 64 items. */
  readonly knowsMore?: true;
  /** The process's state in a gossip or broadcast protocol. */
  readonly gossip?: GossipState;
};

/**
 * A node's state in a gossip protocol. `from` is the sender of its latest update, drawn as an arrow. The members that
 * it suspects (`doubted`) or considers dead (`gone`) are drawn with rings.
 */
export type GossipState = {
  readonly from: NodeId | null;
  /** The members that this node suspects of having failed. Absent if the protocol has no failure detection. */
  readonly doubted?: readonly NodeId[];
  readonly gone?: readonly NodeId[];
};

export type TableColumn = { readonly heading: string; readonly value: string; readonly isChosen?: boolean };

/** The start and expiry of a timer, in the node's monotonic time (`ownTime` in clock.ts). */
export type Ring = { readonly from: Nanoseconds; readonly until: Nanoseconds };

/**
 * A summary of a log: the number of entries, the number of committed entries, and the terms of the newest entries (at
 * most 8, oldest first).
 */
export type Strip = {
  readonly length: number;
  readonly committed: number;
  readonly terms: readonly number[];
  /** The last entry that a snapshot has replaced. */
  readonly snapshot?: { readonly index: number; readonly term: number };
};

/**
 * A server's queue of requests, and its workers. Times are in the node's monotonic time (`ownTime` in clock.ts). The
 * page shades each waiting request by its age at the playhead.
 */
export type RequestQueue = {
  /** The `kind` of the messages that queue, if the node also gets others, such as health checks. */
  readonly kind?: string;
  /** The arrival times of the waiting requests, the next to be served first; at most 64. */
  readonly waiting: readonly Nanoseconds[];
  /** The number of waiting requests, including those that are not listed. */
  readonly length: number;
  /** The start and end of each request in service; at most 16. */
  readonly serving: readonly { readonly from: Nanoseconds; readonly until: Nanoseconds }[];
  readonly workers: number;
  /** The server's mean capacity in requests per second; null if unknown. */
  readonly rate: number | null;
};

/** An entry in a wait queue, such as a ZooKeeper lock's sequential znode. `name` ends with the sequence `number`. */
export type Ticket = { readonly owner: NodeId; readonly name: string; readonly number: number };

/**
 * A lock's wait queue. The entry with the lowest number comes first and holds the lock. Of two nodes' copies, the one
 * with the higher `version` is newer.
 */
export type Tickets = { readonly title: TextRef; readonly version: number; readonly list: readonly Ticket[] };

/** A queue of messages, drawn as a row of cells. */
export type Queue = {
  readonly name: string;
  /** For a log: its abbreviated name in full, drawn where there is room. */
  readonly title?: TextRef;
  /**
   * A description of the messages that are routed into the queue, such as its binding keys. Drawn below the name if
   * there is room.
   */
  readonly takes?: string;
  /**
   * The queue's sources, such as exchanges. If there is room, each source is drawn once, with a line to each of its
   * queues.
   */
  readonly sources?: readonly { readonly name: string; readonly says: TextRef }[];
  /** The messages to draw, from left to right: at most 32. A longer queue is cut off on the left. */
  readonly cells: readonly QueueCell[];
  /** The number of messages, including those that are not drawn. */
  readonly length: number;
  /** The cells are the parts of one whole, such as the pieces of a file, and fill the queue's width. */
  readonly isWhole?: true;
  /** The queue's capacity, if free slots are to be drawn. */
  readonly room?: number;
  /**
   * For a replica of a log, the style that shows its state: leader (`solid`), follower (`open`), or lagging
   * (`hatched`).
   */
  readonly look?: 'solid' | 'open' | 'hatched';
  /**
   * The queue is a replica of a log, such as a Kafka partition. On the leader, `cells` has the newest records with
   * their keys; on a follower `cells` is empty.
   */
  readonly isLog?: true;
  /** For a log: the offset before which all records are deleted. */
  readonly start?: number;
  /** For a log: it has records before those in `cells`. */
  readonly hasEarlier?: true;
  /** For a log: the leader epoch that this replica knows. A leader is stale if another replica knows a later one. */
  readonly epoch?: number;
  /**
   * For a log: the offset up to which consumers may read, and against which their lag is measured. Default: `length`.
   */
  readonly readable?: number;
  /** Where to draw each consumer's position: `after` is the number of cells to its left. */
  readonly readers?: readonly { readonly name: string; readonly after: number }[];
  /** A short status beside the queue. */
  readonly says?: TextRef;
};

/**
 * One message in a queue: waiting, being processed, delivered but unacknowledged (`held`), or finished (`over`).
 * `attempt` is drawn from the second attempt on.
 */
export type QueueCell = {
  readonly text: string;
  readonly state: 'waits' | 'works' | 'held' | 'over';
  readonly attempt?: number;
  /** The producer of the message and its number, if that is not `text`. */
  readonly origin?: string;
  readonly number?: string;
  /** The offset of a record in a log. */
  readonly offset?: number;
};

/**
 * A load balancer's last choice: the chosen server, the other candidates, and the servers that currently get no
 * requests, with the reason.
 */
export type LaneChoice = {
  readonly to: NodeId | null;
  /** The servers that the load balancer compared and did not choose; at most 8. */
  readonly among: readonly NodeId[];
  /** The servers' weights, if the weights differ and the policy uses them. */
  readonly weights?: readonly (readonly [server: NodeId, weight: number])[];
  readonly out: readonly {
    readonly node: NodeId;
    readonly why: 'down' | 'ejected' | 'draining' | 'standby' | 'starting';
  }[];
};

/**
 * One end of a connection. Bytes are numbered from 1 in each direction, and a range ends before `to`.
 *
 * Sending: bytes below `acknowledged` are acknowledged, bytes up to `next` are in flight, bytes up to `allowed` may be
 * sent, and bytes up to `written` wait for the window. Receiving: bytes below `received` are in order, and `beyond`
 * lists the ranges that arrived out of order.
 */
export type Stream = {
  readonly peer: NodeId;
  readonly segmentBytes: number;
  readonly acknowledged: number;
  /**
   * The unacknowledged segments in order, at most 64. `fate` is the sender's belief about each segment, and `times`
   * counts its transmissions.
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
  /** The byte number up to which the receiving application has read. */
  readonly read: number;
  readonly beyond: readonly { readonly from: number; readonly to: number }[];
  /** The number of the first byte beyond the receive window. */
  readonly room: number;
};

/** One step of a shortest-path search: the status of each node's distance, and the link that the step relaxed. */
export type Search = {
  /** Settled nodes in settling order, then queued nodes by distance, then undiscovered nodes. */
  readonly nodes: readonly SearchedNode[];
  /** For each discovered node, the last link of its best path so far. */
  readonly ways: readonly { readonly link: LinkId; readonly to: NodeId }[];
  /** The link that this step relaxed; null if the step relaxed none. */
  readonly tried: TriedLink | null;
};

/** A node with the length of its best path so far; null stands for infinity. */
export type SearchedNode = {
  readonly node: NodeId;
  readonly distance: number | null;
  readonly standing: 'settled' | 'queued' | 'unfound';
};

/**
 * A relaxed link: the `distance` to the near end plus the link's `cost` gives `sum`, which is compared with `known`.
 */
export type TriedLink = {
  readonly link: LinkId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly distance: number;
  readonly cost: number;
  readonly sum: number;
  /** The best known distance to the link's far end before this step; null if no path was known. */
  readonly known: number | null;
  /** Whether the new path is shorter (`taken`), equally long, or longer (`refused`). */
  readonly outcome: 'taken' | 'equal' | 'refused';
  /** If this relaxation found a shorter path to `to`: the last link of each previous shortest path, now superseded. */
  readonly replaced: readonly LinkId[];
};

/** A reference to a translated text: its translation key, and the values for its placeholders. */
export type TextRef = { readonly key: string; readonly args?: NoteArgs };

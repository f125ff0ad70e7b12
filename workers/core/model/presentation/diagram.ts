/** A textbook's diagrams, with the numbers of a run. Each is the stage view of the same `kind`. */
import type { PacketId } from '../packet.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';
import type { DelayParts } from './chart.ts';
import type { TextRef } from './process-view.ts';

/** `role` is the key of a text such as "sender". */
export type DiagramNode = { readonly node: NodeId; readonly role: string };

/** A packet on one link. Its last bit stops at the time `ends`, after the fraction `part` of the link. */
export type Crossing = {
  readonly packet: PacketId;
  readonly link: LinkId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly text: string;
  readonly isAnswer: boolean;
  readonly isRepeated: boolean;
  readonly isLost: boolean;
  readonly bytes: number;
  readonly queuedAt: Nanoseconds;
  readonly leaves: Nanoseconds;
  readonly transmission: Nanoseconds;
  readonly propagation: Nanoseconds;
  readonly ends: Nanoseconds;
  readonly part: number;
};

/** The delay of a message up to a node. */
export type MessageDelay = DelayParts & {
  readonly to: NodeId;
  readonly bytes: number;
  readonly packets: number;
  /** Of the largest packet. */
  readonly packetBytes: number;
  readonly links: number;
  /** Null unless all links have the same finite bandwidth, and the same constant latency. */
  readonly bandwidth: number | null;
};

/** Nodes as horizontal lines over time, and packets as bands between them. */
export type TimingDiagram = {
  readonly kind: 'timing';
  /** In the order of the path. The axis lasts at least the last node's `span`, so that it stands still. */
  readonly nodes: readonly (DiagramNode & { readonly span: Nanoseconds })[];
  readonly from: Nanoseconds;
  readonly crossings: readonly Crossing[];
  /** Of the message that begins at `from`, as far as they are known; absent where no single message is the subject. */
  readonly delays?: readonly MessageDelay[];
  /** Those of the message before, for comparison. */
  readonly earlier?: readonly MessageDelay[];
  readonly waits?: readonly {
    readonly node: NodeId;
    readonly from: Nanoseconds;
    readonly until: Nanoseconds | null;
    readonly text: TextRef;
  }[];
};

/** `numbers` are those of the first waiting messages. A `room` of 0 is unlimited. */
export type MessageQueue = {
  readonly numbers: readonly number[];
  readonly length: number;
  readonly room: number;
  /** The places of messages that have just left, which are not free again yet. */
  readonly reserved?: number;
  readonly dropped: number;
};

export type DeliveryNode = {
  readonly node: NodeId;
  /** Receivers have none. */
  readonly role?: string;
  /** Such as an address, or a subscription. */
  readonly says?: TextRef;
  /** Whether it has got the message that the diagram is about. */
  readonly has: boolean;
  readonly queue?: MessageQueue;
};

/** Who gets a message, over which links, and who waits. */
export type DeliveryDiagram = {
  readonly kind: 'delivery';
  readonly title: TextRef;
  /** The sender first. */
  readonly nodes: readonly DeliveryNode[];
  /** The copies of that message so far. A `wasted` one has reached a node that had the message. */
  readonly copies: readonly {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly state: 'travels' | 'arrived' | 'wasted' | 'lost';
  }[];
  /** The queues that a sender keeps, one for each receiver. */
  readonly outgoing?: readonly { readonly from: NodeId; readonly to: NodeId; readonly queue: MessageQueue }[];
  /** The sender's latest wait for an answer, and the length of the one `before`; absent if it has never waited. */
  readonly wait?: { readonly from: Nanoseconds; readonly until: Nanoseconds | null; readonly before: Nanoseconds };
  readonly sum?: TextRef;
};

/** `field` is the place of the record's field that the byte belongs to; null for punctuation. */
export type EncodedByte = { readonly text: string; readonly field: number | null; readonly isValue: boolean };

/** One record, and its bytes in several formats. */
export type BytesDiagram = {
  readonly kind: 'bytes';
  readonly nodes: readonly [sender: DiagramNode, receiver: DiagramNode];
  readonly fields: readonly { readonly name: string; readonly value: string }[];
  readonly state: 'unsent' | 'travels' | 'arrived' | 'lost';
  /** `bytes` are the first of `length`. `use` says whether this message has the format, or an earlier one had. */
  readonly formats: readonly {
    readonly name: string;
    readonly use: 'now' | 'earlier' | 'never';
    /** The fields' numbers, which stand for their names, if the format needs a schema. */
    readonly schema?: string;
    readonly length: number;
    /** With the headers of the layers below. */
    readonly onLink: number;
    readonly bytes: readonly EncodedByte[];
  }[];
};

export type Outcome = 'pending' | 'delivered' | 'lost';

/** The counts behind throughput and reliability. A message counts once for each receiver. */
export type ThroughputDiagram = Readonly<Record<Outcome, number>> & {
  readonly kind: 'throughput';
  readonly title: TextRef;
  readonly nodes: readonly [sender: DiagramNode, receiver: DiagramNode];
  /** The newest messages. */
  readonly messages: readonly { readonly number: number; readonly outcome: Outcome; readonly attempts: number }[];
  readonly repeated: number;
  /** How often a message is sent at most. */
  readonly attempts: number;
  /** The packets that the full queue of a link has dropped. */
  readonly overflowed: number;
  /** The bytes that were delivered within `time`. */
  readonly bytes: number;
  readonly time: Nanoseconds;
};

/** The servers that back one decision, such as a value or a leader. */
export type Quorum = {
  readonly members: readonly NodeId[];
  readonly title: TextRef;
  /** The node that collects them, with what it wants. `gaveUp` is what it wanted before a member told it better. */
  readonly asker: { readonly node: NodeId; readonly wants: TextRef; readonly gaveUp?: TextRef };
};

/** An earlier and a later quorum among the same servers, which are safe as long as they must share one. */
export type MajoritiesDiagram = {
  readonly kind: 'majorities';
  /** `of`: the quorum whose decision the server holds. `says`: a word on the server, such as its refusal. */
  readonly servers: readonly {
    readonly node: NodeId;
    readonly holds: TextRef;
    readonly of: 'earlier' | 'later' | null;
    readonly says?: TextRef;
  }[];
  readonly needed: number;
  readonly earlier: Quorum | null;
  readonly later: Quorum | null;
  /** What has gone wrong, since the two share no server. */
  readonly conflict?: TextRef;
};

/** A balancer's latest choice, with what it decided by. */
export type TurnsDiagram = {
  readonly kind: 'turns';
  readonly balancer: NodeId;
  readonly servers: readonly {
    readonly node: NodeId;
    /** The policy's arithmetic for this server, and the credit that it comes to. */
    readonly sum: string | null;
    readonly credit: number | null;
    /** Why the balancer leaves the server out. */
    readonly out: TextRef | null;
    /** The requests that wait or are being served. */
    readonly queue: number;
    /** How long it needs for a request; null while it is down. */
    readonly speed: TextRef | null;
  }[];
  /** What the column of sums holds. */
  readonly heading: TextRef | null;
  /** The number of the latest request; null before the first. */
  readonly request: number | null;
  /** The servers of the latest requests, oldest first, and how many places the row has. */
  readonly order: readonly NodeId[];
  readonly places: number;
  /** The arithmetic that concerns no single server, or follows the choice. */
  readonly rule: TextRef | null;
};

/** A link of a router's map: as it is, still there although it is `gone`, or `missing` although it works. */
export type MappedLink = {
  readonly link: LinkId;
  readonly cost: number;
  readonly state: 'right' | 'gone' | 'missing' | 'other-cost';
};

/** Each router's own map of the network, and the routes by which it forwards. */
export type MapsDiagram = {
  readonly kind: 'maps';
  /** The kind of the messages that change a map. */
  readonly updateKind: string;
  readonly routers: readonly {
    readonly node: NodeId;
    /** How long it still waits before it computes its routes from a changed map. */
    readonly computesIn: Nanoseconds | null;
    readonly links: readonly MappedLink[];
    /** `isStale`: the route begins with a link that is no longer on the map. */
    readonly routes: readonly {
      readonly to: NodeId;
      readonly via: readonly NodeId[];
      readonly cost: number;
      readonly isStale: boolean;
    }[];
  }[];
};

/** One item in a row. With the same `id` it moves from row to row. */
export type QueueItem = {
  readonly id: string;
  readonly text: string;
  /** Written below the item, such as its offset. */
  readonly note?: TextRef | number;
  /** `pale`: done with. `open`: expected, or waiting for its turn. `failed`: lost or dead. */
  readonly look: 'solid' | 'pale' | 'open' | 'failed';
  /** The node that the item stands for. */
  readonly node?: NodeId;
  /** The items of the same row that this one waits for, by their ids. */
  readonly watches?: readonly string[];
};

export type QueueRow = {
  readonly title: TextRef;
  /** The place of its colour, or the name by which the page colours it everywhere; null for grey. */
  readonly hue: number | string | null;
  /** Oldest first. A view without room for all leaves out those at the end that is not `kept`. */
  readonly items: readonly QueueItem[];
  readonly kept: 'oldest' | 'newest';
  /** The number of items, with those that are not listed. */
  readonly count: number;
  readonly readers?: readonly NodeId[];
  /** What the notes are, in a row with `readers`. */
  readonly notes?: TextRef;
  /** The row shows why the others change, and so waits while a lesson asks for a prediction. */
  readonly isReason?: true;
};

/** Rows of items: the partitions of a topic, the messages in each state, the line for a lock. */
export type QueuesDiagram = {
  readonly kind: 'queues';
  readonly rows: readonly QueueRow[];
  /** Who adds items, and the arithmetic by which the latest went to the row with the index `row`. */
  readonly source?: { readonly node: NodeId; readonly sums: readonly TextRef[]; readonly row: number | null };
  /** Readers without a row, and why. */
  readonly idle?: { readonly nodes: readonly NodeId[]; readonly why: TextRef };
};

export type Diagram =
  | TimingDiagram
  | DeliveryDiagram
  | BytesDiagram
  | ThroughputDiagram
  | MajoritiesDiagram
  | TurnsDiagram
  | MapsDiagram
  | QueuesDiagram;

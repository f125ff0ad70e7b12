/** The textbook diagrams of message passing, with the numbers of a run. Each is the stage view of the same `kind`. */
import type { PacketId } from '../packet.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';
import type { DelayParts } from './chart.ts';
import type { TextRef } from './view.ts';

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
  /** The packets that the full queue of a link has dropped. */
  readonly overflowed: number;
  /** The bytes that were delivered within `time`. */
  readonly bytes: number;
  readonly time: Nanoseconds;
};

export type Diagram = TimingDiagram | DeliveryDiagram | BytesDiagram | ThroughputDiagram;

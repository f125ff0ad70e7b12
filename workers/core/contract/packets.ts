/** The packets of a run as an analyser lists them. */
import type { Json } from '../util/json.ts';
import type { PacketId } from '../model/packet.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, NodeId } from '../model/topology.ts';

/**
 * How packets are saved for other programs: a capture for Wireshark, an archive of requests, a log with vector clocks.
 */
export type CaptureForm = 'pcapng' | 'har' | 'shiviz';

/** A packet as it stands in the list. `message` is null for what opened a connection before the run began. */
export type PacketRow = {
  readonly number: number;
  readonly event: number;
  readonly time: Nanoseconds;
  readonly packet: PacketId;
  readonly process: string;
  /** As analysers call it. */
  readonly protocol: string;
  /** How people write that, of a packet that was captured; otherwise its protocol's view says so. */
  readonly spelling?: string;
  readonly message: Json;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly link: LinkId;
  /** Bytes on the link, all headers included. */
  readonly length: number;
  /** It never arrives. */
  readonly lost?: true;
  /** A person has changed it on this link: `message` is what it says since. */
  readonly changed?: true;
  /** A person has damaged its bytes on this link. */
  readonly damaged?: true;
  /** What it has under the names that were asked for, in their order. */
  readonly values?: readonly string[];
};

/** The packets that a filter shows: when each was sent, and some of them as rows. */
export type PacketList = {
  /** The event at which each was sent, in ascending order. */
  readonly events: Int32Array;
  /** The place of the first row among them. */
  readonly first: number;
  readonly rows: readonly PacketRow[];
  readonly all: number;
  /** All that match; null without a filter. */
  readonly packets: readonly PacketId[] | null;
  /** The forms in which they can be saved. */
  readonly forms: readonly CaptureForm[];
  /** Fields by which can be filtered. */
  readonly names: readonly string[];
  /** Of fields that hold one of a few words, these words. */
  readonly values: readonly { readonly name: string; readonly values: readonly string[] }[];
  readonly addresses: readonly { readonly node: NodeId; readonly ip: string }[];
};

/** A field of a packet, and the bytes in which it stands, counted from the start of the packet. */
export type PacketField = {
  readonly name: string;
  readonly value?: Json;
  readonly meaning?: string;
  readonly offset: number;
  readonly length: number;
  /** What would be right, where it is not: a checksum. */
  readonly expected?: Json;
  readonly fields?: readonly PacketField[];
};

export type Layer = {
  readonly name: string;
  readonly offset: number;
  readonly length: number;
  readonly fields: readonly PacketField[];
};

/** A packet with its bytes, and what both ends have said to each other. */
export type PacketDetail = {
  readonly number: number;
  readonly bytes: Uint8Array;
  readonly layers: readonly (Layer & { readonly spelling: string })[];
  readonly conversation: readonly PacketRow[];
};

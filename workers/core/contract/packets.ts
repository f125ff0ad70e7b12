/** The packets of a run, as a network analyser lists them. */
import type { Json } from '../util/json.ts';
import type { PacketId } from '../model/packet.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, NodeId } from '../model/topology.ts';

/** The export formats for packets: a Wireshark capture, an HTTP archive, or a log with vector clocks. */
export type CaptureForm = 'pcapng' | 'har' | 'shiviz';

/**
 * One row of the packet list. `message` is null for the handshake of a connection that was open before the run began.
 */
export type PacketRow = {
  readonly number: number;
  readonly event: number;
  readonly time: Nanoseconds;
  readonly packet: PacketId;
  readonly process: string;
  /** The protocol's name as it is written in a Wireshark-style display filter, such as `mqtt`. */
  readonly protocol: string;
  /** The display name of the packet's protocol. Only set for packets that were read from a capture file. */
  readonly spelling?: string;
  readonly message: Json;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly link: LinkId;
  /** Bytes on the link, all headers included. */
  readonly length: number;
  /** The packet never arrives. */
  readonly lost?: true;
  /** An intervention changed the packet on this link; `message` is the changed message. */
  readonly changed?: true;
  /** An intervention damaged the packet on this link. */
  readonly damaged?: true;
  /** The packet's values for the fields that the caller asked for, in the order asked. */
  readonly values?: readonly string[];
};

/** The packets that match a display filter: the event numbers of all matches, and full rows for one page of them. */
export type PacketList = {
  /** The event at which each matching packet was sent, in ascending order. */
  readonly events: Int32Array;
  /** The index, among all matching packets, of the packet in `rows[0]`. */
  readonly first: number;
  readonly rows: readonly PacketRow[];
  readonly all: number;
  /** The run has too many packets, so only some of them were filtered and listed. */
  readonly isCut?: true;
  /** Some of the run's messages have no wire format, so they are missing from the list and from exported captures. */
  readonly hasLeftOut?: true;
  /** The ids of all matching packets; null without a filter. */
  readonly packets: readonly PacketId[] | null;
  /** The export formats that apply to this run. */
  readonly forms: readonly CaptureForm[];
  /** The field names that a display filter can use in this run. */
  readonly names: readonly string[];
  /** The possible values of enumerated fields, for autocompletion in the filter box. */
  readonly values: readonly { readonly name: string; readonly values: readonly string[] }[];
  readonly addresses: readonly { readonly node: NodeId; readonly ip: string }[];
};

/** A decoded field of a packet, with its offset from the start of the packet and its length in bytes. */
export type PacketField = {
  readonly name: string;
  readonly value?: Json;
  readonly meaning?: string;
  readonly offset: number;
  readonly length: number;
  /** The correct value, if the field's value is wrong, as for a bad checksum. */
  readonly expected?: Json;
  readonly fields?: readonly PacketField[];
};

/** One protocol's header or message within a packet. */
export type Layer = {
  readonly name: string;
  readonly offset: number;
  readonly length: number;
  readonly fields: readonly PacketField[];
};

/** A packet's bytes and decoded layers, and all packets of the same conversation. */
export type PacketDetail = {
  readonly number: number;
  readonly bytes: Uint8Array;
  readonly layers: readonly (Layer & { readonly spelling: string })[];
  readonly conversation: readonly PacketRow[];
};

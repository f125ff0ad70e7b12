/** How simulated messages become the bytes of packets. */
import type { Json, JsonObject } from '../util/json.ts';
import type { PacketId, CarriedMessage } from './packet.ts';
import type { NodeId } from './topology.ts';

/** The context in which a message is encoded: the packet's id, its sender and receiver, and the sender's state. */
export interface Carriage<State = Json, Config = JsonObject> {
  readonly packet: PacketId;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The length of the message in bytes (`Protocol.size`). */
  readonly bytes: number;
  /** The sender's state after the event that sent the message. */
  readonly state: State;
  readonly config: Config;
  /** The IPv4 address of a node, which serves as its router id, too. */
  readonly addressOf: (node: NodeId) => string;
}

/** What a protocol's messages are sent over: TCP or UDP with the receiver's port, or raw IP with a protocol number. */
export type Below = { readonly tcp: number } | { readonly udp: number } | { readonly ip: number };

/** How a protocol's messages are encoded in packets. `bytes.ts` in the protocol's folder exports this. */
export interface MessageBytes<Message, State = Json, Config = JsonObject> {
  readonly below: Below;
  /** The name of the codec in `workers/wire/codecs.ts`. */
  readonly format: string;
  /** Picks the codec for a message, for protocols that use several wire formats. */
  readonly formatOf?: (message: Message) => string;
  /** The codec for a message's payload, if the payload is opaque data in a format of its own. */
  readonly contentOf?: (message: Message, config: Config) => string | null;
  /** The multicast address to which all messages are sent. */
  readonly group?: string;
  /**
   * The multicast address of one message (null for unicast), and the original sender if this node only relays the
   * message.
   * @param state the sender's state
   */
  readonly addressed?: (
    message: Message,
    to: NodeId,
    state: State,
  ) => { readonly group: string | null; readonly from?: NodeId };
  /** The protocol's messages have a configured length, so the encoded fields are padded with zeros to that length. */
  readonly filled?: true;
  /**
   * The handshake messages to put into a capture for a connection that is already open when the run begins. Analysers
   * such as Wireshark need the handshake to decode later messages.
   */
  readonly opening?: { readonly client: readonly JsonObject[]; readonly server: readonly JsonObject[] };
  /**
   * Whether the server sends this message to the client. By default every sender is the client. Only matters over TCP.
   */
  readonly isAnswer?: (message: Message) => boolean;
  /** The fields of a message, named as in the codec; a list if the message is several consecutive frames. */
  readonly fields: (message: Message, carriage: Carriage<State, Config>) => JsonObject | readonly JsonObject[];
}

/**
 * A range of the sender's byte stream within a TCP segment. `at` is its offset in the segment; `from` and `to` are its
 * offsets in the stream.
 */
export type StreamPart = {
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly text?: string;
  readonly packet?: PacketId;
  /** The application message whose last byte lies in this byte range, if any. */
  readonly parcel?: CarriedMessage;
};

/** The encoding of a transport protocol: a TCP header, followed by the bytes that were written to the stream. */
export interface StreamBytes<Message> {
  readonly stream: true;
  /** The port on which all nodes listen. */
  readonly port: number;
  /** The number of payload bytes in a segment. */
  readonly length: (message: Message) => number;
  /**
   * The fields of the TCP header (`workers/wire/codecs/internet/tcp.ts`).
   * @param stamps the sender's timestamp, and the echo of the receiver's (RFC 7323)
   */
  readonly header: (message: Message, stamps: { readonly tsval: number; readonly tsecr: number }) => JsonObject;
  readonly parts: (message: Message) => readonly StreamPart[];
}

/** Hints for decoding a packet. They come from the rest of the capture or from the user, not from the packet itself. */
export type Hints = {
  /** How many bytes of the stream just before this segment are missing from the capture. */
  readonly missed?: number;
  /** The packet's sender, for a connection whose handshake is not in the capture. */
  readonly sender?: 'client' | 'server';
  /** The codec that the user has chosen with "Decode as". */
  readonly format?: string;
};

/** The encoding of a protocol whose messages are whole captured packets. */
export interface CapturedBytes<Message, Config = JsonObject> {
  readonly captured: true;
  /**
   * A packet's link type (tcpdump.org/linktypes.html), its bytes, and its length on the wire; null if
   * the bytes are unknown.
   */
  readonly packetOf: (
    message: Message,
    config: Config,
  ) => ({ readonly link: number; readonly bytes: Uint8Array; readonly length: number } & Hints) | null;
}

/** The three ways in which a protocol's messages become bytes. */
export type ProtocolBytes<Message, State, Config> =
  | MessageBytes<Message, State, Config>
  | StreamBytes<Message>
  | CapturedBytes<Message, Config>;

export type AnyMessageBytes = ProtocolBytes<Json, Json, JsonObject>;

/** A codec's name without the version, as a display filter spells the protocol: `mqtt` for `mqtt-3.1.1`. */
export const filterNameOfCodec = (format: string): string => format.replace(/[-v]?\d.*$|-tcp$/, '');

/**
 * The application messages whose last byte is in the transport segment `message`; empty if `bytes` is not the encoding
 * of a byte-stream transport such as TCP.
 */
export function carriedIn(bytes: AnyMessageBytes | undefined, message: Json): readonly CarriedMessage[] {
  return bytes && 'stream' in bytes ? bytes.parts(message).flatMap(({ parcel }) => parcel ?? []) : [];
}

/** How simulated messages become the bytes of packets. */
import type { Json, JsonObject } from '../util/json.ts';
import type { PacketId, CarriedMessage } from './packet.ts';
import type { NodeId } from './topology.ts';

/** The context in which a message is encoded: the packet, its ends, and the sender's state. */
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

/** The layer below a protocol's messages: TCP or UDP with the receiver's port, or IP with a protocol number. */
export type Below = { readonly tcp: number } | { readonly udp: number } | { readonly ip: number };

/** How a protocol's messages are encoded in packets. `bytes.ts` in the protocol's folder exports this. */
export interface MessageBytes<Message, State = Json, Config = JsonObject> {
  readonly below: Below;
  /** The name of the codec in `workers/wire/codecs.ts`. */
  readonly format: string;
  /** The codec of one message, for protocols that use several. */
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
  /** Messages have a configured length: zeros pad the encoded fields to that length. */
  readonly filled?: true;
  /**
   * The handshake of a connection that is already open when the run begins. Analysers need the handshake to decode
   * later messages.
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
 * A part of the sender's byte stream in a segment. `at` is the offset in the segment; `from` and `to` are offsets in
 * the stream.
 */
export type StreamPart = {
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly text?: string;
  readonly packet?: PacketId;
  /** The carried message whose last byte is in this part. */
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

/**
 * Facts for decoding a packet that the packet does not contain: they come from the rest of the capture, or from the
 * user.
 */
export type Hints = {
  /** The number of bytes before this segment that the capture lacks. */
  readonly missed?: number;
  /** The packet's sender, for a connection whose handshake is not in the capture. */
  readonly sender?: 'client' | 'server';
  /** The codec that "Decode as" names. */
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

/** The carried messages whose last byte is in a segment. */
export function carriedIn(bytes: AnyMessageBytes | undefined, message: Json): readonly CarriedMessage[] {
  return bytes && 'stream' in bytes ? bytes.parts(message).flatMap(({ parcel }) => parcel ?? []) : [];
}

/** How simulated messages become the bytes of packets. */
import type { Json, JsonObject } from '../util/json.ts';
import type { PacketId, CarriedMessage } from './packet.ts';
import type { NodeId } from './topology.ts';

/** The packet that carries a message, for whoever says what its bytes are. */
export interface Carriage<State = Json, Config = JsonObject> {
  readonly packet: PacketId;
  readonly from: NodeId;
  readonly to: NodeId;
  /** How many bytes the message takes (`Protocol.size`). */
  readonly bytes: number;
  /** The sender's state after it was sent. */
  readonly state: State;
  readonly config: Config;
  /** The IPv4 address of a node, which serves as its router id, too. */
  readonly addressOf: (node: NodeId) => string;
}

/**
 * Where messages stand: behind a header of TCP or UDP, with the port at which receivers listen, or behind IP, by their
 * protocol's number.
 */
export type Below = { readonly tcp: number } | { readonly udp: number } | { readonly ip: number };

/**
 * How the messages of a protocol stand in packets: what `bytes.ts` of its folder exports, and its `definition.ts`
 * names.
 */
export interface MessageBytes<Message, State = Json, Config = JsonObject> {
  readonly below: Below;
  /** The description of its bytes, by its name in `workers/wire/codecs.ts`. */
  readonly format: string;
  /** The same, where not all messages are written alike. */
  readonly formatOf?: (message: Message) => string;
  /**
   * Where a message is written as plain data that has a form of its own: the description by which these bytes are read.
   */
  readonly contentOf?: (message: Message, config: Config) => string | null;
  /** The address of all receivers together, where a link has no others. */
  readonly group?: string;
  /**
   * The same, where it depends on the message (null: it is for its receiver alone), and who said it where its sender
   * only passes it on.
   * @param state the sender's
   */
  readonly addressed?: (
    message: Message,
    to: NodeId,
    state: State,
  ) => { readonly group: string | null; readonly from?: NodeId };
  /** Messages are as long as a setting says: zeros fill up what their fields leave. */
  readonly filled?: true;
  /**
   * What both sides have said first on a connection that is open when the run begins: analysers learn from it what
   * follows.
   */
  readonly opening?: { readonly client: readonly JsonObject[]; readonly server: readonly JsonObject[] };
  /** Whether whoever listens says it to whoever asked; without it, every sender asks. Only TCP has two sides. */
  readonly isAnswer?: (message: Message) => boolean;
  /** The fields of a message, in the words of its description; of several that follow each other, a list. */
  readonly fields: (message: Message, carriage: Carriage<State, Config>) => JsonObject | readonly JsonObject[];
}

/**
 * What a segment holds of the stream that its sender writes: `at` counts from its first byte, `from` and `to` along the
 * stream.
 */
export type StreamPart = {
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly text?: string;
  readonly packet?: PacketId;
  /** The message that ends here. */
  readonly parcel?: CarriedMessage;
};

/**
 * A protocol that is itself a stream, under others or alone: it has the header of TCP, and behind it what was written.
 */
export interface StreamBytes<Message> {
  readonly stream: true;
  /** Where everybody listens. */
  readonly port: number;
  /** Bytes of data. */
  readonly length: (message: Message) => number;
  /**
   * The fields of the header (`workers/wire/codecs/internet/tcp.ts`).
   * @param stamps the sender's clock, and what it saw of the receiver's (RFC 7323)
   */
  readonly header: (message: Message, stamps: { readonly tsval: number; readonly tsecr: number }) => JsonObject;
  readonly parts: (message: Message) => readonly StreamPart[];
}

/** A protocol whose messages are whole packets, as somebody has captured them. */
export interface CapturedBytes<Message, Config = JsonObject> {
  readonly captured: true;
  /**
   * The type of its link (tcpdump.org/linktypes.html), its bytes in hexadecimal digits, and how many it had on the
   * wire; null where they are not known.
   */
  readonly packetOf: (
    message: Message,
    config: Config,
  ) => { readonly link: number; readonly bytes: string; readonly length: number } | null;
}

/** The three ways in which a protocol's messages become bytes. */
export type ProtocolBytes<Message, State, Config> =
  | MessageBytes<Message, State, Config>
  | StreamBytes<Message>
  | CapturedBytes<Message, Config>;

export type AnyMessageBytes = ProtocolBytes<Json, Json, JsonObject>;

/** How an analyser calls a protocol: without its version. */
export const prefixOf = (format: string): string => format.replace(/[-v]?\d.*$/, '');

/** The messages of other protocols that end in a segment. */
export function carriedIn(bytes: AnyMessageBytes | undefined, message: Json): readonly CarriedMessage[] {
  return bytes && 'stream' in bytes ? bytes.parts(message).flatMap(({ parcel }) => parcel ?? []) : [];
}

/** A packet's bytes on one link, with what is needed to read its payload. */
import type { Hints } from '../../core/model/bytes.ts';
import type { Json } from '../../core/util/json.ts';
import type { PacketId, CarriedMessage } from '../../core/model/packet.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { LinkId, NodeId } from '../../core/model/topology.ts';
import type { Source } from '../captures/transport/conversation.ts';
import type { Heard } from '../captures/streams.ts';
import { joined } from '../../wire/joined.ts';
import type { Sender } from '../../wire/wire.ts';
import type { Damage } from './alterations.ts';

/** What a payload says, and to whom: enough to read it again. */
export type Payload = {
  readonly format: string | null;
  readonly sender: Sender;
  readonly conversation: Json;
  /** For a packet that was read as part of a stream: the messages that end in it. */
  readonly read?: { readonly sources: readonly Source[]; readonly position: number };
  /** For an altered packet: what earlier packets have of its first message. */
  readonly begun?: Uint8Array;
};

export function payloadOfStream({ format, sender, messages, position }: Heard): Payload {
  const sources = messages.flatMap(({ source }) => source ?? []);
  return { format, sender, conversation: null, read: { sources, position } };
}

/** The messages of an altered packet are those of its new bytes. */
export function resetPayloadReading(payload: Payload): Payload {
  const { read, ...rest } = payload;
  const first = read?.sources[0];
  if (!read || !first) return payload;
  const begun = joined(first.pieces).subarray(0, Math.max(0, read.position - first.position));
  return { ...rest, conversation: first.conversation, begun };
}

/** A packet on a link. */
export type Frame = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly packet: PacketId;
  readonly process: string;
  /** Null for what opened a connection before the run began. */
  readonly message: Json;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly link: LinkId;
  readonly bytes: Uint8Array;
  /** The full length, including the bytes beyond `SNAP_LENGTH`. */
  readonly length: number;
  /** Whether Ethernet's checksum is its end. */
  readonly isChecked: boolean;
  readonly payload: Payload;
  /** The type of the link on which it was captured (tcpdump.org/linktypes.html); null where it was simulated. */
  readonly captured: number | null;
  /** Messages of other protocols that end in it. */
  readonly carried?: readonly CarriedMessage[];
  /** Hints for decoding; only a captured packet has them. */
  readonly hints?: Hints;
  /** A person has put `message` in the place of the one that was sent. */
  readonly changed?: true;
  /** Made on the way from another packet, by a person or by a link that duplicates. */
  readonly copied?: true;
  /** What a person has done to `bytes`. */
  readonly damages?: readonly Damage[];
};

/** Follows the connections of a capture: puts segments in their order, and reads the messages in them. */
import type { Hints } from '../../core/model/bytes.ts';
import { decodeBeginning } from '../../wire/decode.ts';
import { codecs } from '../../wire/codecs.ts';
import { valuesOf } from '../../wire/field.ts';
import type { Sender } from '../../wire/wire.ts';
import { Connections, senderOf, setSender, type Connection, type FlowEnd } from './transport/connections.ts';
import { Conversation, type Message } from './transport/conversation.ts';
import { Fragments } from './transport/fragments.ts';
import { ALONE, type Header } from './headers.ts';
import { nameOf, nameOfData } from './naming.ts';
import { byOpening, byTcpPort, formatOfPacket, isServicePort, transportName } from './recognition.ts';
import { Reassembly } from './transport/reassembly.ts';

/** A packet's part of a conversation. */
export type Heard = {
  /** The messages that end in this packet; may be empty. */
  readonly messages: readonly Message[];
  /** The payload's format; null if unknown. */
  readonly format: string | null;
  readonly sender: Sender;
  /** Where its payload begins in the stream of these messages. */
  readonly position: number;
};

export const payloadOf = (bytes: Uint8Array, { start, end }: Header): Uint8Array => bytes.subarray(start, end);

type Stream = { readonly conversation: Conversation; readonly directions: readonly [Reassembly, Reassembly] };

export class Streams {
  readonly #connections = new Connections();
  readonly #fragments = new Fragments();
  readonly #streams = new Map<number, Stream>();
  readonly #isBrief: boolean;

  /** @param detail `brief` leaves out the bodies of messages, which their names do not need */
  constructor(detail: 'whole' | 'brief' = 'whole') {
    this.#isBrief = detail === 'brief';
  }

  /** Forgets a connection after its last segment. @returns by side, a message that has begun and not ended */
  close({ number }: Connection): readonly (readonly Message[])[] {
    const conversation = this.#streams.get(number)?.conversation;
    this.#streams.delete(number);
    return (conversation?.splitters ?? []).map((splitter) => {
      if (splitter.isWaiting) splitter.end();
      return conversation!.drain();
    });
  }

  /** Returns the messages that a packet completes. @param payload the captured bytes after the headers */
  take(header: Header, payload: Uint8Array, hints: Hints = {}): Heard {
    if (!header.fragment) {
      if (header.tcp) return this.takeSegment(this.#connections.placeOf(header), header, payload, hints);
      return datagram(header, payload, hints);
    }
    const whole = this.#fragments.take(header, payload);
    if (!whole) return { messages: [], format: null, sender: 'client', position: 0 };
    const heard = this.take(whole.header, whole.payload, hints);
    return { ...heard, position: heard.position + header.fragment.offset - whole.header.start };
  }

  /** The number of a segment's connection; null if the packet is not TCP. */
  numberOf(header: Header): number | null {
    return header.tcp ? this.#connections.placeOf(header).connection.number : null;
  }

  /** Adds a TCP segment to the stream of a known connection, and returns the messages that it completes. */
  takeSegment(place: FlowEnd, header: Header, payload: Uint8Array, hints: Hints): Heard {
    const { conversation, directions } = this.#streams.get(place.connection.number) ?? this.#open(place, hints);
    const { side } = place;
    const splitter = conversation.splitters[side];
    const { seq, flags } = header.tcp!;
    const direction = directions[side];
    // A stream that is seen from its SYN on begins with a whole message.
    if (flags.syn && !direction.hasBegun) splitter.isInStep = true;
    const before = conversation.format;
    const ofPort = byTcpPort(header.srcPort, header.dstPort);
    // The payload of a reset is no part of the stream.
    const segment = { seq: seq + Number(flags.syn), payload, length: flags.reset ? 0 : header.length };
    const position = splitter.position + direction.distanceTo(segment.seq);
    for (const piece of direction.take(segment, hints.missed ?? 0, flags.syn)) {
      if (typeof piece === 'number') splitter.miss(piece);
      else conversation.take(side, piece, ofPort);
    }
    let messages = conversation.drain();
    if ((flags.fin || flags.reset) && !direction.isWaiting) {
      splitter.end();
      messages = [...messages, ...conversation.drain().map((message) => ({ ...message, isBrokenOff: true }))];
    }
    const format = messages.find(({ source }) => source)?.source?.format ?? conversation.format ?? before;
    return { messages, format, sender: senderOf(place), position };
  }

  #open(place: FlowEnd, { sender, format }: Hints): Stream {
    if (sender) setSender(place, sender);
    const conversation = new Conversation(place.connection, this.#isBrief);
    if (format !== undefined) conversation.decodeAs(format === 'dns' ? 'dns-tcp' : format);
    const stream: Stream = { conversation, directions: [new Reassembly(), new Reassembly()] };
    this.#streams.set(place.connection.number, stream);
    return stream;
  }
}

function datagram({ protocol, srcPort, dstPort, length }: Header, payload: Uint8Array, hints: Hints): Heard {
  const usual = protocol === ALONE ? byOpening(payload)?.format : formatOfPacket(protocol, srcPort, dstPort, payload);
  const format = hints.format ?? usual ?? '';
  const sender: Sender = isServicePort(srcPort) && !isServicePort(dstPort) ? 'server' : 'client';
  const codec = format === 'data' ? undefined : codecs.get(format);
  const isCut = payload.length < length;
  const found = codec && decodeBeginning(codec, payload, sender, codec.begin, isCut);
  // Other protocols use these ports too, so a payload that does not decode counts as data.
  if (codec && found && !found.isMalformed && found.fields.length > 0) {
    const source = { format, conversation: codec.begin, pieces: [payload], length, position: 0 };
    const message: Message = { ...nameOf(format, valuesOf(found.fields)), source };
    return { messages: [isCut ? { ...message, flaw: 'incomplete' } : message], format, sender, position: 0 };
  }
  const transport = transportName(protocol);
  const data = { ...nameOfData(payload), ...(transport !== 'udp' && { name: transport.toUpperCase() }) };
  return { messages: [data], format: null, sender, position: 0 };
}

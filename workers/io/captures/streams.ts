/** Follows the connections of a capture: puts segments in their order, and reads the messages in them. */
import type { Json } from '../../core/util/json.ts';
import { valuesOf } from '../../wire/field.ts';
import { joined } from '../../wire/joined.ts';
import { decode, decodeNext } from '../../wire/codec.ts';
import { codecs } from '../../wire/codecs.ts';
import type { Sender } from '../../wire/wire.ts';
import { WireError } from '../../wire/wire-error.ts';
import { ALONE, TCP, type Header } from './headers.ts';
import { nameOf, nameOfData, type Named } from './naming.ts';
import { formatOfPacket, formatOfStream, isServicePort, transportName } from './recognition.ts';

/** What a packet has of a conversation. */
export type Heard = {
  /** The messages that end in it; none where it has only a part of one, or nothing. */
  readonly messages: readonly Named[];
  /** How its payload is written; null where nobody knows. */
  readonly format: string | null;
  readonly sender: Sender;
  /** What the conversation was before the first of its messages. */
  readonly conversation: Json;
  /** What came in earlier packets of the first of them. */
  readonly begun: Uint8Array;
};

const SEQUENCES = 0x1_0000_0000;
/** How far one sequence number is ahead of another; below 0 where it is behind (RFC 9293, section 3.4). */
export const ahead = (a: number, b: number): number => ((a - b + 1.5 * SEQUENCES) % SEQUENCES) - SEQUENCES / 2;

const nothing = new Uint8Array();
/** What says that it is longer is no message. */
const MESSAGE_BYTES_MAX = 1 << 26;

/** One direction of a connection. */
class Direction {
  /** The first byte that has not come. */
  next: number | null = null;
  /** Segments behind a gap. */
  later: { readonly seq: number; readonly bytes: Uint8Array }[] = [];
  /** The beginning of a message, and how many bytes it needs at least. */
  held: Uint8Array[] = [];
  needs = 0;

  /** The bytes that can be read now, in their order. */
  take(seq: number, bytes: Uint8Array): Uint8Array {
    this.next ??= seq;
    const place = ahead(seq, this.next);
    if (place > 0) {
      this.later.push({ seq, bytes });
      return nothing;
    }
    if (place + bytes.length <= 0) return nothing;
    const parts = [bytes.subarray(-place)];
    this.next = (seq + bytes.length) % SEQUENCES;
    for (let found = this.#following(); found; found = this.#following()) parts.push(found);
    return joined(parts);
  }

  #following(): Uint8Array | null {
    const at = this.later.findIndex(({ seq }) => ahead(seq, this.next!) <= 0);
    const found = this.later[at];
    if (!found) return null;
    this.later.splice(at, 1);
    const place = ahead(found.seq, this.next!);
    if (place + found.bytes.length <= 0) return nothing;
    this.next = (found.seq + found.bytes.length) % SEQUENCES;
    return found.bytes.subarray(-place);
  }

  /** The other end has these bytes although the capture does not: nobody will send them again. */
  skipTo(acknowledged: number): void {
    if (this.next === null || this.later.length === 0 || ahead(acknowledged, this.next) <= 0) return;
    this.next = this.later.reduce((first, { seq }) => (ahead(seq, first) < 0 ? seq : first), this.later[0]!.seq);
    [this.held, this.needs] = [[], 0];
  }
}

/** What was not captured of a payload counts as zeros, so that what follows keeps its place. */
export function payloadOf(bytes: Uint8Array, { start, end, length }: Header): Uint8Array {
  const captured = bytes.subarray(start, end);
  if (captured.length >= length || length > 65_535) return captured;
  const whole = new Uint8Array(length);
  whole.set(captured);
  return whole;
}

class Connection {
  /** Connections are counted from 0, in the order of their first segments. */
  readonly number: number;
  readonly client: string;
  readonly opened: number | null;
  format: string | null = null;
  conversation: Json = null;
  readonly directions: { readonly [sender in Sender]: Direction } = {
    client: new Direction(),
    server: new Direction(),
  };

  constructor(number: number, client: string, opened: number | null) {
    this.number = number;
    this.client = client;
    this.opened = opened;
  }

  /** The messages that are whole with these bytes. What cannot be read is passed over, up to the next segment. */
  read(sender: Sender, bytes: Uint8Array): Pick<Heard, 'messages' | 'conversation' | 'begun'> {
    const direction = this.directions[sender];
    const { conversation } = this;
    const before = direction.held;
    direction.held = [...before, bytes];
    direction.needs -= bytes.length;
    if (direction.needs > 0) return { messages: [], conversation, begun: nothing };
    const begun = joined(before.length === 0 ? [nothing] : before);
    let rest = joined(direction.held);
    const messages: Named[] = [];
    [direction.held, direction.needs] = [[], 0];
    while (rest.length > 0) {
      const found = this.#first(rest, sender);
      if (found === null) {
        messages.push(nameOfData(rest));
        break;
      }
      if ('missing' in found) {
        [direction.held, direction.needs] = [[rest], found.missing];
        break;
      }
      messages.push({ ...found.named, length: found.length });
      rest = rest.subarray(found.length);
    }
    return { messages, conversation, begun };
  }

  #first(
    bytes: Uint8Array,
    sender: Sender,
  ): { readonly named: Named; readonly length: number } | { readonly missing: number } | null {
    const protocol = this.format === null ? undefined : codecs.get(this.format);
    if (!protocol) return null;
    try {
      const found = decodeNext(protocol, bytes, sender, this.conversation ?? protocol.begin);
      if ('missing' in found) return found.missing > MESSAGE_BYTES_MAX ? null : found;
      if (found.length === 0) return null;
      this.conversation = found.conversation;
      const values = valuesOf(found.fields);
      const named = nameOf(this.format!, values);
      // gRPC says what it is in the headers of its first request.
      if (this.format === 'http-2' && JSON.stringify(values['header'] ?? null).includes('"application/grpc')) {
        this.format = 'grpc';
      }
      return { named, length: found.length };
    } catch (error) {
      if (error instanceof WireError) return null;
      throw error;
    }
  }
}

export class Streams {
  readonly #connections = new Map<string, Connection>();
  #count = 0;

  /** @param payload what stands behind the headers */
  take(header: Header, payload: Uint8Array): Heard {
    return header.protocol === TCP && header.tcp ? this.#segment(header, header.tcp, payload) : packet(header, payload);
  }

  /** Which connection a segment belongs to; null where it is none of TCP. */
  numberOf(header: Header): number | null {
    return header.tcp ? this.#connectionOf(header, header.tcp).connection.number : null;
  }

  #connectionOf(
    { src, dst, srcPort, dstPort }: Header,
    { seq, flags }: NonNullable<Header['tcp']>,
  ): { readonly connection: Connection; readonly sender: Sender } {
    const [from, to] = [`${src} ${srcPort}`, `${dst} ${dstPort}`];
    const key = from < to ? `${from} ${to}` : `${to} ${from}`;
    const opens = flags.syn && !flags.ack;
    let connection = this.#connections.get(key);
    // The same ports serve again for another connection.
    if (!connection || (opens && connection.opened !== seq)) {
      const asks =
        opens ||
        (!(flags.syn && flags.ack) &&
          (isServicePort(dstPort) === isServicePort(srcPort) ? srcPort > dstPort : isServicePort(dstPort)));
      connection = new Connection(this.#count++, asks ? from : to, opens ? seq : null);
      this.#connections.set(key, connection);
    }
    return { connection, sender: connection.client === from ? 'client' : 'server' };
  }

  #segment(header: Header, tcp: NonNullable<Header['tcp']>, payload: Uint8Array): Heard {
    const { connection, sender } = this.#connectionOf(header, tcp);
    const { [sender]: own, [sender === 'client' ? 'server' : 'client']: other } = connection.directions;
    if (tcp.flags.ack) other.skipTo(tcp.ack);
    if (tcp.flags.syn) own.next = (tcp.seq + 1) % SEQUENCES;
    const fresh = payload.length === 0 ? nothing : own.take(tcp.seq, payload);
    if (fresh.length > 0) connection.format ??= formatOfStream(fresh, [header.srcPort, header.dstPort]);
    const told =
      fresh.length === 0
        ? { messages: [], conversation: connection.conversation, begun: nothing }
        : connection.read(sender, fresh);
    return { ...told, format: connection.format, sender };
  }
}

function packet({ protocol: above, srcPort, dstPort }: Header, payload: Uint8Array): Heard {
  const format = above === ALONE ? formatOfStream(payload, []) : formatOfPacket(above, [srcPort, dstPort]);
  const sender: Sender = isServicePort(srcPort) && !isServicePort(dstPort) ? 'server' : 'client';
  const told = { format, sender, conversation: null, begun: nothing };
  const protocol = format === null ? undefined : codecs.get(format);
  try {
    if (protocol) {
      return {
        ...told,
        conversation: protocol.begin,
        messages: [nameOf(format!, valuesOf(decode(protocol, payload, sender).fields))],
      };
    }
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
  }
  return {
    ...told,
    format: null,
    messages: [
      {
        ...nameOfData(payload),
        ...(transportName(above) === 'udp' ? {} : { name: transportName(above).toUpperCase() }),
      },
    ],
  };
}

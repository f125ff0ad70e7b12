/** Writes a simulated message as a packet: its wire format inside TCP or UDP, IP and Ethernet. */
import type { MessageBytes, StreamBytes } from '../../core/model/bytes.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Send } from '../../core/model/presentation/tracer.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { joinNames } from '../../core/util/names.ts';
import { senderOfPacket, type PacketId } from '../../core/model/packet.ts';
import type { ProtocolEntry, Registry } from '../../core/model/protocol.ts';
import { defaultsOf } from '../../core/model/setting.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { NODES_MAX } from '../graphs/limits.ts';
import type { Sender } from '../../wire/wire.ts';
import { WireError } from '../../wire/wire-error.ts';
import { Addresses, groupMac } from './addresses.ts';
import { Connection, STAMPED, stampOf } from './connections.ts';
import { fits, frameOf, SNAP_LENGTH, TCP, UDP, type Envelope } from './frame.ts';
import { CarriedMessages } from './carried-messages.ts';
import { filled, formatNameOf, formatOf, written, type Written } from './written.ts';
import type { Frame, Payload } from './link-frame.ts';

type Contents = { readonly envelope: Envelope; readonly content: Uint8Array };
type Framed = Contents & { readonly process: string; readonly payload: Payload };
export type Sent = Framed & {
  readonly arrived: () => void;
  /** Encodes a replacement message in the same way. */
  readonly rewrite: (message: Json) => Contents;
};

/** The end of a connection that sends a message. On a new connection, `openings` precede the message. */
type Side = { readonly connection: Connection; readonly sender: Sender; readonly openings: readonly Frame[] };

/** The headers that a message's own size excludes: Ethernet 14 and IPv4 20. */
const LOWER = 34;
const ETHERNET_CHECKSUM = 4;

export class PacketWriter {
  readonly addresses: Addresses;
  readonly carriedMessages = new CarriedMessages();
  readonly entries: ReadonlyMap<string, ProtocolEntry>;
  /** By protocol, as configured at the last event. */
  readonly configs: Map<string, JsonObject>;
  readonly #ttl: number;
  readonly #connections = new Map<string, Connection>();
  /** The newest time stamp that a node has seen of another, in segments of the run's own connections. */
  readonly #echoes = new Map<string, number>();
  /**
   * Whether the user has changed a message. From then on any message may hold a value that its format cannot encode,
   * which is written as zeros.
   */
  isTampered = false;

  constructor({ topology, processes, ttl }: Scenario, registry: Registry) {
    this.addresses = new Addresses(topology.nodes.map(({ id }) => id));
    this.entries = new Map(registry.map((entry) => [entry.protocol.name, entry]));
    this.configs = new Map(
      processes.map(({ protocol, config }) => [
        protocol,
        { ...defaultsOf(this.entries.get(protocol)?.settings ?? {}), ...config },
      ]),
    );
    this.#ttl = ttl;
  }

  /** Writes a message that another process of its node carries, and keeps the bytes for that process's packets. */
  writeCarried(event: TapeEvent, send: Send, bytes: MessageBytes<Json>, side: Side): void {
    const before = side.connection.conversation;
    const { bytes: content, conversation } = this.#encoded(event, send, bytes, side.sender, before);
    side.connection.conversation = conversation;
    this.carriedMessages.keep(
      send.packet,
      content,
      (message) => this.#encoded(event, { ...send, message }, bytes, side.sender, before).bytes,
    );
  }

  writeFrame(
    { event, time }: Pick<Frame, 'event' | 'time'>,
    { packet, to, message, bytes: whole, flight }: Send,
    { envelope, content, process, payload }: Framed,
    ttl: number,
  ): Frame {
    const { link, from, to: next } = flight!;
    const { ip, ethernet, isChecked } = envelope;
    const isGroup = ethernet.dst !== '';
    const here = { src: this.addresses.macOf(from), dst: isGroup ? ethernet.dst : this.addresses.macOf(next) };
    const bytes = frameOf({ ...envelope, ethernet: here, ip: { ...ip, ttl: isGroup ? 1 : ttl } }, content);
    return {
      event,
      time,
      packet,
      process,
      message,
      from: this.#senderOf(packet),
      to,
      link,
      bytes,
      length: content.length < SNAP_LENGTH ? bytes.length : whole,
      isChecked: isChecked && content.length < SNAP_LENGTH,
      payload,
      captured: null,
    };
  }

  #senderOf(packet: PacketId): NodeId {
    return senderOfPacket(packet, (id) => this.addresses.numberOf(id) > 0);
  }

  /** The connection on which a message travels, and the end that sends it. */
  sideOf(event: TapeEvent, send: Send, bytes: MessageBytes<Json>): Side {
    const { node, process } = event;
    const sender = bytes.isAnswer?.(send.message) ? 'server' : 'client';
    const [client, server] = sender === 'client' ? [node!, send.to] : [send.to, node!];
    const key = joinNames([process!, client, server]);
    const known = this.#connections.get(key);
    if (known) return { connection: known, sender, openings: [] };
    // Several processes of a node may speak with the same server.
    const place = this.addresses.numberOf(server) + NODES_MAX * [...this.configs.keys()].indexOf(process!);
    const isStamped = this.entries.get(process!)!.protocol.header >= LOWER + STAMPED;
    const connection = new Connection(
      'tcp' in bytes.below ? bytes.below.tcp : 0,
      place,
      formatOf(bytes, send.message).begin,
      isStamped,
    );
    this.#connections.set(key, connection);
    const openings = bytes.opening
      ? (['client', 'server'] as const).flatMap((one) =>
          this.#opening(
            event,
            send,
            bytes,
            { connection, sender: one, openings: [] },
            bytes.opening![one],
            one === sender,
          ),
        )
      : [];
    return { connection, sender, openings };
  }

  /**
   * The messages that one end sent when the connection was opened, before the run began.
   * @param isHere whether that end is the current sender
   */
  #opening(
    event: TapeEvent,
    send: Send,
    bytes: MessageBytes<Json>,
    side: Side,
    fields: readonly JsonObject[],
    isHere: boolean,
  ): readonly Frame[] {
    const { conversation } = side.connection;
    const { bytes: content, conversation: after } = written(
      formatOf(bytes, send.message),
      fields,
      side.sender,
      conversation,
    );
    side.connection.conversation = after;
    if (send.flight === null) return [];
    const [from, to] = isHere ? [event.node!, send.to] : [send.to, event.node!];
    const { header, end, stamp } = side.connection.send(side.sender, content.length, event.time);
    side.connection.receive(side.sender, end, stamp);
    const flight = isHere ? send.flight : { ...send.flight, from: send.flight.to, to: send.flight.from };
    const envelope = {
      ...this.#envelope(event, send.packet, to, TCP, header, LOWER + side.connection.headerLength),
      ip: { src: this.addresses.ipOf(from), dst: this.addresses.ipOf(to), id: 0, ttl: this.#ttl, protocol: TCP },
    };
    const sent: Framed = {
      envelope,
      content,
      process: event.process!,
      payload: { format: formatNameOf(bytes, send.message), sender: side.sender, conversation },
    };
    return [{ ...this.writeFrame(event, { ...send, to, flight }, sent, this.#ttl), from, message: null }];
  }

  /** The message as its protocol writes it. */
  #encoded(
    { node, state = null, process }: TapeEvent,
    { packet, to, message }: Pick<Send, 'packet' | 'to' | 'message'>,
    bytes: MessageBytes<Json>,
    sender: Sender,
    conversation: Json,
  ): Written {
    let size = 0;
    try {
      size = this.entries.get(process!)!.protocol.size(message);
      const fields = bytes.fields(message, {
        packet,
        from: node!,
        to,
        bytes: size,
        state,
        config: this.configs.get(process!) ?? {},
        addressOf: (one) => this.addresses.ipOf(one),
      });
      const whole = written(formatOf(bytes, message), fields, sender, conversation);
      return bytes.filled ? { ...whole, bytes: filled(whole.bytes, Math.min(size, SNAP_LENGTH)) } : whole;
    } catch (error) {
      if (!(this.isTampered && error instanceof WireError)) throw error;
      return { bytes: new Uint8Array(Math.min(size, SNAP_LENGTH)), conversation };
    }
  }

  #envelope(
    event: TapeEvent,
    packet: PacketId,
    to: NodeId,
    protocol: number,
    transport: JsonObject | null,
    lower: number,
    group?: string,
  ): Envelope {
    const { header } = this.entries.get(event.process!)!.protocol;
    return {
      ethernet: { src: '', dst: group === undefined ? '' : groupMac(group) },
      ip: {
        src: this.addresses.ipOf(event.node!),
        dst: group ?? this.addresses.ipOf(to),
        id: numberOf(packet, this.#senderOf(packet)),
        ttl: this.#ttl,
        protocol,
      },
      transport,
      isChecked: header - lower === ETHERNET_CHECKSUM,
    };
  }

  writeMessage(event: TapeEvent, send: Send, bytes: MessageBytes<Json>, side: Side): Sent {
    const { below } = bytes;
    const addressed = bytes.addressed?.(send.message, send.to, event.state ?? null);
    const group = addressed ? (addressed.group ?? undefined) : bytes.group;
    const said = addressed?.from === undefined ? event : { ...event, node: addressed.from };
    const { connection, sender } = side;
    const format =
      bytes.contentOf?.(send.message, this.configs.get(event.process!) ?? {}) ?? formatNameOf(bytes, send.message);
    const payload: Payload = { format, sender, conversation: connection.conversation };
    const { bytes: content, conversation } = this.#encoded(event, send, bytes, sender, connection.conversation);
    connection.conversation = conversation;
    const rewriteIn =
      (envelope: Envelope): Sent['rewrite'] =>
      (message) => ({
        envelope,
        content: this.#encoded(event, { ...send, message }, bytes, sender, payload.conversation).bytes,
      });
    const process = event.process!;
    if ('tcp' in below) {
      const { header, end, stamp } = connection.send(sender, content.length, event.time);
      const envelope = this.#envelope(event, send.packet, send.to, TCP, header, LOWER + connection.headerLength);
      return {
        envelope,
        content,
        process,
        payload,
        arrived: () => connection.receive(sender, end, stamp),
        rewrite: rewriteIn(envelope),
      };
    }
    const envelope =
      'udp' in below
        ? this.#envelope(said, send.packet, send.to, UDP, { srcport: below.udp, dstport: below.udp }, LOWER + 8, group)
        : this.#envelope(said, send.packet, send.to, below.ip, null, LOWER, group);
    return { envelope, content, process, payload, arrived: () => undefined, rewrite: rewriteIn(envelope) };
  }

  /** In a run all nodes listen on one port, but analysers recognise a protocol by its well-known port. */
  #withPorts(header: JsonObject, process: string, port: number): JsonObject {
    const carried = this.configs.get(process)?.['carries'];
    const usual = (Array.isArray(carried) ? carried : []).flatMap((name: Json) => {
      const bytes = typeof name === 'string' ? this.entries.get(name)?.bytes : undefined;
      return bytes && 'below' in bytes && 'tcp' in bytes.below ? [bytes.below.tcp] : [];
    })[0];
    if (usual === undefined) return header;
    const known = (one: Json | undefined): Json => (one === port ? usual : (one ?? 0));
    return { ...header, srcport: known(header['srcport']), dstport: known(header['dstport']) };
  }

  /** A segment of a simulated TCP connection: its messages were encoded earlier. */
  writeSegment(event: TapeEvent, { packet, to, message }: Send, bytes: StreamBytes<Json>): Sent {
    const node = event.node!;
    const stamps = { tsval: stampOf(event.time), tsecr: this.#echoes.get(joinNames([node, to])) ?? 0 };
    const envelopeOf = (said: Json): Envelope =>
      this.#envelope(
        event,
        packet,
        to,
        TCP,
        this.#withPorts(bytes.header(said, stamps), event.process!, bytes.port),
        LOWER,
      );
    const arrived = (): void => void this.#echoes.set(joinNames([to, node]), stamps.tsval);
    const rewrite = (said: Json): Contents => {
      // A header keeps its old value if the user's value does not fit.
      const envelope = envelopeOf(said);
      return {
        envelope: fits(envelope) ? envelope : envelopeOf(message),
        content: this.carriedMessages.data(said, bytes, true),
      };
    };
    return {
      envelope: envelopeOf(message),
      content: this.carriedMessages.data(message, bytes, false),
      process: event.process!,
      payload: { format: null, sender: 'client', conversation: null },
      arrived,
      rewrite,
    };
  }
}

/** The packet's serial number at its sender; the IP id takes 16 bits of it. */
function numberOf(packet: PacketId, sender: NodeId): number {
  return Number(/\.(\d+)/.exec(packet.slice(sender.length))?.[1] ?? 0) % 0x1_0000;
}

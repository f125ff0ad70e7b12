/** Follows the events of a run, and makes of each packet the bytes in which it would stand on its link. */
import {
  carriedIn,
  type CapturedBytes,
  type Hints,
  type MessageBytes,
  type StreamBytes,
} from '../../core/model/bytes.ts';
import type { Effect, TapeEvent } from '../../core/model/event.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { joinNames } from '../../core/util/names.ts';
import { originalOf, senderOf, type PacketId, type CarriedMessage } from '../../core/model/packet.ts';
import type { ProtocolEntry, Registry } from '../../core/model/protocol.ts';
import { defaultsOf } from '../../core/model/setting.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { LinkId, NodeId } from '../../core/model/topology.ts';
import { headerOf, MESSAGE_LINK } from '../captures/headers.ts';
import { NODES_MAX } from '../graphs/limits.ts';
import type { Source } from '../captures/transport/conversation.ts';
import { payloadOf, Streams, type Heard } from '../captures/streams.ts';
import { joined } from '../../wire/joined.ts';
import type { Sender } from '../../wire/wire.ts';
import { WireError } from '../../wire/wire-error.ts';
import { Addresses, groupMac } from './addresses.ts';
import { alterationIn, damagedBytes, type Alteration, type Damage } from './alterations.ts';
import { Connection, STAMPED, stampOf } from './connections.ts';
import { ETHERNET } from './pcapng.ts';
import { fits, frameOf, SNAP_LENGTH, TCP, UDP, type Envelope } from './frame.ts';
import { CarriedMessages } from './carried-messages.ts';
import { filled, formatNameOf, formatOf, written, type Written } from './written.ts';

/** What a payload says, and to whom: enough to read it again. */
export type Payload = {
  readonly format: string | null;
  readonly sender: Sender;
  readonly conversation: Json;
  /** Of a packet that was read as part of a stream: the messages that end in it. */
  readonly read?: { readonly sources: readonly Source[]; readonly position: number };
  /** Of an altered packet: what earlier packets have of its first message. */
  readonly begun?: Uint8Array;
};

export function payloadIn({ format, sender, messages, position }: Heard): Payload {
  const sources = messages.flatMap(({ source }) => source ?? []);
  return { format, sender, conversation: null, read: { sources, position } };
}

/** The messages of an altered packet are those of its new bytes. */
function toReadAgain(payload: Payload): Payload {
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
  /** With what lies beyond `SNAP_LENGTH`. */
  readonly length: number;
  /** Whether Ethernet's checksum is its end. */
  readonly isChecked: boolean;
  readonly payload: Payload;
  /** The type of the link on which it was captured (tcpdump.org/linktypes.html); null where it was simulated. */
  readonly captured: number | null;
  /** Messages of other protocols that end in it. */
  readonly carried?: readonly CarriedMessage[];
  /** Of a captured packet. */
  readonly hints?: Hints;
  /** A person has put `message` in the place of the one that was sent. */
  readonly changed?: true;
  /** Made on the way from another packet, by a person or by a link that duplicates. */
  readonly copied?: true;
  /** What a person has done to `bytes`. */
  readonly damages?: readonly Damage[];
};

type Send = Extract<Effect, { readonly kind: 'send' }>;
type Contents = { readonly envelope: Envelope; readonly content: Uint8Array };
type Framed = Contents & { readonly process: string; readonly payload: Payload };
type Sent = Framed & {
  readonly arrived: () => void;
  /** The same with another message in its place. */
  readonly rewrite: (message: Json) => Contents;
};

/** A packet on its way, and the last frame that was made of it, with what that was made of. */
type Underway = { readonly sent: Sent; readonly send: Send; readonly ttl: number; readonly frame: Frame };

/** One end of a connection that a message is said at; `openings` come before it where the connection is new. */
type Side = { readonly connection: Connection; readonly sender: Sender; readonly openings: readonly Frame[] };

/** Headers whose length is not the message's own business: Ethernet 14 and IPv4 20. */
const LOWER = 34;
const ETHERNET_CHECKSUM = 4;

export class Framer {
  readonly addresses: Addresses;
  /** A message has crossed a link without a frame, because its protocol has no wire format. */
  hasLeftOut = false;
  readonly #entries: ReadonlyMap<string, ProtocolEntry>;
  readonly #configs: Map<string, JsonObject>;
  readonly #ttl: number;
  readonly #reads: boolean;
  readonly #connections = new Map<string, Connection>();
  /** Packets on their way, by name: what later hops show again, and what an arrival means. */
  readonly #underway = new Map<PacketId, Underway>();
  /** The protocols that send reliable messages, and their lost packets, whose bytes are sent again. */
  readonly #reliable: ReadonlySet<string>;
  readonly #lost = new Map<PacketId, Sent>();
  /** The newest time stamp that a node has seen of another, in segments of the run's own connections. */
  readonly #echoes = new Map<string, number>();
  /**
   * A person has changed a message. From then on any message may hold a value that its format has no bytes for: it is
   * written as zeros.
   */
  #isTampered = false;
  readonly #streams = new Streams('brief');
  readonly #carriedMessages = new CarriedMessages();

  /** @param reads whether somebody wants to know what the streams of the run's own connections say */
  constructor({ topology, processes, ttl }: Scenario, registry: Registry, reads = false) {
    this.#reads = reads;
    this.#reliable = new Set(processes.flatMap(({ protocol, transport }) => (transport ? protocol : [])));
    this.addresses = new Addresses(topology.nodes.map(({ id }) => id));
    this.#entries = new Map(registry.map((entry) => [entry.protocol.name, entry]));
    this.#configs = new Map(
      processes.map(({ protocol, config }) => [
        protocol,
        { ...defaultsOf(this.#entries.get(protocol)?.settings ?? {}), ...config },
      ]),
    );
    this.#ttl = ttl;
  }

  /** The packets that an event puts on links. @param event with the state after it */
  *take(event: TapeEvent): Iterable<Frame> {
    const { input } = event;
    const alteration = alterationIn(event);
    if (alteration) this.#alter(alteration, event);
    if (input.kind === 'drop') this.#keepLost(input.packet);
    if (input.kind === 'receive') this.#underway.get(input.packet)?.sent.arrived();
    for (const effect of event.effects) {
      if (effect.kind === 'added-node') this.addresses.add(effect.node.id);
      if (effect.kind === 'configured') {
        this.#configs.set(effect.process, { ...this.#configs.get(effect.process), ...effect.set });
      }
      if (effect.kind === 'lost') this.#keepLost(effect.packet);
      if (effect.kind === 'flight') yield* this.#copy(event, effect.packet);
      if (effect.kind !== 'send') continue;
      yield* input.kind === 'hop' ? this.#again(event, effect, input.ttl) : this.#first(event, effect);
    }
    if (input.kind !== 'receive' && input.kind !== 'drop') return;
    this.#underway.delete(input.packet);
    this.#carriedMessages.deliver(input.packet);
  }

  #keepLost(packet: PacketId): void {
    const sent = this.#underway.get(packet)?.sent;
    if (sent && this.#reliable.has(sent.process)) this.#lost.set(packet, sent);
    this.#underway.delete(packet);
  }

  /** Where the event that was taken last has altered a packet: what takes the place of that packet's last frame. */
  alteredBy(event: TapeEvent): Frame | null {
    const alteration = alterationIn(event);
    return (alteration && this.#underway.get(alteration.packet)?.frame) ?? null;
  }

  #alter(alteration: Alteration, { effects: [effect] }: TapeEvent): void {
    const underway = this.#underway.get(alteration.packet);
    if (alteration.kind === 'change') this.#isTampered = true;
    if (!underway) return;
    const { ttl } = underway;
    const frame = { ...underway.frame, payload: toReadAgain(underway.frame.payload) };
    if (alteration.kind === 'damage') {
      const damaged = {
        ...frame,
        bytes: damagedBytes(frame.bytes, [alteration]),
        damages: [...(frame.damages ?? []), alteration],
      };
      this.#underway.set(frame.packet, { ...underway, frame: damaged });
    } else if (effect?.kind === 'flight') {
      const send = { ...underway.send, message: effect.message, bytes: effect.bytes };
      const sent = { ...underway.sent, ...underway.sent.rewrite(send.message) };
      const { message, bytes, length, isChecked } = this.#frame(frame, send, sent, ttl);
      const carried = frame.carried && { carried: this.#carriedIn(frame.process, message) };
      const changed: Frame = {
        ...frame,
        ...carried,
        message,
        bytes: damagedBytes(bytes, frame.damages ?? []),
        length,
        isChecked,
        changed: true,
      };
      this.#underway.set(frame.packet, { sent, send, ttl, frame: changed });
    }
  }

  #first(event: TapeEvent, send: Send): readonly Frame[] {
    const bytes = this.#entries.get(event.process ?? '')?.bytes;
    this.hasLeftOut ||= !bytes && send.flight !== null;
    if (!bytes) return [];
    if ('captured' in bytes) return this.#captured(event, send, bytes);
    if ('stream' in bytes) return this.#show(event, send, this.#segment(event, send, bytes), this.#ttl, this.#reads);
    const lost = this.#lost.get(send.again ?? '');
    if (lost) {
      this.#lost.delete(send.again!);
      return this.#show(event, send, lost, this.#ttl);
    }
    const side = this.#sideOf(event, send, bytes);
    // Carried by another process of its node, whose packets will have its bytes.
    if (send.link === null) {
      const before = side.connection.conversation;
      const { bytes: content, conversation } = this.#encoded(event, send, bytes, side.sender, before);
      side.connection.conversation = conversation;
      this.#carriedMessages.keep(
        send.packet,
        content,
        (message) => this.#encoded(event, { ...send, message }, bytes, side.sender, before).bytes,
      );
    }
    return send.flight === null
      ? []
      : [...side.openings, ...this.#show(event, send, this.#message(event, send, bytes, side), this.#ttl)];
  }

  /** Which messages a segment has, as whoever captures it would find out. */
  #read(frame: Frame): Frame {
    const header = headerOf(ETHERNET, frame.bytes);
    if (!header) return frame;
    return {
      ...frame,
      payload: payloadIn(this.#streams.take(header, payloadOf(frame.bytes, header))),
      carried: this.#carriedIn(frame.process, frame.message),
    };
  }

  #carriedIn(process: string, message: Json): readonly CarriedMessage[] {
    return carriedIn(this.#entries.get(process)?.bytes, message);
  }

  /** A packet that comes with its bytes: its messages follow from those before it. */
  #captured(
    { event, time, node, process }: TapeEvent,
    { packet, to, message, flight }: Send,
    kept: CapturedBytes<Json>,
  ): readonly Frame[] {
    // What a log tells has no bytes to be saved, but it is listed.
    const found =
      kept.packetOf(message, this.#configs.get(process!) ?? {}) ??
      (this.#reads ? { link: MESSAGE_LINK, bytes: new Uint8Array(), length: 0 } : null);
    if (!found || flight === null) return [];
    const { link: captured, length, bytes, ...hints } = found;
    const header = headerOf(captured, bytes, length);
    const payload: Payload = header
      ? payloadIn(this.#streams.take(header, payloadOf(bytes, header), hints))
      : { format: null, sender: 'client', conversation: null };
    return [
      {
        event,
        time,
        packet,
        process: process!,
        message,
        from: node!,
        to,
        link: flight.link,
        bytes,
        length,
        isChecked: false,
        payload,
        captured,
        hints,
      },
    ];
  }

  /** Puts a packet on a link. @param reads whether it is a segment whose messages are to be found out */
  #show(event: TapeEvent, send: Send, sent: Sent, ttl: number, reads = false): readonly Frame[] {
    if (send.flight === null) return [];
    const unread = this.#frame(event, send, sent, ttl);
    const frame = reads ? this.#read(unread) : unread;
    this.#underway.set(send.packet, { sent, send, ttl, frame });
    return [frame];
  }

  /** A later hop. Whoever sees a segment of TCP twice takes it for sent again, so it stands only on its first link. */
  #again(event: TapeEvent, send: Send, ttl: number): readonly Frame[] {
    const sent = this.#underway.get(send.packet)?.sent;
    return sent && sent.envelope.ip.protocol !== TCP ? this.#show(event, send, sent, ttl) : [];
  }

  /** The frame of a copy, when it is made. Its name is that of its original with one more number. */
  #copy({ event, time, input }: TapeEvent, packet: PacketId): readonly Frame[] {
    const isOfPause = input.kind === 'wait' || input.kind === 'resume';
    const isMade = input.kind === 'intervention' ? input.intervention.do.kind === 'duplicate' : !isOfPause;
    const original = isMade ? this.#underway.get(originalOf(packet)) : undefined;
    if (!original) return [];
    const frame: Frame = { ...original.frame, event, time, packet, copied: true };
    this.#underway.set(packet, { ...original, send: { ...original.send, packet }, frame });
    return [frame];
  }

  #frame(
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
    return senderOf(packet, (id) => this.addresses.numberOf(id) > 0);
  }

  /** The connection on which a message travels, and who of its ends says it. */
  #sideOf(event: TapeEvent, send: Send, bytes: MessageBytes<Json>): Side {
    const { node, process } = event;
    const sender = bytes.isAnswer?.(send.message) ? 'server' : 'client';
    const [client, server] = sender === 'client' ? [node!, send.to] : [send.to, node!];
    const key = joinNames([process!, client, server]);
    const known = this.#connections.get(key);
    if (known) return { connection: known, sender, openings: [] };
    // Several processes of a node may speak with the same server.
    const place = this.addresses.numberOf(server) + NODES_MAX * [...this.#configs.keys()].indexOf(process!);
    const isStamped = this.#entries.get(process!)!.protocol.header >= LOWER + STAMPED;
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
   * What one end has said when the connection was opened, before the run began.
   * @param isHere whether it is the one who sends now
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
    return [{ ...this.#frame(event, { ...send, to, flight }, sent, this.#ttl), from, message: null }];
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
      size = this.#entries.get(process!)!.protocol.size(message);
      const fields = bytes.fields(message, {
        packet,
        from: node!,
        to,
        bytes: size,
        state,
        config: this.#configs.get(process!) ?? {},
        addressOf: (one) => this.addresses.ipOf(one),
      });
      const whole = written(formatOf(bytes, message), fields, sender, conversation);
      return bytes.filled ? { ...whole, bytes: filled(whole.bytes, Math.min(size, SNAP_LENGTH)) } : whole;
    } catch (error) {
      if (!(this.#isTampered && error instanceof WireError)) throw error;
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
    const { header } = this.#entries.get(event.process!)!.protocol;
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

  #message(event: TapeEvent, send: Send, bytes: MessageBytes<Json>, side: Side): Sent {
    const { below } = bytes;
    const addressed = bytes.addressed?.(send.message, send.to, event.state ?? null);
    const group = addressed ? (addressed.group ?? undefined) : bytes.group;
    const said = addressed?.from === undefined ? event : { ...event, node: addressed.from };
    const { connection, sender } = side;
    const format =
      bytes.contentOf?.(send.message, this.#configs.get(event.process!) ?? {}) ?? formatNameOf(bytes, send.message);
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

  /** Everybody listens at one port in a run; analysers know what a stream carries by the port that is usual for it. */
  #withPorts(header: JsonObject, process: string, port: number): JsonObject {
    const carried = this.#configs.get(process)?.['carries'];
    const usual = (Array.isArray(carried) ? carried : []).flatMap((name: Json) => {
      const bytes = typeof name === 'string' ? this.#entries.get(name)?.bytes : undefined;
      return bytes && 'below' in bytes && 'tcp' in bytes.below ? [bytes.below.tcp] : [];
    })[0];
    if (usual === undefined) return header;
    const known = (one: Json | undefined): Json => (one === port ? usual : (one ?? 0));
    return { ...header, srcport: known(header['srcport']), dstport: known(header['dstport']) };
  }

  /** A segment of a connection that the run itself has opened: what it carries was written before. */
  #segment(event: TapeEvent, { packet, to, message }: Send, bytes: StreamBytes<Json>): Sent {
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
      // A header that has no room for what a person has put in stays as it was.
      const envelope = envelopeOf(said);
      return {
        envelope: fits(envelope) ? envelope : envelopeOf(message),
        content: this.#carriedMessages.data(said, bytes, true),
      };
    };
    return {
      envelope: envelopeOf(message),
      content: this.#carriedMessages.data(message, bytes, false),
      process: event.process!,
      payload: { format: null, sender: 'client', conversation: null },
      arrived,
      rewrite,
    };
  }
}

/** Which packet of its sender it is: the identification of IP has 16 bits of it. */
function numberOf(packet: PacketId, sender: NodeId): number {
  return Number(/\.(\d+)/.exec(packet.slice(sender.length))?.[1] ?? 0) % 0x1_0000;
}

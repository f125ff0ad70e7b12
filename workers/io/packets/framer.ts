/** Follows the packets of a run through hops, losses, copies and alterations, and yields a frame for each link. */
import { carriedIn, type CapturedBytes } from '../../core/model/bytes.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Send } from '../../core/model/presentation/tracer.ts';
import type { Json } from '../../core/util/json.ts';
import { originalPacketId, type PacketId, type CarriedMessage } from '../../core/model/packet.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { headerOf, MESSAGE_LINK } from '../captures/headers.ts';
import { payloadOf, Streams } from '../captures/streams.ts';
import type { Addresses } from './addresses.ts';
import { alterationIn, damagedBytes, type Alteration } from './alterations.ts';
import { ETHERNET } from './pcapng.ts';
import { TCP } from './frame.ts';
import { payloadOfStream, resetPayloadReading, type Frame, type Payload } from './link-frame.ts';
import { PacketWriter, type Sent } from './packet-writer.ts';

/** A packet in flight, its last frame, and the inputs of that frame. */
type Underway = { readonly sent: Sent; readonly send: Send; readonly ttl: number; readonly frame: Frame };

export class Framer {
  readonly addresses: Addresses;
  /** A message has crossed a link without a frame, because its protocol has no wire format. */
  hasLeftOut = false;
  readonly #writer: PacketWriter;
  readonly #ttl: number;
  readonly #reads: boolean;
  /** Packets in flight, by id, for the frames of later hops and for arrivals. */
  readonly #inFlight = new Map<PacketId, Underway>();
  /** The protocols that send reliable messages, and their lost packets, whose bytes are sent again. */
  readonly #reliable: ReadonlySet<string>;
  readonly #lost = new Map<PacketId, Sent>();
  readonly #streams = new Streams('brief');

  /** @param reads whether to decode the messages in the streams of simulated TCP connections */
  constructor(scenario: Scenario, registry: Registry, reads = false) {
    const { processes, ttl } = scenario;
    this.#reads = reads;
    this.#reliable = new Set(processes.flatMap(({ protocol, transport }) => (transport ? protocol : [])));
    this.#writer = new PacketWriter(scenario, registry);
    this.addresses = this.#writer.addresses;
    this.#ttl = ttl;
  }

  /** The packets that an event puts on links. @param event with the state after it */
  *take(event: TapeEvent): Iterable<Frame> {
    const { input } = event;
    const alteration = alterationIn(event);
    if (alteration) this.#alter(alteration, event);
    if (input.kind === 'drop') this.#keepLost(input.packet);
    if (input.kind === 'receive') this.#inFlight.get(input.packet)?.sent.arrived();
    for (const effect of event.effects) {
      if (effect.kind === 'added-node') this.addresses.add(effect.node.id);
      if (effect.kind === 'configured') {
        this.#writer.configs.set(effect.process, { ...this.#writer.configs.get(effect.process), ...effect.set });
      }
      if (effect.kind === 'lost') this.#keepLost(effect.packet);
      if (effect.kind === 'flight') yield* this.#framesOfDuplicate(event, effect.packet);
      if (effect.kind !== 'send') continue;
      yield* input.kind === 'hop'
        ? this.#framesOfLaterHop(event, effect, input.ttl)
        : this.#framesOfFirstHop(event, effect);
    }
    if (input.kind !== 'receive' && input.kind !== 'drop') return;
    this.#inFlight.delete(input.packet);
    this.#writer.carriedMessages.deliver(input.packet);
  }

  #keepLost(packet: PacketId): void {
    const sent = this.#inFlight.get(packet)?.sent;
    if (sent && this.#reliable.has(sent.process)) this.#lost.set(packet, sent);
    this.#inFlight.delete(packet);
  }

  /** If the last event altered a packet: the replacement for that packet's last frame. */
  alteredBy(event: TapeEvent): Frame | null {
    const alteration = alterationIn(event);
    return (alteration && this.#inFlight.get(alteration.packet)?.frame) ?? null;
  }

  #alter(alteration: Alteration, { effects: [effect] }: TapeEvent): void {
    const underway = this.#inFlight.get(alteration.packet);
    if (alteration.kind === 'change') this.#writer.isTampered = true;
    if (!underway) return;
    const { ttl } = underway;
    const frame = { ...underway.frame, payload: resetPayloadReading(underway.frame.payload) };
    if (alteration.kind === 'damage') {
      const damaged = {
        ...frame,
        bytes: damagedBytes(frame.bytes, [alteration]),
        damages: [...(frame.damages ?? []), alteration],
      };
      this.#inFlight.set(frame.packet, { ...underway, frame: damaged });
    } else if (effect?.kind === 'flight') {
      const send = { ...underway.send, message: effect.message, bytes: effect.bytes };
      const sent = { ...underway.sent, ...underway.sent.rewrite(send.message) };
      const { message, bytes, length, isChecked } = this.#writer.writeFrame(frame, send, sent, ttl);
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
      this.#inFlight.set(frame.packet, { sent, send, ttl, frame: changed });
    }
  }

  #framesOfFirstHop(event: TapeEvent, send: Send): readonly Frame[] {
    const bytes = this.#writer.entries.get(event.process ?? '')?.bytes;
    this.hasLeftOut ||= !bytes && send.flight !== null;
    if (!bytes) return [];
    if ('captured' in bytes) return this.#captured(event, send, bytes);
    if ('stream' in bytes) {
      return this.#putOnLink(event, send, this.#writer.writeSegment(event, send, bytes), this.#ttl, this.#reads);
    }
    const lost = this.#lost.get(send.again ?? '');
    if (lost) {
      this.#lost.delete(send.again!);
      return this.#putOnLink(event, send, lost, this.#ttl);
    }
    const side = this.#writer.sideOf(event, send, bytes);
    if (send.link === null) this.#writer.writeCarried(event, send, bytes, side);
    return send.flight === null
      ? []
      : [
          ...side.openings,
          ...this.#putOnLink(event, send, this.#writer.writeMessage(event, send, bytes, side), this.#ttl),
        ];
  }

  /** Finds a segment's messages as a packet analyser would. */
  #read(frame: Frame): Frame {
    const header = headerOf(ETHERNET, frame.bytes);
    if (!header) return frame;
    return {
      ...frame,
      payload: payloadOfStream(this.#streams.take(header, payloadOf(frame.bytes, header))),
      carried: this.#carriedIn(frame.process, frame.message),
    };
  }

  #carriedIn(process: string, message: Json): readonly CarriedMessage[] {
    return carriedIn(this.#writer.entries.get(process)?.bytes, message);
  }

  /** A captured packet, which has its own bytes: its messages depend on the preceding packets. */
  #captured(
    { event, time, node, process }: TapeEvent,
    { packet, to, message, flight }: Send,
    kept: CapturedBytes<Json>,
  ): readonly Frame[] {
    // An event from a log has no bytes to save, but is still listed.
    const found =
      kept.packetOf(message, this.#writer.configs.get(process!) ?? {}) ??
      (this.#reads ? { link: MESSAGE_LINK, bytes: new Uint8Array(), length: 0 } : null);
    if (!found || flight === null) return [];
    const { link: captured, length, bytes, ...hints } = found;
    const header = headerOf(captured, bytes, length);
    const payload: Payload = header
      ? payloadOfStream(this.#streams.take(header, payloadOf(bytes, header), hints))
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

  /** Puts a packet on a link. @param reads whether it is a segment whose messages should be decoded */
  #putOnLink(event: TapeEvent, send: Send, sent: Sent, ttl: number, reads = false): readonly Frame[] {
    if (send.flight === null) return [];
    const unread = this.#writer.writeFrame(event, send, sent, ttl);
    const frame = reads ? this.#read(unread) : unread;
    this.#inFlight.set(send.packet, { sent, send, ttl, frame });
    return [frame];
  }

  /** A later hop. An analyser would take a TCP segment's second frame for a retransmission, so segments get none. */
  #framesOfLaterHop(event: TapeEvent, send: Send, ttl: number): readonly Frame[] {
    const sent = this.#inFlight.get(send.packet)?.sent;
    return sent && sent.envelope.ip.protocol !== TCP ? this.#putOnLink(event, send, sent, ttl) : [];
  }

  /** The frame of a copy, when it is made. Its name is that of its original with one more number. */
  #framesOfDuplicate({ event, time, input }: TapeEvent, packet: PacketId): readonly Frame[] {
    const isOfPause = input.kind === 'wait' || input.kind === 'resume';
    const isMade = input.kind === 'intervention' ? input.intervention.do.kind === 'duplicate' : !isOfPause;
    const original = isMade ? this.#inFlight.get(originalPacketId(packet)) : undefined;
    if (!original) return [];
    const frame: Frame = { ...original.frame, event, time, packet, copied: true };
    this.#inFlight.set(packet, { ...original, send: { ...original.send, packet }, frame });
    return [frame];
  }
}

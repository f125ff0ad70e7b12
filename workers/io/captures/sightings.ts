/** The second pass over a capture: decodes each packet's messages, sender and receiver. */
import { filterNameOfCodec, type Hints } from '../../core/model/bytes.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { getOrInsert } from '../../core/util/map.ts';
import type { Sighting } from '../../protocols/messaging/capture/state.ts';
import { beganBefore, senderOf, type FlowEnd } from './transport/connections.ts';
import type { Message } from './transport/conversation.ts';
import { Exchanges, type Exchange } from './exchanges.ts';
import { PAUSE_PACKETS, type WithProgress } from './file.ts';
import { Flows, type Flow } from './flows.ts';
import { Fragments, type Datagram } from './transport/fragments.ts';
import { headerOf, type Header } from './headers.ts';
import { Ways } from './latencies.ts';
import type { Named } from './naming.ts';
import type { IndexedPacket, PacketIndex } from './packet-index.ts';
import { Queues } from './queues.ts';
import { transportName } from './recognition.ts';
import type { Report } from './report.ts';
import { payloadOf, Streams, type Heard } from './streams.ts';
import type { Survey } from './survey.ts';

/**
 * A packet at the capture point. Its time and nodes are set when all packets are known; until then, `repeats` is an
 * index in the survey.
 */
export type Draft = { -readonly [Key in keyof Sighting]: Sighting[Key] };

export type Sightings = {
  /** In the order of the survey. */
  readonly drafts: readonly Draft[];
  /** For each packet, the index of its flow in `flows`. */
  readonly flowNumbers: Uint32Array;
  readonly flows: readonly Flow[];
  readonly ways: Ways;
  /** HTTP requests, with their times at the capture point. */
  readonly exchanges: readonly Exchange[];
};

/** The names of codecs by port. */
export type DecodeAs = ReadonlyMap<number, string>;

/** A packet analyser's name for a packet in which no message ends. */
function nameOfSegment({ tcp, fragment, length }: Header): string {
  if (fragment) return 'fragment';
  if (!tcp || length > 0) return 'part';
  const { syn, fin, reset, ack } = tcp.flags;
  if (!syn && !fin && !reset) return ack ? 'ACK' : 'segment';
  return [syn && 'SYN', fin && 'FIN', reset && 'RST', ack && 'ACK'].filter(Boolean).join(', ');
}

/** A packet's summary: its first message, and the number of further ones. */
function together(header: Header, all: readonly Message[]): Named {
  const messages = all.length > 1 && all[0]!.name === 'data' ? [...all.slice(1), all[0]!] : all;
  const [first] = messages;
  if (!first) return { name: nameOfSegment(header), about: '' };
  const others = messages.slice(1, 4).map(({ name }) => name);
  const more = others.length === 0 ? '' : ` + ${others.join(', ')}${messages.length > 4 ? ' …' : ''}`;
  const named = { name: first.name, about: `${first.about}${first.flaw ? ` [${first.flaw}]` : ''}${more}`.trim() };
  return first.speaker === undefined ? named : { ...named, speaker: first.speaker };
}

function protocolOf({ length, protocol }: Header, { format, messages }: Heard): string {
  return format !== null && (length > 0 || messages.length > 0) ? filterNameOfCodec(format) : transportName(protocol);
}

/** Programs that communicate on one machine share its address, so their ports distinguish them. */
function apart(header: Header): Header {
  const { src, dst, srcPort, dstPort } = header;
  if (src !== dst || srcPort === dstPort) return header;
  const end = (port: number): string => (src.includes(':') ? `[${src}]:${port}` : `${src}:${port}`);
  return { ...header, src: end(srcPort), dst: end(dstPort) };
}

const noHints: Hints = {};
const senderHints = { client: { sender: 'client' }, server: { sender: 'server' } } as const;

function hintsOf({ srcPort, dstPort }: Header, place: FlowEnd | null, missed: number | undefined, as: DecodeAs): Hints {
  const format = as.get(dstPort) ?? as.get(srcPort);
  if (format === undefined) return missed === undefined ? noHints : { missed };
  const isGuess = place !== null && beganBefore(place.connection);
  return {
    ...(missed !== undefined && { missed }),
    format,
    ...(isGuess && { sender: as.has(dstPort) ? 'client' : 'server' }),
  };
}

const unheard: Heard = { messages: [], format: null, sender: 'client', position: 0 };
const nobody: readonly NodeId[] = [];

/** Which end of a connection is its client may show only in a later packet. */
function settleSender(draft: Draft, place: FlowEnd | null): void {
  if (!place || !beganBefore(place.connection)) return;
  const sender = senderOf(place);
  draft.hints = draft.hints ? { ...draft.hints, sender } : senderHints[sender];
}

/** Reads the packets of a survey, in its order. */
class Reader {
  readonly drafts: Draft[] = [];
  readonly flowNumbers: Uint32Array;
  readonly flows = new Flows();
  readonly ways = new Ways();
  readonly exchanges = new Exchanges('brief');
  readonly ports = new Set<number>();
  readonly #streams = new Streams('brief');
  readonly #fragments = new Fragments();
  readonly #queues = new Queues();
  readonly #texts = new Map<string, string>();
  /** The last segment with data in each direction of the open connections. */
  readonly #lastData = new Map<number, { draft: Draft; header: Header; place: FlowEnd; hints: Hints }>();
  readonly #survey: Survey;
  readonly #decodeAs: DecodeAs;
  readonly #report: Report;

  constructor(survey: Survey, decodeAs: DecodeAs, report: Report) {
    this.flowNumbers = new Uint32Array(survey.indices.length);
    this.#survey = survey;
    this.#decodeAs = decodeAs;
    this.#report = report;
  }

  take(packet: IndexedPacket): void {
    const index = this.drafts.length;
    const [time, place] = [this.#survey.times[index]!, this.#survey.places[index] ?? null];
    const { header: addressed, payload } = this.#datagramIn(packet);
    const header = apart(addressed);
    const hints = hintsOf(header, place, this.#survey.gaps.get(index), this.#decodeAs);
    this.ports.add(header.srcPort).add(header.dstPort);
    const heard = this.#hear(header, payload, place, hints);
    const { messages, format, sender } = heard;
    this.#report.take(header, place, heard, hints);
    this.exchanges.take({ messages, format, sender, time, from: header.src, to: header.dst, header });
    const repeats = this.ways.take(index, time, header, place);
    const named = this.#nameOf(header, messages, repeats);
    const machine = addressed.src === addressed.dst ? addressed.src : null;
    this.flowNumbers[index] = this.flows.take(header, place ?? { seenAt: packet.place, sender }, machine, named);
    const draft = this.#draftOf(time, packet, protocolOf(header, heard), named);
    const moves = this.#queues.take(header, heard);
    if (repeats !== null) draft.repeats = repeats;
    if (moves.length > 0) draft.moves = moves;
    if (hints !== noHints) draft.hints = hints;
    this.drafts.push(draft);
    if (place && header.length > 0 && repeats === null) {
      this.#lastData.set(2 * place.connection.number + place.side, { draft, header, place, hints });
    }
    if (place && this.#survey.lastPackets[place.connection.number] === index) this.#close(place);
  }

  /** The last fragment of a datagram has the headers and the payload of the whole. */
  #datagramIn({ link, bytes, length }: IndexedPacket): Datagram {
    const header = headerOf(link, bytes, length)!;
    const payload = payloadOf(bytes, header);
    return this.#fragments.take(header, payload) ?? { header, payload };
  }

  #hear(header: Header, payload: Uint8Array, place: FlowEnd | null, hints: Hints): Heard {
    if (place) return this.#streams.takeSegment(place, header, payload, hints);
    return header.fragment ? unheard : this.#streams.take(header, payload, hints);
  }

  /** A retransmission gets the name of its original. */
  #nameOf(header: Header, messages: readonly Message[], repeats: number | null): Named {
    const before = repeats !== null && messages.length === 0 && header.length > 0 ? this.drafts[repeats] : undefined;
    return before ? { name: before.name, about: before.about ?? '' } : together(header, messages);
  }

  #draftOf(time: Nanoseconds, { length, link }: IndexedPacket, spoken: string, named: Named): Draft {
    const [protocol, name] = [this.#interned(spoken), this.#interned(named.name)];
    // Two literals: a key that is added later takes more memory.
    return named.about === ''
      ? { time, from: '', to: nobody, protocol, name, length, link }
      : { time, from: '', to: nobody, protocol, name, length, link, about: this.#interned(named.about) };
  }

  /** Interns texts, since most packets repeat those of others. */
  #interned(text: string): string {
    return getOrInsert(this.#texts, text, () => text);
  }

  /** A message cut off by the end of the capture is decoded as far as possible, and names its last segment. */
  #close({ connection }: FlowEnd): void {
    for (const [side, messages] of this.#streams.close(connection).entries()) {
      const last = this.#lastData.get(2 * connection.number + side);
      this.#lastData.delete(2 * connection.number + side);
      if (!last || messages.length === 0) continue;
      const { draft, header, place, hints } = last;
      this.#report.take(header, place, { ...unheard, messages, sender: senderOf(place) }, { ...hints, missed: 0 });
      const { name, about } = together(header, messages);
      if (draft.name === 'part') Object.assign(draft, { name, about });
    }
    this.ways.close(connection);
  }
}

export function* sightingsOf(
  packets: PacketIndex,
  survey: Survey,
  as: DecodeAs,
  report: Report,
): WithProgress<Sightings> {
  const { indices, places } = survey;
  const reader = new Reader(survey, as, report);
  for (let index = 0; index < indices.length; index++) {
    if (index % PAUSE_PACKETS === 0) yield index / indices.length;
    reader.take(packets.at(indices[index]!));
  }
  const { drafts, flowNumbers, flows, ways, exchanges } = reader;
  report.count('unfinished', exchanges.finish());
  for (const port of as.keys()) if (!reader.ports.has(port)) report.count('unused-ports', 1, String(port));
  drafts.forEach((draft, index) => settleSender(draft, places[index] ?? null));
  return { drafts, flowNumbers, flows: flows.all, ways, exchanges: exchanges.all };
}

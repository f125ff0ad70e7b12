/** What the packets of a capture say, who sent them to whom, and when they left. */
import { prefixOf, type Hints } from '../../core/model/bytes.ts';
import { DAY, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { Sender } from '../../wire/wire.ts';
import { beganBefore, Connections, senderOf, type Place } from './transport/connections.ts';
import type { Message } from './transport/conversation.ts';
import { Duplicates } from './transport/duplicates.ts';
import { Exchanges, type Exchange } from './exchanges.ts';
import type { CapturedPacket } from './file.ts';
import { Fragments, type Datagram } from './transport/fragments.ts';
import { gapsIn } from './transport/gaps.ts';
import { headerOf, type Header } from './headers.ts';
import { Ways } from './latencies.ts';
import type { Named } from './naming.ts';
import { Queues, type Move } from './queues.ts';
import { transportName } from './recognition.ts';
import { Report } from './report.ts';
import { DAYS_MAX } from './scenario.ts';
import { payloadOf, Streams, type Heard } from './streams.ts';

/** A packet as one event of a run; addresses stand for nodes. */
export type Seen = {
  readonly packet: CapturedPacket;
  /** When it passed the place of the capture, since the first packet. */
  readonly at: Nanoseconds;
  readonly header: Header;
  /** The machine on which both ends are; null where they are on two. */
  readonly machine: string | null;
  readonly sender: Sender;
  readonly protocol: string;
  readonly named: Named;
  /** The place in the list of the packet that it sends again. */
  readonly repeats: number | null;
  /** What it does to a broker's queues. */
  readonly moves: readonly Move[];
  readonly hints: Hints;
};

export type Sightings = {
  readonly seen: readonly Seen[];
  readonly ways: Ways;
  /** Requests of HTTP, with their times at the place of the capture. */
  readonly exchanges: readonly Exchange[];
  readonly report: Report;
};

/** The names of codecs by port. */
export type DecodeAs = ReadonlyMap<number, string>;

/** A packet of IP. The last fragment of a datagram has the headers and the payload of the whole. */
type Passed = Datagram & Pick<Seen, 'packet' | 'at' | 'machine'> & { readonly place: Place | null };

const SHORTENED_PAUSE = 60 * SECOND;

/** How an analyser calls a packet in which no message ends. */
function nameOfSegment({ tcp, fragment, length }: Header): string {
  if (fragment) return 'fragment';
  if (!tcp || length > 0) return 'part';
  const { syn, fin, reset, ack } = tcp.flags;
  if (!syn && !fin && !reset) return ack ? 'ACK' : 'segment';
  return [syn && 'SYN', fin && 'FIN', reset && 'RST', ack && 'ACK'].filter(Boolean).join(', ');
}

/** What a packet says in a few words: its first message, and how many more there are. */
function together(header: Header, all: readonly Message[]): Named {
  const messages = all.length > 1 && all[0]!.name === 'data' ? [...all.slice(1), all[0]!] : all;
  const [first] = messages;
  if (!first) return { name: nameOfSegment(header), about: '' };
  const others = messages.slice(1, 4).map(({ name }) => name);
  const more = others.length === 0 ? '' : ` + ${others.join(', ')}${messages.length > 4 ? ' …' : ''}`;
  const named = { name: first.name, about: `${first.about}${first.flaw ? ` [${first.flaw}]` : ''}${more}`.trim() };
  return first.speaker === undefined ? named : { ...named, speaker: first.speaker };
}

/** Programs on one machine that speak with each other share its address: their ports tell them apart. */
function apart(header: Header): Header {
  const { src, dst, srcPort, dstPort } = header;
  if (src !== dst || srcPort === dstPort) return header;
  const end = (port: number): string => (src.includes(':') ? `[${src}]:${port}` : `${src}:${port}`);
  return { ...header, src: end(srcPort), dst: end(dstPort) };
}

/**
 * The time of each packet since the first. Files that were put together, and clocks that were set, make captures of
 * years, which virtual time cannot hold: their long pauses are shortened.
 */
function timesOf(ordered: readonly CapturedPacket[], report: Report): readonly Nanoseconds[] {
  const isTooLong = ordered.length > 0 && ordered.at(-1)!.at - ordered[0]!.at > DAYS_MAX * DAY;
  let time = 0;
  return ordered.map(({ at }, index) => {
    const pause = Number(at - (ordered[index - 1]?.at ?? at));
    const isShortened = isTooLong && pause > DAY;
    if (isShortened) report.count('pauses');
    return (time += isShortened ? SHORTENED_PAUSE : pause);
  });
}

/** The packets of IP in the order of their times, each once. */
function passedIn(packets: readonly CapturedPacket[], report: Report): readonly Passed[] {
  const ordered = packets.toSorted((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
  const [duplicates, fragments, connections] = [new Duplicates(), new Fragments(), new Connections()];
  const passed: Passed[] = [];
  const times = timesOf(ordered, report);
  for (const [index, packet] of ordered.entries()) {
    const at = times[index]!;
    const own = headerOf(packet.link, packet.bytes, packet.length);
    if (!own) report.count('not-ip');
    else if (duplicates.has({ at, packet, header: own })) report.count('duplicates');
    else {
      const captured = payloadOf(packet.bytes, own);
      if (captured.length < own.length) report.count('truncated');
      const { header, payload } = fragments.take(own, captured) ?? { header: own, payload: captured };
      const [machine, place] = [
        header.src === header.dst ? header.src : null,
        header.tcp && connections.placeOf(header),
      ];
      passed.push({ packet, at, header: apart(header), payload, machine, place });
    }
  }
  report.count('fragments', fragments.incomplete);
  connections.findServers();
  return passed;
}

export const noHints: Hints = {};
const senderHints = { client: { sender: 'client' }, server: { sender: 'server' } } as const;

function hintsOf({ header: { srcPort, dstPort }, place }: Passed, missed: number | undefined, as: DecodeAs): Hints {
  const format = as.get(dstPort) ?? as.get(srcPort);
  if (format === undefined) return missed === undefined ? noHints : { missed };
  const isGuess = place !== null && beganBefore(place.connection);
  return {
    ...(missed !== undefined && { missed }),
    format,
    ...(isGuess && { sender: as.has(dstPort) ? 'client' : 'server' }),
  };
}

type Draft = { -readonly [Key in keyof Seen]: Seen[Key] };

const unheard: Heard = { messages: [], format: null, sender: 'client', position: 0 };

/** Which end of a connection is its client may show only in a later packet. */
function settleSender(one: Draft, place: Place | null): void {
  if (!place || !beganBefore(place.connection)) return;
  one.sender = senderOf(place);
  one.hints = one.hints === noHints ? senderHints[one.sender] : { ...one.hints, sender: one.sender };
}

export function sightingsOf(packets: readonly CapturedPacket[], decodeAs: DecodeAs = new Map()): Sightings {
  const report = new Report();
  const passed = passedIn(packets, report);
  const gaps = gapsIn(passed);
  const [streams, ways, queues, exchanges] = [new Streams('brief'), new Ways(), new Queues(), new Exchanges()];
  const seen: Draft[] = [];
  for (const [index, one] of passed.entries()) {
    const { packet, at, header, payload, machine, place } = one;
    const hints = hintsOf(one, gaps.get(index), decodeAs);
    const heard = place
      ? streams.takeSegment(place, header, payload, hints)
      : header.fragment
        ? unheard
        : streams.take(header, payload, hints);
    const { messages, format, sender } = heard;
    report.take(header, place, heard, hints);
    exchanges.take({ messages, format, sender, time: at, from: header.src, to: header.dst, header });
    const repeats = ways.take(index, at, header, place);
    const isData = header.length > 0 || messages.length > 0;
    const protocol = format !== null && isData ? prefixOf(format) : transportName(header.protocol);
    // What was heard before says nothing new: it is called as it was then.
    const before = repeats !== null && messages.length === 0 && isData ? seen[repeats] : undefined;
    const named = before?.named ?? together(header, messages);
    const moves = queues.take(header, heard);
    seen.push({ packet, at, header, machine, sender, protocol, named, repeats, moves, hints });
  }
  report.count('incomplete', streams.unfinished);
  seen.forEach((one, index) => settleSender(one, passed[index]!.place));
  return { seen, ways, exchanges: exchanges.all, report };
}

/** What the packets of a capture say, who sent them to whom, and when they left. */
import { prefixOf } from '../../core/model/bytes.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { Exchanges, type Exchange } from './exchanges.ts';
import type { CapturedPacket } from './file.ts';
import { headerOf, TCP, type Header } from './headers.ts';
import type { Named } from './naming.ts';
import { Queues, type Move } from './queues.ts';
import { transportName } from './recognition.ts';
import type { Sender } from '../../wire/wire.ts';
import { payloadOf, Streams } from './streams.ts';
import { Ways } from './latencies.ts';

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
};

export type Sightings = {
  readonly seen: readonly Seen[];
  readonly ways: Ways;
  /** Requests of HTTP, with their times at the place of the capture. */
  readonly exchanges: readonly Exchange[];
  /** Packets of other networks than IP, and packets that were seen at several places, which count once. */
  readonly others: number;
  readonly copies: number;
};

/** How an analyser calls a segment without data. */
function nameOfSegment({ tcp }: Header): string {
  if (!tcp) return '';
  const { syn, fin, reset, ack } = tcp.flags;
  return (
    [...(syn ? ['SYN'] : []), ...(fin ? ['FIN'] : []), ...(reset ? ['RST'] : []), ...(ack ? ['ACK'] : [])].join(', ') ||
    'segment'
  );
}

/** What a packet says in a few words: its first message, and how many more there are. */
function together(header: Header, messages: readonly Named[], payload: number): Named {
  const [first] = messages;
  if (!first) return payload > 0 ? { name: 'part', about: '' } : { name: nameOfSegment(header), about: '' };
  const others = messages.slice(1).map(({ name }) => name);
  const more = others.length === 0 ? '' : ` + ${others.slice(0, 3).join(', ')}${others.length > 3 ? ' …' : ''}`;
  return {
    name: first.name,
    about: `${first.about}${more}`.trim(),
    ...(first.speaker !== undefined && { speaker: first.speaker }),
  };
}

/** Copies of a packet that were seen at other places come within this time. */
const COPIES_WITHIN = 10_000_000_000;

/**
 * Tells which packets were seen before at another place: a router passed them on, or two interfaces were captured at
 * once.
 */
class Copies {
  readonly #first = new Map<string, { readonly at: Nanoseconds; readonly place: number; readonly data: Uint8Array }>();

  has(
    at: Nanoseconds,
    { place, bytes }: CapturedPacket,
    { src, dst, protocol, identity, start, end }: Header,
  ): boolean {
    if (identity === 0) return false;
    const key = `${src} ${dst} ${protocol} ${identity}`;
    const data = bytes.subarray(start, end);
    const before = this.#first.get(key);
    const isCopy =
      before !== undefined &&
      before.place !== place &&
      at - before.at < COPIES_WITHIN &&
      before.data.length === data.length &&
      data.every((byte, index) => byte === before.data[index]);
    if (!isCopy) this.#first.set(key, { at, place, data });
    return isCopy;
  }
}

/** Programs on one machine that speak with each other share its address: their ports tell them apart. */
function apart(header: Header): Header {
  const { src, dst, srcPort, dstPort } = header;
  if (src !== dst || srcPort === dstPort) return header;
  const end = (port: number): string => (src.includes(':') ? `[${src}]:${port}` : `${src}:${port}`);
  return { ...header, src: end(srcPort), dst: end(dstPort) };
}

export function sightingsOf(packets: readonly CapturedPacket[]): Sightings {
  const ordered = packets.toSorted((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
  const first = ordered[0]?.at ?? 0n;
  const [streams, ways, copies, queues, exchanges] = [
    new Streams(),
    new Ways(),
    new Copies(),
    new Queues(),
    new Exchanges(),
  ];
  const seen: Seen[] = [];
  let [others, twice] = [0, 0];
  for (const packet of ordered) {
    const at = Number(packet.at - first);
    const found = headerOf(packet.link, packet.bytes);
    if (!found) {
      others += 1;
      continue;
    }
    const header = apart(found);
    if (copies.has(at, packet, header)) twice += 1;
    else {
      const heard = streams.take(header, payloadOf(packet.bytes, header));
      exchanges.take({ ...heard, time: at, from: header.src, to: header.dst, header });
      const repeats = ways.take(seen.length, at, header);
      const isData = header.length > 0;
      const protocol = heard.format !== null && isData ? prefixOf(heard.format) : transportName(header.protocol);
      // What was heard before says nothing new: it is called as it was then.
      const before = repeats === null ? undefined : seen[repeats];
      seen.push({
        packet,
        at,
        header,
        machine: found.src === found.dst ? found.src : null,
        sender: heard.sender,
        protocol,
        named:
          before && heard.messages.length === 0 && isData
            ? before.named
            : together(header, heard.messages, header.protocol === TCP ? header.length : 0),
        repeats,
        moves: queues.take(header, heard),
      });
    }
  }
  return { seen, ways, exchanges: exchanges.all, others, copies: twice };
}

/** Files of captured packets: what they hold becomes a run. */
import { Gunzip } from 'fflate';
import { InputError } from '../text/input-error.ts';
import type { Warning } from '../scenarios/warnings.ts';
import type { CaptureOptions, PacketsSummary } from '../../core/contract/types.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Config, Sighting } from '../../protocols/messaging/capture/state.ts';
import { joined } from '../../wire/joined.ts';
import { hexOfPacket } from './bytes.ts';
import { isKnownLink } from './transport/encapsulation.ts';
import { headerIn } from './exchanges.ts';
import { CAPTURE_BYTES_MAX, PACKETS_MAX, type CapturedPacket, type CaptureFile, type Keep } from './file.ts';
import { idOf, introduced, linkOf, nodesOf, receiversOf, withPrograms } from './hosts.ts';
import { nameOfRequest } from './naming.ts';
import { isPcap, readPcap } from './pcap.ts';
import { isPcapng, readPcapng } from './pcapng.ts';
import { scenarioOf } from './scenario.ts';
import { decodeAsOf, selectorOf } from './selection.ts';
import { noHints, sightingsOf, type Seen, type Sightings } from './sightings.ts';

const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** Packed bytes that are unpacked at once: they grow by a factor of 1,032 at most. */
const PIECE_BYTES = 16_384;

/** As much as can be unpacked: the file may have been cut off. Nothing is unpacked beyond the limit. */
function unpacked(bytes: Uint8Array): Uint8Array {
  const pieces: Uint8Array[] = [];
  let size = 0;
  const stream = new Gunzip((piece) => {
    pieces.push(piece);
    size += piece.length;
    if (size > CAPTURE_BYTES_MAX) throw new InputError('capture.unpacked', { maximum: CAPTURE_BYTES_MAX });
  });
  try {
    for (let at = 0; at < bytes.length; at += PIECE_BYTES) stream.push(bytes.subarray(at, at + PIECE_BYTES));
  } catch (error) {
    // Where it is damaged, what came before is read.
    if (error instanceof InputError) throw error;
  }
  return joined(pieces);
}

/** How many packets a file has, or a selection of them, their captured bytes, and the time between first and last. */
class Extent {
  packets = 0;
  bytes = 0;
  #first = 0n;
  #last = 0n;

  get fits(): boolean {
    return this.packets <= PACKETS_MAX && this.bytes <= CAPTURE_BYTES_MAX;
  }

  get seconds(): number {
    return Math.ceil(Number(this.#last - this.#first) / MILLISECOND) / 1000;
  }

  add({ at, bytes }: CapturedPacket): void {
    if (this.packets === 0 || at < this.#first) this.#first = at;
    if (this.packets === 0 || at > this.#last) this.#last = at;
    this.packets += 1;
    this.bytes += bytes.length;
  }
}

function fileIn(packed: Uint8Array, keep: Keep): CaptureFile | null {
  // The parts of a Node buffer are slower to make than those of a plain array.
  const bytes = isGzip(packed) ? unpacked(packed) : new Uint8Array(packed.buffer, packed.byteOffset, packed.length);
  return isPcap(bytes) ? readPcap(bytes, keep) : isPcapng(bytes) ? readPcapng(bytes, keep) : null;
}

/**
 * What is in a capture, without reading any packet; null where the file is none.
 * @throws InputError where it is damaged
 */
export function summarizeCapture(bytes: Uint8Array): PacketsSummary | null {
  const all = new Extent();
  const file = fileIn(bytes, (packet) => {
    all.add(packet);
    return false;
  });
  return file && { kind: 'packets', packets: all.packets, seconds: all.seconds, fits: all.fits };
}

/** The packets that are asked for. Nothing is kept of the others, so the file may be far larger than a run. */
function selectedIn(bytes: Uint8Array, options: CaptureOptions): { file: CaptureFile; all: number } | null {
  const [isWanted, wanted] = [selectorOf(options), new Extent()];
  let all = 0;
  const file = fileIn(bytes, (packet) => {
    all += 1;
    if (!isWanted(packet)) return false;
    wanted.add(packet);
    return wanted.fits;
  });
  if (!wanted.fits) {
    const { packets, seconds } = wanted;
    const sizes = { megabytes: Math.ceil(wanted.bytes / 1e6), maximumMegabytes: CAPTURE_BYTES_MAX / 1e6 };
    throw new InputError('capture.select', { packets, seconds, maximum: PACKETS_MAX, ...sizes });
  }
  if (all > 0 && wanted.packets === 0) throw new InputError('capture.none-selected', { all });
  return file && { file, all };
}

function reportOf({ packets, isCutOff }: CaptureFile, all: number, { report }: Sightings): readonly Warning[] {
  const warnings = [...report.warnings];
  if (packets.length < all) warnings.push({ key: 'warning.capture-selected', args: { count: packets.length, all } });
  if (isCutOff) warnings.push({ key: 'warning.capture-cut-off', args: {} });
  return [...warnings, { key: 'warning.capture-estimated', args: {} }];
}

type Draft = { -readonly [Key in keyof Sighting]: Sighting[Key] };

/** Packets in the order in which they left. No spreads: they would take a fifth of the time of opening. */
function packetsOf({ seen, ways }: Sightings): readonly Sighting[] {
  const receivers = receiversOf(seen);
  const { lost } = ways;
  const leaves = seen.map(({ at, header: { src, dst } }) => at - ways.to(src, dst));
  const order = seen.map((_, at) => at).toSorted((a, b) => leaves[a]! - leaves[b]! || a - b);
  const first = leaves[order[0]!]!;
  const numbers = new Int32Array(order.length);
  order.forEach((at, place) => (numbers[at] = place + 1));
  const ids = new Map<string, string>();
  const id = (address: string): string => ids.get(address) ?? ids.set(address, idOf(address)).get(address)!;
  return order.map((at): Sighting => {
    const one = seen[at]!;
    const { packet, header, protocol, named, repeats, moves, hints } = one;
    const sighting: Draft = {
      time: leaves[at]! - first,
      from: id(header.src),
      to: receivers(one).map(id),
      protocol,
      name: named.name,
      length: packet.length,
      link: packet.link,
      bytes: hexOfPacket(packet.bytes),
    };
    if (named.about !== '') sighting.about = named.about;
    if (repeats !== null) sighting.repeats = numbers[repeats]!;
    if (lost.has(at)) sighting.lost = true;
    if (moves.length > 0) sighting.moves = moves;
    if (hints !== noHints) sighting.hints = hints;
    return sighting;
  });
}

/**
 * The requests of HTTP as their clients saw them: each answer is later by the way from the place of the capture and
 * back.
 */
function requestsOf({ seen, ways, exchanges }: Sightings): Config['requests'] {
  const begin = seen.reduce((least, { at, header: { src, dst } }) => Math.min(least, at - ways.to(src, dst)), Infinity);
  const requests = exchanges.map(
    ({ client, server, request: { path, headers }, response, sent, connect, first, last }) => {
      const way = ways.to(client, server);
      const connecting = connect === null ? 0 : connect + 2 * way;
      const [wait, receive] = first === null ? [0, 0] : [first - sent + 2 * way, (last ?? first) - first];
      const name = nameOfRequest(path, headerIn(headers, 'host') ?? headerIn(headers, ':authority') ?? server);
      return {
        name,
        status: response?.status ?? 0,
        start: Math.max(0, sent - way - connecting - begin),
        phases: [0, 0, connecting, 0, wait, receive],
      };
    },
  );
  return requests.toSorted((a, b) => a.start - b.start);
}

function pairsOf(seen: readonly Seen[]): readonly (readonly [string, string])[] {
  const receivers = receiversOf(seen);
  const peers = new Map<string, Set<string>>();
  const pairs: (readonly [string, string])[] = [];
  for (const one of seen) {
    const { src } = one.header;
    const own = peers.get(src) ?? peers.set(src, new Set()).get(src)!;
    for (const to of receivers(one)) {
      if (to !== src && !own.has(to) && !peers.get(to)?.has(src)) pairs.push([src, to]);
      own.add(to);
    }
  }
  return pairs;
}

/**
 * The run that a capture tells; null where the file is none.
 * @throws InputError where it is damaged, or larger than can be shown
 */
export function readCapture(name: string, bytes: Uint8Array, options: CaptureOptions = {}): Scenario | null {
  const decodeAs = decodeAsOf(options);
  const selected = selectedIn(bytes, options);
  if (!selected) return null;
  const { file, all } = selected;
  const unknown = file.packets.find(({ link }) => !isKnownLink(link));
  const sightings = sightingsOf(file.packets, decodeAs);
  const { ways } = sightings;
  const seen = withPrograms(sightings.seen);
  if (seen.length === 0) {
    throw unknown ? new InputError('capture.link', { link: unknown.link }) : new InputError('capture.no-packets');
  }
  const pairs = pairsOf(seen);
  // A host may speak only to itself.
  const addresses = [...new Set([...pairs.flat(), ...seen.map(({ header }) => header.src)])];
  return scenarioOf({
    title: name.replace(/^.*[/\\]/, ''),
    nodes: nodesOf(addresses, new Map([...introduced(seen), ...file.names])),
    links: pairs.map(([a, b]) => linkOf(a, b, ways.to(a, b) + ways.to(b, a))),
    packets: packetsOf({ ...sightings, seen }),
    ...(sightings.exchanges.length > 0 && { requests: requestsOf(sightings) }),
    warnings: reportOf(file, all, sightings),
  });
}

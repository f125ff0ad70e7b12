/** Files of captured packets: what they hold becomes a run. */
import { Gunzip } from 'fflate';
import { InputError } from '../text/input-error.ts';
import type { Warning } from '../scenarios/warnings.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Config, Sighting } from '../../protocols/messaging/capture/state.ts';
import { joined } from '../../wire/joined.ts';
import { hexOf } from '../../wire/kinds/hex.ts';
import { headerIn } from './exchanges.ts';
import { CAPTURE_BYTES_MAX, type CaptureFile } from './file.ts';
import { isKnownLink } from './headers.ts';
import { idOf, introduced, linkOf, nodesOf, receiversOf, withPrograms } from './hosts.ts';
import { nameOfRequest } from './naming.ts';
import { isPcap, readPcap } from './pcap.ts';
import { isPcapng, readPcapng } from './pcapng.ts';
import { scenarioOf } from './scenario.ts';
import { sightingsOf, type Seen, type Sightings } from './sightings.ts';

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

function fileIn(packed: Uint8Array): CaptureFile | null {
  const bytes = isGzip(packed) ? unpacked(packed) : packed;
  if (bytes.length > CAPTURE_BYTES_MAX) {
    throw new InputError('file.too-large', { bytes: bytes.length, maximum: CAPTURE_BYTES_MAX });
  }
  return isPcap(bytes) ? readPcap(bytes) : isPcapng(bytes) ? readPcapng(bytes) : null;
}

function reportOf({ isCutOff }: CaptureFile, { others, copies }: Sightings): readonly Warning[] {
  const warnings: Warning[] = [];
  if (isCutOff) warnings.push({ key: 'warning.capture-cut-off', args: {} });
  if (others > 0) warnings.push({ key: 'warning.capture-not-ip', args: { count: others } });
  if (copies > 0) warnings.push({ key: 'warning.capture-duplicates', args: { count: copies } });
  return warnings;
}

/** Packets in the order in which they left. */
function packetsOf({ seen, ways }: Sightings): readonly Sighting[] {
  const receivers = receiversOf(seen);
  const { lost } = ways;
  const leaves = seen.map(({ at, header: { src, dst } }) => at - ways.to(src, dst));
  const order = seen.map((_, at) => at).toSorted((a, b) => leaves[a]! - leaves[b]! || a - b);
  const first = leaves[order[0]!]!;
  const numbers = new Map(order.map((at, place) => [at, place + 1]));
  return order.map((at): Sighting => {
    const one = seen[at]!;
    const { packet, header, protocol, named, repeats } = one;
    return {
      time: leaves[at]! - first,
      from: idOf(header.src),
      to: receivers(one).map(idOf),
      protocol,
      name: named.name,
      ...(named.about !== '' && { about: named.about }),
      length: packet.length,
      ...(repeats !== null && { repeats: numbers.get(repeats)! }),
      ...(lost.has(at) && { lost: true }),
      ...(one.moves.length > 0 && { moves: one.moves }),
      link: packet.link,
      bytes: hexOf(packet.bytes),
    };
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
  const pairs = new Map<string, readonly [string, string]>();
  for (const one of seen) {
    const { src } = one.header;
    for (const to of receivers(one)) if (to !== src && !pairs.has(`${to} ${src}`)) pairs.set(`${src} ${to}`, [src, to]);
  }
  return [...pairs.values()];
}

/**
 * The run that a capture tells; null where the file is none.
 * @throws InputError where it is damaged, or larger than can be shown
 */
export function readCapture(name: string, bytes: Uint8Array): Scenario | null {
  const file = fileIn(bytes);
  if (!file) return null;
  const unknown = file.packets.find(({ link }) => !isKnownLink(link));
  const sightings = sightingsOf(file.packets);
  const { ways } = sightings;
  const seen = withPrograms(sightings.seen);
  if (seen.length === 0) {
    throw unknown ? new InputError('capture.link', { link: unknown.link }) : new InputError('capture.no-packets');
  }
  const pairs = pairsOf(seen);
  const addresses = [...new Set(pairs.flat())];
  return scenarioOf({
    title: name.replace(/^.*[/\\]/, ''),
    nodes: nodesOf(
      addresses.length > 0 ? addresses : [seen[0]!.header.src],
      new Map([...introduced(seen), ...file.names]),
    ),
    links: pairs.map(([a, b]) => linkOf(a, b, ways.to(a, b) + ways.to(b, a))),
    packets: packetsOf({ ...sightings, seen }),
    ...(sightings.exchanges.length > 0 && { requests: requestsOf(sightings) }),
    warnings: reportOf(file, sightings),
  });
}

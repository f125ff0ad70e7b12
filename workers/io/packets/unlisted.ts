/** A packet of a large capture beyond the end of the list: it is decoded on demand, from its file. */
import type { PacketId } from '../../core/model/packet.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import type { IndexedCapture } from '../../protocols/messaging/capture/contents.ts';
import type { Sighting } from '../../protocols/messaging/capture/state.ts';
import { headerOf, type Header } from '../captures/headers.ts';
import { payloadOf, Streams } from '../captures/streams.ts';
import { payloadOfStream, type Frame } from './link-frame.ts';

const PAUSE_PACKETS = 256;

/** An id is a node and its count of sent packets; a multicast packet counts once for each receiver. */
function placeOf(packets: readonly Sighting[], id: PacketId): number {
  const [, node, count] = /^(.*)\.(\d+)$/.exec(id) ?? [];
  let left = Number(count);
  for (const [index, { from, to }] of packets.entries()) {
    if (from !== node) continue;
    left -= to.length;
    if (left <= 0) return index;
  }
  return -1;
}

/** Whether an earlier packet between the same hosts may be needed to read a later one. */
function isNeeded(earlier: Header, later: Header): boolean {
  if (earlier.fragment || later.fragment) return true;
  const ports = [later.srcPort, later.dstPort];
  return Boolean(earlier.tcp && later.tcp) && ports.includes(earlier.srcPort) && ports.includes(earlier.dstPort);
}

export type Unlisted = Pick<Frame, 'bytes' | 'payload' | 'captured'> & { readonly number: number };

/** Reads the packet's connection from its beginning. @returns null where there is no such packet */
export function* unlistedPacket(capture: IndexedCapture, id: PacketId): Pausable<Unlisted | null> {
  const { packets } = capture.contents;
  const place = placeOf(packets, id);
  const wanted = packets[place];
  if (!wanted) return null;
  const read = (at: number): readonly [Header, Uint8Array] => {
    const bytes = capture.bytesOf(at + 1);
    // Only packets of IP are in a run.
    return [headerOf(packets[at]!.link!, bytes, packets[at]!.length)!, bytes];
  };
  const [[own, bytes], streams] = [read(place), new Streams('brief')];
  const ends = [wanted.from, ...wanted.to];
  for (let at = 0; at < place; at++) {
    if (at % PAUSE_PACKETS === 0) yield;
    const { from, to, hints } = packets[at]!;
    if (!ends.includes(from) || !to.some((node) => ends.includes(node))) continue;
    const [header, earlier] = read(at);
    if (isNeeded(header, own)) streams.take(header, payloadOf(earlier, header), hints);
  }
  const payload = payloadOfStream(streams.take(own, payloadOf(bytes, own), wanted.hints));
  return { number: place + 1, bytes, payload, captured: wanted.link! };
}

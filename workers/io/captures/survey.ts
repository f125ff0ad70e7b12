/** The first pass over a capture: collects the facts about later packets that decoding earlier ones needs. */
import { PAUSE_PACKETS, type WithProgress } from './file.ts';
import { headerOf } from './headers.ts';
import type { PacketIndex } from './packet-index.ts';
import type { Report } from './report.ts';
import { payloadOf } from './streams.ts';
import { Connections, type FlowEnd } from './transport/connections.ts';
import { Duplicates, type Sighted } from './transport/duplicates.ts';
import { Fragments } from './transport/fragments.ts';
import { Gaps } from './transport/gaps.ts';

/** The packets of IP in the order of their times, each once. The first three lists have an entry for each. */
export type Survey = {
  /** The packets' positions in the index. */
  readonly indices: Uint32Array;
  /** The times at the capture point, relative to the first packet. */
  readonly times: Float64Array;
  readonly places: readonly (FlowEnd | null)[];
  /** The last packet of each connection, by its number. */
  readonly lastPackets: readonly number[];
  readonly gaps: ReadonlyMap<number, number>;
};

export function* surveyOf(packets: PacketIndex, report: Report): WithProgress<Survey> {
  const { order, times } = packets.inOrder(report);
  // The packets that are kept move to the front of both lists, overwriting the others.
  const sighted = (number: number): Sighted | null => {
    const packet = packets.at(order[number]!);
    const header = headerOf(packet.link, packet.bytes, packet.length);
    return header && { at: times[number]!, packet, header };
  };
  const duplicates = new Duplicates((number) => sighted(number)!);
  const [fragments, connections, gaps] = [new Fragments(), new Connections(), new Gaps()];
  const places: (FlowEnd | null)[] = [];
  const lastPackets: number[] = [];
  for (let next = 0; next < order.length; next++) {
    if (next % PAUSE_PACKETS === 0) yield next / order.length;
    const number = places.length;
    order[number] = order[next]!;
    times[number] = times[next]!;
    const one = sighted(number);
    if (!one || duplicates.has(number, one)) {
      report.count(one ? 'duplicates' : 'not-ip');
      continue;
    }
    const { packet, header: own } = one;
    if (own.end - own.start < own.length) report.count('truncated');
    const header = (own.fragment && fragments.take(own, payloadOf(packet.bytes, own))?.header) ?? own;
    const place = header.tcp && connections.placeOf(header);
    places.push(place);
    if (!place) continue;
    gaps.take(number, header, place);
    lastPackets[place.connection.number] = number;
  }
  report.count('fragments', fragments.incomplete);
  connections.findServers();
  const { length } = places;
  return {
    indices: order.subarray(0, length),
    times: times.subarray(0, length),
    places,
    lastPackets,
    gaps: gaps.found(),
  };
}

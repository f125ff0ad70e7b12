/** Finds the links that a key step's messages take. */
import type { TapeEvent } from '../../../../workers/core/model/event.ts';
import type { EventChunk, PacketInFlight } from '../../../../workers/service/contract.ts';
import { glyphOf } from '../../../base/protocols/appearance.ts';
import { indexOf } from '../../../run/frames/frame.ts';
import { isPacketShown } from '../../../run/frames/hidden.ts';
import type { Scene } from '../../scene/scene.ts';

/** `lostAt`: the fraction of the link at which the message is lost. */
export type Hop = Pick<PacketInFlight, 'message' | 'process'> & {
  readonly flight: Pick<PacketInFlight['flight'], 'link' | 'from'>;
  readonly lostAt?: number | undefined;
};

/** A message inside TCP has no flight of its own. Once it has arrived from a neighbour, it is drawn on their link. */
function listCarried({ node, process, input }: TapeEvent, packets: ReadonlySet<string>, scene: Scene): Hop[] {
  if (input.kind !== 'receive' || input.link !== null || !packets.has(input.packet)) return [];
  const { from, message } = input;
  const link = scene.links.find(({ spec: { ends } }) => from !== node && ends.includes(from) && ends.includes(node!));
  return link ? [{ message, process: process!, flight: { link: link.spec.id, from } }] : [];
}

/** Of a step's messages up to an event, the latest on each link. Housekeeping, drawn as a dot, hides no other. */
export function listHops(
  chunk: EventChunk,
  packets: ReadonlySet<string>,
  event: number,
  scene: Scene,
  hidden?: readonly string[],
): readonly Hop[] {
  const { spans, losses } = indexOf(chunk).flights;
  const flown = spans
    .filter(({ packet, start }) => start <= event && packets.has(packet.packet) && scene.link(packet.flight.link))
    .map(({ packet: hop }) => ({
      ...hop,
      lostAt: losses.find((loss) => loss.packet === hop.packet && loss.link === hop.flight.link)?.position,
    }));
  const carried = chunk.events.flatMap((each) => (each.event <= event ? listCarried(each, packets, scene) : []));
  const weight = ({ message, process }: Hop): number => Number(glyphOf(message, process).shape !== 'dot');
  const hops = [...carried, ...flown].filter((hop) => isPacketShown(hop, hidden)).sort((a, b) => weight(a) - weight(b));
  return [...new Map(hops.map((hop) => [hop.flight.link, hop])).values()];
}

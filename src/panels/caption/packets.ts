import type { EventChunk } from '../../../workers/service/contract.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';

/** The facts about a packet, taken from its send event or from the chunk's opening snapshot. */
export type PacketFacts = {
  readonly message: Json;
  readonly process: string;
  readonly from: NodeId | null;
  readonly to: NodeId;
  readonly bytes: number;
};

const indexes = new WeakMap<EventChunk, ReadonlyMap<PacketId, PacketFacts>>();

/** Packets by id: a drop or a hop names its packet by id alone. */
export function packetsOf(chunk: EventChunk): ReadonlyMap<PacketId, PacketFacts> {
  const before = indexes.get(chunk);
  if (before) return before;
  const index = new Map<PacketId, PacketFacts>();
  for (const { packet, message, process, flight, to, bytes } of chunk.opening.flights) {
    index.set(packet, { message, process, from: flight.from, to, bytes });
  }
  for (const event of chunk.events) {
    for (const effect of event.effects) {
      if (effect.kind !== 'send' && effect.kind !== 'flight') continue;
      const { packet, message, to, bytes } = effect;
      if (!index.has(packet)) index.set(packet, { message, process: event.process ?? '', from: event.node, to, bytes });
    }
  }
  indexes.set(chunk, index);
  return index;
}

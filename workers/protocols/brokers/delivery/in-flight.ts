/** Messages in flight that no sender would retransmit, and that are therefore lost with their connection. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { PacketId } from '../../../core/model/packet.ts';
import { isObject } from '../../../core/util/json.ts';
import { emptyTable, tableGet, tableRemove, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** Identifies one copy of a message. A copy without a group is on its way to the broker. */
export type CopyName = { readonly origin: NodeId; readonly number: number; readonly group: string };
export type Flown = CopyName & { readonly packet: PacketId; readonly sender: NodeId };
/** Each copy by its key, and again by its packet and its key: a connection that ends may drop thousands of packets. */
export type Flying = { readonly byCopy: Table<Flown>; readonly byPacket: Table<Table<Flown>> };

export const noneFlying: Flying = { byCopy: emptyTable(), byPacket: emptyTable() };

/** The packet in which a copy was sent in this event. Where copies for several groups leave, each names its group. */
export function packetWith({ effects }: TapeEvent, { origin, number, group }: CopyName): PacketId | undefined {
  let first: PacketId | undefined;
  for (const effect of effects) {
    if (effect.kind !== 'send') continue;
    const { message, packet } = effect;
    if (!isObject(message) || message['origin'] !== origin || message['number'] !== number) continue;
    if (message['group'] === group) return packet;
    first ??= packet;
  }
  return first;
}

export function withFlown(flying: Flying, key: string, flown: Flown): Flying {
  const { byCopy, byPacket } = withoutFlown(flying, key);
  const inPacket = tableSet(tableGet(byPacket, flown.packet) ?? emptyTable<Flown>(), key, flown);
  return { byCopy: tableSet(byCopy, key, flown), byPacket: tableSet(byPacket, flown.packet, inPacket) };
}

export function withoutFlown(flying: Flying, key: string): Flying {
  const { byCopy, byPacket } = flying;
  const packet = tableGet(byCopy, key)?.packet;
  if (packet === undefined) return flying;
  const rest = tableRemove(tableGet(byPacket, packet)!, key);
  return {
    byCopy: tableRemove(byCopy, key),
    byPacket: rest.size > 0 ? tableSet(byPacket, packet, rest) : tableRemove(byPacket, packet),
  };
}

export function flownIn({ byPacket }: Flying, packet: PacketId): readonly Flown[] {
  return tableValues(tableGet(byPacket, packet) ?? emptyTable<Flown>());
}

export function flownFrom({ byCopy }: Flying, node: NodeId): readonly Flown[] {
  return tableValues(byCopy).filter(({ sender }) => sender === node);
}

/** Messages in flight that no sender would retransmit, and that are therefore lost with their connection. */
import { isNote } from '../../../core/model/note.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { PacketId } from '../../../core/model/packet.ts';
import { isObject } from '../../../core/util/json.ts';
import { tableValues, type Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** Identifies one copy of a message. A copy without a group is on its way to the broker. */
export type CopyName = { readonly origin: NodeId; readonly number: number; readonly group: string };
export type Flown = CopyName & { readonly packet: PacketId; readonly sender: NodeId };
export type Flying = Table<Flown>;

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

/** The packet that was sent last before the note with these arguments. */
export function packetBefore({ effects }: TapeEvent, args: NoteArgs): PacketId | undefined {
  const note = effects.findIndex((effect) => isNote(effect) && effect.args === args);
  return effects.slice(0, note).findLast((effect) => effect.kind === 'send')?.packet;
}

export function flownIn(flying: Flying, isGone: (flown: Flown) => boolean): readonly Flown[] {
  return flying.size === 0 ? [] : tableValues(flying).filter(isGone);
}

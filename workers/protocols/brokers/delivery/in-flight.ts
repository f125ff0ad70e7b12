/** Messages under way that nobody would send again: with their connection they are lost. */
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { PacketId } from '../../../core/model/packet.ts';
import { isObject } from '../../../core/util/json.ts';
import { tableValues, type Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** Which copy of which message; without a group it is on its way to the broker. */
export type CopyName = { readonly origin: NodeId; readonly number: number; readonly group: string };
export type Flown = CopyName & { readonly packet: PacketId; readonly sender: NodeId };
export type Flying = Table<Flown>;

/** The packet in which a message was sent in this event. */
export function packetWith({ effects }: TapeEvent, { origin, number }: CopyName): PacketId | undefined {
  for (const effect of effects) {
    if (effect.kind !== 'send') continue;
    const { message } = effect;
    if (isObject(message) && message['origin'] === origin && message['number'] === number) return effect.packet;
  }
  return undefined;
}

/** The packet that was sent last before the note with these arguments. */
export function packetBefore({ effects }: TapeEvent, args: NoteArgs): PacketId | undefined {
  const note = effects.findIndex((effect) => effect.kind === 'note' && effect.args === args);
  return effects.slice(0, note).findLast((effect) => effect.kind === 'send')?.packet;
}

export function flownIn(flying: Flying, isGone: (flown: Flown) => boolean): readonly Flown[] {
  return flying.size === 0 ? [] : tableValues(flying).filter(isGone);
}

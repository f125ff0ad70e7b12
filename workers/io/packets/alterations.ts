/** The user's changes to the content of a packet in flight. */
import type { TapeEvent } from '../../core/model/event.ts';
import type { AddressedIntervention, Intervention } from '../../core/model/intervention.ts';
import type { PacketId } from '../../core/model/packet.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { bytesOfHex } from '../../wire/kinds/hex.ts';

export type Damage = Extract<Intervention, { readonly kind: 'damage' }>;
export type Alteration = Damage | Extract<Intervention, { readonly kind: 'change' }>;

const isAlteration = (action: Intervention): action is Alteration =>
  action.kind === 'change' || action.kind === 'damage';

export function alterationIn({ input }: TapeEvent): Alteration | null {
  return input.kind === 'intervention' && isAlteration(input.intervention.do) ? input.intervention.do : null;
}

/** When each packet is altered for the last time. */
export function lastAlterations(interventions: readonly AddressedIntervention[]): ReadonlyMap<PacketId, Nanoseconds> {
  const last = new Map<PacketId, Nanoseconds>();
  for (const { at, do: action } of interventions) {
    if (isAlteration(action)) last.set(action.packet, Math.max(at.time, last.get(action.packet) ?? 0));
  }
  return last;
}

/** A copy with the damage applied. Damage never lengthens a packet. */
export function damagedBytes(sound: Uint8Array, damages: readonly Damage[]): Uint8Array {
  const bytes = sound.slice();
  for (const { offset, bytes: wrong } of damages) {
    if (offset < bytes.length) bytes.set(bytesOfHex(wrong)?.subarray(0, bytes.length - offset) ?? [], offset);
  }
  return bytes;
}

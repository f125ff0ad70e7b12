/**
 * Copies of old messages that arrive now. A fault that delays a message cannot predict when its arrival will do harm,
 * as an acknowledgement does two elections later. So the search chooses the arrival first, and then adds the fault to
 * the past. A copy takes no bandwidth and changes no other packet's id, so the run stays the same until it arrives. It
 * waits at the receiver's end of the link, where no cut and no crash of the sender can destroy it.
 */
import { duplicateId } from '../../core/kernel/network.ts';
import type { World } from '../../core/kernel/world.ts';
import type { Input } from '../../core/model/event.ts';
import type { AddressedIntervention, Intervention } from '../../core/model/intervention.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import { kindOf } from './steps.ts';

/** A message that has arrived, linked to the arrival before it. */
export type Arrival = {
  readonly time: Nanoseconds;
  readonly node: NodeId;
  readonly input: Extract<Input, { readonly kind: 'receive' }>;
  readonly before: Arrival | null;
};

/** An intervention at a time that the run has passed. */
export type PastAction = { readonly time: Nanoseconds; readonly do: Intervention };

const COPIES_MAX = 24;

const numberIn = (message: Json, field: string): number =>
  isObject(message) && typeof message[field] === 'number' ? message[field] : 0;

/** Whether a message has a larger number than all later ones, and so reports a state that has since been undone. */
function isUndone(message: Json, later: readonly Json[]): boolean {
  const isLargest = (field: string): boolean =>
    later.every((other) => numberIn(message, field) > numberIn(other, field));
  return isObject(message) && Object.keys(message).some(isLargest);
}

/** For each sender and kind, the last message that `node` has received before `time`, and the undone ones. Oldest first. */
export function oldMessages(last: Arrival | null, node: NodeId, time: Nanoseconds): readonly Arrival[] {
  const chosen: Arrival[] = [];
  const byKind = new Map<string, readonly Json[]>();
  for (let arrival = last; arrival && chosen.length < COPIES_MAX; arrival = arrival.before) {
    if (arrival.node !== node || arrival.time >= time) continue;
    const { from, message } = arrival.input;
    const key = `${from} ${kindOf(message)}`;
    const later = byKind.get(key) ?? [];
    if (later.length > 0 && !isUndone(message, later)) continue;
    chosen.push(arrival);
    byKind.set(key, [...later, message]);
  }
  return chosen.toReversed();
}

/** The interventions by which a copy of an old message arrives right after the present moment of `world`. */
export function lateCopy(
  world: World,
  { time, input: { packet } }: Arrival,
  others: readonly AddressedIntervention[],
): readonly PastAction[] {
  const copies = others.filter((other) => other.do.kind === 'duplicate' && other.do.packet === packet).length;
  return [
    { time, do: { kind: 'duplicate', packet } },
    { time, do: { kind: 'delay', packet: duplicateId(world, packet, copies + 1), by: world.time + 1 - time } },
  ];
}

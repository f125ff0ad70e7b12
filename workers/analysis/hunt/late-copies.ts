/**
 * Copies of old messages that arrive now. Whoever delays a message cannot know when its arrival will do harm, as an
 * acknowledgement does two elections later. So the search chooses the arrival first, and then adds the fault to the past.
 * A copy takes no bandwidth and changes no other packet's id, so the run stays the same until it arrives.
 */
import { duplicateId } from '../../core/kernel/network.ts';
import type { World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { kindOf } from './steps.ts';

/** A step and its place in the run, linked to the steps before it that have sent something. */
export type SendingStep = { readonly event: TapeEvent; readonly done: number; readonly before: SendingStep | null };

/** An intervention at a place that the run has passed. */
export type PastAction = { readonly time: Nanoseconds; readonly done: number; readonly do: Intervention };

const COPIES_MAX = 12;

/** For each sender and kind, a copy of the last message that was sent to `node` before `time`. */
export function lateCopies(
  world: World,
  last: SendingStep | null,
  node: NodeId,
  time: Nanoseconds,
  links: ReadonlySet<string>,
): readonly PastAction[] {
  const copies = new Map<string, readonly PastAction[]>();
  for (let step = last; step && copies.size < COPIES_MAX; step = step.before) {
    const { event, done } = step;
    for (const effect of event.time < time ? event.effects : []) {
      if (effect.kind !== 'send' || effect.to !== node || !effect.flight || !links.has(effect.flight.link)) continue;
      const [{ packet }, by] = [effect, world.time + 1 - effect.flight.arrive];
      const key = `${event.node} ${kindOf(effect.message)}`;
      if (by <= 1 || copies.has(key)) continue;
      copies.set(key, [
        { time: event.time, done, do: { kind: 'duplicate', packet } },
        { time: event.time, done, do: { kind: 'delay', packet: duplicateId(world, packet, 1), by } },
      ]);
    }
  }
  return [...copies.values()].toReversed().flat();
}

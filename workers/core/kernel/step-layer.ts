/** Decides to which protocol layer an event belongs, so that the page can skip the events of hidden layers. */
import { EVERY_LAYER, type StepLayer } from '../model/presentation/layers.ts';
import type { Registry } from '../model/protocol.ts';
import type { Handled } from './handlers.ts';
import type { QueueEntry, World } from './world.ts';

/**
 * The protocol layer of an event. Forwarding or dropping a packet belongs to the protocol whose message the page shows
 * for the packet, which may be the payload's protocol rather than the transport.
 */
export function stepLayerOf(world: World, registry: Registry, { work }: QueueEntry, handled: Handled): StepLayer {
  if (handled.process !== null) {
    const { name, entry } = world.processes[handled.process]!;
    return entry.presenter.stepsAtNotes && isRoutine(handled) ? null : name;
  }
  if (!('packet' in work)) return EVERY_LAYER;
  const presenterOf = (name: string) => registry.find(({ protocol }) => protocol.name === name)?.presenter;
  const { process, message } = work.packet;
  const held = presenterOf(process)?.holds?.(message);
  return held && presenterOf(held.process)?.seenThrough ? held.process : process;
}

function isRoutine({ input: { kind }, effects }: Handled): boolean {
  const recurs = kind === 'receive' || kind === 'timer' || kind === 'told';
  return recurs && !effects.some((effect) => effect.kind === 'note');
}

/** Decides in which layer an event is a step. */
import { EVERY_LAYER, type StepLayer } from '../model/presentation/layers.ts';
import type { Registry } from '../model/protocol.ts';
import type { Handled } from './handlers.ts';
import type { QueueEntry, World } from './world.ts';

/** A packet that is forwarded or dropped belongs to the protocol whose message the stage draws. */
export function stepLayerOf(world: World, registry: Registry, { work }: QueueEntry, handled: Handled): StepLayer {
  if (handled.process !== null) {
    const { name, entry } = world.processes[handled.process]!;
    return entry.view.stepsAtNotes && isRoutine(handled) ? null : name;
  }
  if (!('packet' in work)) return EVERY_LAYER;
  const viewOf = (name: string) => registry.find(({ protocol }) => protocol.name === name)?.view;
  const { process, message } = work.packet;
  const held = viewOf(process)?.holds?.(message);
  return held && viewOf(held.process)?.seenThrough ? held.process : process;
}

function isRoutine({ input: { kind }, effects }: Handled): boolean {
  const recurs = kind === 'receive' || kind === 'timer' || kind === 'told';
  return recurs && !effects.some((effect) => effect.kind === 'note');
}

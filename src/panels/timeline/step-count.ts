import type { EventChunk } from '../../../workers/service/contract.ts';
import { EVERY_LAYER, type StepCounts } from '../../../workers/core/model/presentation/layers.ts';

/** The number of steps in these layers, interventions included. */
export function stepsIn(counts: StepCounts | undefined, shown: readonly string[]): number {
  return [EVERY_LAYER, ...shown].reduce((sum, layer) => sum + (counts?.[layer] ?? 0), 0);
}

/** The number of steps in these layers, up to and including an event of the chunk. */
export function stepsUntil({ opening, layers = [] }: EventChunk, event: number, shown: readonly string[]): number {
  const passed = layers.slice(0, event - opening.event);
  const steps = passed.filter((layer) => layer === EVERY_LAYER || (layer !== null && shown.includes(layer)));
  return stepsIn(opening.steps, shown) + steps.length;
}

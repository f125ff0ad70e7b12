import type { EventChunk } from '../../../workers/service/contract.ts';
import { EVERY_LAYER, layersOf, type StepCounts } from '../../../workers/core/model/presentation/layers.ts';
import type { Session } from '../../run/state/types.ts';

/** The number of steps in these layers, interventions included. */
function stepsIn(counts: StepCounts | undefined, shown: readonly string[]): number {
  return [EVERY_LAYER, ...shown].reduce((sum, layer) => sum + (counts?.[layer] ?? 0), 0);
}

/** The number of steps in these layers, up to and including an event of the chunk. */
function stepsUntil({ opening, layers = [] }: EventChunk, event: number, shown: readonly string[]): number {
  const passed = layers.slice(0, event - opening.event);
  const steps = passed.filter((layer) => layer === EVERY_LAYER || (layer !== null && shown.includes(layer)));
  return stepsIn(opening.steps, shown) + steps.length;
}

type StepCount = { readonly step: number; readonly last: number; readonly layers: readonly string[] | null };

/** With all layers shown a step is an event, and has the event's number. Otherwise `layers` lists what is counted. */
export function stepCountOf({ store, player }: Session): StepCount {
  const { info, index, hidden = [] } = store.getState();
  const { event } = player.playhead;
  const chunk = player.chunk();
  if (hidden.length === 0 || !chunk) return { step: event, last: (index?.events ?? 0) - 1, layers: null };
  const layers = layersOf(info.scenario).filter((layer) => !hidden.includes(layer));
  return { step: stepsUntil(chunk, event, layers), last: stepsIn(index?.steps, layers), layers };
}

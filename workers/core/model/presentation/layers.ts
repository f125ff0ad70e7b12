/** The layers of a run are its protocols. The page steps through the events of the layers that are shown. */
import type { AnyProtocolAppearance } from './appearance.ts';
import type { Scenario } from '../scenario.ts';

/** The layer of an intervention or a shutdown: such an event is a step whatever is shown. */
export const EVERY_LAYER = '';

/**
 * The layer in which an event is a step: a protocol's name, or `EVERY_LAYER`. Null for a routine event
 * (`ProtocolAppearance.stepsAtNotes`), which is a step only while all layers are shown.
 */
export type StepLayer = string | null;

/** Numbers of steps, by layer. */
export type StepCounts = { readonly [layer: string]: number };

/** The protocols of a scenario, the highest first. */
export function layersOf({ processes }: Pick<Scenario, 'processes'>): readonly string[] {
  return [...new Set(processes.map(({ protocol }) => protocol))].toReversed();
}

/**
 * The layers below a scenario's subject, which are hidden at first. The subject is the highest layer that is not a
 * workload. Where the subject's messages are only visible as the packets of a connection, nothing is hidden.
 */
export function layersBelowSubject(
  scenario: Pick<Scenario, 'processes'>,
  appearanceOf: (protocol: string) => Partial<AnyProtocolAppearance> | undefined,
): readonly string[] {
  const layers = layersOf(scenario);
  const subject = layers.find((layer) => !appearanceOf(layer)?.workload);
  if (subject === undefined) return [];
  const below = layers.slice(layers.indexOf(subject) + 1);
  const isInsidePackets = !appearanceOf(subject)?.seenThrough && below.some((layer) => appearanceOf(layer)?.holds);
  // The clients of a user's algorithm are a lower layer, but are shown with it.
  const isShown = (layer: string) => appearanceOf(subject)?.glyphsInTurn && appearanceOf(layer)?.workload;
  return isInsidePackets ? [] : below.filter((layer) => !isShown(layer));
}

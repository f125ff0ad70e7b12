/** Each protocol of a run is a layer, which the user can show or hide. Stepping skips the events of hidden layers. */
import type { AnyProtocolAppearance } from './appearance.ts';
import type { Scenario } from '../scenario.ts';

/** The layer of interventions and shutdowns: stepping stops at these events whichever layers are hidden. */
export const EVERY_LAYER = '';

/**
 * The layer to which an event belongs: a protocol's name, or `EVERY_LAYER`. Stepping stops at the event only if that
 * layer is shown. Null for routine events such as heartbeats, which stepping skips while any layer is hidden.
 */
export type StepLayer = string | null;

/** The number of events in each layer. */
export type StepCounts = { readonly [layer: string]: number };

/** The protocols of a scenario, the highest first. */
export function layersOf({ processes }: Pick<Scenario, 'processes'>): readonly string[] {
  return [...new Set(processes.map(({ protocol }) => protocol))].toReversed();
}

/**
 * The layers that are hidden at first: those below the scenario's main protocol, which is the highest one that is not a
 * workload. Nothing is hidden if that protocol's messages are only visible as the packets of a connection.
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
  // Whether a layer is visible. The clients of a user's algorithm are a lower layer, but are shown with the algorithm.
  const isShown = (layer: string) => appearanceOf(subject)?.glyphsInTurn && appearanceOf(layer)?.workload;
  return isInsidePackets ? [] : below.filter((layer) => !isShown(layer));
}

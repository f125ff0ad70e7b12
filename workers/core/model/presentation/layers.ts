/** Each protocol of a run is a layer, which the user can show or hide. Stepping skips the events of hidden layers. */
import type { AnyProtocolAppearance } from './appearance.ts';
import type { Scenario } from '../scenario.ts';

/**
 * The pseudo-layer of interventions and shutdowns. Stepping through a run always stops at these events, whichever
 * protocol layers are hidden.
 */
export const EVERY_LAYER = '';

/**
 * The layer to which an event belongs: a protocol's name, or `EVERY_LAYER`. Stepping stops at the event only if that
 * layer is shown. Null for routine events such as heartbeats, which stepping skips while any layer is hidden.
 */
export type StepLayer = string | null;

/** The number of events in each layer. */
export type StepCounts = { readonly [layer: string]: number };

/** The names of a scenario's protocols, from the top of the protocol stack down. */
export function layersOf({ processes }: Pick<Scenario, 'processes'>): readonly string[] {
  return [...new Set(processes.map(({ protocol }) => protocol))].toReversed();
}

/**
 * Whether a layer elects leaders, and so does a higher one on the same nodes. "The leader" then means the higher one's,
 * such as the leader of a Kafka partition, and captions keep the elections of the layer below distinct.
 */
export function hasLeadersAbove(
  { processes }: Pick<Scenario, 'processes'>,
  layer: string,
  appearanceOf: (protocol: string) => Partial<AnyProtocolAppearance> | undefined,
): boolean {
  const layers = layersOf({ processes });
  const hasLeaders = (name: string): boolean => {
    const notes = appearanceOf(name)?.notes ?? {};
    return Object.keys(notes)
      .sort()
      .some((key) => notes[key]!.leads);
  };
  const nodesOf = (names: readonly string[]): readonly string[] =>
    processes.filter(({ protocol }) => names.includes(protocol)).flatMap(({ nodes }) => nodes);
  const led = new Set(nodesOf(layers.slice(0, layers.indexOf(layer)).filter(hasLeaders)));
  return hasLeaders(layer) && (led.has('all') || nodesOf([layer]).every((node) => led.has(node)));
}

/**
 * The protocol layers that are hidden when a run opens: all layers below the scenario's main protocol (the highest
 * layer that is not just a traffic generator). Nothing is hidden if the main protocol's messages are only visible
 * inside the packets of its transport, such as TCP.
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
  // Exception: a user's algorithm (recognised by `glyphsInTurn`) has a lower layer of clients that generate its
  // traffic. That layer stays visible.
  const isShown = (layer: string) => appearanceOf(subject)?.glyphsInTurn && appearanceOf(layer)?.workload;
  return isInsidePackets ? [] : below.filter((layer) => !isShown(layer));
}

/** The consequence of a fault, a repair or a new cost: what happens from the fault until the run has settled again. */
import type { TapeEvent } from './event.ts';
import type { Intervention } from './intervention.ts';
import type { Violation } from './invariant.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, NodeId } from './topology.ts';

const FAULTS_AND_REPAIRS: readonly Intervention['kind'][] = [
  'cut',
  'partition',
  'crash',
  'stop',
  'pause',
  'remove-link',
  'remove-node',
  'restore',
  'heal',
  'restart',
  'resume',
  'add-link',
];

export function hasConsequence(action: Intervention): boolean {
  if (action.kind === 'redraw') return action.changes.some(hasConsequence);
  return action.kind === 'set-link' ? 'cost' in action.set : FAULTS_AND_REPAIRS.includes(action.kind);
}

export type TimedEvent = { readonly event: number; readonly time: Nanoseconds };

/** A period in which the run only waits, as for a timeout, and the event that ends the period. */
export type Wait = { readonly from: Nanoseconds; readonly until: TapeEvent };

/** A path through the network: its nodes from source to destination, and the links between them. */
export type Path = { readonly nodes: readonly NodeId[]; readonly links: readonly LinkId[] };

/** How the route from one node to another changed after a fault. A path is null while packets do not arrive. */
export type RouteStory = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly before: Path | null;
  /** The route's path right after the fault, and after each later change. */
  readonly paths: readonly (TimedEvent & { readonly path: Path | null })[];
  /** How long the route was broken, so that packets did not arrive. */
  readonly lostFor: Nanoseconds;
};

export type Rerouting = {
  /** One changed route, chosen as the best example to show the user; null if no route has changed. */
  readonly example: RouteStory | null;
  /** Whether the changed route that is shown as the `example` is that of the scenario's only stream. */
  readonly carriesTraffic: boolean;
  /** The events between which each examined route of running routers is broken. `to` is null if it stays so. */
  readonly breaks: readonly { readonly from: number; readonly to: number | null }[];
  /**
   * The nodes at the ends of the failed links, each with the event at which it detects the failure; null if it has not
   * detected it by the end of the analysed period.
   */
  readonly neighbours: readonly { readonly node: NodeId; readonly noticesAt: number | null }[];
};

/** How a run goes on from the event `fault` until it has settled at the event `end`. Playback and the stage follow it. */
export type Consequence = {
  readonly fault: TimedEvent;
  readonly end: TimedEvent;
  /** Another fault happened before the run had settled. */
  readonly isOvertaken: boolean;
  readonly waits: readonly Wait[];
  /** Whether any request, message or packet has arrived or been lost since the fault. */
  readonly hasTraffic: boolean;
  /** How routes have changed; null in a run without routing. */
  readonly rerouting: Rerouting | null;
  /** The first violation of an invariant after the fault, including one that the system's settings allow. */
  readonly violation: Violation | null;
};

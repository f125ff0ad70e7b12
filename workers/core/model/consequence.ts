/** The consequence of a cut, a crash or a repair: what happens from the fault until the run has settled again. */
import type { TapeEvent } from './event.ts';
import type { RunOutage } from './headline.ts';
import type { Intervention } from './intervention.ts';
import type { Violation } from './invariant.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, NodeId } from './topology.ts';
import type { WorkState } from './work/state.ts';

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

export function hasConsequence({ kind }: Intervention): boolean {
  return FAULTS_AND_REPAIRS.includes(kind);
}

export type Place = { readonly event: number; readonly time: Nanoseconds };

/** A period in which the run only waits, as for a timeout, and the event that ends the period. */
export type Wait = { readonly from: Nanoseconds; readonly until: TapeEvent };

/** The nodes from a source to its destination, and the links between them. */
export type Path = { readonly nodes: readonly NodeId[]; readonly links: readonly LinkId[] };

/** What has become of the traffic from one node to another. A path is null where packets do not arrive. */
export type RouteStory = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly before: Path | null;
  /** The path after the fault, and after each change. */
  readonly paths: readonly (Place & { readonly path: Path | null })[];
  /** For how long packets did not arrive. */
  readonly lostFor: Nanoseconds;
};

export type Rerouting = {
  /** The most informative changed route; null if none has changed. */
  readonly example: RouteStory | null;
  /** Whether the example is the route of the scenario's own traffic. */
  readonly carriesTraffic: boolean;
  /**
   * Routes between routers that are up: all that were looked at, those that were broken for a time, and those that have
   * no path any more. In a large network they are a `sample`.
   */
  readonly routes: number;
  readonly mended: number;
  readonly severed: number;
  readonly isSample: boolean;
  /** The event that mends the last broken route; null if none is mended. */
  readonly mendedAt: Place | null;
  /** The ends of the links that have failed, and the event at which each notices; null: it has not by the end. */
  readonly neighbours: readonly { readonly node: NodeId; readonly noticesAt: number | null }[];
};

/** The consequence of one fault. All figures are read at `end`. */
export type Consequence = {
  readonly fault: Place;
  readonly end: Place;
  /**
   * If an outage continues at `end`: the time until which the outage is known to last; null if the run has no more
   * events.
   */
  readonly followedUntil: Nanoseconds | null;
  /** Another fault happens before this one's result is known. */
  readonly isOvertaken: boolean;
  readonly waits: readonly Wait[];
  /** The outages between fault and end, merged into one. */
  readonly outage: RunOutage | null;
  readonly state: WorkState;
  /** The counts of useful work since the fault, or of the protocol's packets if the protocol declares no work. */
  readonly done: number;
  readonly failed: number;
  /** The median delay of the trailing window (ms). */
  readonly delay: { readonly before: number | null; readonly after: number | null };
  readonly leader: { readonly before: NodeId | null; readonly after: NodeId | null } | null;
  /** How routes have changed; null in a run without routing. */
  readonly rerouting: Rerouting | null;
  /**
   * The event with the most important note since the fault. Notes of applications are preferred to those of routing and
   * transport.
   */
  readonly keyEvent: TapeEvent | null;
  /** The first violation or allowed loss after the fault. */
  readonly violation: Violation | null;
};

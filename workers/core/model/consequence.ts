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

/** A path through the network: its nodes from source to destination, and the links between them. */
export type Path = { readonly nodes: readonly NodeId[]; readonly links: readonly LinkId[] };

/** How the route from one node to another changed after a fault. A path is null while packets do not arrive. */
export type RouteStory = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly before: Path | null;
  /** The route's path right after the fault, and after each later change. */
  readonly paths: readonly (Place & { readonly path: Path | null })[];
  /** How long the route was broken, so that packets did not arrive. */
  readonly lostFor: Nanoseconds;
};

export type Rerouting = {
  /** One changed route, chosen as the best example to show the user; null if no route has changed. */
  readonly example: RouteStory | null;
  /** Whether the changed route that is shown as the `example` is that of the scenario's only stream. */
  readonly carriesTraffic: boolean;
  /**
   * With several streams between running routers: how many were without a path for a time (`broken`), and how many of
   * the others have changed their path (`moved`).
   */
  readonly streams: { readonly all: number; readonly broken: number; readonly moved: number } | null;
  /**
   * Counts of routes between running routers: all that were examined (`routes`), those that were broken for a time
   * (`mended`), and those left without a path (`severed`). In a large network only a sample is examined (`isSample`).
   */
  readonly routes: number;
  readonly mended: number;
  readonly severed: number;
  readonly isSample: boolean;
  /** The event at which the last broken route starts working again; null if no route recovers. */
  readonly mendedAt: Place | null;
  /**
   * The nodes at the ends of the failed links, each with the event at which it detects the failure; null if it has not
   * detected it by the end of the analysed period.
   */
  readonly neighbours: readonly { readonly node: NodeId; readonly noticesAt: number | null }[];
};

/** The effects of one fault, from the event `fault` to the event `end`. All numbers are measured at `end`. */
export type Consequence = {
  readonly fault: Place;
  readonly end: Place;
  /**
   * How far the analysis simulated the run: an outage that has not ended is known to last until this time. Null if the
   * run has no more events.
   */
  readonly followedUntil: Nanoseconds | null;
  /** Another fault happened before the outcome of this fault was known. */
  readonly isOvertaken: boolean;
  readonly waits: readonly Wait[];
  /** All outages between the fault and the end of the analysed period, merged into one. */
  readonly outage: RunOutage | null;
  /** How many they are. */
  readonly outages: number;
  readonly state: WorkState;
  /**
   * How many requests or messages succeeded (`done`) and `failed` since the fault. Counts packets instead if the
   * protocol tracks no requests or messages.
   */
  readonly done: number;
  readonly failed: number;
  /** The median delay (ms) over the most recent `window`, at the fault and at the `end`. */
  readonly delay: { readonly before: number | null; readonly after: number | null; readonly window: Nanoseconds };
  readonly leader: { readonly before: NodeId | null; readonly after: NodeId | null } | null;
  /** How routes have changed; null in a run without routing. */
  readonly rerouting: Rerouting | null;
  /**
   * The event with the most important note (log message) since the fault. Notes of applications are preferred to those
   * of routing and transport protocols.
   */
  readonly keyEvent: TapeEvent | null;
  /** The first violation of an invariant after the fault, including one that the system's settings allow. */
  readonly violation: Violation | null;
};

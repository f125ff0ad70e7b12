/** Event chunks, the index of a tape, and measurements of a tape. */
import type { JudgedExpectation } from '../model/expectation.ts';
import type { SystemLoad } from '../model/presentation/system.ts';
import type { HeadlineReading, RunOutage, WorkCounts, WorkReport } from '../model/headline.ts';
import type { ChartReading } from '../model/presentation/chart.ts';
import type { Clock } from '../model/clock.ts';
import type { LinkState, NoteArgs, TapeEvent } from '../model/event.ts';
import type { Intervention } from '../model/intervention.ts';
import type { Undecided, Violation } from '../model/invariant.ts';
import type { Json } from '../util/json.ts';
import type { Flight, PacketId } from '../model/packet.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, LinkSpec, NodeId, NodeSpec } from '../model/topology.ts';
import type { StepCounts, StepLayer } from '../model/presentation/layers.ts';
import type { Panel } from '../model/presentation/panel.ts';
import type { View } from '../model/presentation/view.ts';
import type { BranchId } from './branch.ts';
import type { Problem, RunId } from './run.ts';

/** A packet on a link. */
export type PacketInFlight = {
  readonly packet: PacketId;
  readonly process: string;
  /** The destination. */
  readonly to: NodeId;
  readonly bytes: number;
  readonly message: Json;
  readonly flight: Flight;
  /** The number of the event that put the packet on this link. */
  readonly sent: number;
};

/** A node as the stage draws it at one event. */
export type NodeFrame = {
  readonly spec: NodeSpec;
  readonly up: boolean;
  readonly paused?: boolean;
  /** The node's clock, if the clock differs from virtual time. */
  readonly clock?: Clock;
  /** The view of each process, lowest layer first. */
  readonly processes: readonly { readonly process: string; readonly view: View }[];
};

/** A link as it was added, and its state at one event. */
export type LinkFrame = { readonly spec: LinkSpec; readonly state: LinkState };

/**
 * A snapshot of everything that the stage draws, after event `event` (−1: before the first). Each chunk begins with
 * one.
 */
export type Opening = {
  readonly event: number;
  readonly time: Nanoseconds;
  /** For each protocol layer, the number of its events up to and including this event. */
  readonly steps?: StepCounts;
  readonly nodes: readonly NodeFrame[];
  readonly links: readonly LinkFrame[];
  readonly flights: readonly PacketInFlight[];
  /** The panels of the watched node, by process. */
  readonly panels: readonly ProcessPanels[];
};

export type ProcessPanels = { readonly node: NodeId; readonly process: string; readonly panels: readonly Panel[] };

/**
 * A piece of tape for the page: a snapshot, and the following events. Event numbers are consecutive from
 * `opening.event + 1`.
 */
export type EventChunk = {
  readonly run: RunId;
  readonly branch: BranchId;
  readonly opening: Opening;
  readonly events: readonly TapeEvent[];
  /** For each event, the protocol layer that the event belongs to (`StepLayer`). */
  readonly layers?: readonly StepLayer[];
  /** The watched node's panels after each of that node's events. */
  readonly panels: readonly { readonly event: number; readonly panels: ProcessPanels }[];
  readonly watch: NodeId | null;
  /** The time of the first event after this chunk; null if the tape ends here. */
  readonly nextTime: Nanoseconds | null;
};

/** A slice of each of a chunk's lists. A large chunk is sent to the page in several parts. */
export type ChunkPart = Pick<Opening, 'nodes' | 'links' | 'flights'> & Pick<EventChunk, 'events' | 'panels'>;

/** The message port through which a chunk's parts are sent. */
export type ChunkPort = { postMessage(part: ChunkPart | null): void };

export type ChunkRequest = {
  readonly run: RunId;
  readonly branch: BranchId;
  /** Events `first` to `first + length − 1`. */
  readonly first: number;
  readonly length: number;
  /** The selected node, whose panels are included in the chunk. */
  readonly watch: NodeId | null;
};

/**
 * The purpose of a chunk request: the frame under the playhead, prefetching, a diagram over a longer period, or a
 * search. A newer request with the same purpose cancels the older one.
 */
export type ChunkSlot = 'current' | 'ahead' | 'window' | 'sought';

/** A mark on the timeline. `routes`: the first of several changes of routes. `new-leader`: another node leads. */
export type Mark = {
  readonly kind: 'intervention' | 'violation' | 'settled' | 'routes' | 'new-leader';
  readonly event: number;
  readonly time: Nanoseconds;
  /** The intervention's id, the invariant's name, or the node. */
  readonly id: string;
  readonly do?: Intervention;
  readonly applied?: boolean;
};

/** A key moment: an event with a note of at least `MOMENT_WEIGHT`. */
export type Moment = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly node: NodeId | null;
  readonly process: string | null;
  readonly key: string;
  readonly args: NoteArgs;
};

/** A summary of the computed part of a branch's tape, for the timeline and the list of checks. */
export type TapeIndex = {
  readonly branch: BranchId;
  /** Events computed so far, and the time of the last of them. */
  readonly events: number;
  readonly time: Nanoseconds;
  readonly steps?: StepCounts;
  /** The time of the last important note: one with a weight of at least `STORY_WEIGHT`. */
  readonly storyEnd?: Nanoseconds;
  /** Whether the worker is still computing ahead; false at the horizon, or when the tape has ended. */
  readonly computing: boolean;
  /** The tape has no further events. */
  readonly ended: boolean;
  /** The width of a time bucket (ns). `sent` and `dropped` count the packets in each bucket, from time 0 on. */
  readonly bucket: Nanoseconds;
  readonly sent: readonly number[];
  readonly dropped: readonly number[];
  /** Number of events before each bucket's start. */
  readonly eventsBefore: readonly number[];
  /** The live metrics over time, for the computed part of the run. */
  readonly headlines?: readonly HeadlineReading[];
  readonly outages?: readonly RunOutage[];
  readonly marks: readonly Mark[];
  /** The last 200 events with a note of at least `MOMENT_WEIGHT`. */
  readonly moments: readonly Moment[];
  readonly violations: readonly Violation[];
  /** Violations of invariants that the system does not promise with its current settings. */
  readonly losses?: readonly Violation[];
  readonly invariants: readonly Check[];
  /** The reason why the run has halted, such as ten million events at one instant; otherwise null. */
  readonly problem: Problem | null;
};

/** The status of an invariant at the end of the computed part of the tape. */
export type Check = {
  readonly name: string;
  readonly source: string;
  readonly broken: boolean;
  /** The invariant is only checked when the run is quiescent. */
  readonly atRest?: boolean;
  /**
   * The event from which the invariant is no longer checked, because a setting that the invariant assumes was changed.
   */
  readonly lapsedAt?: number;
  /** Why there is no verdict. */
  readonly undecided?: Undecided['why'];
  /** For a liveness property: how soon after the last fault it must hold. */
  readonly within?: Nanoseconds;
  /** The check is a `sometimes`: a case that some run should reach, not an invariant. */
  readonly isSometimes?: boolean;
  /** The time since which a liveness property has held, or at which a case was first reached; null: not yet. */
  readonly since?: Nanoseconds | null;
};

/** A process's whole state and panels after one event. */
export type Inspection = { readonly event: number; readonly state: Json; readonly panels: readonly Panel[] };

/**
 * Whether a measurement is for the playhead, or for a later event. Charts draw the data after the playhead in a pale
 * colour.
 */
export type MeasuredAt = 'playhead' | 'ahead';

/** The parts of `Measures` that hold thousands of points. Sending such a part blocks the page for milliseconds. */
export type LargePart = 'charts' | 'tracks' | 'activity';

/**
 * The effect of cutting a link, in fractions of all data: the links that gain load, largest gain first, and the
 * fraction that has no route.
 */
export type Detours = {
  readonly gains: readonly { readonly link: LinkId; readonly more: number }[];
  readonly stranded: number;
};

/** The metrics and charts of a run up to and including one event. */
export type Measures = ChartReading & {
  readonly branch: BranchId;
  readonly event: number;
  readonly time: Nanoseconds;
  readonly metrics: { readonly [name: string]: number | null };
  readonly drops: { readonly [reason: string]: number };
  readonly work?: WorkReport | null;
  /** The load of a system's parts over the trailing window. */
  readonly system?: SystemLoad | null;
  readonly expectations?: readonly JudgedExpectation[];
  /** What has become of the units of work that were offered in each window, from time 0 on. */
  readonly windows?: readonly WorkCounts[];
};

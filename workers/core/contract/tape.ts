/** What the page reads from a tape (a run's sequence of events): chunks of events, a summary, and measurements. */
import type { ConditionPeriod } from '../model/condition.ts';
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
import type { ProcessView } from '../model/presentation/process-view.ts';
import type { BranchId } from './branch.ts';
import type { Problem, RunId } from './run.ts';

/** A packet on a link. */
export type PacketInFlight = {
  readonly packet: PacketId;
  readonly process: string;
  /** The packet's final destination node. */
  readonly to: NodeId;
  readonly bytes: number;
  readonly message: Json;
  readonly flight: Flight;
  /** The number of the event that put the packet on this link. */
  readonly sent: number;
};

/** The state of a node at one event, as the page needs it for drawing. */
export type NodeFrame = {
  readonly spec: NodeSpec;
  readonly up: boolean;
  readonly paused?: boolean;
  /** The node's clock, if the clock differs from virtual time. */
  readonly clock?: Clock;
  /** What to draw for each of the node's processes, lowest protocol layer first. */
  readonly processes: readonly { readonly process: string; readonly view: ProcessView }[];
};

/** A link's original definition, and its state at one event. */
export type LinkFrame = { readonly spec: LinkSpec; readonly state: LinkState };

/**
 * A snapshot of everything that the page draws, after event `event` (−1: before the first). Every chunk of events
 * begins with such a snapshot.
 */
export type Opening = {
  readonly event: number;
  readonly time: Nanoseconds;
  /**
   * For each protocol layer, how many events it has had so far, including the event at which this snapshot was taken.
   */
  readonly steps?: StepCounts;
  readonly nodes: readonly NodeFrame[];
  readonly links: readonly LinkFrame[];
  readonly flights: readonly PacketInFlight[];
  /** The inspector panels of the selected node, by process. */
  readonly panels: readonly ProcessPanels[];
};

export type ProcessPanels = { readonly node: NodeId; readonly process: string; readonly panels: readonly Panel[] };

/**
 * A range of a run's events, as sent to the page: a snapshot (`opening`) and the events that follow it. Event numbers
 * are consecutive from `opening.event + 1`.
 */
export type EventChunk = {
  readonly run: RunId;
  readonly branch: BranchId;
  readonly opening: Opening;
  readonly events: readonly TapeEvent[];
  /** For each event, the protocol layer that the event belongs to (`StepLayer`). */
  readonly layers?: readonly StepLayer[];
  /** The inspector panels of the selected node (`watch`), after each event at that node. */
  readonly panels: readonly { readonly event: number; readonly panels: ProcessPanels }[];
  readonly watch: NodeId | null;
  /** The time of the first event after this chunk; null if the run has no more events. */
  readonly nextTime: Nanoseconds | null;
};

/**
 * One piece of an event chunk, with a slice of each of its lists. A large chunk is sent to the page in several pieces.
 */
export type ChunkPart = Pick<Opening, 'nodes' | 'links' | 'flights'> & Pick<EventChunk, 'events' | 'panels'>;

/** The message port through which a chunk's parts are sent. */
export type ChunkPort = { postMessage(part: ChunkPart | null): void };

export type ChunkRequest = {
  readonly run: RunId;
  readonly branch: BranchId;
  /** The chunk covers the event numbers `first` to `first + length − 1`. */
  readonly first: number;
  readonly length: number;
  /** The selected node, whose inspector panels are included in the chunk. */
  readonly watch: NodeId | null;
};

/**
 * The purpose of a chunk request: the frame under the playhead, its placeholder, prefetching, a diagram over a longer
 * period, the view on the stage, or a search. A newer request with the same purpose cancels the older one.
 */
export type ChunkSlot = 'current' | 'beginning' | 'ahead' | 'window' | 'view' | 'sought';

/** A marker on the timeline. `routes` marks the first of a burst of route changes; `new-leader` a change of leader. */
export type Mark = {
  readonly kind: 'intervention' | 'violation' | 'settled' | 'routes' | 'new-leader';
  readonly event: number;
  readonly time: Nanoseconds;
  /** What the marker refers to, depending on `kind`: an intervention's id, an invariant's name, or a node's id. */
  readonly id: string;
  readonly do?: Intervention;
  readonly applied?: boolean;
};

/** A highlight of the run: an event at which a protocol wrote a note of weight `MOMENT_WEIGHT` or more. */
export type RunHighlight = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly node: NodeId | null;
  readonly process: string | null;
  readonly key: string;
  readonly args: NoteArgs;
};

/** A summary of a branch as far as it has been simulated, for the timeline and the list of checks. */
export type TapeIndex = {
  readonly branch: BranchId;
  /** Events computed so far, and the time of the last of them. */
  readonly events: number;
  readonly time: Nanoseconds;
  readonly steps?: StepCounts;
  /** When the interesting part of the run ends: the time of the last note of weight `STORY_WEIGHT` or more. */
  readonly storyEnd?: Nanoseconds;
  /** Whether the worker is still simulating ahead; false once the scenario's end time or the last event is reached. */
  readonly computing: boolean;
  /** The run has no further events. */
  readonly ended: boolean;
  /** The width of a time bucket (ns). `sent` and `dropped` count the packets in each bucket, from time 0 on. */
  readonly bucket: Nanoseconds;
  readonly sent: readonly number[];
  readonly dropped: readonly number[];
  /** For each time bucket of the timeline, the number of events before the bucket's start. */
  readonly eventsBefore: readonly number[];
  /** The live metrics over time, for the computed part of the run. */
  readonly headlines?: readonly HeadlineReading[];
  readonly outages?: readonly RunOutage[];
  readonly periods?: WorkReport['periods'];
  readonly marks: readonly Mark[];
  /** The run's 200 most recent highlights, such as the election of a leader. */
  readonly moments: readonly RunHighlight[];
  readonly violations: readonly Violation[];
  /** Violations of invariants that the system does not promise with its current settings. */
  readonly losses?: readonly Violation[];
  readonly invariants: readonly Check[];
  /** The reason why the run has halted, such as ten million events at one instant; otherwise null. */
  readonly problem: Problem | null;
};

/** The status of an invariant at the last event simulated so far. */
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
  /** The event from which the settings switch the check off; −1 if it was off from the start. */
  readonly offFrom?: number;
  /** Earlier ranges of events in which the settings had the check switched off. */
  readonly offDuring?: readonly (readonly [from: number, until: number])[];
  /** The check counts as off from the start, because the situation that it tests has not occurred. */
  readonly isUntried?: boolean;
  /** Set if the check could not decide whether the invariant holds: the reason. */
  readonly undecided?: Undecided['why'];
  /** For a liveness property: how soon after the last fault it must hold. */
  readonly within?: Nanoseconds;
  /** This is a `sometimes` check, not an invariant: it names a state that at least one run should reach. */
  readonly isSometimes?: boolean;
  /**
   * For a liveness property, the time since which it has held; for a `sometimes` check, when it was first met; for
   * a check that is judged once, when it was. Null: not yet.
   */
  readonly since?: Nanoseconds | null;
};

/** A process's whole state and panels after one event. */
export type Inspection = { readonly event: number; readonly state: Json; readonly panels: readonly Panel[] };

/**
 * Whether metrics are measured up to the playhead, or up to a later event. Charts draw the data that lies after the
 * playhead in a pale colour.
 */
export type MeasuredAt = 'playhead' | 'ahead';

/**
 * What cutting a link would do, in fractions of all traffic: `gains` are the links that would carry more, largest gain
 * first, and `stranded` is the traffic left without a route.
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
  /** The load on each component of a system of services, over the most recent time window. */
  readonly system?: SystemLoad | null;
  /** Those that hold at this time. */
  readonly conditions?: readonly ConditionPeriod[];
  readonly expectations?: readonly JudgedExpectation[];
  /** For each time window from time 0 on: how many requests or messages began in it, and how they have turned out. */
  readonly windows?: readonly WorkCounts[];
};

/** Pieces of a run's tape, and what can be said of it. */
import type { ChartReading } from '../model/presentation/chart.ts';
import type { Clock } from '../model/clock.ts';
import type { LinkState, NoteArgs, TapeEvent } from '../model/event.ts';
import type { Intervention } from '../model/intervention.ts';
import type { Violation } from '../model/invariant.ts';
import type { Json } from '../util/json.ts';
import type { Flight, PacketId } from '../model/packet.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, LinkSpec, NodeId, NodeSpec } from '../model/topology.ts';
import type { Panel } from '../model/presentation/panel.ts';
import type { View } from '../model/presentation/view.ts';
import type { BranchId } from './branch.ts';
import type { Problem, RunId } from './run.ts';

/** A packet on its way. */
export type PacketInFlight = {
  readonly packet: PacketId;
  readonly process: string;
  /** The destination. */
  readonly to: NodeId;
  readonly bytes: number;
  readonly message: Json;
  readonly flight: Flight;
  /** The event that put it on this link. */
  readonly sent: number;
};

export type NodeFrame = {
  readonly spec: NodeSpec;
  readonly up: boolean;
  /** Where it does not tell virtual time. */
  readonly clock?: Clock;
  /** One a process, in the order of the node's stack. */
  readonly processes: readonly { readonly process: string; readonly view: View }[];
};

export type LinkFrame = { readonly spec: LinkSpec; readonly state: LinkState };

/** The whole picture after event `event` (−1: before the first). */
export type Opening = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly nodes: readonly NodeFrame[];
  readonly links: readonly LinkFrame[];
  readonly flights: readonly PacketInFlight[];
  /** What the watched node shows, a list a process. */
  readonly panels: readonly ProcessPanels[];
};

export type ProcessPanels = { readonly node: NodeId; readonly process: string; readonly panels: readonly Panel[] };

/**
 * A piece of tape: an opening picture, and the events after it. Event numbers are consecutive from `opening.event + 1`.
 */
export type EventChunk = {
  readonly run: RunId;
  readonly branch: BranchId;
  readonly opening: Opening;
  readonly events: readonly TapeEvent[];
  /** Panels of the watched node after those of its events that changed them, by event number. */
  readonly panels: readonly { readonly event: number; readonly panels: ProcessPanels }[];
  readonly watch: NodeId | null;
  /** Time of the event after the last one; null when nothing more will ever happen. */
  readonly nextTime: Nanoseconds | null;
};

/** The next items of each of a chunk's lists, on their way to the page. */
export type ChunkPart = Pick<Opening, 'nodes' | 'links' | 'flights'> & Pick<EventChunk, 'events' | 'panels'>;

/** The end of a message channel into which parts are put. */
export type ChunkPort = { postMessage(part: ChunkPart | null): void };

export type ChunkRequest = {
  readonly run: RunId;
  readonly branch: BranchId;
  /** Events `first` to `first + length − 1`. */
  readonly first: number;
  readonly length: number;
  /** The node that someone looks at: its panels come along. */
  readonly watch: NodeId | null;
};

/**
 * What a chunk is wanted for: the picture under the playhead, where the playhead is going, a drawing of more than that,
 * or a search.
 */
export type ChunkSlot = 'current' | 'ahead' | 'window' | 'sought';

/** A mark on the timeline. */
export type Mark = {
  readonly kind: 'intervention' | 'violation' | 'settled';
  readonly event: number;
  readonly time: Nanoseconds;
  /** The intervention's or the invariant's name. */
  readonly id: string;
  readonly do?: Intervention;
  readonly applied?: boolean;
};

/** A note that is worth coming back to. */
export type Moment = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly node: NodeId | null;
  readonly key: string;
  readonly args: NoteArgs;
};

/** A coarse index of what is known of a branch's tape so far. */
export type TapeIndex = {
  readonly branch: BranchId;
  /** Events computed so far, and the time of the last of them. */
  readonly events: number;
  readonly time: Nanoseconds;
  /** Whether the worker goes on computing ahead: false at the horizon, or when nothing more will happen. */
  readonly computing: boolean;
  /** Nothing more will ever happen. */
  readonly ended: boolean;
  /** Packets sent and dropped, a bucket of `bucket` ns from time 0 on. */
  readonly bucket: Nanoseconds;
  readonly sent: readonly number[];
  readonly dropped: readonly number[];
  /** Number of events before each bucket's start. */
  readonly eventsBefore: readonly number[];
  readonly marks: readonly Mark[];
  /** The newest 200. */
  readonly moments: readonly Moment[];
  readonly violations: readonly Violation[];
  /** What was lost although nothing failed: the system, as it is set, does not promise more. */
  readonly losses?: readonly Violation[];
  readonly invariants: readonly Check[];
  /** A run that stopped itself, such as ten million events at one instant. */
  readonly problem: Problem | null;
};

/** How an invariant stands at the end of what is computed. */
export type Check = {
  readonly name: string;
  readonly source: string;
  readonly broken: boolean;
  /** It is judged only when the run has come to rest. */
  readonly atRest?: boolean;
  /** From this event on it is not judged: a setting on which it depends was changed. */
  readonly lapsedAt?: number;
};

export type Inspection = { readonly event: number; readonly state: Json; readonly panels: readonly Panel[] };

/** Whether a run is measured where it is looked at, or a little ahead, for what is drawn pale. */
export type MeasuredAt = 'playhead' | 'ahead';

/**
 * What a cut would move, in parts of all data: to which links, those first that gain most, and how much of it would
 * find no way.
 */
export type Detours = {
  readonly gains: readonly { readonly link: LinkId; readonly more: number }[];
  readonly stranded: number;
};

/** Numbers and charts of a run up to an event, that one included. */
export type Measures = ChartReading & {
  readonly branch: BranchId;
  readonly event: number;
  readonly time: Nanoseconds;
  readonly metrics: { readonly [name: string]: number | null };
  readonly drops: { readonly [reason: string]: number };
};

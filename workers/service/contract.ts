/** What page and worker say to each other: the worker's service. What it speaks of stands in `contract/`. */
import type { Scenario } from '../core/model/scenario.ts';
import type { FileSummary, Offer, OpenFileRequest, OpenRequest } from '../core/contract/open.ts';
import type { OperationHistory } from '../core/contract/operations.ts';
import type { CaptureForm, PacketDetail, PacketList } from '../core/contract/packets.ts';
import type { Progress, Task } from '../core/contract/progress.ts';
import type { RecordingExtras, Recording } from '../core/contract/recording.ts';
import type { BranchEdit, BranchId } from '../core/contract/branch.ts';
import type { Answer, BranchInfo, Problem, RunId, RunInfo } from '../core/contract/run.ts';
import type { Counterexample, Explored, ExploreRequest, HuntOutcome, HuntRequest } from '../core/contract/search.ts';
import type {
  Detours,
  Inspection,
  MeasuredAt,
  Measures,
  EventChunk,
  ChunkPort,
  ChunkRequest,
  ChunkSlot,
  TapeIndex,
} from '../core/contract/tape.ts';
import type { Trial, Why } from '../core/contract/why.ts';
import type { Missing, Violation } from '../core/model/invariant.ts';
import type { Json } from '../core/util/json.ts';
import type { PacketId } from '../core/model/packet.ts';
import type { Nanoseconds } from '../core/model/time.ts';
import type { LinkId, NodeId } from '../core/model/topology.ts';

export type * from '../core/contract/types.ts';

/** Goes up with every change of this file that an older page or worker would misunderstand. */
export const CONTRACT_VERSION = 1;

/**
 * What a worker says of itself, besides its answers, where the browser has Web Locks: whoever gets this lock knows that
 * the worker is gone. However busy it is, it holds it.
 */
export type Alive = { readonly lock: string };

/**
 * The worker's service. Long work runs in slices of about 10 ms, the newest chunk first; a request that is no longer
 * wanted is dropped by `cancel`. User errors come back as answers, never as exceptions.
 */
export interface Simulator {
  /** The handshake: answers at once. */
  hello(version: number): Promise<{ readonly version: number }>;
  open(request: OpenRequest): Promise<Answer<RunInfo>>;
  /** What can run on any network. */
  offers(): Promise<readonly Offer[]>;
  /** The text of a file, in whatever encoding it is. */
  readText(bytes: Uint8Array): Promise<Answer<string>>;
  summarize(name: string, bytes: Uint8Array): Promise<Answer<FileSummary>>;
  openFile(request: OpenFileRequest): Promise<Answer<RunInfo>>;
  /**
   * `null` when it was cancelled by a newer request of the same `slot`, or lies beyond the end. With a `port`, the
   * lists come through it in parts, then null, and are empty in the answer: a large chunk in one message would hold the
   * page.
   */
  chunk(request: ChunkRequest, slot: ChunkSlot, port?: ChunkPort): Promise<EventChunk | null>;
  /**
   * The last event at or before this time (−1: none), computing the tape so far if need be. Called off by a newer
   * `locate` of the same run, or by `interrupt`, it answers with the last event computed so far.
   */
  locate(run: RunId, branch: BranchId, time: Nanoseconds): Promise<number>;
  /** Calls off `locate` and the `current` chunk of a run. */
  interrupt(run: RunId): Promise<void>;
  /** Null while no such work is being done, or where it cannot say how far it has come. */
  progress(task: Task): Promise<Progress | null>;
  /**
   * Ends such work early. A recording that is being opened, and a branch that is being made, are whole all the same
   * (`BranchInfo.early`); `export` and `share` leave out the digest; `digest` and `capture` answer with null.
   */
  stop(task: Task): Promise<void>;
  branch(run: RunId, parent: BranchId, edit: BranchEdit): Promise<Answer<BranchInfo>>;
  index(run: RunId, branch: BranchId): Promise<TapeIndex>;
  /** Asks the worker to compute ahead to this time. */
  computeTo(run: RunId, branch: BranchId, time: Nanoseconds): Promise<void>;
  inspect(run: RunId, branch: BranchId, event: number, node: NodeId, process: string): Promise<Inspection | null>;
  /**
   * What can be said in numbers of the tape up to this event. Null where it was called off by a newer request for the
   * same run and place, the tape ends before, or the run is closed.
   */
  measure(run: RunId, branch: BranchId, event: number, where?: MeasuredAt): Promise<Measures | null>;
  /**
   * What data would do if a link were cut at this event: a run of its own finds out. Null where nothing is sent there,
   * or the routes would not settle; or it was called off by a newer question about the same run.
   */
  detours(run: RunId, branch: BranchId, event: number, link: LinkId): Promise<Detours | null>;
  /** Why an event happened; with `missing`, also why something has not come to where it is missed. */
  why(run: RunId, branch: BranchId, event: number, missing: Missing | null): Promise<Why>;
  /**
   * Whether a loss would have been avoided if one thing had been otherwise: what was done at the event `cause`, or a
   * setting. The run is played again for each. Null where it was called off by a newer question about the same run.
   */
  trials(run: RunId, branch: BranchId, loss: Violation, cause: number | null): Promise<readonly Trial[] | null>;
  /** What clients did in the part of the tape that is known. */
  operations(run: RunId, branch: BranchId): Promise<OperationHistory>;
  /**
   * The packets in the part of the tape that is known, through a display filter in the syntax of Wireshark; an empty
   * one shows all. Rows are told from the one called `first`, at most 500; of each also what it has under the names of
   * `fields`.
   */
  packets(
    run: RunId,
    branch: BranchId,
    filter: string,
    first: number,
    fields?: readonly string[],
  ): Promise<Answer<PacketList>>;
  /**
   * Null where no such packet has been on a link. Its bytes have the changes and damages up to `event`; without it,
   * all.
   */
  packet(run: RunId, branch: BranchId, packet: PacketId, event?: number): Promise<PacketDetail | null>;
  /** Of a run that tells a capture: a scenario with the same hosts, delays, sizes and rates, which can be changed. */
  simulate(run: RunId): Promise<Answer<Scenario>>;
  /** All packets of that part as a file. */
  capture(run: RunId, branch: BranchId, form: CaptureForm): Promise<Uint8Array | null>;
  /**
   * SHA-256 over the events before `events` (all to the horizon where nothing is said). Null where it was called off.
   */
  digest(run: RunId, branch: BranchId, events?: number): Promise<string | null>;
  /**
   * Of a run that was opened from a recording: sentences on whether its violations still happen, and whether its
   * built-in scenario has changed. The answer comes when the recorded branch has been computed to its end.
   */
  findings(run: RunId, isSameTape: boolean): Promise<readonly Problem[]>;
  /**
   * The run with all its branches, as it is looked at: `branch` at `playhead`. `besides` is what only the page knows.
   */
  export(run: RunId, branch: BranchId, playhead: number, extras?: RecordingExtras): Promise<Recording>;
  /**
   * The same as a link: the part of an address from `#` on. Null where it would be too long; then a file is the way.
   */
  share(run: RunId, branch: BranchId, playhead: number, extras?: RecordingExtras): Promise<string | null>;
  /** Opens what such a link holds. */
  openLink(link: string): Promise<Answer<RunInfo>>;
  /** A scenario or a recording as a file; or why that file could not be opened again. */
  save(document: Json): Promise<Answer<Uint8Array<ArrayBuffer>>>;
  /** Opens a recording that the page has kept. It is checked like one from outside, but may be longer. */
  openRecording(recording: Json): Promise<Answer<RunInfo>>;
  /** Checks such a recording and brings it up to the present version, without running it. */
  readRecording(recording: Json): Promise<Answer<Recording>>;
  /** Runs seeds with random faults, at once and without a pause: whoever asks has a worker of its own. */
  hunt(request: HuntRequest, seeds: readonly number[]): Promise<Answer<readonly HuntOutcome[]>>;
  /** Records how a seed fails; `small`: made small first, which takes some hundred runs. Null when it does not fail. */
  counterexample(request: HuntRequest, seed: number, small: boolean): Promise<Answer<Counterexample | null>>;
  /**
   * Explores until so many states are known, at once and without a pause; null goes on with what was asked for last.
   */
  explore(request: ExploreRequest | null, states: number): Promise<Answer<Explored>>;
  /**
   * The shortest way to the first violation that exploring has found, as a run; null where there is none, or no run can
   * go that way.
   */
  exploredWay(): Promise<Counterexample | null>;
  close(run: RunId): Promise<void>;
}

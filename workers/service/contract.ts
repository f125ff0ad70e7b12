/** The interface through which the page calls the worker. The data types are in `workers/core/contract/`. */
import type { PartPositions } from '../core/model/part-positions.ts';
import type { CodePermission, RunningCode } from '../core/model/fault.ts';
import type { Consequence } from '../core/model/consequence.ts';
import type { Parameter, Scenario, Source } from '../core/model/scenario.ts';
import type { FileSummary, Offer, OpenFileRequest, OpenRequest } from '../core/contract/open.ts';
import type { PlannedStep, PlannedSuggestion, StepMark, TaskStart, Verdict } from '../core/contract/lesson.ts';
import type { Suggestion } from '../core/model/presentation/suggestion.ts';
import type { Attempt, Lesson, Response, Task as LessonTask } from '../core/model/presentation/lesson.ts';
import type { StepTables } from '../core/model/presentation/steps.ts';
import type { KeySteps } from '../core/contract/key-steps.ts';
import type { NodeChallenge } from '../core/contract/node-challenge.ts';
import type { OperationHistory } from '../core/contract/operations.ts';
import type { CaptureForm, PacketDetail, PacketList } from '../core/contract/packets.ts';
import type { Progress, Task } from '../core/contract/progress.ts';
import type { RecordingExtras, Recording } from '../core/contract/recording.ts';
import type { BranchAnswer, Compared, PartAlone } from '../core/contract/answer.ts';
import type { Plan, RunBeside, RunBranch, SharedActions } from '../core/contract/actions.ts';
import type { Action, Intervention } from '../core/model/intervention.ts';
import type { BranchEdit, BranchId } from '../core/contract/branch.ts';
import type { Result, BranchInfo, Problem, RunId, RunInfo } from '../core/contract/run.ts';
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
import type { Measurement, SweepMethod, SweepPlan, SweepRequest, Variable } from '../core/contract/sweep.ts';
import type { Trial, Why } from '../core/contract/why.ts';
import type { Missing, Violation } from '../core/model/invariant.ts';
import type { Json, JsonObject } from '../core/util/json.ts';
import type { LargePart } from '../core/model/presentation/chart.ts';
import type { PacketId } from '../core/model/packet.ts';
import type { Nanoseconds } from '../core/model/time.ts';
import type { LinkId, NodeId } from '../core/model/topology.ts';
import type { ShortForm } from '../core/contract/short.ts';
import type {
  FailureTrial,
  Failure,
  Fixes,
  ReportRequest,
  Spot,
  TrialTerms,
  WeakSpotPlan,
} from '../core/contract/weak-spots.ts';
import type { AvailabilityPlan, AvailabilityTrial, DesignChange, TrialSample } from '../core/contract/availability.ts';
import type { Followed, FollowQuery, RequestOffers } from '../core/contract/follow.ts';

export type * from '../core/contract/availability.ts';
export type * from '../core/contract/types.ts';
export { withInstance } from '../core/contract/with-instance.ts';
export { assembleRecording } from '../core/contract/assemble-recording.ts';
export { recordedBranches, recordedNumbers } from '../core/contract/recorded-branches.ts';
export type * from '../core/contract/follow.ts';
export { endAtAnswer } from '../core/contract/key-steps.ts';
export { isBySlider, keptBy, listDropped } from '../core/contract/source-edits.ts';
export type { ProtocolDefinition, Self } from '../protocols/algorithms/own/interface.ts';

/** The version of this interface. Raised with every change that an older page or worker would misunderstand. */
export const CONTRACT_VERSION = 1;

/**
 * Lets the page detect that the worker has died. The worker holds the named Web Lock for its whole lifetime, and the
 * page requests the same lock, so the page is granted it only once the worker is gone.
 */
export type Alive = { readonly lock: string };

/**
 * The callback that the worker calls before it compiles or runs a user's source code. If permission is refused, the
 * call that needed the code fails with the problem `code.consent`, whose argument `code` is the source.
 */
export type MayRun = (code: string) => Promise<CodePermission>;

/**
 * The worker's message that sandboxed code is blocking it; `blockedBy` is null once the worker responds again. If
 * `isStopped`, the sandbox has aborted the code and the worker must be replaced.
 */
export type Blocked = { readonly blockedBy: RunningCode | null; readonly isStopped: boolean };

/**
 * The worker's service. Long work runs in slices of about 10 ms, the newest chunk request first. Errors in the user's
 * input come back as answers, never as exceptions.
 */
export interface Simulator {
  /** The handshake. Answers at once with the worker's `CONTRACT_VERSION`. */
  hello(version: number, mayRun?: MayRun): Promise<{ readonly version: number }>;
  open(request: OpenRequest): Promise<Result<RunInfo>>;
  /** The protocols, each with a way to assign its roles to nodes, that the user can run on a hand-drawn network. */
  offers(): Promise<readonly Offer[]>;
  /** A branch's scenario in the short form, with the positions of its parts if these are given. */
  shortForm(run: RunId, branch: BranchId, positions?: PartPositions): Promise<ShortForm>;
  /**
   * Parses and expands the text of a short-form scenario. On failure, the problem lists each error with its position.
   */
  readShort(text: string): Promise<Result<Scenario>>;
  /** Gives pasted parts the comments and the place that they had in the text before they were cut. */
  restoreCut(source: Required<Source>, beforeCut: string): Promise<Source>;
  /** Expands a parsed short-form scenario into a full scenario. */
  expand(document: JsonObject): Promise<Result<Scenario>>;
  /** The Maelstrom challenges for which the user can write a node, each with starter code. */
  nodeChallenges(): Promise<readonly NodeChallenge[]>;
  /** Decodes a text file in any supported encoding. */
  readText(bytes: Uint8Array): Promise<Result<string>>;
  summarize(name: string, bytes: OpenFileRequest['bytes']): Promise<Result<FileSummary>>;
  openFile(request: OpenFileRequest): Promise<Result<RunInfo>>;
  /**
   * Reads a chunk (a block of consecutive events). With a `port`, the chunk's large arrays are sent through the port in
   * parts, followed by null, and are empty in the result: one large message would block the page.
   * @returns null if a newer request for the same `slot` cancelled this one, or the run ends before the chunk
   */
  chunk(request: ChunkRequest, slot: ChunkSlot, port?: ChunkPort): Promise<EventChunk | null>;
  /**
   * The last event at or before a time (−1: none), simulating as far as needed. If a newer `locate` of the same run or
   * `interrupt` cancels the call, the answer is the last event computed so far.
   */
  locate(run: RunId, branch: BranchId, time: Nanoseconds): Promise<number>;
  /** Cancels a run's pending `locate` and its pending request for the `current` chunk. */
  interrupt(run: RunId): Promise<void>;
  /** The progress of a task; null if the task is not running or cannot measure its progress. */
  progress(task: Task): Promise<Progress | null>;
  /**
   * Stops a long task early. The effect depends on the call that is pending:
   * - Opening a recording and creating a branch still succeed (the branch gets `early` set).
   * - `export` and `share` leave out the digest.
   * - `digest` and `capture` return null.
   * - Reading a capture file fails.
   */
  stop(task: Task): Promise<void>;
  branch(run: RunId, parent: BranchId, edit: BranchEdit): Promise<Result<BranchInfo>>;
  /** Frees the events of a branch that is not expected to be shown again. If it is, they are computed anew. */
  release(place: RunBranch): Promise<void>;
  /** The settings of these names that a branch has. The `default` of each is its value there, or null without one. */
  settings(place: RunBranch, names: readonly string[]): Promise<readonly Parameter[]>;
  /** Actions of one instant on a system, with the part, region or border that they select together. */
  selectTargets(place: RunBranch, time: Nanoseconds, actions: readonly Action[]): Promise<readonly Action[]>;
  shareActions(from: RunBranch, to: RunBranch, time: Nanoseconds, actions: readonly Action[]): Promise<SharedActions>;
  /** The instances that only one of two runs has, and that escape a fault which names each of the others. */
  listSpared(a: RunBranch, b: RunBranch): Promise<readonly NodeId[]>;
  /** @param all the side-by-side runs, which begin again together */
  planInstances(place: RunBranch, all: readonly RunBranch[], action: Intervention, meansDesign: boolean): Promise<Plan>;
  index(run: RunId, branch: BranchId): Promise<TapeIndex>;
  inspect(run: RunId, branch: BranchId, event: number, node: NodeId, process: string): Promise<Inspection | null>;
  /**
   * The metrics and charts up to an event.
   * @param parts the optional, large results to include; the others are empty. Default: all
   * @param playhead the time at which to evaluate the metrics, if that is later than the event
   * @returns null if a newer request for the same run and `where` cancelled this one, the run ends before the event, or
   * the run is closed
   */
  measure(
    run: RunId,
    branch: BranchId,
    event: number,
    where?: MeasuredAt,
    parts?: readonly LargePart[],
    playhead?: Nanoseconds,
  ): Promise<Measures | null>;
  /**
   * Where traffic would move if a link were cut at this event, found by a separate run.
   * @returns null if the link carries no data, the routes do not converge, or a newer request for the same run
   *   cancelled this one
   */
  detours(run: RunId, branch: BranchId, event: number, link: LinkId): Promise<Detours | null>;
  /**
   * How a branch differs from another run, found by simulating both to their end.
   * @returns null if there is nothing to compare with, or a newer request for the same run cancelled this one
   */
  answer(run: RunId, branch: BranchId, compared: Compared): Promise<Result<BranchAnswer | null>>;
  /**
   * What each part's share of an answered action does alone, the worst first. Empty unless it hits several parts.
   * @returns null if the answer compares two runs, or a newer request for the same run cancelled this one
   */
  partsAlone(
    run: RunId,
    branch: BranchId,
    answer: Pick<BranchAnswer, 'without' | 'until'>,
  ): Promise<readonly PartAlone[] | null>;
  /**
   * The key steps of a branch: from its last action on, or else from the time at which the scenario opens.
   * @param beside run B of a pair, whose run A is `run`
   * @param isReopened a change of settings has opened the run
   * @returns null if a run is closed, or a newer request for the same run cancelled this one
   */
  keySteps(run: RunId, branch: BranchId, beside?: RunBeside, isReopened?: boolean): Promise<KeySteps | null>;
  /** The main request of each node, with its value filled in. */
  requests(run: RunId, branch: BranchId): Promise<RequestOffers>;
  /** @returns null if the branch has no such unit, its run is closed, or a newer query has cancelled this one */
  follow(run: RunId, branch: BranchId, query: FollowQuery): Promise<Followed | null>;
  /**
   * How the run goes on after the cut, crash or repair at this event, found by simulating on from there.
   * @returns null if a newer request for the same run cancelled this one
   */
  consequence(run: RunId, branch: BranchId, event: number): Promise<Consequence | null>;
  /** The causal chain of an event; with `missing`, also the chain that explains why a result has not reached a node. */
  why(run: RunId, branch: BranchId, event: number, missing: Missing | null): Promise<Why>;
  /**
   * Finds what would have avoided `loss`, such as a lost write, by repeating the run with one change at a time: without
   * the intervention at the event `cause`, or with another value of one parameter.
   * @returns null if a newer request for the same run cancelled this one
   */
  trials(run: RunId, branch: BranchId, loss: Violation, cause: number | null): Promise<readonly Trial[] | null>;
  /** The history of client operations among the events computed so far. */
  operations(run: RunId, branch: BranchId): Promise<OperationHistory>;
  /**
   * The protocol's tables of steps after an event.
   * @returns null if a newer request for the same run cancelled this one
   */
  steps(run: RunId, branch: BranchId, event: number): Promise<StepTables | null>;
  /**
   * The packets, among the events computed so far, that match a Wireshark display filter; an empty filter matches all.
   * @param first the index of the first row; at most 500 rows are returned
   * @param fields further fields to include in each row
   */
  packets(
    run: RunId,
    branch: BranchId,
    filter: string,
    first: number,
    fields?: readonly string[],
  ): Promise<Result<PacketList>>;
  /**
   * The bytes and layers of a packet, with the changes and damage up to `event` (default: all).
   * @returns null if the packet has not been on a link
   */
  packet(run: RunId, branch: BranchId, packet: PacketId, event?: number): Promise<PacketDetail | null>;
  /** For a run that replays a capture: an editable scenario with the same hosts, delays, sizes and rates. */
  simulate(run: RunId, manifests?: { readonly name: string; readonly bytes: Uint8Array }): Promise<Result<Scenario>>;
  /**
   * Exports the packets of the events computed so far as a file.
   * @returns null if the export was stopped
   */
  capture(run: RunId, branch: BranchId, form: CaptureForm): Promise<Uint8Array | null>;
  /**
   * The hash of the first `events` events (default: all up to the scenario's end time).
   * @returns null if the computation was cancelled
   */
  digest(run: RunId, branch: BranchId, events?: number): Promise<string | null>;
  /**
   * For a run that was opened from a recording: whether the recorded violations still happen, and whether the built-in
   * scenario has changed. Resolves when the recorded branch has been computed to its end.
   * @param isSameTape whether the replay's events are the same as the recorded ones
   */
  findings(run: RunId, isSameTape: boolean): Promise<readonly Problem[]>;
  /**
   * The run as a recording with all its branches, positioned at `playhead` in `branch`.
   * @param extras the view state and comment, which only the page knows
   */
  export(run: RunId, branch: BranchId, playhead: number, extras?: RecordingExtras): Promise<Recording>;
  /**
   * The run as a share link: the part of a URL from `#` on.
   * @returns null if the link would be too long
   */
  share(run: RunId, branch: BranchId, playhead: number, extras?: RecordingExtras): Promise<string | null>;
  /** Opens a share link. */
  openLink(link: string): Promise<Result<RunInfo>>;
  /** Serialises a scenario or a recording, and checks that the file can be opened again. */
  save(document: Json): Promise<Result<Uint8Array<ArrayBuffer>>>;
  /**
   * Opens a recording that the page has autosaved. The recording is validated like a file, but without the limits on
   * length.
   */
  openRecording(recording: Json): Promise<Result<RunInfo>>;
  /** Validates an autosaved recording and migrates it to the current version, without running it. */
  readRecording(recording: Json): Promise<Result<Recording>>;
  /**
   * Searches for violations: runs the scenario with random faults, once for each seed. Blocks the worker, so the caller
   * uses a separate worker.
   */
  hunt(request: HuntRequest, seeds: readonly number[]): Promise<Result<readonly HuntOutcome[]>>;
  /**
   * Records the failure of a seed.
   * @param small whether to shrink the failure first, which takes some hundred runs
   * @returns null if the seed does not fail
   */
  counterexample(request: HuntRequest, seed: number, small: boolean): Promise<Result<Counterexample | null>>;
  /**
   * Runs the model checker until it has found `states` states. Blocks the worker. A null `request` continues the
   * previous search.
   */
  explore(request: ExploreRequest | null, states: number): Promise<Result<Explored>>;
  /**
   * The shortest path to the first violation that `explore` found, as a replayable run; null if there is no violation,
   * or the simulator cannot reproduce the path.
   */
  exploredWay(): Promise<Counterexample | null>;
  /** The settings that a sweep can vary in a scenario which has been opened. */
  variables(request: OpenRequest): Promise<readonly Variable[]>;
  planSweep(request: SweepRequest): Promise<Result<SweepPlan>>;
  /** Measures one run of a sweep. Blocks the worker, so the caller uses separate workers. */
  sweepRun(request: OpenRequest, method: SweepMethod): Promise<Result<Measurement>>;
  /** Lets a scenario settle, and lists its single failures. Blocks the worker, as does trying one. */
  planWeakSpots(request: OpenRequest): Promise<Result<WeakSpotPlan>>;
  tryFailure(request: OpenRequest, terms: TrialTerms, trial: FailureTrial): Promise<Result<Spot>>;
  /** Tries remedies against a weak spot of a system. Blocks the worker for some seconds. */
  findFixes(request: OpenRequest, spot: Spot): Promise<Result<Fixes>>;
  /** Lets a scenario settle, and finds the targets of its `failures`. Blocks the worker, as do the next two. */
  planAvailability(request: OpenRequest): Promise<Result<AvailabilityPlan>>;
  sampleTrial(request: OpenRequest, plan: AvailabilityPlan, trial: AvailabilityTrial): Promise<Result<TrialSample>>;
  listChanges(request: OpenRequest, original: Scenario, failure: Failure | null): Promise<Result<DesignChange[]>>;
  /** @returns the report as HTML */
  writeReport(request: OpenRequest, report: ReportRequest): Promise<Result<string>>;
  /** Finds where each step of a lesson happens, by simulating a branch's scenario in a separate run. */
  planLesson(run: RunId, branch: BranchId, lesson: Lesson): Promise<Result<readonly PlannedStep[]>>;
  /**
   * Translates an action that the scenario suggests to the user into the interventions to apply in `branch`, with the
   * playhead at `now`.
   */
  planSuggestion(
    run: RunId,
    branch: BranchId,
    suggestion: Suggestion,
    now: Nanoseconds,
  ): Promise<Result<PlannedSuggestion>>;
  /** Judges whether a learner's attempt solves a lesson's task on the scenario of a branch. */
  judgeTask(run: RunId, branch: BranchId, task: LessonTask, start: TaskStart, attempt: Attempt): Promise<Verdict>;
  /** Grades a learner's responses to a lesson, step by step, as `netsplit grade` does. */
  markLesson(
    run: RunId,
    branch: BranchId,
    lesson: Lesson,
    responses: readonly Response[],
  ): Promise<Result<readonly StepMark[]>>;
  close(run: RunId): Promise<void>;
}

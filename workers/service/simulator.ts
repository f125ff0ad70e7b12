/** The simulator as a service: runs and their branches, for the page's worker and for Node alike. */
import { judgeRun } from '../analysis/figures.ts';
import {
  type Why,
  CONTRACT_VERSION,
  type Answer,
  type RecordingExtras,
  type BranchEdit,
  type BranchId,
  type BranchInfo,
  type CaptureForm,
  type Counterexample,
  type Detours,
  type Explored,
  type ExploreRequest,
  type FileSummary,
  type HuntOutcome,
  type HuntRequest,
  type Inspection,
  type LargePart,
  type MayRun,
  type NodeChallenge,
  type MeasuredAt,
  type Measurement,
  type Measures,
  type SweepMethod,
  type SweepPlan,
  type SweepRequest,
  type Variable,
  type Offer,
  type OpenFileRequest,
  type OpenRequest,
  type OperationHistory,
  type PlannedStep,
  type PlannedSuggestion,
  type Problem,
  type Recording,
  type EventChunk,
  type ChunkPort,
  type ChunkRequest,
  type ChunkSlot,
  type PacketDetail,
  type PacketList,
  type Progress,
  type RunId,
  type RunInfo,
  type ShortForm,
  type Simulator,
  type StepMark,
  type TapeIndex,
  type TaskStart,
  type Verdict,
  type Task,
  type Trial,
} from './contract.ts';
import { drawn } from '../io/scenarios/drawn.ts';
import { readFilter } from '../io/scenarios/filter.ts';
import { InputError } from '../io/text/input-error.ts';
import { offersOf } from '../io/scenarios/placement.ts';
import { scenarioFindings } from '../io/recordings/replay-report.ts';
import { checkIntervention, namesOf } from '../io/scenarios/scenario.ts';
import { checkMemory } from '../io/scenarios/size.ts';
import { Follower } from './tape-follower.ts';
import { Jobs, Urgency } from './jobs.ts';
import { KEYFRAME_BUDGET } from '../core/tape/keyframes.ts';
import { isOfRealProcesses, protocolsOf } from '../core/kernel/folds.ts';
import { recordChunk } from '../core/tape/event-chunk.ts';
import { findNode, type Setup } from '../core/kernel/world.ts';
import type { Consequence } from '../core/model/consequence.ts';
import type { Json, JsonObject } from '../core/util/json.ts';
import type { Missing, Violation } from '../core/model/invariant.ts';
import type { PacketId } from '../core/model/packet.ts';
import type { Attempt, Lesson, Response, Task as LessonTask } from '../core/model/presentation/lesson.ts';
import type { Suggestion } from '../core/model/presentation/suggestion.ts';
import type { Judging } from '../analysis/lessons/judge.ts';
import type { Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Nanoseconds } from '../core/model/time.ts';
import type { LinkId, NodeId } from '../core/model/topology.ts';
import { partsOf, withoutLists } from './chunk-parts.ts';
import { Runs } from './runs.ts';
import type { FileLoader } from './file-loader.ts';
import { attachmentOf } from '../core/model/attachment.ts';
import type { Searches } from './searches.ts';
import { progressOf, progressUntil, Tasks, type Track } from './tasks.ts';
import type { Catalog } from '../protocols/catalog.ts';
import { registryFor } from '../io/scenarios/needs.ts';
import { requestedScenario } from './requested-scenario.ts';

// The first picture does without files, packets and analyses, which are two thirds of the worker's code. A run may be
// closed while a method waits for such a part.
const loadFiles = () => import('./files.ts');
const loadRecordings = () => import('./recordings.ts');
const loadRerun = () => import('../io/scenarios/rerun.ts');
const loadPackets = () => import('./packets.ts');
const loadLessons = () => import('./lessons.ts');
const loadAnalyses = () => import('./analyses.ts');

const LARGE_PARTS: readonly LargePart[] = ['charts', 'tracks', 'activity'];

/** User errors become answers; anything else is a fault of ours and goes up. */
async function answered<Value>(work: () => Value | Promise<Value>): Promise<Answer<Value>> {
  try {
    return { ok: true, value: await work() };
  } catch (error) {
    if (error instanceof InputError) return { ok: false, problem: error.problem };
    throw error;
  }
}

/** An intervention from the page is validated like one in a file. */
function checkEdit(edit: BranchEdit, setup: Setup, registry: Registry): void {
  const { scenario, interventions } = setup;
  if (protocolsOf(scenario, setup.registry).some(({ view }) => view.recorded)) throw new InputError('capture.fixed');
  if (isOfRealProcesses(scenario, setup.registry)) throw new InputError('node.recorded');
  if (edit.kind === 'draw') {
    const after = drawn(scenario, edit.do, registry);
    checkMemory(after, registry, after.horizon);
  } else if (edit.kind !== 'remove') {
    checkIntervention(edit.do, namesOf(scenario, interventions, registry), 'do');
  }
}

/**
 * @param catalog The protocols that scenarios may name, and the scenarios that can be opened by id.
 * @param keyframeBudget Bytes of keyframes that the open runs keep together, where its request does not say otherwise.
 */
export function createSimulator(catalog: Catalog, keyframeBudget = KEYFRAME_BUDGET): Simulator {
  return new Service(catalog, keyframeBudget);
}

class Service implements Simulator {
  #catalog: Catalog;
  readonly #jobs = new Jobs();
  readonly #tasks = new Tasks();
  readonly #runs: Runs;
  /** Follow the branch whose clients' operations, or whose packets, somebody looks at. */
  readonly #operations = new Follower(async (setup) => new (await loadAnalyses()).OperationsReader(setup));
  readonly #traffic = new Follower(async (setup) => new (await loadPackets()).TrafficReader(setup));
  #searches: Searches | null = null;
  #files: FileLoader | null = null;

  constructor(catalog: Catalog, keyframeBudget: number) {
    this.#catalog = catalog;
    this.#runs = new Runs(this.#jobs, keyframeBudget);
  }

  async hello(_version: number, mayRun?: MayRun): Promise<{ readonly version: number }> {
    if (mayRun) this.#catalog = { ...this.#catalog, mayRun: (code) => mayRun(code) };
    return { version: CONTRACT_VERSION };
  }

  async open(request: OpenRequest): Promise<Answer<RunInfo>> {
    return answered(async () => {
      const { scenario: requested, registry } = await requestedScenario(request, this.#catalog);
      const scenario = attachmentOf(requested) ? await (await this.#loadFiles()).attach(requested) : requested;
      return this.#runs.start(scenario, registry, request.keyframeBudget);
    });
  }

  async offers(): Promise<readonly Offer[]> {
    return offersOf(await this.#catalog.registry());
  }

  async shortForm(run: RunId, branch: BranchId): Promise<ShortForm> {
    const { scenario } = this.#runs.find(run, branch).branch.tape.setup;
    const { shortFormOf } = await import('../io/scenarios/short/describe.ts');
    return shortFormOf(scenario, await registryFor({ ...scenario, runs: {} }, this.#catalog));
  }

  async readShort(text: string): Promise<Answer<Scenario>> {
    const { loadShort } = await import('../io/scenarios/short/describe.ts');
    return answered(async () => (await loadShort(text, this.#catalog)).scenario);
  }

  async nodeChallenges(): Promise<readonly NodeChallenge[]> {
    return (await import('../io/maelstrom/starters/starters.ts')).nodeChallenges;
  }

  async expand(document: JsonObject): Promise<Answer<Scenario>> {
    const { expandShort } = await import('../io/scenarios/short/describe.ts');
    return answered(
      async () => expandShort(document, await registryFor({ source: { document } }, this.#catalog)).scenario,
    );
  }

  async readText(bytes: Uint8Array): Promise<Answer<string>> {
    const { decodeText, unpacked } = await loadFiles();
    return answered(() => decodeText(unpacked(bytes)));
  }

  async #loadFiles(): Promise<FileLoader> {
    const files = await loadFiles();
    return (this.#files ??= new files.FileLoader(this.#jobs, this.#tasks));
  }

  async summarize(name: string, bytes: OpenFileRequest['bytes']): Promise<Answer<FileSummary>> {
    return answered(async () => (await this.#loadFiles()).summarize({ name, bytes }, this.#catalog));
  }

  async openFile(request: OpenFileRequest): Promise<Answer<RunInfo>> {
    // Taken before anything is awaited, so that a stop during that time counts.
    const track = this.#tasks.stoppable('run');
    return answered(async () => {
      const opened = await (await this.#loadFiles()).open(request, this.#catalog);
      if ('netsplit' in opened) return this.#reopen(opened, track);
      return this.#runs.start(opened, await registryFor(opened, this.#catalog));
    });
  }

  async openLink(link: string): Promise<Answer<RunInfo>> {
    const track = this.#tasks.stoppable('run');
    const { readLink } = await loadRecordings();
    return answered(async () => this.#reopen(await readLink(link, this.#catalog), track));
  }

  async openRecording(recording: Json): Promise<Answer<RunInfo>> {
    const track = this.#tasks.stoppable('run');
    const read = await this.readRecording(recording);
    if (!read.ok) return read;
    const { value } = read;
    return answered(async () =>
      this.#reopen(attachmentOf(value.scenario) ? await (await this.#loadFiles()).attachAll(value) : value, track),
    );
  }

  async readRecording(recording: Json): Promise<Answer<Recording>> {
    const { loadRecording } = await loadRecordings();
    return answered(() => loadRecording(recording, this.#catalog, false));
  }

  async save(document: Json): Promise<Answer<Uint8Array<ArrayBuffer>>> {
    return answered(async () => (await loadFiles()).saved(document, this.#catalog));
  }

  async #reopen(recording: Recording, track: Track): Promise<RunInfo> {
    return this.#runs.reopen(recording, await registryFor(recording, this.#catalog), track);
  }

  async chunk(request: ChunkRequest, slot: ChunkSlot, port?: ChunkPort): Promise<EventChunk | null> {
    const { run, branch } = this.#runs.find(request.run, request.branch);
    for (const other of run.branches) if (other !== branch) other.tape.rest();
    const { tape } = branch;
    const isFar = slot === 'current' && request.first > tape.events;
    const steps = recordChunk(tape, request);
    const work = isFar ? this.#tasks.reported('run', steps, () => progressOf(tape.events, request.first)) : steps;
    const recorded = this.#jobs.newest(
      `${request.run}/chunk/${slot}`,
      slot === 'current' ? Urgency.picture : Urgency.ahead,
      work,
    );
    if (isFar) this.#runs.computeAhead(run, request.branch);
    const chunk = await recorded;
    if (!chunk || !port) return chunk;
    for (const part of partsOf(chunk)) port.postMessage(part);
    port.postMessage(null);
    return withoutLists(chunk);
  }

  async locate(run: RunId, branch: BranchId, time: Nanoseconds): Promise<number> {
    const found = this.#runs.find(run, branch);
    const { tape } = found.branch;
    const isFar = tape.nextTime !== null && tape.nextTime <= time;
    const work = isFar
      ? this.#tasks.reported('run', tape.locate(time), () => progressUntil(tape, time))
      : tape.locate(time);
    const located = this.#jobs.newest(`${run}/locate`, Urgency.picture, work);
    if (isFar) this.#runs.computeAhead(found.run, branch);
    return (await located) ?? tape.events - 1;
  }

  async interrupt(run: RunId): Promise<void> {
    this.#jobs.callOff(`${run}/locate`);
    this.#jobs.callOff(`${run}/chunk/current`);
  }

  async progress(task: Task): Promise<Progress | null> {
    return this.#tasks.progress(task);
  }

  async stop(task: Task): Promise<void> {
    this.#tasks.stop(task);
    this.#jobs.advanceAll();
  }

  async branch(run: RunId, parent: BranchId, edit: BranchEdit): Promise<Answer<BranchInfo>> {
    const found = this.#runs.find(run, parent);
    if (
      'id' in edit &&
      edit.kind !== 'add' &&
      !found.branch.info.interventions.some((intervention) => intervention.id === edit.id)
    ) {
      return { ok: false, problem: { key: 'branch.no-intervention', args: { id: edit.id } } };
    }
    const { setup } = found.branch.tape;
    const made = await answered(async () => {
      const registry = await this.#registryAfter(edit, setup);
      checkEdit(edit, setup, registry);
      const repeats = edit.kind === 'draw' && edit.do.kind === 'source' && edit.do.rerun;
      const again = repeats
        ? (await loadRerun()).rerun(setup, drawn(setup.scenario, edit.do, registry), registry)
        : undefined;
      const track = this.#tasks.stoppable('run');
      return this.#jobs.finish(Urgency.picture, found.run.fork(found.branch, edit, track, registry, again));
    });
    if (made.ok) this.#runs.computeAhead(found.run, made.value.branch);
    return made;
  }

  /** Some edits of a scenario bring other protocols. */
  async #registryAfter(edit: BranchEdit, { scenario, registry }: Setup): Promise<Registry> {
    if (edit.kind !== 'draw') return registry;
    if (edit.do.kind === 'settings') return registryFor(scenario, this.#catalog);
    return ['run', 'source'].includes(edit.do.kind) ? registryFor({ ...edit.do, runs: {} }, this.#catalog) : registry;
  }

  async index(run: RunId, branch: BranchId): Promise<TapeIndex> {
    const found = this.#runs.find(run, branch).branch;
    return found.tape.index(branch, this.#runs.isAhead(found));
  }

  async computeTo(run: RunId, branch: BranchId, time: Nanoseconds): Promise<void> {
    const found = this.#runs.find(run, branch);
    found.branch.wanted = Math.max(found.branch.wanted, time);
    this.#runs.computeAhead(found.run, branch);
  }

  async inspect(
    run: RunId,
    branch: BranchId,
    event: number,
    node: NodeId,
    process: string,
  ): Promise<Inspection | null> {
    const { tape } = this.#runs.find(run, branch).branch;
    const kernel = await this.#jobs.run(Urgency.answer, tape.kernelAt(event + 1)).done;
    if (!kernel) return null;
    const { world } = kernel;
    const index = world.nodes[findNode(world, node)]?.processes.find(
      (candidate) => world.processes[candidate]!.name === process,
    );
    const record = index === undefined ? undefined : world.processes[index]!;
    tape.leave(world);
    return record?.state === undefined
      ? null
      : { event, state: record.state, panels: record.entry.view.panels(record.state) };
  }

  async measure(
    run: RunId,
    branch: BranchId,
    event: number,
    where: MeasuredAt = 'playhead',
    parts = LARGE_PARTS,
    playhead?: Nanoseconds,
  ): Promise<Measures | null> {
    // The page may still poll a run that is being closed.
    const tape = this.#runs.tape(run, branch);
    if (!tape) return null;
    const kernel = await this.#jobs.newest(`${run}/measure/${where}`, Urgency.answer, tape.kernelAt(event + 1));
    if (!kernel) return null;
    const { world, folds, worldView } = kernel;
    tape.leave(world);
    const readAt = kernel.readingTime(playhead);
    const work = folds.report(world, readAt)!;
    const system = folds.system(world, 'recent', work);
    const charts = folds.chartReading(world, worldView);
    return {
      branch,
      event,
      time: world.time,
      metrics: folds.metricValues(world, readAt),
      drops: world.drops,
      work,
      system,
      expectations: judgeRun(kernel, readAt),
      windows: folds.countsByWindow(world, readAt),
      ...charts,
      warnings: system?.warning ? [system.warning, ...charts.warnings] : charts.warnings,
      ...Object.fromEntries(LARGE_PARTS.filter((part) => !parts.includes(part)).map((part) => [part, []])),
    };
  }

  async detours(run: RunId, branch: BranchId, event: number, link: LinkId): Promise<Detours | null> {
    const { detoursOf } = await loadAnalyses();
    const tape = this.#runs.tape(run, branch);
    return tape ? this.#jobs.newest(`${run}/detours`, Urgency.answer, detoursOf(tape, event, link)) : null;
  }

  async consequence(run: RunId, branch: BranchId, event: number): Promise<Consequence | null> {
    const { findConsequence } = await loadAnalyses();
    const tape = this.#runs.tape(run, branch);
    return tape ? this.#jobs.newest(`${run}/consequence`, Urgency.ahead, findConsequence(tape, event)) : null;
  }

  async why(run: RunId, branch: BranchId, event: number, missing: Missing | null): Promise<Why> {
    const { tape } = this.#runs.find(run, branch).branch;
    const { CausesReader } = await loadAnalyses();
    return this.#jobs.finish(Urgency.answer, new CausesReader(tape).why(event, missing));
  }

  async trials(run: RunId, branch: BranchId, loss: Violation, cause: number | null): Promise<readonly Trial[] | null> {
    const { trialsOf } = await loadAnalyses();
    const tape = this.#runs.tape(run, branch);
    return tape ? this.#jobs.newest(`${run}/trials`, Urgency.ahead, trialsOf(tape, loss, cause)) : null;
  }

  async operations(run: RunId, branch: BranchId): Promise<OperationHistory> {
    const { tape } = this.#runs.find(run, branch).branch;
    return this.#operations.ask(tape, (reader) => this.#jobs.finish(Urgency.answer, reader.read(tape.events)));
  }

  async packets(
    run: RunId,
    branch: BranchId,
    text: string,
    first: number,
    fields: readonly string[] = [],
  ): Promise<Answer<PacketList>> {
    const { tape } = this.#runs.find(run, branch).branch;
    // The file of a large capture may have changed since it was opened.
    const list = await answered(() => {
      const filter = text.trim() === '' ? null : readFilter(text);
      return this.#traffic.ask(tape, (reader) =>
        this.#jobs.finish(Urgency.answer, reader.list(tape.events, filter, first, fields)),
      );
    });
    return list.ok ? list.value : list;
  }

  async packet(run: RunId, branch: BranchId, packet: PacketId, event = Infinity): Promise<PacketDetail | null> {
    const { tape } = this.#runs.find(run, branch).branch;
    const detail = await answered(() =>
      this.#traffic.ask(
        tape,
        (reader) => this.#jobs.run(Urgency.answer, reader.detail(tape.events, packet, event)).done,
      ),
    );
    return detail.ok ? detail.value : null;
  }

  async simulate(run: RunId): Promise<Answer<Scenario>> {
    const { scenario } = this.#runs.find(run, 0).run;
    const { simulated } = await loadFiles();
    return answered(async () => simulated(scenario, await this.#catalog.registry()));
  }

  async capture(run: RunId, branch: BranchId, form: CaptureForm): Promise<Uint8Array | null> {
    const { setup, events } = this.#runs.find(run, branch).branch.tape;
    const track = this.#tasks.stoppable('export');
    const { captureOf } = await loadPackets();
    if (!this.#runs.tape(run, branch)) return null;
    let written = 0;
    const steps = captureOf(setup, events, form, (count) => (written = count));
    const work = track(steps, () => progressOf(written, events));
    return this.#jobs.named(`${run}/`, Urgency.answer, work);
  }

  async digest(run: RunId, branch: BranchId, events?: number): Promise<string | null> {
    const { tape, wanted } = this.#runs.find(run, branch).branch;
    // Checks a recording while it is looked at: nobody waits for that, and the run must be able to play meanwhile.
    if (events !== undefined) return this.#jobs.named(`${run}/`, Urgency.ahead, tape.digest(events));
    const track = this.#tasks.stoppable('digest');
    const last = await this.#jobs.named(
      `${run}/`,
      Urgency.answer,
      track(tape.locate(wanted), () => progressUntil(tape, wanted)),
    );
    if (last === null) return null;
    return this.#jobs.named(
      `${run}/`,
      Urgency.answer,
      track(tape.digest(last + 1), () => progressOf(tape.digested, last + 1)),
    );
  }

  async findings(id: RunId, isSameTape: boolean): Promise<readonly Problem[]> {
    const { run } = this.#runs.find(id, 0);
    const violations = await this.#jobs.newest(`${id}/findings`, Urgency.background, run.violationFindings(isSameTape));
    return [...(violations ?? []), ...(await scenarioFindings(run.scenario, this.#catalog))];
  }

  async export(run: RunId, branch: BranchId, playhead: number, extras: RecordingExtras = {}): Promise<Recording> {
    const { undone, scenarioOf, ...others } = extras;
    const found = this.#runs.find(run, scenarioOf ?? branch);
    const track = this.#tasks.stoppable('digest');
    const { recordRun, recordScenario, fromLastSource } = await loadRecordings();
    if (scenarioOf !== undefined) return { ...recordScenario(found.branch), ...others };
    const work = recordRun(found.run, found.branch, playhead, track, undone);
    const recording = await this.#jobs.finish(Urgency.answer, work);
    return fromLastSource({ ...recording, ...others }, found.branch.tape.setup.registry);
  }

  async share(run: RunId, branch: BranchId, playhead: number, extras?: RecordingExtras): Promise<string | null> {
    const recording = await this.export(run, branch, playhead, extras);
    return (await loadRecordings()).writeLink(recording, this.#catalog);
  }

  async hunt(request: HuntRequest, seeds: readonly number[]): Promise<Answer<readonly HuntOutcome[]>> {
    return answered(async () => (await this.#loadSearches()).hunt(request, seeds));
  }

  async counterexample(request: HuntRequest, seed: number, small: boolean): Promise<Answer<Counterexample | null>> {
    return answered(async () => (await this.#loadSearches()).counterexample(request, seed, small));
  }

  async explore(request: ExploreRequest | null, states: number): Promise<Answer<Explored>> {
    return answered(async () => (await this.#loadSearches()).explore(request, states));
  }

  async exploredWay(): Promise<Counterexample | null> {
    return (await this.#loadSearches()).exploredWay();
  }

  async #loadSearches(): Promise<Searches> {
    const searches = await import('./searches.ts');
    return (this.#searches ??= new searches.Searches(this.#catalog));
  }

  async variables(request: OpenRequest): Promise<readonly Variable[]> {
    return (await import('./sweeps.ts')).variables(request, this.#catalog);
  }

  async planSweep(request: SweepRequest): Promise<Answer<SweepPlan>> {
    return answered(async () => (await import('./sweeps.ts')).plan(request, this.#catalog));
  }

  async sweepRun(request: OpenRequest, method: SweepMethod): Promise<Answer<Measurement>> {
    return answered(async () => (await import('./sweeps.ts')).run(request, method, this.#catalog));
  }

  async planLesson(run: RunId, branch: BranchId, lesson: Lesson): Promise<Answer<readonly PlannedStep[]>> {
    const [judging, { planLesson }] = await Promise.all([this.#judging(run, branch), loadLessons()]);
    return answered(() => judging.perform(planLesson(judging, lesson)));
  }

  async planSuggestion(
    run: RunId,
    branch: BranchId,
    suggestion: Suggestion,
    now: Nanoseconds,
  ): Promise<Answer<PlannedSuggestion>> {
    const [judging, { planSuggestion }] = await Promise.all([this.#judging(run, branch), loadLessons()]);
    return answered(() => judging.perform(planSuggestion(judging, suggestion, now)));
  }

  async judgeTask(
    run: RunId,
    branch: BranchId,
    task: LessonTask,
    start: TaskStart,
    attempt: Attempt,
  ): Promise<Verdict> {
    const [judging, { judgeTask }] = await Promise.all([this.#judging(run, branch), loadLessons()]);
    return judgeTask(judging, task, start, attempt);
  }

  async markLesson(
    run: RunId,
    branch: BranchId,
    lesson: Lesson,
    responses: readonly Response[],
  ): Promise<Answer<readonly StepMark[]>> {
    const [judging, { markResponses, planLesson }] = await Promise.all([this.#judging(run, branch), loadLessons()]);
    return answered(async () =>
      markResponses(judging, lesson, await judging.perform(planLesson(judging, lesson)), responses),
    );
  }

  async #judging(run: RunId, branch: BranchId): Promise<Judging> {
    const { scenario } = this.#runs.find(run, branch).branch.tape.setup;
    // A setting may exchange the scenario's protocols for others.
    const registry = await registryFor(scenario, this.#catalog);
    return { scenario, registry, catalog: this.#catalog, perform: (work) => this.#jobs.finish(Urgency.answer, work) };
  }

  async close(run: RunId): Promise<void> {
    this.#jobs.callOff(`${run}/`);
    const tapes = this.#runs.close(run);
    this.#operations.leave(tapes);
    this.#traffic.leave(tapes);
  }
}

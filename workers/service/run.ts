/** One run in the worker: its scenario, and its tree of branches, each with its own computed events (its "tape"). */
import type { BranchEdit, BranchId, BranchInfo, Recorded, Recording, RunFacts, RunId, RunInfo } from './contract.ts';
import { InputError } from '../io/text/input-error.ts';
import { changedProtocols } from '../io/recordings/changed-protocols.ts';
import { warningsOf } from '../io/scenarios/warnings.ts';
import { KEYFRAME_BUDGET, KeyframeStore } from '../core/tape/keyframes.ts';
import { interventionsAfterEdit, Tape, type Pausable } from '../core/tape/tape.ts';
import type { Setup } from '../core/kernel/world.ts';
import { behavioursOf, isOfRealProcesses, protocolsOf } from '../core/kernel/protocols.ts';
import { headlineSubject } from '../core/kernel/accounts.ts';
import { inOrder, withoutTarget } from '../core/model/intervention.ts';
import type { ProtocolEntry, Registry } from '../core/model/protocol.ts';
import type { Scenario, Source } from '../core/model/scenario.ts';
import { isSameJson } from '../core/util/canonical.ts';
import { Branch } from './branch.ts';
import { progressUntil, untracked } from './tasks.ts';
import { layersBelowSubject } from '../core/model/presentation/layers.ts';
import { partsByNode } from '../io/scenarios/part-of-instance.ts';

export class Run {
  readonly id: RunId;
  readonly scenario: Scenario;
  readonly #branches: Branch[];
  /** The recording from which the run was opened, if any. */
  readonly recorded: Recorded | null;
  readonly #keyframeBudget: number;
  readonly #keyframes: KeyframeStore;
  #edits = 0;
  #prepared: Tape | null = null;

  /**
   * @param keyframeBudget the memory for state snapshots (bytes), for all branches together
   * @param recording the recording that the run is opened from, if any; the caller recreates its branches
   */
  constructor(
    id: RunId,
    scenario: Scenario,
    registry: Registry,
    keyframeBudget: number = KEYFRAME_BUDGET,
    recording?: Recording,
  ) {
    this.id = id;
    this.scenario = scenario;
    this.#keyframeBudget = keyframeBudget;
    this.#keyframes = new KeyframeStore(keyframeBudget);
    this.recorded = recording ? recordedOf(recording, registry) : null;
    const interventions = inOrder((recording ?? scenario).interventions);
    const tape = Tape.start({ scenario, seed: scenario.seed, registry, interventions }, this.#keyframes);
    const info: BranchInfo = { branch: 0, parent: null, forkEvent: 0, forkTime: 0, edit: null, interventions };
    this.#branches = [new Branch(info, tape, scenario.horizon, this.#keyframes)];
  }

  get info(): RunInfo {
    const branches = this.#branches.map((branch) => branch.info);
    return {
      run: this.id,
      branches,
      ...this.#factsOf(this.#branches[0]!.tape.setup),
      ...(this.recorded && { recorded: this.recorded }),
    };
  }

  #factsOf({ scenario, registry }: Setup): RunFacts {
    const protocols = new Set(scenario.processes.map(({ protocol }) => protocol));
    const entries = registry.filter(({ protocol }) => protocols.has(protocol.name));
    const bugs = entries.flatMap((entry) => entry.bugs);
    const configsOf = ({ protocol: { name } }: ProtocolEntry) =>
      scenario.processes.filter(({ protocol }) => protocol === name).map(({ config }) => config);
    const folds = entries.flatMap((entry) =>
      (entry.charts ?? []).filter(
        (fold) => !fold.concerns || configsOf(entry).some((config) => fold.concerns!(config)),
      ),
    );
    const charts = folds.some(({ part = 'charts' }) => ['charts', 'warnings', 'waterfalls'].includes(part));
    const logs = entries
      .filter((entry) => entry.charts?.some((fold) => fold.part === 'logs' && folds.includes(fold)))
      .map(({ protocol }) => protocol.name);
    const activity = folds.some((fold) => fold.part === 'activity');
    const streams = entries.filter((entry) => entry.charts?.some((fold) => fold.streams)).flatMap(configsOf).length;
    const chartTabs = folds.flatMap(({ tab }) => tab ?? []).toSorted((a, b) => a.place - b.place);
    const isCapture = entries.some(({ presenter }) => presenter.recorded);
    const fixed = isCapture || isOfRealProcesses(scenario, registry);
    const behaviours = behavioursOf(scenario, registry);
    const warnings = warningsOf(scenario, registry);
    const { texts, code, presenter: algorithm } = entries.find((entry) => entry.texts) ?? {};
    return {
      scenario,
      parts: partsByNode(scenario),
      warnings,
      ...(texts && { texts }),
      ...(algorithm?.roles && { roles: algorithm.roles }),
      ...(code && { codeLines: code.keys }),
      ...(fixed && { fixed }),
      ...(isCapture && { isCapture }),
      bugs,
      subject: headlineSubject(scenario, protocolsOf(scenario, registry)),
      charts,
      chartTabs,
      hasPolicy: entries.some(({ presenter }) => presenter.hasPolicy),
      logs,
      activity,
      steps: entries.some(({ steps }) => steps?.(scenario, String)),
      loads: streams > 1,
      route: streams === 1,
      belowSubject: layersBelowSubject(
        scenario,
        (name) => entries.find(({ protocol }) => protocol.name === name)?.presenter,
      ),
      behaviours,
    };
  }

  /** Limits this run's state snapshots to an equal share of the memory budget, given `runs` open runs. */
  shareBudget(runs: number): void {
    this.#keyframes.limit(this.#keyframeBudget / runs);
  }

  get branches(): readonly Branch[] {
    return this.#branches;
  }

  branch(id: BranchId): Branch | undefined {
    return this.#branches[id];
  }

  /** The branch before the last action, which may be several edits. */
  before({ info: { edit, parent } }: Branch): Branch | undefined {
    const before = this.branch(parent ?? -1);
    return before && edit && 'continues' in edit ? this.before(before) : before;
  }

  /** The source of the branch or of its nearest ancestor that has one. A redrawn network has none. */
  lastSource(branch: Branch): Source | undefined {
    const parent = this.branch(branch.info.parent ?? -1);
    return branch.tape.setup.scenario.source ?? (parent && this.lastSource(parent));
  }

  /** The branch or its nearest ancestor with a system that runs. A half-built one has no nodes, and so no faults. */
  lastFinished(branch: Branch): Branch {
    let found: Branch | undefined = branch;
    while (found?.tape.setup.scenario.topology.nodes.length === 0) found = this.branch(found.info.parent ?? -1);
    return found ?? branch;
  }

  /**
   * Creates a branch, and computes it up to the first event that may differ from its parent's.
   * @throws InputError if an edited message is not valid in its protocol
   */
  *fork(parent: Branch, edit: Exclude<BranchEdit, { kind: 'draw' }>, track = untracked): Pausable<BranchInfo> {
    const id = edit.kind === 'add' ? this.#idFor(parent, edit.id) : edit.id;
    const interventions = interventionsAfterEdit(parent.info.interventions, edit, id);
    const prepared = this.#takePrepared({ ...parent.tape.setup, interventions });
    // A prepared tape lacks the action's target, if it has one.
    const isSame = prepared && isSameJson(prepared.setup.interventions, interventions);
    const tape = isSame ? prepared : (prepared ?? parent.tape).fork(interventions);
    const edited = edit.kind === 'add' ? edit : parent.info.interventions.find((each) => each.id === id);
    const time = edited?.at.time ?? 0;
    const searched = edit.kind === 'remove' ? parent.tape : tape;
    const event = yield* track(searched.eventOf(id, Infinity), () => progressUntil(searched, time));
    const early = event === null && searched.nextTime !== null;
    const { halt } = tape.head;
    if (halt?.key === 'kernel.misfit' && !parent.tape.head.halt) throw new InputError(halt.key, halt.args);
    const branch = this.#branches.length;
    const info: BranchInfo = {
      branch,
      parent: parent.info.branch,
      forkEvent: event ?? tape.events,
      forkTime: time,
      edit: { ...edit, id },
      interventions,
      ...(early && { early }),
    };
    const wanted = Math.max(parent.wanted, time + tape.setup.scenario.horizon / 2);
    this.#branches.push(new Branch(info, tape, wanted, this.#keyframes));
    return info;
  }

  /**
   * Creates a branch for an edit of the scenario itself. It is simulated from time 0, and keeps the parent's
   * interventions. An edit of the source lists those that it keeps.
   * @throws InputError if the edited scenario is invalid
   */
  async draw(parent: Branch, edit: Extract<BranchEdit, { kind: 'draw' }>, registry: Registry): Promise<BranchInfo> {
    const { planDrawn } = await import('./drawn-branch.ts');
    const { edited, wanted, dropped } = planDrawn({ ...parent.tape.setup, registry }, edit, parent.wanted);
    const tape = this.#takePrepared(edited) ?? Tape.start(edited, this.#keyframes);
    // Editing the source text replaces the run, so stop computing the parent branch in the background.
    if (edit.do.kind === 'source') parent.wanted = Math.min(parent.wanted, parent.tape.head.world.time);
    const facts = this.#factsOf(tape.setup);
    const info: BranchInfo = {
      branch: this.#branches.length,
      parent: parent.info.branch,
      forkEvent: 0,
      forkTime: 0,
      edit,
      interventions: edited.interventions,
      facts: { ...facts, warnings: [...dropped, ...(facts.warnings ?? [])] },
    };
    this.#branches.push(new Branch(info, tape, wanted, this.#keyframes));
    return info;
  }

  /** Keeps a tape for an edit that may come. */
  prepareTape(start: (keyframes: KeyframeStore) => Tape): Tape {
    return (this.#prepared = start(this.#keyframes));
  }

  /** Hands over the prepared tape, once, if it has this scenario and these interventions apart from their targets. */
  #takePrepared(setup: Setup): Tape | null {
    const tape = this.#prepared;
    const inputsOf = ({ scenario, interventions }: Setup) => [interventions.map(withoutTarget), scenario];
    if (!tape || !isSameJson(inputsOf(tape.setup), inputsOf(setup))) return null;
    this.#prepared = null;
    return tape;
  }

  /** An intervention's requested id, or a new one if that is missing or taken. */
  #idFor(parent: Branch, wanted: string | undefined): string {
    const isTaken = (id: string): boolean => parent.info.interventions.some((intervention) => intervention.id === id);
    if (wanted !== undefined && !isTaken(wanted)) return wanted;
    let id: string;
    do id = `i${++this.#edits}`;
    while (isTaken(id) || this.#branches.some(({ info: { edit } }) => edit?.kind === 'add' && edit.id === id));
    return id;
  }

  /** Computes a branch's events up to the time `branch.wanted`, but at most `EVENTS_AHEAD_MAX` of them. */
  *ahead(branch: Branch): Pausable<null> {
    for (let count = 1; branch.computed && branch.tape.events < EVENTS_AHEAD_MAX; count++) {
      if (!branch.tape.advance(branch.wanted)) return null;
      if (count % 16 === 0) yield;
    }
    return null;
  }
}

function recordedOf(
  {
    netsplit: _version,
    scenario: _scenario,
    seed: _seed,
    interventions: _interventions,
    branches: _branches,
    behaviours,
    ...recorded
  }: Recording,
  registry: Registry,
): Recorded {
  return { ...recorded, changed: changedProtocols(behaviours, registry) };
}

/** The maximum number of events that the worker computes ahead; later ones are computed when the user seeks. */
const EVENTS_AHEAD_MAX = 5_000_000;

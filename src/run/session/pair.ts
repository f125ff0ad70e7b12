/**
 * Two runs shown side by side in sync, to compare two designs or two values of a setting. Changes to that setting apply
 * to one run only. Faults and other changes to the network, the clients or the servers apply to both runs, and are
 * undone and redone as a single action.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import {
  isBySlider,
  type Result,
  type BranchEdit,
  type BranchId,
  type OpenRequest,
  type SharedActions,
} from '../../../workers/service/contract.ts';
import type { Action, Intervention } from '../../../workers/core/model/intervention.ts';
import { isSystem } from '../../../workers/core/model/members.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { scenarioOfBranch } from '../state/branch-scenario.ts';
import { branchWithAncestors, continuesAction, placeOf, sourceBranch } from '../state/branches.ts';
import type { Screen } from '../playback/screen.ts';
import { branchOf, counterpartPacket, counterpartSelection, scenarioOf } from './counterparts.ts';
import { createSession } from './create-session.ts';
import type { OpenSession } from './session.ts';
import type { Source } from '../state/source.ts';
import { currentStop, type Stop } from '../playback/shared-clock.ts';
import type { SessionState } from '../state/types.ts';
import { haveSameLayers } from '../state/layers.ts';
import type { ActionBranches } from './match-actions.ts';

/** The answer needs the settings of many protocols, which the first picture does without. */
async function appliesToOneRun(action: Intervention, scenario: Scenario): Promise<boolean> {
  if (action.kind !== 'configure') return false;
  return (await importWithRetry(() => import('../settings/compared.ts'))).appliesToOneRun(action, scenario);
}

const loadMatching = () => importWithRetry(() => import('./match-actions.ts'));

const openBeside = ({ client, options }: OpenSession, source: Source) =>
  createSession(client, source, { ...options, waits: true });

/** A run, and where its playhead should go; null if the run has stayed on its branch. */
type RunTarget = readonly [run: OpenSession, stop: Stop | null];

/**
 * Opens a second run of a session's scenario with other parameter values, repeats the first run's interventions in it,
 * and moves it to the first run's time.
 */
export async function createPair(
  session: OpenSession,
  other: Pick<OpenRequest, 'set' | 'runs'>,
): Promise<Result<Pair>> {
  const { branches, branch } = session.store.getState();
  const scenario = scenarioOf(session);
  const { beside: _, ...opening } = scenario.opening;
  // After a recording or an edit, the first run may begin with interventions that its scenario lacks. Copy those
  // to the second run too, except changes of a setting in which the two runs may differ.
  const own = new Set(scenario.interventions.map(({ id }) => id));
  const interventions = [];
  for (const each of sourceBranch(branches, branch)?.interventions ?? []) {
    if (own.has(each.id) || !(await appliesToOneRun(each.do, scenario))) interventions.push(each);
  }
  const request: OpenRequest = { scenario: { ...scenario, opening, interventions }, ...other };
  const result = await openBeside(session, { kind: 'scenario', request });
  if (!result.ok) return result;
  const pair = new Pair(session, result.value);
  await pair.begin();
  return { ok: true, value: pair };
}

/** Opens the second run of a recorded comparison, as it was saved. */
export async function createPairFrom(session: OpenSession, source: Source): Promise<Result<Pair>> {
  const result = await openBeside(session, source);
  if (!result.ok) return result;
  const second = result.value;
  const problem = (await loadMatching()).findMismatch(session, second);
  if (problem) {
    second.close();
    return { ok: false, problem };
  }
  const pair = new Pair(session, second);
  await pair.recognise();
  return { ok: true, value: pair };
}

export class Pair {
  readonly runs: readonly [OpenSession, OpenSession];
  /** The focused run, which the panels and the caption describe, and the number of the user's latest action. */
  readonly store: StoreApi<{ readonly focused: OpenSession; readonly actions: number }>;
  /** The actions of both runs, the earliest first. Undo and Redo take one at a time. */
  private readonly actions: ActionBranches[] = [];
  /** The branches that a run has left to follow the other, the latest last. */
  private readonly left: ActionBranches = [];
  /** The instances that only one run has and that escape a fault, as far as the user has been told of them. */
  private spared: readonly string[] = [];
  /** The number of actions from before the comparison. */
  private actionsBefore = 0;
  private stops: readonly (() => void)[] = [];
  /** `share` is at work, and must not copy its own changes back. */
  private sharing = false;

  constructor(first: OpenSession, second: OpenSession) {
    this.runs = [first, second];
    this.store = createStore(() => ({ focused: first, actions: 0 }));
  }

  /**
   * Starts a comparison: replays in the second run the user's earlier actions that apply to both runs, and makes the
   * two play in sync.
   */
  async begin(): Promise<void> {
    const [first, second] = this.runs;
    const { branches, branch } = first.store.getState();
    const root = sourceBranch(branches, branch)?.branch ?? 0;
    const leftOut: Intervention[] = [];
    for (const info of branchWithAncestors(branches, branch).reverse()) {
      const { edit, parent } = info;
      // Skip edits of the initial network: the second run was opened with the edited scenario.
      if (edit === null || edit.kind === 'draw' || info.branch < root) continue;
      if (!continuesAction(info)) this.actions.push([]);
      this.actions.at(-1)!.push({ run: first, branch: info.branch });
      const repeated = await this.planEdit(first, edit, parent!);
      await this.track(second, (run) => this.repeat(run, repeated.edits));
      leftOut.push(...this.listLeftOut(repeated));
    }
    await this.warnOfDifferences(first, leftOut);
    this.actionsBefore = this.actions.length;
    this.join();
  }

  /** Restores a saved comparison: merges the actions of the two runs into one list, and makes the runs play in sync. */
  async recognise(): Promise<void> {
    const [first, second] = this.runs;
    this.actions.push(...(await loadMatching()).mergeActions(first, second));
    // Two runs that end in different actions are compared for that difference, unless their scenario has paired them.
    if (this.lastDone().length < 2 && !scenarioOf(first).opening.beside) this.actionsBefore = this.actions.length;
    await this.warnOfDifferences(first, []);
    this.join();
  }

  private join(): void {
    const [first, second] = this.runs;
    const state = first.store.getState();
    const { speed, isAuto = false, drawer, tool, selection, hidden = [], showsParts } = state;
    second.store.setState({ speed, isAuto, drawer, tool, selection: counterpartSelection(selection, first, second) });
    // Both runs show nodes, but either may be the one that stays.
    if (showsParts !== undefined) second.store.setState({ showsParts });
    // The second run has none of the actions that were replaced before the comparison.
    first.store.setState({ replaced: {} });
    if (haveSameLayers(state, second.store.getState())) second.store.setState({ hidden });
    this.stops = this.runs.map((run) => run.store.subscribe((now, before) => this.share(run, now, before)));
    for (const run of this.runs) run.pair = this;
    first.player.join(second.player);
  }

  focus(run: OpenSession): void {
    if (this.store.getState().focused !== run) this.store.setState({ focused: run });
  }

  other(run: OpenSession): OpenSession {
    return run === this.runs[0] ? this.runs[1] : this.runs[0];
  }

  /** Applies actions to `run` and their counterparts to the other run, as one undo step. */
  async act(run: OpenSession, asked: readonly Action[]): Promise<void> {
    const beside = this.other(run);
    const { own, other, leftOut } = await this.shareActions(run, this.withIds(asked), run.player.playhead.time);
    const repeated = other.flatMap((action) => {
      if (!('packet' in action.do)) return action;
      const packet = counterpartPacket(action.do.packet, run.player.frame(), beside.player.frame());
      return packet === null ? [] : { ...action, do: { ...action.do, packet } };
    });
    this.actions.push([]);
    await this.perform(run, (each) => each.record(each === run ? own : repeated));
    const acted = this.actions.at(-1)!.some((each) => each.run === run) ? run : beside;
    await this.warnOfDifferences(acted, this.listLeftOut({ own, other: repeated, leftOut }));
  }

  /** Applies an edit to `run` and the edits `beside`, or else its counterparts, to the other run. */
  async edit(run: OpenSession, asked: BranchEdit, beside?: readonly BranchEdit[]): Promise<void> {
    const edit = asked.kind === 'add' ? this.withIds([asked])[0]! : asked;
    const repeated = beside ? null : await this.planEdit(run, edit, placeOf(run).branch);
    if (!('continues' in edit)) this.actions.push([]);
    await this.perform(run, (each) =>
      each === run ? each.history.edit(edit) : this.repeat(each, beside ?? repeated!.edits),
    );
    await this.warnOfDifferences(run, repeated ? this.listLeftOut(repeated) : []);
  }

  /** Counts branches that were made outside this class as one action, which is the latest. */
  addAction(made: ActionBranches): void {
    this.actions.push(made);
    this.store.setState({ actions: this.actions.length });
  }

  /** Undoes the latest action, or redoes the one that was undone last, in every run that has the action. */
  turn(way: 'undo' | 'redo'): void {
    const affected = way === 'undo' ? this.lastDone() : this.lastUndone();
    const [lead] = affected;
    if (!lead) return;
    const before = this.sharedHistory(lead);
    const targets = this.runs.map((run): RunTarget => [run, affected.includes(run) ? run.history[way]() : null]);
    this.goTogether(lead, before, targets);
  }

  /**
   * The runs that the next undo affects: the runs to which the latest action was applied, or both runs if the user has
   * not acted since the comparison began.
   */
  lastDone(): readonly OpenSession[] {
    // An edit of the network from before the comparison cannot be undone: the second run began with it.
    const numbers = this.runs.map((run) => this.numberOf(run, placeOf(run).branch));
    if (this.runs.some((run, at) => numbers[at] === 0 && branchOf(run).edit?.kind === 'draw')) return [];
    return this.runs.filter((_run, at) => numbers[at] === Math.max(...numbers));
  }

  /** Whether the two runs are the same on these branches, and so have nothing to compare. */
  areSame(branches: readonly BranchId[] = this.runs.map((run) => placeOf(run).branch)): boolean {
    const [a, b] = this.runs.map((run, at) => scenarioOfBranch(run.store.getState(), branches[at]!));
    return isSameJson(a, b);
  }

  /**
   * The runs changed by the latest action since the comparison began, or by any once Undo has made them the same. An
   * edit of only one design does not count, unless it is of its settings. After a slider, the two are compared.
   */
  actedIn(): readonly OpenSession[] {
    return this.lastDone().filter((run, _at, affected) => {
      const { edit, branch } = branchOf(run);
      const isAction = edit !== null && (edit.kind !== 'draw' || edit.do.kind === 'settings' || affected.length > 1);
      return isAction && !isBySlider(edit) && (this.numberOf(run, branch) > this.actionsBefore || this.areSame());
    });
  }

  /** The runs that the next redo affects. */
  lastUndone(): readonly OpenSession[] {
    const numbers = this.runs.map((run) => this.numberOf(run, run.store.getState().undone?.at(-1) ?? -1) || Infinity);
    return this.runs.filter((_run, at) => numbers[at] === Math.min(...numbers));
  }

  /**
   * Switches `run` to `branch`, and the other run to the corresponding branch: one with the same history of actions
   * that were applied to both runs.
   */
  switchBranch(run: OpenSession, branch: BranchId): void {
    this.go([[run, run.history.switchTo(branch)], this.follow(run)]);
  }

  /** Switches each run to its own branch in `branches`, whether or not the two correspond. */
  switchBoth(branches: readonly BranchId[]): void {
    const switchIn = (run: OpenSession, at: number): RunTarget => [run, run.history.switchTo(branches[at]!)];
    this.runs[0].player.playback.turns.now(() => this.go(this.runs.map(switchIn)));
  }

  /**
   * Ends the comparison by closing one of the two runs: by default, the run without the focus.
   * @param closing if the caller is about to close one run itself, that run; this method then closes the other
   */
  end(closing?: OpenSession): void {
    for (const stop of this.stops) stop();
    for (const run of this.runs) run.pair = null;
    this.other(closing ?? this.store.getState().focused).close();
  }

  /** Does `work` in both runs as the latest action, and moves their playheads. The user has acted in `lead`. */
  private async perform(lead: OpenSession, work: (run: OpenSession) => Promise<Stop | null>): Promise<void> {
    const before = this.sharedHistory(lead);
    const targets = await Promise.all(this.runs.map((run) => this.track(run, work)));
    for (const [run, stop] of targets) if (!stop) run.store.setState({ undone: [] });
    this.store.setState({ actions: this.actions.length });
    this.goTogether(lead, before, targets);
  }

  /**
   * An action in the past drops the later ones, and its Undo brings them back. If it applies only to `lead`, the other
   * run has to drop or regain them too.
   * @param before the shared history of `lead` before the action or its Undo
   */
  private goTogether(lead: OpenSession, before: string, targets: readonly RunTarget[]): void {
    this.go(targets.map((each) => (each[1] || this.sharedHistory(lead) === before ? each : this.follow(lead))));
  }

  /** Does `work` in a run, and records the branches that it creates as part of the latest action. */
  private async track(run: OpenSession, work: (run: OpenSession) => Promise<Stop | null>): Promise<RunTarget> {
    const { length } = run.store.getState().branches;
    const stop = await work(run);
    for (const { branch } of run.store.getState().branches.slice(length)) this.actions.at(-1)!.push({ run, branch });
    return [run, stop];
  }

  /** The latest action's interventions that only one run got, because the other lacks their target or refused them. */
  private listLeftOut({ own, other, leftOut }: SharedActions): readonly Intervention[] {
    const { size } = new Set(this.actions.at(-1)!.map(({ run }) => run));
    if (size === 0) return [];
    return size === 1 && other.length > 0 ? own.map((action) => action.do) : leftOut;
  }

  /** Tells the user of instances that newly escape a fault, and of the `leftOut` interventions that only `run` got. */
  private async warnOfDifferences(run: OpenSession, leftOut: readonly Intervention[]): Promise<void> {
    if (this.runs.some(({ closed }) => closed)) return;
    const { focused } = this.store.getState();
    const alreadyTold = this.spared;
    if (isSystem(scenarioOf(run))) this.spared = await run.simulator.listSpared(placeOf(run), placeOf(this.other(run)));
    const nodes = this.spared.filter((node) => !alreadyTold.includes(node));
    if (nodes.length > 0) focused.store.setState({ problem: { key: 'members.spared', args: { nodes } } });
    if (leftOut.length === 0) return;
    const { reportLeftOut } = await importWithRetry(() => import('./left-out.ts'));
    reportLeftOut(leftOut, run, this.runs, focused);
  }

  /**
   * Moves both runs to their new targets. A run without a target stays where it is if its time matches the other run's.
   */
  private go(targets: readonly RunTarget[]): void {
    const stops = new Map<Screen, Stop>();
    for (const [run, stop] of targets) if (stop) stops.set(run.player.screen, stop);
    const [first] = stops.values();
    if (!first) return;
    for (const screen of this.runs.map(({ player }) => player.screen)) {
      if (!stops.has(screen) && screen.playhead.time === first.time) stops.set(screen, currentStop(screen));
    }
    this.runs[0].player.playback.goTo(stops);
  }

  /**
   * Switches the other run to a branch that corresponds to the current branch of `lead`, meaning that both have the
   * same history of actions applied to both runs. Does nothing if the branches already correspond.
   */
  private follow(lead: OpenSession): RunTarget {
    const other = this.other(lead);
    const { branches, branch } = other.store.getState();
    const wanted = this.sharedHistory(lead);
    if (this.sharedHistory(other, branch) === wanted) return [other, null];
    const left = this.left.filter(({ run }) => run === other);
    const counterpart = [...branches, ...left]
      .filter((each) => sourceBranch(branches, each.branch) === sourceBranch(branches, branch))
      .findLast((each) => this.sharedHistory(other, each.branch) === wanted);
    this.left.push({ run: other, branch });
    return [other, counterpart ? other.history.switchTo(counterpart.branch) : null];
  }

  /** The serial numbers of the actions leading to `branch` that were applied to both runs, joined into a string. */
  private sharedHistory(run: OpenSession, branch = placeOf(run).branch): string {
    const ancestry = branchWithAncestors(run.store.getState().branches, branch);
    const numbers = new Set(ancestry.flatMap((info) => this.numberOf(run, info.branch) || []));
    return [...numbers].filter((number) => this.actions[number - 1]!.some((each) => each.run !== run)).join(' ');
  }

  /** The nearest of `last` and its ancestors that includes no action after action `number`. */
  branchAfter(run: OpenSession, last: BranchId, number: number): BranchId {
    const ancestry = branchWithAncestors(run.store.getState().branches, last);
    return ancestry.find(({ branch }) => this.numberOf(run, branch) <= number)?.branch ?? 0;
  }

  /** The serial number, from 1, of the action that created a branch; 0 if no listed action did. */
  numberOf(run: OpenSession, branch: BranchId): number {
    return this.actions.findIndex((made) => made.some((each) => each.run === run && each.branch === branch)) + 1;
  }

  /** Gives each action an id that neither run uses. Both runs get that id, so a saved comparison can match them. */
  private withIds<One extends Action>(actions: readonly One[]): One[] {
    const existing = this.runs.flatMap((run) => branchOf(run).interventions);
    const lastUsed = existing.reduce((max, { id }) => Math.max(max, parseInt(id.slice(1)) || 0), this.actions.length);
    return actions.map((action, index) => ({ id: `i${lastUsed + index + 1}`, ...action }));
  }

  /** Finds the other run's counterparts of `own`. A change of a setting in which the runs may differ has none. */
  private async shareActions(
    run: OpenSession,
    own: readonly Action[],
    time: number,
    branch = placeOf(run).branch,
  ): Promise<SharedActions> {
    const isComparedSetting = own[0] && (await appliesToOneRun(own[0].do, scenarioOf(run)));
    if (isComparedSetting || this.other(run).closed) return { own, other: [], leftOut: [] };
    return run.simulator.shareActions({ ...placeOf(run), branch }, placeOf(this.other(run)), time, own);
  }

  /** Translates an edit of `run`'s branch `parent` into the `edits` that do the same in the other run. */
  private async planEdit(run: OpenSession, edit: BranchEdit, parent: BranchId) {
    const noActions = { own: [], other: [], leftOut: [] };
    if (edit.kind === 'draw') return { ...noActions, edits: [edit] };
    if (edit.kind !== 'add') {
      const found = await (await loadMatching()).listCounterparts(run, parent, edit.id, this.other(run));
      return { ...noActions, edits: found.map(({ id }) => ({ ...edit, id })) };
    }
    const { at, continues: _continues, followUps: _followUps, ...action } = edit;
    const shared = await this.shareActions(run, [action], at.time, parent);
    return { ...shared, edits: shared.other.map((each): BranchEdit => ({ ...each, kind: 'add', at })) };
  }

  /** Applies edits to a run as part of the latest action. @returns where its playhead should go */
  private async repeat(run: OpenSession, edits: readonly BranchEdit[]): Promise<Stop | null> {
    const hasBegun = this.actions.at(-1)!.some((each) => each.run === run);
    let stop: Stop | null = null;
    for (const edit of edits) {
      const continues: boolean = (hasBegun || stop !== null) && ['add', 'remove'].includes(edit.kind);
      stop = (await run.history.edit({ ...edit, ...(continues && { continues }) })) ?? stop;
    }
    return stop;
  }

  /** Copies changes of view state (speed, drawer, tool, selection) from one side-by-side run to the other. */
  private share(run: OpenSession, now: SessionState, before: SessionState): void {
    if (this.sharing) return;
    const other = this.other(run);
    this.sharing = true;
    for (const key of ['speed', 'isAuto', 'drawer', 'tool', 'reading'] as const) {
      if (now[key] !== before[key]) other.store.setState({ [key]: now[key] });
    }
    if (now.selection !== before.selection) other.select(counterpartSelection(now.selection, run, other));
    this.sharing = false;
    // The inspector describes the focused run, which has to be the one in which something was selected.
    if (now.selection && now.selection !== before.selection) this.focus(run);
    // When playing stops at a violation, the focus moves to the run that has it.
    const { event } = run.player.playhead;
    if (before.playing && !now.playing && now.index?.violations.some((violation) => violation.event === event)) {
      this.focus(run);
    }
  }
}

/**
 * Two runs shown side by side in sync, to compare two designs or two values of a setting. Changes to that setting apply
 * to one run only. Faults and other changes to the network, the clients or the servers apply to both runs, and are
 * undone and redone as a single action.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Result, BranchEdit, BranchId, OpenRequest } from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { changesIn } from '../../../workers/core/model/members.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { listLastAction, listLastBranches } from '../state/act-together.ts';
import { findBranch, branchWithAncestors, sourceBranch } from '../state/branches.ts';
import type { Screen } from '../playback/screen.ts';
import {
  actionsOnExtraInstances,
  counterpartAction,
  counterpartSelection,
  momentOf,
  numberNewInstances,
  scenarioOf,
  sharedActionKey,
} from './counterparts.ts';
import { createSession } from './create-session.ts';
import type { OpenSession, PairDelegate } from './session.ts';
import type { Source } from '../state/source.ts';
import { currentStop, type Stop } from '../playback/shared-clock.ts';
import type { SessionState } from '../state/types.ts';
import { haveSameLayers } from '../state/layers.ts';

/** The answer needs the settings of many protocols, which the first picture does without. */
async function appliesToOneRun(action: Intervention, scenario: Scenario): Promise<boolean> {
  if (action.kind !== 'configure') return false;
  return (await importWithRetry(() => import('../settings/compared.ts'))).appliesToOneRun(action, scenario);
}

type Turned = readonly [run: OpenSession, stop: Stop | null];

/**
 * Opens a second run of a session's scenario with other parameter values, repeats the first run's interventions in it,
 * and moves it to the first run's time.
 */
export async function createPair(
  session: OpenSession,
  other: Pick<OpenRequest, 'set' | 'runs'>,
): Promise<Result<Pair>> {
  const { info, branches, branch } = session.store.getState();
  const { scenario } = info;
  const { beside: _, ...opening } = scenario.opening;
  // After a recording or an edit, the first run may begin with interventions that its scenario lacks. Copy those
  // to the second run too, except changes of a setting in which the two runs may differ.
  const own = new Set(scenario.interventions.map(({ id }) => id));
  const interventions = [];
  for (const each of sourceBranch(branches, branch)?.interventions ?? []) {
    if (own.has(each.id) || !(await appliesToOneRun(each.do, scenario))) interventions.push(each);
  }
  const request: OpenRequest = { scenario: { ...scenario, opening, interventions }, ...other };
  const result = await createSession(
    session.client,
    { kind: 'scenario', request },
    { ...session.options, waits: true },
  );
  if (!result.ok) return result;
  const pair = new Pair(session, result.value);
  await pair.begin();
  return { ok: true, value: pair };
}

/** Opens the second run of a recorded comparison, as it was saved. */
export async function createPairFrom(session: OpenSession, source: Source): Promise<Result<Pair>> {
  const { scenario } = session.store.getState().info;
  const result = await createSession(session.client, source, { ...session.options, waits: true });
  if (!result.ok) return result;
  const second = result.value;
  const { info, problem } = second.store.getState();
  // Unrelated runs cannot be compared. The page never writes such a link, but links are untrusted input.
  const isRelated =
    info.scenario.id === scenario.id || JSON.stringify(info.scenario.topology) === JSON.stringify(scenario.topology);
  if (problem?.key === 'share.unreadable' || !isRelated) {
    second.close();
    return { ok: false, problem: problem ?? { key: 'share.unreadable', args: {} } };
  }
  const pair = new Pair(session, second);
  pair.recognise();
  return { ok: true, value: pair };
}

export class Pair implements PairDelegate {
  readonly runs: readonly [OpenSession, OpenSession];
  /** The focused run, which the panels and the caption describe, and the number of the user's latest action. */
  readonly store: StoreApi<{ readonly focused: OpenSession; readonly actions: number }>;
  /**
   * For each run, maps a branch to the serial number of the user action that created it. An action applied to both runs
   * has the same number in both.
   */
  private readonly made: ReadonlyMap<OpenSession, Map<BranchId, number>>;
  private actions = 0;
  /** The number of actions from before the comparison. */
  private earlier = 0;
  private stops: readonly (() => void)[] = [];
  private sharing = false;

  constructor(first: OpenSession, second: OpenSession) {
    this.runs = [first, second];
    this.store = createStore(() => ({ focused: first, actions: 0 }));
    this.made = new Map(this.runs.map((run) => [run, new Map()]));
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
    for (const { branch: made, parent, edit } of branchWithAncestors(branches, branch).reverse()) {
      // Skip edits of the initial network: the second run was opened with the edited scenario.
      if (edit === null || edit.kind === 'draw' || made < root) continue;
      const number = ++this.actions;
      this.made.get(first)?.set(made, number);
      if (edit.kind === 'add' && (await appliesToOneRun(edit.do, scenarioOf(first)))) continue;
      const repeated =
        edit.kind === 'add' && !('packet' in edit.do) ? await this.counterpartEdit(first, edit, parent!) : edit;
      const stop = repeated && (await second.history.edit({ ...repeated, ...(edit.id && { id: edit.id }) }));
      if (stop) this.made.get(second)?.set(stop.branch, number);
      await this.hitExtraInstances(first, made);
      leftOut.push(...this.listLeftOut(first, made));
    }
    await this.tell(first, leftOut);
    this.earlier = this.actions;
    this.join();
  }

  /**
   * Restores a saved comparison: gives identical actions in the two runs the same serial number, so that undo treats
   * them as one, and makes the runs play in sync.
   */
  recognise(): void {
    const numbers = new Map<string, number>();
    for (const run of this.runs) {
      const moments = [momentOf(run, Infinity), momentOf(this.other(run), Infinity)] as const;
      const times = new Map<string, number>();
      for (const { branch, edit } of run.store.getState().branches) {
        if (edit === null) continue;
        const action = edit.kind === 'add' ? edit.at.time + sharedActionKey(edit.do, ...moments) : JSON.stringify(edit);
        const time = (times.get(action) ?? 0) + 1;
        times.set(action, time);
        const name = `${time} ${action}`;
        const number = numbers.get(name) ?? ++this.actions;
        numbers.set(name, number);
        this.made.get(run)?.set(branch, number);
      }
    }
    // Two runs that end in different actions are compared for that difference.
    if (this.lastDone().length < 2) this.earlier = this.actions;
    this.join();
  }

  private join(): void {
    const [first, second] = this.runs;
    const { speed, isAuto = false, drawer, tool, selection } = first.store.getState();
    second.store.setState({ speed, isAuto, drawer, tool, selection: counterpartSelection(selection, first, second) });
    if (haveSameLayers(first.store.getState(), second.store.getState())) {
      second.store.setState({ hidden: first.store.getState().hidden ?? [] });
    }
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

  async act(run: OpenSession, asked: Intervention): Promise<void> {
    const action = numberNewInstances(asked, run, this.other(run));
    const counterpart = await this.counterpartAction(run, action);
    await this.perform(run, (each) => (each === run ? each.record(action) : counterpart && each.record(counterpart)));
    await this.finishAction(run);
  }

  async edit(run: OpenSession, edit: BranchEdit, alone: boolean): Promise<void> {
    const counterpart = alone ? null : await this.counterpartEdit(run, edit);
    await this.perform(run, (each) =>
      each === run ? each.history.edit(edit) : counterpart && each.history.edit(counterpart),
    );
    if (!alone) await this.finishAction(run);
  }

  /** Undoes the latest action, in every run that has the action. */
  undo(): void {
    const undone = this.lastDone();
    this.go(this.runs.map((run) => [run, undone.includes(run) ? run.history.undo() : null]));
  }

  /** Redoes the action that was undone last, in every run that had the action. */
  redo(): void {
    const done = this.lastUndone();
    this.go(this.runs.map((run) => [run, done.includes(run) ? run.history.redo() : null]));
  }

  /**
   * The runs that the next undo affects: the runs to which the latest action was applied, or both runs if the user has
   * not acted since the comparison began.
   */
  lastDone(): readonly OpenSession[] {
    // An edit of the network from before the comparison cannot be undone: the second run began with it.
    if (this.runs.some((run) => isDrawnBefore(run.store.getState(), this.made.get(run)))) return [];
    const numbers = this.runs.map((run) => this.numberOf(run, run.store.getState().branch) ?? 0);
    // An action of several steps may have more of them in one run.
    const starts = this.runs.map((run) => this.firstEditOf(run));
    return this.runs.filter((_run, at) => numbers[at]! >= Math.max(...starts));
  }

  /** The runs that the latest action of this comparison has hit. None if it changed a setting that is compared. */
  actedIn(isCompared: (action: Intervention, scenario: Scenario) => boolean): readonly OpenSession[] {
    return this.lastDone().filter((run) => {
      const { branches, branch } = run.store.getState();
      const edit = findBranch(branches, branch)?.edit;
      if (!edit || edit.kind === 'draw' || (this.numberOf(run, branch) ?? 0) <= this.earlier) return false;
      return edit.kind === 'remove' || !isCompared(edit.do, scenarioOf(run));
    });
  }

  /** The runs that the next redo affects. */
  lastUndone(): readonly OpenSession[] {
    const numbers = this.runs.map((run) => this.numberOf(run, run.store.getState().undone?.at(-1) ?? -1) ?? Infinity);
    return this.runs.filter((_run, at) => numbers[at] === Math.min(...numbers));
  }

  /**
   * Switches `run` to `branch`, and the other run to the corresponding branch: one with the same history of actions
   * that were applied to both runs.
   */
  switchBranch(run: OpenSession, branch: BranchId): void {
    this.go([[run, run.history.switchTo(branch)], this.follow(run)]);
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

  private async perform(lead: OpenSession, work: (run: OpenSession) => Promise<Stop | null> | null): Promise<void> {
    const number = ++this.actions;
    const shared = (): string => this.common(lead, lead.store.getState().branch);
    const before = shared();
    const turned = await Promise.all(this.runs.map(async (run): Promise<Turned> => [run, await work(run)]));
    for (const [run, stop] of turned) {
      if (stop) this.made.get(run)?.set(stop.branch, number);
      else run.store.setState({ undone: [] });
    }
    this.store.setState({ actions: number });
    // When the user acts at an earlier time than before, the new branch leaves out the later actions. If the action was
    // applied to only one run, the other run must switch to a branch without those later actions too.
    this.go(turned.map((each) => (each[1] || shared() === before ? each : this.follow(lead))));
  }

  /** Completes in the other run a crash or restart of a whole part or region. */
  private async hitExtraInstances(run: OpenSession, branch: BranchId): Promise<Stop | null> {
    const [other, { branches }] = [this.other(run), run.store.getState()];
    const { forkTime } = findBranch(branches, branch)!;
    const moments = [momentOf(run, forkTime, branch), momentOf(other, forkTime)] as const;
    let stop = null;
    for (const action of actionsOnExtraInstances(listLastAction({ branches, branch }), ...moments)) {
      const continuation = this.continuationBeside(run, branch);
      stop = continuation ? await other.history.edit({ kind: 'add', do: action, ...continuation }) : null;
      if (stop) this.made.get(other)?.set(stop.branch, this.actions);
    }
    return stop;
  }

  /** What the other run did not get of the step that made `branch`. Settings and packets differ anyway. */
  private listLeftOut(run: OpenSession, branch: BranchId): readonly Intervention[] {
    const { edit, parent } = findBranch(run.store.getState().branches, branch)!;
    if (edit?.kind !== 'add' || edit.do.kind === 'configure' || 'packet' in edit.do) return [];
    const other = this.other(run);
    if (![...this.made.get(other)!.values()].includes(this.numberOf(run, branch)!)) return [edit.do];
    const moments = [momentOf(run, edit.at.time, parent!), momentOf(other, edit.at.time)] as const;
    return changesIn(edit.do).filter((each) => each.kind === 'remove-node' && !counterpartAction(each, ...moments));
  }

  /** Says what the other run did not get of the latest action, and extends the action to its extra instances. */
  private async finishAction(lead: OpenSession): Promise<void> {
    const hasActed = (run: OpenSession) => this.numberOf(run, run.store.getState().branch) === this.actions;
    const run = [lead, this.other(lead)].find(hasActed);
    if (!run) return;
    const leftOut = listLastBranches(run.store.getState()).flatMap(({ branch }) => this.listLeftOut(run, branch));
    this.go([[this.other(run), await this.hitExtraInstances(run, run.store.getState().branch)]]);
    await this.tell(run, leftOut);
  }

  private async tell(run: OpenSession, leftOut: readonly Intervention[]): Promise<void> {
    if (leftOut.length === 0) return;
    const { tellLeftOut } = await importWithRetry(() => import('./left-out.ts'));
    tellLeftOut(leftOut, run, this.runs, this.store.getState().focused);
  }

  /**
   * Moves both runs to their new targets. A run without a target stays where it is if its time matches the other run's.
   */
  private go(turned: readonly Turned[]): void {
    const stops = new Map<Screen, Stop>();
    for (const [run, stop] of turned) if (stop) stops.set(run.player.screen, stop);
    const [first] = stops.values();
    if (!first) return;
    for (const {
      player: { screen },
    } of this.runs) {
      if (!stops.has(screen) && screen.playhead.time === first.time) stops.set(screen, currentStop(screen));
    }
    this.runs[0].player.playback.goTo(stops);
  }

  /**
   * Switches the other run to a branch that corresponds to the current branch of `lead`, meaning that both have the
   * same history of actions applied to both runs. Does nothing if the branches already correspond.
   */
  private follow(lead: OpenSession): Turned {
    const other = this.other(lead);
    const { branches, branch } = other.store.getState();
    const wanted = this.common(lead, lead.store.getState().branch);
    if (this.common(other, branch) === wanted) return [other, null];
    const ofDesign = branches.filter((info) => sourceBranch(branches, info.branch) === sourceBranch(branches, branch));
    const counterpart = ofDesign.findLast((info) => this.common(other, info.branch) === wanted);
    return [other, counterpart ? other.history.switchTo(counterpart.branch) : null];
  }

  /** The serial numbers of the actions leading to `branch` that were applied to both runs, joined into a string. */
  private common(run: OpenSession, branch: BranchId): string {
    const others = new Set(this.made.get(this.other(run))?.values());
    const line = branchWithAncestors(run.store.getState().branches, branch).map((info) =>
      this.numberOf(run, info.branch),
    );
    return line.filter((number) => number !== undefined && others.has(number)).join(' ');
  }

  private firstEditOf(run: OpenSession, branch = run.store.getState().branch): number {
    return this.numberOf(run, listLastBranches({ ...run.store.getState(), branch })[0]!.branch) ?? 0;
  }

  private numberOf(run: OpenSession, branch: BranchId): number | undefined {
    return this.made.get(run)?.get(branch);
  }

  /**
   * The action to repeat in the other run. Null if the action changes a setting in which the runs may differ, or
   * its target has no counterpart in the other run.
   */
  private async counterpartAction(run: OpenSession, action: Intervention, time?: number, branch?: BranchId) {
    if (await appliesToOneRun(action, scenarioOf(run))) return null;
    return counterpartAction(action, momentOf(run, time, branch), momentOf(this.other(run), time));
  }

  private async counterpartEdit(run: OpenSession, edit: BranchEdit, parent?: BranchId): Promise<BranchEdit | null> {
    if (edit.kind === 'draw') return edit;
    if (edit.kind !== 'remove') {
      const action = await this.counterpartAction(run, edit.do, edit.kind === 'add' ? edit.at.time : undefined, parent);
      if (!action) return null;
      if (edit.kind === 'add') {
        return { kind: 'add', at: edit.at, do: action, ...(edit.continues && this.continuationBeside(run, parent)) };
      }
    }
    const id = this.counterpartId(run, edit.id);
    return id === null ? null : { ...edit, id };
  }

  /** The rest of an action follows its first part, whose address differs between the runs. */
  private continuationBeside(run: OpenSession, branch?: BranchId) {
    const { store } = this.other(run);
    const last = findBranch(store.getState().branches, store.getState().branch)?.edit;
    const hasFirstPart = last?.kind === 'add' && this.firstEditOf(this.other(run)) >= this.firstEditOf(run, branch);
    return hasFirstPart && ({ at: { ...last.at, order: last.at.order + 1 }, continues: true } as const);
  }

  /**
   * The id that the other run uses for the intervention `id` of `run`; null if the other run lacks that intervention.
   */
  private counterpartId(run: OpenSession, id: string): string | null {
    const { info, branches } = run.store.getState();
    if (info.scenario.interventions.some((own) => own.id === id)) return id;
    const made = branches.find(({ edit }) => edit?.kind === 'add' && edit.id === id);
    const number = made && this.numberOf(run, made.branch);
    const other = this.other(run);
    const counterpart = other.store
      .getState()
      .branches.find((each) => number !== undefined && this.numberOf(other, each.branch) === number);
    return counterpart?.edit?.kind === 'add' ? (counterpart.edit.id ?? null) : null;
  }

  /** Copies changes of view state (speed, drawer, tool, selection) from one side-by-side run to the other. */
  private share(run: OpenSession, now: SessionState, before: SessionState): void {
    if (this.sharing) return;
    const other = this.other(run);
    this.sharing = true;
    if (now.speed !== before.speed) other.store.setState({ speed: now.speed });
    if (now.isAuto !== before.isAuto) other.store.setState({ isAuto: now.isAuto ?? false });
    if (now.drawer !== before.drawer) other.store.setState({ drawer: now.drawer });
    if (now.tool !== before.tool) other.store.setState({ tool: now.tool });
    if (now.reading !== before.reading) other.store.setState({ reading: now.reading ?? false });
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

/** Whether the current branch is an edit of the network from before the comparison began. */
function isDrawnBefore({ branches, branch }: SessionState, made: ReadonlyMap<BranchId, number> | undefined): boolean {
  return findBranch(branches, branch)?.edit?.kind === 'draw' && made?.get(branch) === undefined;
}

/**
 * A run's undo history: each action makes a branch, and undo returns to the one before. Methods return where the
 * playhead should go, and do not move it.
 */
import { isBySlider, type BranchEdit, type BranchId, type BranchInfo } from '../../../workers/service/contract.ts';
import type { Action, Intervention } from '../../../workers/core/model/intervention.ts';
import type { Drawing } from '../../../workers/core/model/placement.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import {
  addressAt,
  continuesAction,
  factsOfBranch,
  findBranch,
  isDrawn,
  isRenaming,
  momentIn,
  trunkAt,
} from '../state/branches.ts';
import type { Stop } from '../playback/shared-clock.ts';
import type { Playhead, SessionState } from '../state/types.ts';
import type { OpenSession } from './session.ts';

/**
 * The store update that adopts an edited scenario's playback speed. Empty unless the edit replaces the protocol, or
 * changes the speed in the scenario's source text.
 */
function paceOf({ edit, facts }: BranchInfo, before: Scenario): Partial<SessionState> {
  if (!facts || edit?.kind !== 'draw') return {};
  const { speed } = facts.scenario.opening;
  return edit.do.kind === 'run' || (edit.do.kind === 'source' && speed !== before.opening.speed) ? { speed } : {};
}

/**
 * Converts an action made before the first event into an edit of the scenario itself: a change of topology, or the
 * choice of another source node in a drawn network. Null if the action remains an intervention.
 */
function drawingOf(action: Intervention, { runs, parameters, source }: Scenario): Drawing | null {
  // Two kinds of scenario cannot be edited this way. A system of components (`parts`) derives its topology from those
  // components, and a user's algorithm (`code`) would lose its code.
  if (source && ('parts' in source.document || 'code' in source.document)) return null;
  if (isDrawn(action)) return action;
  if (!runs || action.kind !== 'configure') return null;
  const chosen = parameters
    .filter(({ type }) => type === 'node')
    .flatMap(({ sets }) => sets)
    .find(({ protocol, config }) => protocol === action.process && config in action.set);
  const first = chosen && action.set[chosen.config];
  return typeof first === 'string' ? { kind: 'run', runs: { ...runs, first }, changes: [] } : null;
}

export class RunHistory {
  private readonly session: OpenSession;

  constructor(session: OpenSession) {
    this.session = session;
  }

  /**
   * Applies an intervention at the playhead. Before the first event, a change of topology edits the initial network
   * instead.
   * @param time if above 0, apply the intervention at this later time
   * @param staying interventions that the new branch keeps even if they come later
   * @returns where the playhead should go
   */
  async act(action: Action, time = 0, staying: BranchInfo['interventions'] = []): Promise<Stop | null> {
    const { screen } = this.session.player;
    const { branch, playhead } = screen;
    const chunk = screen.chunk();
    if (this.session.closed || !chunk || branch === null) return null;
    const drawing = playhead.event === -1 ? drawingOf(action.do, this.state.info.scenario) : null;
    if (drawing) return this.makeBranch(this.trunk(branch), { kind: 'draw', do: drawing });
    const load = (event: number) => screen.chunks.load(branch, event);
    const at = time > 0 ? { time, done: 0, order: 0 } : await addressAt(chunk, playhead, load);
    return this.makeBranch(trunkAt(this.state.branches, branch, at, staying), { ...action, kind: 'add', at });
  }

  /** Adds the rest of an action right after its last intervention. */
  async continueWith(actions: readonly Action[]): Promise<Stop | null> {
    let stop = null;
    for (const action of actions) {
      const last = findBranch(this.state.branches, this.state.branch)?.edit;
      if (last?.kind !== 'add') break;
      const at = { ...last.at, order: last.at.order + 1 };
      stop = (await this.edit({ ...action, kind: 'add', at, continues: true })) ?? stop;
    }
    return stop;
  }

  /**
   * Makes a branch with an edit.
   * @returns where the playhead should go
   */
  edit(edit: BranchEdit): Promise<Stop | null> {
    const { branch } = this.state;
    return this.makeBranch(edit.kind === 'draw' && edit.do.kind === 'run' ? this.trunk(branch) : branch, edit);
  }

  /**
   * Switches to the branch in which the latest action was made.
   * @returns the playhead position just before the undone action; null if there is none
   */
  undo(): Stop | null {
    const { branches, branch, undone = [] } = this.state;
    const info = findBranch(branches, branch);
    if (!info || info.parent === null) return null;
    const replaced = this.state.replaced?.[branch];
    this.turnTo(replaced?.branch ?? info.parent, { undone: [...undone, branch], problem: null });
    if (replaced) return replaced;
    if (isBySlider(info.edit)) return this.now();
    if (continuesAction(info)) return this.undo();
    return isRenaming(info)
      ? this.here()
      : { branch: info.parent, event: info.early ? null : info.forkEvent - 1, time: info.forkTime };
  }

  redo(): Stop | null {
    const { branches, undone = [] } = this.state;
    const info = findBranch(branches, undone.at(-1) ?? -1);
    if (!info) return null;
    this.turnTo(info.branch, { undone: undone.slice(0, -1) });
    return continuesAction(findBranch(branches, undone.at(-2) ?? -1)) ? this.redo() : this.stopAt(info);
  }

  /**
   * Switches to a branch.
   * @returns the playhead position in that branch that matches the current position
   */
  switchTo(branch: BranchId): Stop | null {
    const { branches, branch: before } = this.state;
    if (branch === before || !findBranch(branches, branch)) return null;
    this.turnTo(branch, { undone: [] });
    return { branch, ...momentIn(branches, before, branch, this.session.player.screen.playhead) };
  }

  /**
   * Switches to the branch of a slider's value, or back to the one in which its drag began.
   * @param start that branch, and the place to which Undo returns
   */
  slideTo(branch: BranchId, start: Playhead & { readonly branch: BranchId }): void {
    const { previewBranches = [], replaced, branch: passed } = this.state;
    const previews = [...previewBranches, ...(passed === start.branch ? [] : [passed])];
    this.turnTo(branch, {
      previewBranches: previews.filter((each) => each !== branch),
      problem: null,
      ...(branch !== start.branch && { undone: [], replaced: { ...replaced, [branch]: start } }),
    });
  }

  /** Forgets a preview, unless it is shown or another branch has been made from it. */
  forget(preview: BranchId): void {
    const { branches, branch, previewBranches = [], replaced: { [preview]: _start, ...replaced } = {} } = this.state;
    if (branch === preview || branches.some(({ parent }) => parent === preview)) return;
    this.session.store.setState({
      branches: branches.filter((each) => each.branch !== preview),
      previewBranches: previewBranches.filter((each) => each !== preview),
      replaced,
    });
  }

  private get state(): SessionState {
    return this.session.store.getState();
  }

  /** Walks up from `branch` to the nearest branch in which the user has made no intervention. */
  private trunk(branch: BranchId): BranchId {
    return trunkAt(this.state.branches, branch, { time: 0, done: 0, order: 0 });
  }

  private async makeBranch(parent: BranchId, edit: BranchEdit): Promise<Stop | null> {
    const { simulator, options } = this.session;
    const result = await simulator.branch(this.state.info.run, parent, edit);
    // The run may have been closed while the worker was busy.
    if (this.session.closed) return null;
    if (!result.ok) {
      this.session.store.setState({ problem: result.problem });
      return null;
    }
    const info = result.value;
    if (info.facts) await options.loadProtocolsOf?.(info.facts);
    this.turnTo(info.branch, {
      branches: [...this.state.branches, info],
      undone: [],
      ...(parent !== this.state.branch && { replaced: { ...this.state.replaced, [info.branch]: this.here() } }),
      problem: null,
      ...(this.state.isAuto && paceOf(info, this.state.info.scenario)),
    });
    return this.stopAt(info);
  }

  /** Makes `branch` the current branch in the store, with that branch's scenario and the further updates in `more`. */
  private turnTo(branch: BranchId, more: Partial<SessionState>): void {
    const { branches = this.state.branches } = more;
    this.session.store.setState({ ...more, branch, info: { ...this.state.info, ...factsOfBranch(branches, branch) } });
  }

  /** Where the playhead goes to show the edit that created a branch; for an edit of the initial network, the start. */
  private stopAt(info: BranchInfo): Stop {
    if (isRenaming(info)) return this.here();
    if (isBySlider(info.edit)) return this.now();
    if (info.early) return { branch: info.branch, event: null, time: info.forkTime };
    return { branch: info.branch, event: info.edit?.kind === 'draw' ? -1 : info.forkEvent, time: info.forkTime };
  }

  /** The playhead's time, in the current branch. */
  private now(): Stop {
    return { branch: this.state.branch, event: null, time: this.session.player.screen.playhead.time };
  }

  private here() {
    return { branch: this.state.branch, ...this.session.player.screen.playhead };
  }
}

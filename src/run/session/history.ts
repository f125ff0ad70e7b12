/**
 * What was done to one run: each action makes a branch, and undoing turns to its parent. It says where to look, and
 * moves no playhead.
 */
import type { StoreApi } from 'zustand/vanilla';
import type {
  BranchEdit,
  BranchId,
  BranchInfo,
  EventChunk,
  RunFacts,
  Simulator,
} from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Drawing } from '../../../workers/core/model/placement.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { addressAt, factsOf, findBranch, isDrawn, isRenaming, momentIn, trunkAt } from '../state/branches.ts';
import type { Screen } from '../playback/screen.ts';
import type { Stop } from '../playback/shared-clock.ts';
import type { SessionState } from '../state/types.ts';

export type HistoryOptions = {
  readonly simulator: Simulator;
  readonly screen: Screen;
  readonly load: (branch: BranchId, event: number) => Promise<EventChunk>;
  /** Brings what the protocols of a scenario say, before anything of their run is shown. */
  readonly loadProtocolsOf: ((facts: RunFacts) => Promise<void>) | undefined;
};

/** Something else that runs has a speed of its own at which it can be followed. */
function paceOf({ edit, facts }: BranchInfo, before: Scenario): Partial<SessionState> {
  if (!facts || edit?.kind !== 'draw') return {};
  const { speed } = facts.scenario.opening;
  return edit.do.kind === 'run' || (edit.do.kind === 'source' && speed !== before.opening.speed) ? { speed } : {};
}

/**
 * What an action changes of the beginning of a run, if anything: the network, or on a sheet the node that has the first
 * part.
 */
function drawingOf(action: Intervention, { runs, parameters, source }: Scenario): Drawing | null {
  // The nodes and links of a system follow from its parts, and a drawing over an algorithm would lose the code.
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
  private readonly options: HistoryOptions;
  private readonly store: StoreApi<SessionState>;
  private closed = false;

  constructor(options: HistoryOptions) {
    this.options = options;
    this.store = options.screen.store;
  }

  /** Whatever is still under way leads nowhere. */
  close(): void {
    this.closed = true;
  }

  /**
   * Does something to the run at its playhead. What the network is made of, before anything has happened in it, is what
   * the run begins with.
   * @param time a later time than the playhead's
   * @returns where to look at it
   */
  async act(intervention: Intervention, time = 0): Promise<Stop | null> {
    const { screen, load } = this.options;
    const { branch, playhead } = screen;
    const chunk = screen.chunk();
    if (this.closed || !chunk || branch === null) return null;
    const drawing = playhead.event === -1 ? drawingOf(intervention, this.state.info.scenario) : null;
    if (drawing) return this.makeBranch(this.trunk(branch), { kind: 'draw', do: drawing });
    const at =
      time > 0 ? { time, done: 0, order: 0 } : await addressAt(chunk, playhead, (event) => load(branch, event));
    return this.makeBranch(trunkAt(this.state.branches, branch, at), { kind: 'add', at, do: intervention });
  }

  /** @returns where to look at what has changed */
  edit(edit: BranchEdit): Promise<Stop | null> {
    const { branch } = this.state;
    return this.makeBranch(edit.kind === 'draw' && edit.do.kind === 'run' ? this.trunk(branch) : branch, edit);
  }

  /** Turns to the parent branch. @returns the step that was undone */
  undo(): Stop | null {
    const { branches, branch, undone = [] } = this.state;
    const info = findBranch(branches, branch);
    if (!info || info.parent === null) return null;
    this.turnTo(info.parent, { undone: [...undone, branch] });
    return isRenaming(info)
      ? this.here()
      : { branch: info.parent, event: info.early ? null : info.forkEvent - 1, time: info.forkTime };
  }

  redo(): Stop | null {
    const { branches, undone = [] } = this.state;
    const info = findBranch(branches, undone.at(-1) ?? -1);
    if (!info) return null;
    this.turnTo(info.branch, { undone: undone.slice(0, -1) });
    return this.stopAt(info);
  }

  /** @returns the same moment in that branch */
  switchTo(branch: BranchId): Stop | null {
    const { branches, branch: before } = this.state;
    if (branch === before || !findBranch(branches, branch)) return null;
    this.turnTo(branch, { undone: [] });
    return { branch, ...momentIn(branches, before, branch, this.options.screen.playhead) };
  }

  private get state(): SessionState {
    return this.store.getState();
  }

  /** The branch in which nothing was done by hand yet. */
  private trunk(branch: BranchId): BranchId {
    return trunkAt(this.state.branches, branch, { time: 0, done: 0, order: 0 });
  }

  private async makeBranch(parent: BranchId, edit: BranchEdit): Promise<Stop | null> {
    const { simulator, loadProtocolsOf } = this.options;
    const answer = await simulator.branch(this.state.info.run, parent, edit);
    if (this.closed) return null;
    if (!answer.ok) {
      this.store.setState({ problem: answer.problem });
      return null;
    }
    const info = answer.value;
    if (info.facts) await loadProtocolsOf?.(info.facts);
    this.turnTo(info.branch, {
      branches: [...this.state.branches, info],
      undone: [],
      problem: null,
      ...(this.state.isAuto && paceOf(info, this.state.info.scenario)),
    });
    return this.stopAt(info);
  }

  /** Shows another branch, and what it is a run of. */
  private turnTo(branch: BranchId, more: Partial<SessionState>): void {
    const { branches = this.state.branches } = more;
    this.store.setState({ ...more, branch, info: { ...this.state.info, ...factsOf(branches, branch) } });
  }

  /** Where to look at what was done in a branch. What was drawn is there before the first event. */
  private stopAt(info: BranchInfo): Stop {
    if (isRenaming(info)) return this.here();
    if (info.early) return { branch: info.branch, event: null, time: info.forkTime };
    return { branch: info.branch, event: info.edit?.kind === 'draw' ? -1 : info.forkEvent, time: info.forkTime };
  }

  private here(): Stop {
    return { branch: this.state.branch, ...this.options.screen.playhead };
  }
}

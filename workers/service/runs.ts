/** Opens and closes runs, and computes them ahead of the playhead. */
import type { BranchId, Recording, RunId, RunInfo } from './contract.ts';
import { checkMemory } from '../io/scenarios/size.ts';
import { type Jobs, Urgency } from './jobs.ts';
import type { Tape } from '../core/tape/tape.ts';
import type { Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Branch } from './branch.ts';
import { Run } from './run.ts';
import type { Track } from './tasks.ts';

export class Runs {
  readonly #jobs: Jobs;
  /** The memory (bytes) that all open runs together may use for state snapshots. */
  readonly #keyframeBudget: number;
  readonly #runs = new Map<RunId, Run>();
  /** The branches that have a background job computing their events. */
  readonly #ahead = new Set<Branch>();
  /** The branches that are computed ahead only once the page shows them. */
  readonly #unshown = new WeakSet<Branch>();
  #opened = 0;

  constructor(jobs: Jobs, keyframeBudget: number) {
    this.#jobs = jobs;
    this.#keyframeBudget = keyframeBudget;
  }

  /** @throws InputError where the run cannot fit into memory */
  start(scenario: Scenario, registry: Registry, keyframeBudget = this.#keyframeBudget): RunInfo {
    checkMemory(scenario, registry, scenario.horizon);
    const run = this.#open(scenario, registry, keyframeBudget);
    this.computeAhead(run, 0);
    return run.info;
  }

  /** Opens a recording, and recreates its branches in order, so that they keep their numbers. */
  async reopen(recording: Recording, registry: Registry, track: Track): Promise<RunInfo> {
    const { scenario, seed, branches } = recording;
    const run = this.#open({ ...scenario, seed }, registry, this.#keyframeBudget, recording);
    for (const { parent, edit } of branches) {
      if (edit.kind === 'draw') await run.draw(run.branch(parent)!, edit, registry);
      else await this.#jobs.finish(Urgency.picture, run.fork(run.branch(parent)!, edit, track));
    }
    for (const branch of new Set([0, recording.branch])) this.computeAhead(run, branch);
    return run.info;
  }

  #open(scenario: Scenario, registry: Registry, keyframeBudget: number, recording?: Recording): Run {
    const run = new Run(`run${++this.#opened}`, scenario, registry, keyframeBudget, recording);
    this.#runs.set(run.id, run);
    this.#shareBudget();
    return run;
  }

  /** Divides the memory budget for state snapshots equally among the open runs. */
  #shareBudget(): void {
    for (const run of this.#runs.values()) run.shareBudget(this.#runs.size);
  }

  find(run: RunId, branch: BranchId): { readonly run: Run; readonly branch: Branch } {
    const found = this.#runs.get(run);
    const inside = found?.branch(branch);
    if (!found || !inside) throw new Error(`There is no branch ${branch} of ${run}`);
    return { run: found, branch: inside };
  }

  /**
   * A branch's computed events. Unlike `find`, returns undefined for a closed run, which a late request may still name.
   */
  tape(run: RunId, branch: BranchId): Tape | undefined {
    return this.#runs.get(run)?.branch(branch)?.tape;
  }

  /**
   * Starts simulating a branch in the background, at the lowest priority, unless it already has such a job. `isAhead`
   * is true until the job ends, even while more urgent jobs run.
   */
  computeAhead(run: Run, id: BranchId): void {
    const branch = run.branch(id)!;
    if (this.#ahead.has(branch)) return;
    this.#ahead.add(branch);
    const over = (): boolean => this.#ahead.delete(branch);
    void this.#jobs.run(Urgency.background, run.ahead(branch)).done.then(over, over);
  }

  /** Like `computeAhead`, but not before `show`: until then, the background would only hold the picture up. */
  computeWhenShown(run: Run, id: BranchId): void {
    this.#unshown.add(run.branch(id)!);
  }

  show(run: Run, branch: Branch): void {
    if (this.#unshown.delete(branch)) this.computeAhead(run, branch.info.branch);
  }

  isAhead(branch: Branch): boolean {
    return this.#ahead.has(branch);
  }

  /**
   * Closes a run.
   * @returns the `Tape` of each of its branches, so that the caller can release their readers
   */
  close(run: RunId): readonly Tape[] {
    const branches = this.#runs.get(run)?.branches ?? [];
    for (const branch of branches) branch.wanted = -1;
    this.#runs.delete(run);
    this.#shareBudget();
    return branches.flatMap(({ computed }) => computed ?? []);
  }
}

/**
 * One drag of a slider. Each value is a branch of the one in which the drag began, and takes the place of the value
 * before it, so the whole drag is one action.
 */
import type { BranchEdit, BranchInfo } from '../../../workers/service/contract.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { Stop } from '../playback/shared-clock.ts';
import { findBranch, placeOf } from '../state/branches.ts';
import type { Playhead } from '../state/types.ts';
import type { ActionBranches } from './match-actions.ts';
import type { OpenSession } from './session.ts';

export type RunAt = { readonly run: OpenSession; readonly info: BranchInfo };

/** Where the playhead goes in one of the changed runs. The other follows its time. Null: the time stays. */
export type FindPlace = (runs: readonly RunAt[]) => Promise<{ readonly run: OpenSession; readonly stop: Stop } | null>;

/** The settings for each of the runs, given as they were when the drag began. Null for a run that stays so. */
export type Values = (starts: readonly RunAt[]) => readonly (JsonObject | null)[];

type Start = RunAt & { readonly playhead: Playhead };
type Drag = { readonly starts: readonly Start[]; readonly findPlace: FindPlace; readonly resumes: boolean };

export class Slide {
  readonly #session: OpenSession;
  readonly #samePlace: (runs: readonly OpenSession[]) => FindPlace;
  #drag: Drag | null = null;
  #isHeld = false;
  /** The latest values, while earlier ones are computed. */
  #waiting: Values | null = null;
  #work = Promise.resolve();

  constructor(session: OpenSession, samePlace: (runs: readonly OpenSession[]) => FindPlace) {
    this.#session = session;
    this.#samePlace = samePlace;
  }

  /** @returns once the picture shows these values or later ones, or they have been refused */
  move(values: Values): Promise<void> {
    const isQueued = this.#waiting !== null;
    this.#waiting = values;
    this.#isHeld = true;
    if (isQueued) return this.#work;
    // The user changes the design, without the failure that a row of weak spots shows.
    void this.#session.store.getState().previewedFailure?.close();
    return (this.#work = this.#session.inTurn(() => this.#showLatest()));
  }

  /** Lets go. If the slider moves again before its picture is there, the same drag goes on. */
  end(): Promise<void> {
    this.#isHeld = false;
    return this.#session.inTurn(async () => {
      if (this.#isHeld || !this.#drag) return;
      const { starts, resumes } = this.#drag;
      this.#drag = null;
      const made = listMade(starts);
      if (made.length > 0) this.#session.pair?.addAction(made);
      for (const { run } of starts) run.store.setState({ isSliding: false });
      if (resumes) this.#session.player.play();
    });
  }

  #begin(): Drag {
    const { runs, player, store } = this.#session;
    const resumes = store.getState().playing;
    const findPlace = this.#samePlace(runs);
    player.pause();
    const starts = runs.map((run): Start => {
      const { branches, branch } = run.store.getState();
      run.store.setState({ isSliding: true });
      return { run, info: findBranch(branches, branch)!, playhead: run.player.playhead };
    });
    return { starts, findPlace, resumes };
  }

  async #showLatest(): Promise<void> {
    const values = this.#waiting;
    this.#waiting = null;
    if (!values) return;
    const { starts, findPlace } = (this.#drag ??= this.#begin());
    const sets = values(starts);
    const made = await Promise.all(starts.map(async (start, at) => (sets[at] ? branchWith(start, sets[at]) : start)));
    const changed = made.filter((each) => each !== null);
    if (changed.length < starts.length) {
      return release(changed.flatMap(({ run, info }) => (isAmong(info, starts) ? [] : { run, branch: info.branch })));
    }
    const isBack = sets.every((set) => set === null);
    const found = isBack ? null : await findPlace(changed);
    if (this.#session.closed) return;
    const passed = listMade(starts);
    const stops = starts.map(({ run, info, playhead }, at) => {
      const { branch } = changed[at]!.info;
      run.history.slideTo(branch, { ...playhead, branch: info.branch });
      const event = isBack || (playhead.event === -1 && !found) ? playhead.event : null;
      const sameTime = { branch, event, time: found?.stop.time ?? playhead.time };
      return [run.player.screen, found?.run === run ? found.stop : sameTime] as const;
    });
    const { playback } = this.#session.player;
    playback.goTo(new Map(stops));
    // The old picture stays until then, and may still ask for its figures.
    await playback.arrived();
    await release(passed);
  }
}

const isAmong = (info: BranchInfo, starts: readonly RunAt[]): boolean => starts.some((start) => start.info === info);

/** The current branches of the runs that the drag has changed. */
function listMade(starts: readonly RunAt[]): ActionBranches {
  return starts.flatMap(({ run, info }) => {
    const { branch } = placeOf(run);
    return branch === info.branch ? [] : { run, branch };
  });
}

/** Makes a branch with these settings, which stays a preview until it is shown. Null if they are refused. */
async function branchWith({ run, info }: RunAt, set: JsonObject): Promise<RunAt | null> {
  const edit: BranchEdit = { kind: 'draw', do: { kind: 'settings', set, replacesLive: true, bySlider: true } };
  const result = await run.simulator.branch(placeOf(run).run, info.branch, edit);
  if (!result.ok) {
    for (const { store } of run.runs) store.setState({ problem: result.problem });
    return null;
  }
  const made = result.value;
  if (made.facts) await run.options.loadProtocolsOf?.(made.facts);
  run.store.setState(({ branches, previewBranches = [] }) => ({
    branches: [...branches, made],
    previewBranches: [...previewBranches, made.branch],
  }));
  return { run, info: made };
}

/** Drops the branches of values that are no longer shown, in the page and in the worker. */
async function release(branches: ActionBranches): Promise<void> {
  for (const { run, branch } of branches) run.history.forget(branch);
  await Promise.all(branches.map(({ run, branch }) => run.simulator.release({ ...placeOf(run), branch })));
}

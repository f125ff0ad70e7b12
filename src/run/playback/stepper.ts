/** Steps from event to event, and waits for chunks where a step leaves the loaded events. */
import type { BranchId, EventChunk } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { isStep } from '../frames/hidden.ts';
import type { Screen } from './screen.ts';
import { placeWith } from './shared-clock.ts';
import type { Playback } from './playback.ts';

/** The operations of `Playback` that single-stepping needs. */
type Mover = Readonly<Pick<Playback, 'runs' | 'target' | 'stepTowards' | 'goTo'>>;

/** A search for the next event that passes `isWanted`. It is suspended while chunks of events load. */
type Search = {
  readonly run: Screen;
  readonly isWanted: (event: TapeEvent, chunk: EventChunk) => boolean;
  readonly direction: 1 | -1;
  readonly from: number;
  /** If no event is found, move the playhead to the run's end (or, searching backward, to its start). */
  readonly toEnd: boolean;
};

export class Stepper {
  private readonly mover: Mover;
  /** The steps that the user requested while a seek or a search was pending; negative for steps backward. */
  private owed: { readonly run: Screen; readonly steps: number } | null = null;
  /** The search that is waiting for chunks, if any. */
  private search: Search | null = null;

  constructor(mover: Mover) {
    this.mover = mover;
  }

  get isSearching(): boolean {
    return this.search !== null;
  }

  /** Steps to the next or previous event, skipping events of hidden protocol layers. */
  step(run: Screen, direction: 1 | -1): void {
    if (!this.search?.toEnd) this.search = null;
    if (this.isWaiting) this.owed = { run, steps: (this.owed?.run === run ? this.owed.steps : 0) + direction };
    else this.walk(run, direction, false);
  }

  /** Steps to a node's next or previous event, skipping events of hidden protocol layers. */
  stepTo(run: Screen, node: NodeId, direction: 1 | -1): void {
    const state = run.store.getState();
    const isWanted: Search['isWanted'] = (event, chunk) => event.node === node && isStep(chunk, event.event, state);
    const from = this.mover.target?.stopOf(run)?.event ?? run.playhead.event;
    this.look({ run, isWanted, direction, from, toEnd: false }, false);
  }

  /** Takes the queued steps until one has to wait for a chunk again. */
  payOwed(): void {
    while (this.owed && this.owed.steps !== 0 && !this.isWaiting) {
      const { run, steps } = this.owed;
      const direction = steps > 0 ? 1 : -1;
      this.walk(run, direction, true);
      this.owed = steps === direction ? null : { run, steps: steps - direction };
    }
  }

  /** Resumes the suspended search, if any, after a chunk of events has arrived. */
  goOnSearching(): void {
    const { search, owed } = this;
    if (!search) return;
    this.look(search, owed !== null && owed.steps !== 0);
    // `look` may have started a seek, which clears the queued steps; restore them.
    this.owed = owed;
    this.payOwed();
  }

  stopSearching(): void {
    if (this.search) this.forget();
  }

  /** Cancels the queued single steps, and the search for the next event to step to. */
  forget(): void {
    this.owed = null;
    this.search = null;
  }

  leave(run: Screen): void {
    this.owed = null;
    if (this.search?.run === run) this.search = null;
  }

  private get isWaiting(): boolean {
    return this.mover.target !== null || this.isSearching;
  }

  private walk(run: Screen, direction: 1 | -1, atOnce: boolean): void {
    const { branch, chunks, playhead } = run;
    const state = run.store.getState();
    if (state.hidden?.length) {
      const isWanted: Search['isWanted'] = ({ event }, chunk) => isStep(chunk, event, state);
      return this.look({ run, isWanted, direction, from: playhead.event, toEnd: true }, atOnce);
    }
    const event = playhead.event + direction;
    if (branch !== null && event >= -1 && !chunks.isBeyondEnd(branch, event)) this.go(run, branch, event, atOnce);
  }

  /**
   * Moves the playhead to the next event that passes `search.isWanted`. If a needed chunk is not loaded, requests it
   * and suspends the search. A run with heartbeats never ends, so the search gives up after the scenario's duration
   * (`horizon`), counted from the playhead.
   */
  private look(search: Search, atOnce: boolean): void {
    const { run, isWanted, direction, from, toEnd } = search;
    const { branch, chunks, playhead } = run;
    this.search = null;
    if (branch === null) return;
    const limit = playhead.time + run.store.getState().info.scenario.horizon;
    const endsAt: Search['isWanted'] = (event, chunk) => isWanted(event, chunk) || event.time > limit;
    const { event, found } = chunks.find(branch, endsAt, from, direction);
    if (found) return this.go(run, branch, event, atOnce);
    if (event >= 0 && !chunks.isBeyondEnd(branch, event)) {
      this.search = { ...search, from: event - direction };
      chunks.want(branch, event, direction);
      return;
    }
    const end = direction === 1 ? event - 1 : -1;
    if (toEnd && end !== playhead.event) this.go(run, branch, end, atOnce);
  }

  private go(run: Screen, branch: BranchId, event: number, atOnce: boolean): void {
    const place = this.mover.target ? null : placeWith(this.mover.runs, run, branch, event);
    if (place) this.mover.stepTowards(place, atOnce);
    else this.mover.goTo(new Map([[run, { branch, event, time: null }]]));
  }
}

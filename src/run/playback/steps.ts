/** Steps from event to event, also where they lead beyond what is loaded. */
import type { BranchId } from '../../../workers/service/contract.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Destination } from './destination.ts';
import type { MergedPosition } from './merge.ts';
import type { Screen } from './screen.ts';
import { placeWith, type Stop } from './shared-clock.ts';

/** What moves the runs. */
export type Mover = {
  readonly runs: () => readonly Screen[];
  /** Where they are to go as soon as their chunks are there. */
  readonly target: () => Destination | null;
  /** To a place all of which is loaded. */
  readonly stepTowards: (place: MergedPosition, atOnce: boolean) => void;
  readonly goTo: (stops: ReadonlyMap<Screen, Stop>) => void;
};

export class Steps {
  private readonly mover: Mover;
  /** Steps of a run that were asked for while a target was waited for. */
  private owed: { readonly run: Screen; readonly steps: number } | null = null;
  /** A search for a node's next event that has left the loaded chunks. */
  private search: {
    readonly run: Screen;
    readonly node: NodeId;
    readonly direction: 1 | -1;
    readonly from: number;
  } | null = null;

  constructor(mover: Mover) {
    this.mover = mover;
  }

  /** One event of a run. */
  step(run: Screen, direction: 1 | -1): void {
    if (this.mover.target()) this.owed = { run, steps: (this.owed?.run === run ? this.owed.steps : 0) + direction };
    else this.walk(run, direction, false);
  }

  /** To a node's next event. */
  stepTo(run: Screen, node: NodeId, direction: 1 | -1): void {
    this.search = { run, node, direction, from: this.mover.target()?.eventOf(run) ?? run.playhead.event };
    this.goOnSearching();
  }

  /** Takes the steps that were asked for on the way to a target, until one leads to another target. */
  payOwed(): void {
    while (this.owed && !this.mover.target()) {
      const { run, steps } = this.owed;
      const direction = steps > 0 ? 1 : -1;
      this.walk(run, direction, true);
      this.owed = steps === direction ? null : { run, steps: steps - direction };
    }
  }

  /** Looks for the searched node's event in chunk after chunk, until it is found or the tape ends. */
  goOnSearching(): void {
    if (!this.search) return;
    const { run, node, direction, from } = this.search;
    const { branch, chunks } = run;
    if (branch === null) return;
    const { event, found } = chunks.findOf(branch, node, from, direction);
    this.search = null;
    if (found) this.go(run, branch, event, false);
    else if (event >= 0 && !chunks.isBeyondEnd(branch, event)) {
      this.search = { run, node, direction, from: event - direction };
      chunks.want(branch, event, direction);
    }
  }

  stopSearching(): void {
    this.search = null;
  }

  /** Nothing that was asked for is done any more. */
  forget(): void {
    this.owed = null;
    this.search = null;
  }

  leave(run: Screen): void {
    this.owed = null;
    if (this.search?.run === run) this.search = null;
  }

  private walk(run: Screen, direction: 1 | -1, atOnce: boolean): void {
    const { branch, chunks } = run;
    const event = run.playhead.event + direction;
    if (branch !== null && event >= -1 && !chunks.isBeyondEnd(branch, event)) this.go(run, branch, event, atOnce);
  }

  private go(run: Screen, branch: BranchId, event: number, atOnce: boolean): void {
    const place = this.mover.target() ? null : placeWith(this.mover.runs(), run, branch, event);
    if (place) this.mover.stepTowards(place, atOnce);
    else this.mover.goTo(new Map([[run, { branch, event, time: null }]]));
  }
}

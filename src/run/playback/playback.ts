/** The page's one `requestAnimationFrame` loop, which moves the playheads of all shown runs in sync. */
import type { BranchId } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { Destination } from './destination.ts';
import { timeOfPlace, type MergedPosition } from './merge.ts';
import { placeWith, currentStop, type Stop } from './shared-clock.ts';
import { stepDuration, tweenAt, type Tween } from './motion.ts';
import { advancePlayback, type Pacer, type Played } from './playing.ts';
import type { Screen } from './screen.ts';
import { Stepper } from './stepper.ts';
import { ActionQueue } from './action-queue.ts';
import type { Playhead } from '../state/types.ts';

/** `requestAnimationFrame` and `performance.now`, behind a type that tests can fake. Times are wall-clock ms. */
export type AnimationClock = {
  now(): number;
  request(tick: (now: number) => void): number;
  cancel(handle: number): void;
};

export type PlaybackOptions = { readonly clock: AnimationClock; readonly reducedMotion: () => boolean };

/** Takes the playhead over for some animation frames, as the key steps do. */
export interface Driver {
  readonly isMoving: boolean;
  /**
   * @param still the user prefers reduced motion
   * @returns whether it has taken this frame
   */
  advance(now: number, still: boolean): boolean;
  /** Somebody else has played, paused or moved the playhead. */
  interrupt(): void;
}

/**
 * Plays one run, or several side by side in sync. All playheads have the same simulated time. Events play in time
 * order; ties go to the earlier run. When one run stops at an event, the other runs play everything that precedes that
 * run's next event, so an intervention made in all runs at one instant appears in all of them together.
 */
export class Playback {
  readonly turns = new ActionQueue(() => this.arrived());
  /** How many seeks have been completed. */
  seeks = 0;
  /** Both are loaded after the first frame. */
  auto: Pacer | null = null;
  driver: Driver | null = null;
  runs: readonly Screen[];
  /** The pending seek, which completes when all its chunks have arrived. */
  target: Destination | null = null;
  /** Callbacks to call once no seek is pending and every run has a frame. */
  private arrivals: (() => void)[] = [];
  private readonly options: PlaybackOptions;
  private readonly steps: Stepper = new Stepper(this);
  /** The animation of a step, for each run. */
  private glide: readonly Tween[] | null = null;
  private played: Played | null = null;
  private direction: 1 | -1 = 1;
  /** The callbacks for the next animation frame. */
  private readonly due = new Set<() => void>();
  private handle: number | null = null;
  private awaited = 0;
  private starved = false;

  constructor(options: PlaybackOptions, run: Screen) {
    this.options = options;
    this.runs = [run];
  }

  /** Adds a run to be played in sync with the existing runs, and seeks it to their time. */
  join(run: Screen): void {
    const before = this.runs;
    this.runs = [...before, run];
    run.store.setState({ playing: this.playing });
    // The run may have left its own loop with a frame still to draw.
    this.wake();
    // Seek the existing runs to where they already are, which makes the new run move to their time.
    if (!this.target) this.goTo(new Map(before.map((other) => [other, currentStop(other)])));
    else this.arrive();
  }

  leave(run: Screen): void {
    this.runs = this.runs.filter((other) => other !== run);
    // The seek is cancelled if only the leaving run had a target.
    if (!this.target?.leave(run)) this.target = null;
    this.glide = null;
    this.steps.leave(run);
    if (this.runs.length > 0) return this.arrive();
    if (this.handle !== null) this.options.clock.cancel(this.handle);
    this.handle = null;
    this.played = null;
  }

  play(): void {
    if (this.playing) return;
    this.driver?.interrupt();
    this.finishGlide();
    this.steps.stopSearching();
    this.direction = 1;
    this.played = { at: this.options.clock.now(), pace: null, rest: 0 };
    this.notify({ playing: true, staysPaused: false });
    this.wake();
  }

  pause({ staysPaused = true } = {}): void {
    this.driver?.interrupt();
    this.played = null;
    this.starved = false;
    if (this.playing) this.notify({ playing: false, staysPaused });
    this.publishIdle();
  }

  /** Moves one run a step forward or back, or to a node's next event. The other runs move to the same time. */
  step(run: Screen, direction: 1 | -1, node?: NodeId): void {
    this.beginStep(direction);
    if (node === undefined) this.steps.step(run, direction);
    else this.steps.stepTo(run, node, direction);
    this.publishIdle();
  }

  /** Animates a run to a later playhead in `duration` ms. The other runs move to the same time. */
  passTo(run: Screen, { event, time }: Playhead, duration: number): void {
    this.beginStep(1);
    this.steps.stopSearching();
    const { branch } = run;
    const place =
      branch === null || this.target || event < run.playhead.event ? null : placeWith(this.runs, run, branch, event);
    if (place) this.moveTo(place, time, duration);
    else this.goTo(new Map([[run, { branch: run.store.getState().branch, event, time }]]));
  }

  seekTime(time: Nanoseconds): void {
    this.goTo(new Map(this.runs.map((run) => [run, { branch: run.store.getState().branch, event: null, time }])));
  }

  /** Seeks each run in `stops` to its position, without animation; synchronously if the needed chunks are loaded. */
  goTo(stops: ReadonlyMap<Screen, Stop>): void {
    this.driver?.interrupt();
    this.slideTo(stops);
  }

  /** Starts the animation frames for a driver that has begun to move. */
  drive(): void {
    this.finishGlide();
    this.wake();
    this.publishIdle();
  }

  /** The driver's own `goTo`. */
  slideTo(stops: ReadonlyMap<Screen, Stop>): void {
    this.glide = null;
    this.steps.forget();
    const target = new Destination(stops, (question, answered) => {
      this.during(question).then(
        (event) => {
          if (this.target !== target) return;
          answered(event);
          this.arrive();
        },
        () => {},
      );
    });
    this.target = target;
    if (this.played) this.played = { at: this.options.clock.now(), pace: null, rest: 0 };
    const [first] = stops;
    if (first) this.direction = (target.stopOf(first[0])?.event ?? Infinity) < first[0].playhead.event ? -1 : 1;
    this.arrive();
  }

  /** Keeps the sessions' `idle` flag false until `work` has settled. */
  async during<Value>(work: Promise<Value>): Promise<Value> {
    this.awaited++;
    this.publishIdle();
    try {
      return await work;
    } finally {
      this.awaited--;
      this.publishIdle();
    }
  }

  /**
   * Runs `work` in the next animation frame.
   * @returns a function that cancels it
   */
  inNextFrame(work: () => void): () => void {
    this.due.add(work);
    this.wake();
    return () => this.due.delete(work);
  }

  /** Resolves when no seek is pending, and every run has a frame. */
  arrived(): Promise<void> {
    return new Promise((resolve) => {
      this.arrivals.push(resolve);
      this.notifyArrived();
    });
  }

  private notifyArrived(): void {
    if (this.target === null && this.runs.every((run) => run.branch !== null)) {
      for (const notify of this.arrivals.splice(0)) notify();
    }
  }

  /** Called when a chunk of any run has arrived, or is known not to exist. */
  chunksChanged(): void {
    this.steps.goOnSearching();
    if (this.target) return this.arrive();
    for (const run of this.runs) if (run.branch !== null) this.show(run, run.branch, run.playhead);
    this.publishIdle();
  }

  private show(run: Screen, branch: BranchId, playhead: Playhead): void {
    if (run.show(branch, playhead, this.direction)) this.wake();
  }

  /** Requests an animation frame, unless one is already requested. */
  private wake(): void {
    this.handle ??= this.options.clock.request(this.tick);
  }

  private get playing(): boolean {
    return this.runs[0]?.store.getState().playing ?? false;
  }

  private notify(
    state: { readonly playing: boolean; readonly staysPaused: boolean } | { readonly idle: boolean },
  ): void {
    for (const { store } of this.runs) store.setState(state);
  }

  /** Shows the seek's target if all its chunks are loaded; otherwise the last frame stays. */
  private arrive(): void {
    const arrivals = this.target?.reached(this.runs, this.direction);
    if (arrivals) {
      this.target = null;
      this.seeks++;
      for (const { run, branch, playhead } of arrivals) this.show(run, branch, playhead);
      this.steps.payOwed();
    }
    this.publishIdle();
  }

  private beginStep(direction: 1 | -1): void {
    this.pause();
    this.finishGlide();
    this.direction = direction;
  }

  /** Moves every run to its event in `place`; all these events must be loaded. `atOnce` skips the animation. */
  stepTowards(place: MergedPosition, atOnce: boolean): void {
    const time = timeOfPlace(this.runs, place) ?? 0;
    this.moveTo(place, time, atOnce ? 0 : stepDuration(Math.abs(time - (this.runs[0]?.playhead.time ?? time))));
  }

  /** Moves every run to its event in `place`, animated over `duration` ms. All these events must be loaded. */
  private moveTo(place: MergedPosition, time: Nanoseconds, duration: number): void {
    const to = place.map((event) => ({ event, time }));
    if (duration === 0 || this.options.reducedMotion()) this.showAll(to);
    else {
      const began = this.options.clock.now();
      this.glide = this.runs.map((run, at) => ({ from: run.playhead, to: to[at]!, began, duration }));
      this.wake();
    }
    this.publishIdle();
  }

  private showAll(playheads: readonly Playhead[]): void {
    this.runs.forEach((run, at) => {
      const playhead = playheads[at];
      if (run.branch !== null && playhead) this.show(run, run.branch, playhead);
    });
  }

  private finishGlide(): void {
    const { glide } = this;
    this.glide = null;
    if (glide) this.showAll(glide.map(({ to }) => to));
  }

  private readonly tick = (now: number): void => {
    this.handle = null;
    // The callbacks are copied first, so that those added meanwhile wait for the next frame.
    const due = [...this.due];
    const isTaken = this.target !== null || this.driver?.advance(now, this.options.reducedMotion());
    if (this.played && !isTaken) this.playOn(this.played, now);
    if (this.glide) this.moveGlide(this.glide, now);
    for (const run of this.runs) run.draw();
    for (const work of due) if (this.due.delete(work)) work();
    this.publishIdle();
    if (this.played || this.glide || this.driver?.isMoving) this.wake();
  };

  private moveGlide(glide: readonly Tween[], now: number): void {
    const playheads = this.runs.map((run, at) =>
      tweenAt(glide[at]!, now, (time) => run.chunks.locate(run.branch ?? 0, time)),
    );
    if (playheads.every(({ done }) => done)) this.glide = null;
    this.showAll(playheads.map(({ playhead }) => playhead));
  }

  private playOn(played: Played, now: number): void {
    const advanced = advancePlayback(this.runs, played, now, this.options.reducedMotion(), this.auto);
    if (!advanced) return;
    this.showAll(advanced.playheads);
    this.starved = advanced.halt === 'starved';
    if (advanced.halt === 'stopped') this.pause({ staysPaused: false });
  }

  private publishIdle(): void {
    this.notifyArrived();
    const waits = this.target !== null || this.awaited > 0 || this.starved || this.steps.isSearching;
    const still = !waits && (this.playing || (this.glide === null && !this.driver?.isMoving));
    const idle = still && this.runs.every((run) => run.isSettled(this.playing));
    if (this.runs.some(({ store }) => store.getState().idle !== idle)) this.notify({ idle });
  }
}

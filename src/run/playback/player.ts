/** The playback controls of one run. They delegate to `Playback`, which also moves any side-by-side run. */
import type { BranchId, EventChunk } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { eventInChunk } from '../frames/frame.ts';
import { isStep } from '../frames/hidden.ts';
import { Playback, type PlaybackOptions } from './playback.ts';
import { Screen, type ScreenOptions } from './screen.ts';
import type { Frame, LoadedStep, Player, Playhead } from '../state/types.ts';

export class TapePlayer implements Player {
  readonly screen: Screen;
  private shared: Playback;

  constructor({ clock, reducedMotion, ...options }: ScreenOptions & PlaybackOptions) {
    this.screen = new Screen(options);
    this.shared = new Playback({ clock, reducedMotion }, this.screen);
  }

  /** The playback loop; side-by-side runs share one. */
  get playback(): Playback {
    return this.shared;
  }

  /** Makes another run play in sync with this run, and seeks it to this run's time. */
  join(other: TapePlayer): void {
    other.shared.leave(other.screen);
    other.shared = this.shared;
    this.shared.join(other.screen);
  }

  get playhead(): Playhead {
    return this.screen.playhead;
  }

  get seeks(): number {
    return this.shared.seeks;
  }

  frame(): Frame | null {
    return this.screen.frame();
  }

  chunk(): EventChunk | null {
    return this.screen.chunk();
  }

  onFrame(draw: (frame: Frame) => void): () => void {
    return this.screen.onFrame(draw);
  }

  inNextFrame(work: () => void): () => void {
    return this.shared.inNextFrame(work);
  }

  play(): void {
    this.shared.play();
  }

  pause(): void {
    this.shared.pause();
  }

  step(direction: 1 | -1, node?: NodeId): void {
    this.shared.turns.after(() => {
      if (node === undefined) this.shared.step(this.screen, direction);
      else this.shared.stepTo(this.screen, node, direction);
    });
  }

  loadedStep(from: number, direction: 1 | -1): LoadedStep | null {
    const { branch, chunks, store } = this.screen;
    if (branch === null) return null;
    const state = store.getState();
    const { event, found } = chunks.find(branch, (each, chunk) => isStep(chunk, each.event, state), from, direction);
    const chunk = found ? chunks.get(branch, event) : null;
    return chunk && { chunk, event: eventInChunk(chunk, event)! };
  }

  seekTime(time: Nanoseconds): void {
    this.shared.turns.after(() => this.shared.seekTime(Math.max(0, time)));
  }

  seekEvent(event: number, time?: Nanoseconds): void {
    this.shared.turns.after(() => this.goTo(this.screen.store.getState().branch, event, time ?? null));
  }

  passTo(event: number, time: Nanoseconds, duration: number): void {
    this.shared.passTo(this.screen, { event, time }, duration);
  }

  /**
   * Jumps without animation to an event of a branch, or to the last event at or before a time; at once if the chunk is
   * loaded.
   */
  goTo(branch: BranchId, event: number | null, time: Nanoseconds | null): void {
    this.shared.goTo(new Map([[this.screen, { branch, event, time }]]));
  }

  dispose(): void {
    this.shared.leave(this.screen);
    this.screen.dispose();
  }
}

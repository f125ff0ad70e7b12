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
  /** The playback loop; side-by-side runs share one. */
  playback: Playback;

  constructor({ clock, reducedMotion, ...options }: ScreenOptions & PlaybackOptions) {
    this.screen = new Screen(options);
    this.playback = new Playback({ clock, reducedMotion }, this.screen);
  }

  /** Makes another run play in sync with this run, and seeks it to this run's time. */
  join(other: TapePlayer): void {
    other.playback.leave(other.screen);
    other.playback = this.playback;
    this.playback.join(other.screen);
  }

  get playhead(): Playhead {
    return this.screen.playhead;
  }

  get seeks(): number {
    return this.playback.seeks;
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
    return this.playback.inNextFrame(work);
  }

  play(): void {
    this.playback.play();
  }

  pause(): void {
    this.playback.pause();
  }

  step(direction: 1 | -1, node?: NodeId): void {
    this.playback.turns.after(() => this.playback.step(this.screen, direction, node));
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
    this.playback.turns.after(() => this.playback.seekTime(Math.max(0, time)));
  }

  seekEvent(event: number, time?: Nanoseconds): void {
    this.playback.turns.after(() => this.goTo(this.screen.store.getState().branch, event, time ?? null));
  }

  passTo(event: number, time: Nanoseconds, duration: number): void {
    this.playback.passTo(this.screen, { event, time }, duration);
  }

  /**
   * Jumps without animation to an event of a branch, or to the last event at or before a time; at once if the chunk is
   * loaded.
   */
  goTo(branch: BranchId, event: number | null, time: Nanoseconds | null): void {
    this.playback.goTo(new Map([[this.screen, { branch, event, time }]]));
  }

  dispose(): void {
    this.playback.leave(this.screen);
    this.screen.dispose();
  }
}

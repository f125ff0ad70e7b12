/** What one run shows: its current chunk of events and its current frame. `Playback` moves the playhead. */
import type { StoreApi } from 'zustand/vanilla';
import type { BranchId, EventChunk } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { onLanguage } from '../../base/i18n/text.ts';
import { frameAt } from '../frames/frame.ts';
import { frameNamer } from '../frames/local-names.ts';
import type { ChunkCache } from '../frames/chunk-cache.ts';
import type { LoadedEvents } from './travel.ts';
import type { Frame, Playhead, SessionState } from '../state/types.ts';

export type ScreenOptions = {
  readonly store: StoreApi<SessionState>;
  readonly chunks: ChunkCache;
  /** Asks the worker for the last event at or before a time. */
  readonly locate: (branch: BranchId, time: Nanoseconds) => Promise<number>;
};

type Shown = { readonly branch: BranchId; readonly playhead: Playhead; readonly chunk: EventChunk };

export class Screen implements LoadedEvents {
  readonly store: StoreApi<SessionState>;
  readonly chunks: ChunkCache;
  readonly locate: ScreenOptions['locate'];
  private readonly listeners = new Set<(frame: Frame) => void>();
  private shown: Shown | null = null;
  /** The network before its first event, shown while the first seek is being computed. */
  private beginning: Shown | null = null;
  private picture: Frame | null = null;
  private drawn: Frame | null = null;
  /** Whether the playhead's chunk was fetched with the inspector panels of the node that is now watched. */
  private fresh = true;
  private named: ReturnType<typeof frameNamer> = null;
  private readonly stopNaming: () => void;

  constructor({ store, chunks, locate }: ScreenOptions) {
    this.store = store;
    this.chunks = chunks;
    this.locate = locate;
    this.stopNaming = onLanguage(() => this.nameNodes());
    this.nameNodes();
  }

  private nameNodes(): void {
    const { id, topology } = this.store.getState().info.scenario;
    const before = this.named;
    this.named = frameNamer(id, topology.nodes);
    if (!before === !this.named) return;
    this.picture = null;
    this.draw();
  }

  get playhead(): Playhead {
    return this.shown?.playhead ?? { event: -1, time: 0 };
  }

  /**
   * The branch that is drawn. After a switch of branches this is the old branch until the new one's first chunk has
   * arrived.
   */
  get branch(): BranchId | null {
    return this.shown?.branch ?? null;
  }

  frame(): Frame | null {
    const shown = this.shown ?? this.beginning;
    if (!shown || this.picture) return this.picture;
    const frame = frameAt(shown.chunk, shown.playhead);
    return (this.picture = this.named?.(frame) ?? frame);
  }

  chunk(): EventChunk | null {
    return (this.shown ?? this.beginning)?.chunk ?? null;
  }

  /**
   * Draws the network in its initial state as a placeholder while the first seek is computed. Does nothing if that seek
   * has finished.
   */
  showBeginning(chunk: EventChunk): void {
    if (this.shown) return;
    this.beginning = { branch: chunk.branch, playhead: this.playhead, chunk };
    this.draw();
  }

  onFrame(draw: (frame: Frame) => void): () => void {
    this.listeners.add(draw);
    return () => this.listeners.delete(draw);
  }

  dispose(): void {
    this.listeners.clear();
    this.stopNaming();
  }

  /** Drops the cached chunks and the current frame, to free their memory. */
  forget(): void {
    this.shown = null;
    this.beginning = null;
    this.picture = null;
    this.drawn = null;
    this.chunks.forget();
  }

  /** Whether the requested frame is loaded and, unless the run is playing, also drawn. */
  isSettled(moving: boolean): boolean {
    // A step or a seek ends only when its frame is drawn. While the run plays, a new frame is always pending, so do not
    // wait for the drawing.
    return this.shown !== null && this.fresh && (moving || (this.picture !== null && this.picture === this.drawn));
  }

  /**
   * Shows the frame at a playhead if its chunk is loaded, and prefetches the next chunk once the playhead moves.
   * @returns whether the frame has changed
   */
  show(branch: BranchId, playhead: Playhead, direction: 1 | -1): boolean {
    const chunk = this.chunks.get(branch, playhead.event);
    if (!chunk) return false;
    const before = this.shown;
    const same =
      before?.chunk === chunk && before.playhead.event === playhead.event && before.playhead.time === playhead.time;
    if (!same) {
      this.shown = { branch, playhead, chunk };
      this.beginning = null;
      this.picture = null;
    }
    // A new branch waits for its key steps, which a prefetch would hold up.
    const hasMoved = !same && before?.branch === branch;
    this.fresh = this.chunks.want(branch, playhead.event, hasMoved ? direction : 0);
    return !same;
  }

  /** Notifies the frame listeners if the frame has changed. */
  draw(): void {
    const frame = this.frame();
    if (!frame || frame === this.drawn) return;
    this.drawn = frame;
    for (const draw of this.listeners) draw(frame);
  }

  timeOf(event: number): Nanoseconds | null {
    return this.chunks.timeOf(this.branch ?? 0, event);
  }

  timeAfter(event: number): Nanoseconds | null {
    return this.chunks.timeAfter(this.branch ?? 0, event);
  }

  /** Playback pauses at the first violation of each invariant. */
  stopsAt(event: number): boolean {
    const { index } = this.store.getState();
    const violations = index?.violations ?? [];
    return violations.some(
      (violation, at) =>
        violation.event === event && violations.findIndex((other) => other.invariant === violation.invariant) === at,
    );
  }
}

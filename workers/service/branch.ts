import type { Setup } from '../core/kernel/world.ts';
import type { Nanoseconds } from '../core/model/time.ts';
import type { KeyframeStore } from '../core/tape/keyframes.ts';
import { Tape } from '../core/tape/tape.ts';
import type { BranchInfo } from './contract.ts';

/** One branch of a run, and its computed events. */
export class Branch {
  readonly info: BranchInfo;
  /** The simulated time up to which the worker should compute this branch in the background. */
  wanted: Nanoseconds;
  readonly #setup: Setup;
  readonly #keyframes: KeyframeStore;
  #tape: Tape | null;

  constructor(info: BranchInfo, tape: Tape, wanted: Nanoseconds, keyframes: KeyframeStore) {
    this.info = info;
    this.wanted = wanted;
    this.#setup = tape.setup;
    this.#keyframes = keyframes;
    this.#tape = tape;
  }

  /** After `release`, the events are computed anew. */
  get tape(): Tape {
    return (this.#tape ??= Tape.start(this.#setup, this.#keyframes));
  }

  /** The tape, unless it is released. */
  get computed(): Tape | null {
    return this.#tape;
  }

  /** Frees the computed events. */
  release(): void {
    this.#tape?.close();
    this.#tape = null;
  }
}

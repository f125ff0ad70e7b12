/**
 * A wall-clock limit, since the counts of jumps and calls miss the time in QuickJS's built-in functions. Every loop of
 * the engine itself is counted, and after a number of rounds the engine has the watchdog read the clock.
 */
import { CodeStopped, type RunningCode } from '../../core/model/fault.ts';

/** The longest step (ms). */
export const STEP_TIME_MAX = 5000;
/** Rounds of the engine's loops between two readings of the clock. */
export const ROUNDS = 1_000_000;
/** The most time counted between two readings (ms), so that a sleeping or busy machine stops no code. */
const COUNTED_MAX = 20;
/** The engine calls WASI's `clock_time_get` with this clock to reach the watchdog. */
export const WATCHDOG_CLOCK = -1;

/** Notified at each reading of the clock which code is running, and whether it has been stopped. */
export const watchers = new Set<(running: RunningCode, isStopped: boolean) => void>();

let lastReading = 0;
/** The time that all steps together have left (ms). */
let budget = Infinity;

/** Watches one engine. */
export class Watchdog {
  readonly #code: string;
  readonly #file: string;
  #isLoading = false;
  #spent = 0;
  #verdict: CodeStopped | null = null;

  constructor(code: string, file: string) {
    this.#code = code;
    this.#file = file;
  }

  /** The engine was interrupted mid-call, and must not be called again. */
  get hasStopped(): boolean {
    return this.#verdict !== null;
  }

  /** @throws CodeStopped where it has stopped the engine before */
  beginStep(isLoading = false): void {
    if (this.#verdict) throw this.#verdict;
    this.#isLoading = isLoading;
    this.#spent = 0;
  }

  /** @throws CodeStopped through the engine, where no code can catch it */
  readClock(): void {
    const now = performance.now();
    const counted = Math.min(now - lastReading, COUNTED_MAX);
    lastReading = now;
    this.#spent += counted;
    budget -= counted;
    if (this.#spent > STEP_TIME_MAX) this.#stop(`one step took more than ${STEP_TIME_MAX / 1000} s`);
    else if (budget < 0) this.#stop('its steps together took too long');
    for (const watch of watchers) watch({ code: this.#code, isLoading: this.#isLoading }, this.hasStopped);
    if (this.#verdict) throw this.#verdict;
  }

  #stop(why: string): void {
    this.#verdict = new CodeStopped(`${this.#file}: stopped, because ${why}; there is no result.`);
  }
}

/** Runs work whose sandboxed steps share this time budget (ms). @throws CodeStopped */
export async function withTimeBudget<Value>(time: number, work: () => Promise<Value>): Promise<Value> {
  budget = time;
  try {
    return await work();
  } finally {
    budget = Infinity;
  }
}

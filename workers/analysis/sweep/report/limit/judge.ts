/** Whether a value holds: the system keeps up with some room to spare, and meets its expectations. */
import { SATURATED } from '../../../../core/model/presentation/system.ts';
import type { Parameter } from '../../../../core/model/scenario.ts';
import type { Verdict } from './read.ts';
import type { LoggedRun, Run, RunKind, RunLog } from './run-log.ts';
import { RATE, roundValue, WORK } from './setting.ts';
import { LOAD_MAX } from './solve.ts';
import { hasRoom, holds, isNearMiss, keepsUp, meets } from './verdict.ts';

/** A finite run absorbs a slight overload, so a load counts only if the system keeps up with this multiple of it. */
export const MARGIN = 1.1;

/** Each `try` returns whether the value holds in all its runs so far; null if it cannot be run. */
export class Judge {
  /** The seed of `tryOne`: the first, and later the one that has last spoken against a value. */
  seed = 0;
  usesFreshSeeds = false;
  /** The runs show the load on the busiest part. */
  isSolved = false;
  readonly #verdicts = new Map<number, Verdict>();
  readonly #parameter: Parameter;
  readonly #log: RunLog;
  readonly #hasMargin: boolean;

  constructor(parameter: Parameter, log: RunLog) {
    this.#parameter = parameter;
    this.#log = log;
    this.#hasMargin = RATE.test(parameter.name) || WORK.test(parameter.name);
  }

  /** The lowest value first. */
  get verdicts(): readonly Verdict[] {
    return [...this.#verdicts.values()].sort((a, b) => a.value - b.value);
  }

  verdictOn(value: number): Verdict | undefined {
    return this.#verdicts.get(value);
  }

  async tryOne(value: number): Promise<boolean | null> {
    if (!this.usesFreshSeeds) return this.#try(value, [this.seed]);
    const [known] = this.#log.runsAt(value);
    return known ? this.#try(value, [known.seed]) : this.tryFreshSeed(value);
  }

  async tryFreshSeed(value: number): Promise<boolean | null> {
    const seed = this.#log.findFreshSeed(this.seed);
    return this.#try(value, [seed], { firstSeed: seed, ...(this.#showsRoom(value) && { length: 'short' }) });
  }

  async tryAll(value: number, seeds: readonly number[]): Promise<boolean | null> {
    // Where other values have decided this one, it still needs runs for its figures.
    if (await this.#try(value, seeds)) await this.#log.run(value, seeds);
    const held = await this.#try(value, seeds);
    if (held === false) this.seed = this.#verdicts.get(value)!.failed[0]!.seed;
    return held;
  }

  /** Where a part is nearly full at a value, a higher one fails without a run. @returns whether that is so */
  closesAbove(value: number): boolean {
    const full = this.#log.runsAt(value).find(({ capacity }) => capacity && capacity.load >= SATURATED);
    if (!full || !this.goesByLoad) return false;
    this.#record({ value: this.#withMargin(value), failed: [full], isFinal: true });
    return true;
  }

  #withMargin(value: number): number {
    return this.#hasMargin ? roundValue(this.#parameter, value * MARGIN) : value;
  }

  /** Whether the measured load shows the margin. It does not if a queue grows elsewhere, as at a link or a partition. */
  get goesByLoad(): boolean {
    return this.isSolved && !this.#log.runs.some(({ capacity }) => capacity?.isBehind && capacity.load <= LOAD_MAX);
  }

  /** Whether a full run of any seed has shown that the system has room at a value. Only the expectations are open then. */
  #showsRoom(value: number): boolean {
    const shows = (run: LoggedRun): boolean => {
      if (run.length || !run.capacity || run.capacity.isBehind) return false;
      if (!this.goesByLoad) return run.value >= this.#withMargin(value) && keepsUp(run);
      // Behind a cache the load falls more slowly than the rate.
      return run.value >= value && run.capacity.load * Math.sqrt(value / run.value) <= LOAD_MAX;
    };
    return this.usesFreshSeeds && this.#hasMargin && this.#log.runs.some(shows);
  }

  async #try(value: number, seeds: readonly number[], kind: RunKind = {}): Promise<boolean | null> {
    const isShown = this.#showsRoom(value);
    const [tested, test] = this.goesByLoad ? [value, hasRoom] : [this.#withMargin(value), keepsUp];
    const behind = isShown ? [] : await this.#listFailing(tested, seeds, test, kind);
    if (!behind) return null;
    if (behind.length > 0) return this.#record({ value, failed: behind, isFinal: true });
    const failed = await this.#listFailing(value, seeds, isShown ? holds : meets, kind);
    return failed && this.#record({ value, failed, isFinal: !failed.every(isNearMiss) });
  }

  #record(verdict: Verdict): boolean {
    const { failed = [], isFinal = false } = this.#verdicts.get(verdict.value) ?? {};
    const all = [...new Set([...failed, ...verdict.failed])];
    this.#verdicts.set(verdict.value, { ...verdict, failed: all, isFinal: isFinal || verdict.isFinal });
    return all.length === 0;
  }

  /** The runs that fail a test at a value. A load needs no run if a lower one has failed, or a higher one has passed. */
  async #listFailing(value: number, seeds: readonly number[], passes: (run: Run) => boolean, kind: RunKind) {
    const known = this.#hasMargin ? this.#log.runs : this.#log.runsAt(value);
    const counts = (run: Run) => seeds.includes(run.seed) || (this.usesFreshSeeds && run.capacity?.isBehind);
    const failed = known.filter((run) => run.value <= value && counts(run) && !passes(run));
    if (failed.length > 0) return failed;
    const passed = known.filter((run) => run.value >= value && passes(run));
    const open = seeds.filter((seed) => passed.every((run) => run.seed !== seed));
    return (await this.#log.run(value, open, kind))?.filter((run) => !passes(run)) ?? null;
  }
}

/**
 * The search along one setting. It solves or bisects with one run for each value. Then it fits the limit over further
 * runs, or else tries the value that it has found with all seeds.
 */
import type { Limit } from '../../../../core/contract/sweep.ts';
import { SATURATED } from '../../../../core/model/presentation/system.ts';
import type { Parameter } from '../../../../core/model/scenario.ts';
import { Judge, MARGIN } from './judge.ts';
import { isUpperLimit, readLimit, type Findings } from './read.ts';
import { refineLimit, type FittedLimit } from './refine.ts';
import { RunLog, type MeasureValue, type RunKind } from './run-log.ts';
import { CAPACITY, COUNT, findFirstValue, LOAD, RATE, roundValue } from './setting.ts';
import { solveForLoad } from './solve.ts';
import { hasImproved, holds, isClearMiss, keepsUp, mayBeOverloaded, meets, staysExceeded } from './verdict.ts';

/** The search goes at most this factor above or below the present value. */
const RANGE = 1024;
/** The first step away from a value that is expected to be near the limit. Each next step is twice as long. */
const SMALL_STEP = 1.04;

export class CurveSearch {
  readonly log = new RunLog();
  readonly #judge: Judge;
  readonly #parameter: Parameter;
  readonly #precision: number;
  readonly #present: number;
  #solved: number | null = null;
  #helpsUpTo: number | null = null;
  /** Verdicts of further seeds may fall either way, so the direction is settled before them. */
  #isHighest: boolean | null = null;
  #fit: FittedLimit | null = null;

  constructor(parameter: Parameter, precision: number) {
    this.#judge = new Judge(parameter, this.log);
    this.#parameter = parameter;
    this.#precision = precision;
    this.#present = findFirstValue(parameter);
  }

  /** @param fits each run has a seed of its own, and the limit is fitted over them */
  prepare(measure: MeasureValue, firstSeed: number, fits: boolean): void {
    this.log.measure = measure;
    this.#judge.seed = firstSeed;
    this.#judge.usesFreshSeeds = fits;
  }

  #round(value: number): number {
    return roundValue(this.#parameter, value);
  }

  /** Finds the load from which `search` begins, and at which it mostly ends. @returns whether the runs show one */
  async solve(): Promise<boolean> {
    const round = (value: number): number => this.#round(Math.min(value, RANGE * this.#present));
    const solved = await solveForLoad(this.#present, async (wanted, isPilot) => {
      const value = round(wanted);
      const [run] = (await this.log.run(value, [this.#judge.seed], isPilot ? { length: 'pilot' } : {})) ?? [];
      const { busiest, load = 0, isBehind } = run?.capacity ?? {};
      if (!run || !busiest || load === 0) return null;
      // The limit is lower, so this load need not be exact.
      if (!isPilot && this.#judge.usesFreshSeeds && !meets(run) && !isBehind) return { value, load, isLast: true };
      return isPilot || load >= SATURATED || holds(run) ? { value, load } : null;
    });
    this.#solved = solved && round(solved);
    this.#judge.isSolved = solved !== null;
    return solved !== null;
  }

  /** @param saturation the requests a second that a fitted model's known limits allow; 0 for any other scenario */
  async search(seeds: readonly number[], saturation: number): Promise<void> {
    if (saturation === Infinity) {
      await this.#judge.tryAll(this.#present, seeds);
      return;
    }
    const estimate = this.#solved ?? (await this.#estimate(saturation));
    await this.#bisect(this.#round(estimate || this.#present), estimate ? SMALL_STEP : 2);
    for (let value; (value = this.limit.value) !== null;) {
      this.#isHighest = this.limit.isHighest;
      if (await this.#refine(value)) return;
      // The runs of a fit that has failed may have spoken against the value.
      if (this.limit.value === value && (await this.#judge.tryAll(value, seeds)) !== false) return;
      await this.#bisect(this.limit.beyond!.value, SMALL_STEP);
    }
  }

  /** Whether the limit also holds from empty caches and the first instances; undefined if the start makes no difference. */
  async tryCold(): Promise<boolean | undefined> {
    const { value, beyond } = this.limit;
    const [warm] = this.log.runsAt(value);
    if (!beyond || !warm?.capacity?.isWarmed) return undefined;
    const cold: RunKind = { start: 'cold', warmUp: { share: 0 }, firstSeed: warm.seed };
    const runs = await this.log.measure(warm.value, [warm.seed], this.#fit ? { ...cold, length: 'short' } : cold);
    // At a fitted limit, half of the warm runs miss too.
    return runs?.every((run) => (this.#fit ? keepsUp(run) && !isClearMiss(run) : holds(run)));
  }

  async #estimate(saturation: number): Promise<number> {
    const [run] = (await this.log.run(this.#present, [this.#judge.seed])) ?? [];
    // A run's `load` ignores partitions.
    const load = Math.max(run?.capacity?.load ?? 0, saturation && (run?.metrics['throughputPerS'] ?? 0) / saturation);
    return load && RATE.test(this.#parameter.name) ? this.#present * Math.min(RANGE, 1.02 / MARGIN / load) : 0;
  }

  /** @returns whether the limit could be fitted */
  async #refine(start: number): Promise<boolean> {
    const { isHighest, beyond } = this.limit;
    const judge = this.#judge;
    if (!judge.usesFreshSeeds || !beyond || judge.verdictOn(beyond.value)!.isFinal) return false;
    const findEdge = (): number => {
      const verdicts = isHighest ? judge.verdicts : judge.verdicts.toReversed();
      return (verdicts.find(({ isFinal }) => isFinal) ?? verdicts.findLast(({ failed }) => failed.length > 0))!.value;
    };
    const sample = async (value: number) => (await judge.tryFreshSeed(this.#round(value))) !== null;
    this.#fit = await refineLimit({
      log: this.log,
      start,
      sign: isHighest ? 1 : -1,
      goesByLoad: judge.goesByLoad,
      findEdge,
      sample,
    });
    return this.#fit !== null;
  }

  /** Whether a value that misses does no better than one with four times its load, or a quarter of its instances. */
  #stopsHelping(value: number): boolean {
    const { name } = this.#parameter;
    const isCount = COUNT.test(name);
    const others = this.log.runs.filter((run) => (isCount ? run.value <= value / 4 : run.value >= 4 * value));
    const before = others.sort((a, b) => Math.abs(a.value - value) - Math.abs(b.value - value))[0];
    const now = this.log.runsAt(value).at(-1);
    if (!(isCount || RATE.test(name)) || !before || !now) return false;
    if (mayBeOverloaded(now, name) || hasImproved(before, now)) return false;
    if (isCount) this.#helpsUpTo = before.value;
    return isCount || staysExceeded(before, now);
  }

  /** Takes growing steps until the verdict changes. @returns the values on both sides of the change */
  async #bracket(first: number, held: boolean, firstFactor: number): Promise<readonly [number, number] | null> {
    for (let [same, factor] = [first, firstFactor]; ; factor = Math.min(2, Math.max(0.5, factor * factor))) {
      const next = this.#round(same * factor);
      if (next === same && factor > 0.5 && factor < 2) continue;
      if (next === same || next > this.#present * RANGE || next < this.#present / RANGE) return null;
      const verdict = await this.#judge.tryOne(next);
      if (verdict !== held) return verdict === null ? null : [same, next];
      if (!held && this.#stopsHelping(next)) return null;
      same = next;
    }
  }

  /** Steps away from `first` until the verdict changes, then halves the gap. */
  async #bisect(first: number, step: number): Promise<void> {
    const { name } = this.#parameter;
    const held = await this.#judge.tryOne(first);
    if (held === null || (held && this.#judge.closesAbove(first))) return;
    const factor = held === this.limit.isHighest ? step : 1 / step;
    const found =
      (await this.#bracket(first, held, factor)) ??
      (LOAD.test(name) || CAPACITY.test(name) ? null : await this.#bracket(first, held, 1 / factor));
    if (!found) return;
    for (let [same, other] = found; Math.abs(same - other) > this.#precision * Math.min(same, other);) {
      const middle = this.#round((same + other) / 2);
      if (middle === same || middle === other) return;
      if ((await this.#judge.tryOne(middle)) === held) same = middle;
      else other = middle;
    }
  }

  get limit(): Limit {
    const findings: Findings = {
      parameter: this.#parameter,
      log: this.log,
      verdicts: this.#judge.verdicts,
      fit: this.#fit,
    };
    const limit = readLimit(findings, this.#isHighest ?? isUpperLimit(findings));
    return { ...limit, ...(this.#helpsUpTo !== null && { helpsUpTo: this.#helpsUpTo }) };
  }
}

/** "How much can it take?": the search for the last value of a setting at which the expectations hold. */
import type { Limit, Measurement, SweepAxis, SweepMethod, SweepRun } from '../../../core/contract/sweep.ts';
import { parseExpectation, type Expectation } from '../../../core/model/expectation.ts';
import { predict } from '../../../core/model/prediction.ts';
import { SATURATED } from '../../../core/model/presentation/system.ts';
import type { Parameter, Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { quantityOf, writeQuantity } from '../../../core/model/units.ts';
import { objectIn, type JsonObject } from '../../../core/util/json.ts';
import { BAND_CURVES, findSteadyLoad, isUnlimited, listBandSettings, type BandCurve } from './prediction.ts';
import { restsOnDefaults } from './defaults.ts';
import { LOAD_MAX, solveForLoad } from './solve.ts';

export const RELIABILITY_MIN = 0.99;
export const RELIABLE = `reliability >= ${100 * RELIABILITY_MIN}%`;
/** The default for a scenario without expectations. */
export const usualExpectations = [RELIABLE, 'state == healthy'];
export const expectsUsual = ({ expect }: Pick<Scenario, 'expect'>): boolean =>
  expect?.join() === usualExpectations.join();

/** A capacity is good to a few percent. */
export const roundRate = (perSecond: number): number => Number(perSecond.toPrecision(2));

/** Among `missed`: the expectations may hold, but the system does not keep up, or would not with the margin. */
export const KEEPS_UP = 'keeps up';
/** A finite run absorbs a slight overload, so a load counts only if the system keeps up with this multiple of it. */
const MARGIN = 1.1;
/** The search goes at most this factor above or below the present value. */
const RANGE = 1024;
/** The first step away from a value that is expected to be near the limit. Each next step is twice as long. */
const SMALL_STEP = 1.04;
/** The search ends when its bounds are this close. The edges of a band are rough anyway. */
const PRECISION = 0.02;
const CAPACITY_PRECISION = 0.05;
const EDGE_PRECISION = 0.1;
/** Settings that stress the system as they rise, and those that relieve it. Others are searched both ways. */
const LOAD = /(^|\.)(scale|load|rate|users|work(\.min|\.max)?|p[\d.]+|latency|jitter|loss|errors)$/;
const CAPACITY = /(^|\.)(count(\.min|\.max)?|servers|workers|shards|brokers|partitions|size|bandwidth)$/;
const COUNT = /(^|\.)(count(\.min|\.max)?|servers|workers|shards|brokers|partitions)$/;
/** The load on the busiest part is proportional to these. */
const RATE = /(^|\.)(scale|load|rate)$/;
const WORK = /(^|\.)work$/;

type Run = Measurement & { readonly seed: number };
export type RunKind = Partial<
  Pick<SweepMethod, 'isOfCapacity' | 'start' | 'isPilot' | 'warmUp' | 'firstSeed' | 'isOfLimit'>
>;
/** Runs each of the seeds. Null for settings that the scenario refuses, and after an interruption. */
export type MeasureSeeds = (
  set: JsonObject,
  seeds: readonly number[],
  kind: RunKind,
  /** The capacity in requests a second, by the runs so far. */
  estimate?: number,
) => Promise<readonly Run[] | null>;
type MeasureValue = (value: number, seeds: readonly number[], kind?: RunKind) => ReturnType<MeasureSeeds>;

export const missedIn = ({ missed = [], violation, halted }: Measurement): readonly string[] =>
  missed.concat(violation ?? halted ?? []);
const meets = (run: Measurement): boolean => missedIn(run).length === 0;
const keepsUp = ({ capacity, steady }: Measurement): boolean => !capacity || steady !== false;
const hasRoom = (run: Measurement): boolean => keepsUp(run) && (run.capacity?.load ?? 0) <= LOAD_MAX;

export function labelValue(parameter: Parameter, value: number): string {
  const quantity = quantityOf(parameter, parameter.sets[0]?.config ?? parameter.name);
  return String(quantity ? writeQuantity(value, quantity) : value);
}

function fitted({ type, minimum = 0, maximum = Infinity }: Parameter, value: number): number {
  const rounded = type === 'integer' ? Math.round(value) : Number(value.toPrecision(3));
  return Math.min(maximum, Math.max(minimum, type === 'duration' ? Math.round(rounded) : rounded));
}

/** Whether the values that hold lie below those that fail. A load's do and a capacity's do not, whatever was measured. */
function isUpperLimit(name: string, good: readonly number[], bad: readonly number[]): boolean {
  const isKnown = LOAD.test(name) || CAPACITY.test(name) || good.length === 0 || bad.length === 0;
  return isKnown ? !CAPACITY.test(name) : good[0]! < bad[0]!;
}

/** A place such as `api-2` or `api–db` may be of the setting's part. */
function isOtherPart(setting: string, place: string | undefined): boolean {
  return setting.includes('.') && place !== undefined && !place.includes(setting.split('.')[0]!);
}

/** Whether a headline figure or that of a missed expectation has moved its way by a tenth, or one more is met. */
function hasImproved(before: Measurement, now: Measurement): boolean {
  // A percentile stays flat until it jumps, while these move.
  const wishes = [...(now.missed ?? []), 'throughputPerS > 0', 'delayMeanMs < 0', 'onTime > 1'].flatMap(
    (text) => parseExpectation(text) ?? [],
  );
  const hasMoved = ({ name, sign, bound }: Expectation): boolean => {
    const [was, is] = [before, now].map(({ metrics }) => metrics[name] ?? null);
    if (was === null || is === null) return was !== is;
    const gain = sign.startsWith('>') ? is! - was! : was! - is!;
    return gain > Math.abs(was! - Number(bound)) / 10;
  };
  return missedIn(now).length < missedIn(before).length || wishes.some(hasMoved);
}

/** The search on one curve. It solves or bisects with one seed, and spends the others on the value that it has found. */
class CurveSearch {
  /** Short runs, on which no verdict rests. */
  readonly pilots = new Map<number, readonly Run[]>();
  readonly runs = new Map<number, readonly Run[]>();
  /** The failing runs of each value that was tested. */
  readonly #objections = new Map<number, readonly Run[]>();
  readonly #parameter: Parameter;
  readonly #precision: number;
  readonly #hasMargin: boolean;
  readonly #present: number;
  #measure!: MeasureValue;
  #solved: number | null = null;
  #helpsUpTo: number | null = null;

  constructor(parameter: Parameter, precision: number) {
    const { name, type, default: present } = parameter;
    this.#parameter = parameter;
    this.#precision = precision;
    this.#hasMargin = RATE.test(name) || WORK.test(name);
    this.#present = fitted(
      parameter,
      Number(present) || (type === 'duration' ? MILLISECOND : type === 'integer' ? 1 : 0.01),
    );
  }

  /** Finds the load from which `search` begins, and at which it mostly ends. @returns whether the runs show one */
  async solve(seed: number, measure: MeasureValue): Promise<boolean> {
    this.#measure = measure;
    const fit = (value: number): number => fitted(this.#parameter, Math.min(value, RANGE * this.#present));
    const solved = await solveForLoad(this.#present, async (wanted, isPilot) => {
      const value = fit(wanted);
      const [run] = (await (isPilot ? measure(value, [seed], { isPilot }) : this.#runsAt(value, [seed]))) ?? [];
      const { busiest, load = 0 } = run?.capacity ?? {};
      // A run that keeps its length is no shorter as a pilot.
      if (run && isPilot) (busiest ? this.pilots : this.runs).set(value, [run]);
      const givesWaySooner = run && load < SATURATED && !(keepsUp(run) && meets(run));
      return busiest && load > 0 && (isPilot || !givesWaySooner) ? { value, load } : null;
    });
    this.#solved = solved && fit(solved);
    return solved !== null;
  }

  /** Whether the measured load shows the margin. It does not if a queue grows elsewhere, as at a link or a partition. */
  get #goesByLoad(): boolean {
    const isUnexplained = ({ capacity }: Run) => capacity?.isBehind && capacity.load <= LOAD_MAX;
    return this.#solved !== null && ![...this.runs.values()].flat().some(isUnexplained);
  }

  /** @param saturation the requests a second that a fitted model's known limits allow; 0 for any other scenario */
  async search(seeds: readonly number[], measure: MeasureValue, saturation: number): Promise<void> {
    this.#measure = measure;
    let seed = seeds[0]!;
    if (saturation === Infinity) {
      await this.#judge(this.#present, seeds);
      return;
    }
    const estimate = this.#solved ?? (await this.#estimate(seed, saturation));
    await this.#bisect(seed, fitted(this.#parameter, estimate || this.#present), estimate ? SMALL_STEP : 2);
    for (let value; (value = this.limit.value) !== null;) {
      if (await this.#judge(value, seeds)) await this.#runsAt(value, seeds);
      const objection = (await this.#judge(value, seeds)) === false && this.#objections.get(value)![0];
      if (!objection) return;
      seed = objection.seed;
      await this.#bisect(seed, value, SMALL_STEP);
    }
  }

  async #estimate(seed: number, saturation: number): Promise<number> {
    const [run] = (await this.#runsAt(this.#present, [seed])) ?? [];
    // A run's `load` ignores partitions.
    const load = Math.max(run?.capacity?.load ?? 0, saturation && (run?.metrics['throughputPerS'] ?? 0) / saturation);
    return load && RATE.test(this.#parameter.name) ? this.#present * Math.min(RANGE, 1.02 / MARGIN / load) : 0;
  }

  async #runsAt(value: number, seeds: readonly number[]): Promise<readonly Run[] | null> {
    const known = this.runs.get(value) ?? [];
    const missing = seeds.filter((seed) => known.every((run) => run.seed !== seed));
    const added = missing.length > 0 ? await this.#measure(value, missing) : [];
    if (!added) return null;
    const all = [...known, ...added].sort((a, b) => a.seed - b.seed);
    this.runs.set(value, all);
    return all.filter(({ seed }) => seeds.includes(seed));
  }

  /** The runs that fail a test at a value. A load needs no run if a lower one has failed, or a higher one has passed. */
  async #failing(
    value: number,
    seeds: readonly number[],
    passes: (run: Run) => boolean,
  ): Promise<readonly Run[] | null> {
    const listRuns = (isKept: (other: number) => boolean): readonly Run[] =>
      [...this.runs].flatMap(([other, runs]) => (other === value || (this.#hasMargin && isKept(other)) ? runs : []));
    const failed = listRuns((other) => other < value).filter((run) => seeds.includes(run.seed) && !passes(run));
    if (failed.length > 0) return failed;
    const passed = listRuns((other) => other > value).filter(passes);
    const open = seeds.filter((seed) => passed.every((run) => run.seed !== seed));
    return open.length === 0 ? [] : ((await this.#runsAt(value, open))?.filter((run) => !passes(run)) ?? null);
  }

  /** @returns whether the value holds in these seeds; null if it cannot be run */
  async #judge(value: number, seeds: readonly number[]): Promise<boolean | null> {
    const higher = this.#hasMargin ? fitted(this.#parameter, value * MARGIN) : value;
    const behind = await (this.#goesByLoad
      ? this.#failing(value, seeds, hasRoom)
      : this.#failing(higher, seeds, keepsUp));
    const failed = behind?.length === 0 ? await this.#failing(value, seeds, meets) : behind;
    if (failed && !this.#objections.get(value)?.length) this.#objections.set(value, failed);
    return failed && this.#objections.get(value)!.length === 0;
  }

  /** Whether a count that misses does no better than a quarter of it, and is not what the system lacks. */
  #stopsHelping(value: number, seed: number): boolean {
    const { name } = this.#parameter;
    const runAt = (each: number) => this.runs.get(each)?.find((run) => run.seed === seed);
    const earlier = Math.max(...[...this.runs.keys()].filter((each) => each <= value / 4));
    const [before, now] = [runAt(earlier), runAt(value)];
    if (!COUNT.test(name) || !before || !now) return false;
    const isShort = now.capacity?.isBehind && !isOtherPart(name, now.capacity.limit);
    if (!isShort && !hasImproved(before, now)) this.#helpsUpTo = earlier;
    return this.#helpsUpTo !== null;
  }

  /** Takes growing steps until the verdict changes. @returns the values on both sides of the change */
  async #bracket(
    seed: number,
    first: number,
    holds: boolean,
    firstFactor: number,
  ): Promise<readonly [same: number, other: number] | null> {
    for (let [same, factor] = [first, firstFactor]; ; factor = Math.min(2, Math.max(0.5, factor * factor))) {
      const next = fitted(this.#parameter, same * factor);
      if (next === same && factor > 0.5 && factor < 2) continue;
      if (next === same || next > this.#present * RANGE || next < this.#present / RANGE) return null;
      const verdict = await this.#judge(next, [seed]);
      if (verdict !== holds) return verdict === null ? null : [same, next];
      if (!holds && this.#stopsHelping(next, seed)) return null;
      same = next;
    }
  }

  /** Steps away from `first` until the verdict changes, then halves the gap. `limit` reads the recorded verdicts. */
  async #bisect(seed: number, first: number, step: number): Promise<void> {
    const { name } = this.#parameter;
    const holds = await this.#judge(first, [seed]);
    if (holds === null) return;
    const full = this.runs.get(first)?.find(({ capacity }) => capacity && capacity.load >= SATURATED);
    if (holds && full && this.#goesByLoad) {
      // A part is nearly full already, so a higher value fails without a run.
      this.#objections.set(fitted(this.#parameter, first * MARGIN), [full]);
      return;
    }
    const factor = holds === this.limit.isHighest ? step : 1 / step;
    const found =
      (await this.#bracket(seed, first, holds, factor)) ??
      (LOAD.test(name) || CAPACITY.test(name) ? null : await this.#bracket(seed, first, holds, 1 / factor));
    if (!found) return;
    for (let [same, other] = found; Math.abs(same - other) > this.#precision * Math.min(same, other);) {
      const middle = fitted(this.#parameter, (same + other) / 2);
      if (middle === same || middle === other) return;
      if ((await this.#judge(middle, [seed])) === holds) same = middle;
      else other = middle;
    }
  }

  get limit(): Limit {
    const { name } = this.#parameter;
    const values = [...this.#objections.keys()].sort((a, b) => a - b);
    const bad = values.filter((value) => this.#objections.get(value)!.length > 0);
    const good = values.filter((value) => !bad.includes(value));
    const isHighest = isUpperLimit(name, good, bad);
    const missing = isHighest ? bad : bad.toReversed();
    const [next] = missing;
    const value =
      (isHighest ? good.findLast((each) => each < (next ?? Infinity)) : good.find((each) => each > (next ?? -1))) ??
      null;
    const atLimit = this.runs.get(value ?? NaN) ?? [];
    const rates = atLimit.flatMap(({ metrics }) => metrics['throughputPerS'] ?? []).sort((a, b) => a - b);
    const throughputPerS = rates[Math.floor(rates.length / 2)] ?? null;
    const isAnswer = RATE.test(name) && next !== undefined && atLimit[0]?.capacity?.unit === 'requests';
    return {
      name,
      isHighest,
      value,
      label: value === null ? null : labelValue(this.#parameter, value),
      throughputPerS,
      ...(isAnswer && throughputPerS !== null && { requestsPerS: roundRate(throughputPerS) }),
      ...([...this.runs.values()].flat().some(({ capacity }) => capacity?.isWarmed) && { isWarmed: true }),
      ...(atLimit.some(({ pooled }) => pooled?.some(({ incomplete }) => incomplete)) && { isIncomplete: true }),
      ...(this.#helpsUpTo !== null && { helpsUpTo: this.#helpsUpTo }),
      beyond: next === undefined ? null : this.#readBeyond(missing),
    };
  }

  /** @param missing the values that do not hold, the nearest first */
  #readBeyond(missing: readonly number[]): Limit['beyond'] {
    const value = missing[0]!;
    // A run with the margin says nothing about the expectations without it.
    const missed = this.#objections
      .get(value)!
      .flatMap((run) => (keepsUp(run) || this.runs.get(value)?.includes(run) ? missedIn(run) : []));
    // The limit may show clearly only at a value further beyond it. Where no value holds, there is only a cause.
    const failing = missing.flatMap((each) => this.#objections.get(each)!);
    const [limit] =
      missing.length < this.#objections.size ? failing.flatMap(({ capacity }) => capacity?.limit ?? []) : [];
    const { bottleneck = null, cause } = failing.find((run) => run.bottleneck) ?? {};
    return {
      value,
      label: labelValue(this.#parameter, value),
      missed: missed.length > 0 ? [...new Set(missed)] : [KEEPS_UP],
      bottleneck: limit ?? bottleneck,
      ...(!limit && cause && { cause }),
    };
  }
}

/** A model with assumed numbers of workers is searched twice more, with one seed, for the edges of its band. */
export class LimitSearch {
  readonly #parameter: Parameter;
  readonly #steadyLoad: JsonObject;
  /** The scenario's source, if the search is for its highest load. */
  readonly #loaded: JsonObject;
  readonly #band: Record<BandCurve, JsonObject> | null;
  readonly #searches: Record<BandCurve, CurveSearch>;
  /** The search is for the load of a system without events after 0 s. */
  readonly #isSteady: boolean;
  /** The setting scales all of that load. */
  readonly #isSolvable: boolean;
  readonly #expectsUsual: boolean;
  readonly #scenario: Scenario;
  #startsCold: boolean | undefined;

  /** @param fixed the settings that the user has given, which are no longer assumed */
  constructor(parameter: Parameter, scenario: Scenario, fixed: readonly string[] = []) {
    this.#parameter = parameter;
    this.#scenario = scenario;
    const document = scenario.source?.document ?? {};
    this.#loaded = RATE.test(parameter.name) ? document : {};
    this.#steadyLoad = Object.fromEntries(
      Object.entries(findSteadyLoad(document)).filter(([name]) => !fixed.includes(name)),
    );
    this.#band = listBandSettings(document, [...fixed, parameter.name]);
    const clients = Object.values(objectIn(this.#loaded['parts'])).filter((part) => objectIn(part)['is'] === 'clients');
    this.#isSteady = clients.length > 0 && scenario.interventions.every(({ at }) => at.time === 0);
    this.#isSolvable = this.#isSteady && (clients.length === 1 || !parameter.name.includes('.'));
    this.#expectsUsual = expectsUsual(scenario);
    const begin = (precision: number): CurveSearch => new CurveSearch(parameter, precision);
    const assumed = begin(this.#isSolvable && this.#expectsUsual ? CAPACITY_PRECISION : PRECISION);
    this.#searches = { assumed, fewest: begin(EDGE_PRECISION), twice: begin(EDGE_PRECISION) };
  }

  get curves(): readonly BandCurve[] {
    return this.#band ? BAND_CURVES : ['assumed'];
  }

  #settingsAt(value: number): JsonObject {
    return { ...this.#steadyLoad, [this.#parameter.name]: value };
  }

  /** The requests a second at the value that is tried next, or at the limit once that is known. */
  #estimateAt(value: number): number | undefined {
    const { pilots, limit } = this.#searches.assumed;
    const [tried, [run]] = [...pilots].at(-1) ?? [1, []];
    const rate = run?.capacity?.unit === 'requests' && hasRoom(run) && run.metrics['throughputPerS'];
    return limit.requestsPerS ?? (rate ? roundRate((rate * value) / tried) : undefined);
  }

  /** The limit of a time of work is the one that needs no measured time. */
  #restsOnDefaults(limiting?: string | null): boolean {
    return !WORK.test(this.#parameter.name) && restsOnDefaults(this.#scenario, limiting);
  }

  /** @param areSeedsGiven otherwise a capacity that can be solved for takes only the first seed */
  async run(seeds: readonly number[], measure: MeasureSeeds, areSeedsGiven = true): Promise<void> {
    if (this.#restsOnDefaults()) return;
    const isOfCapacity = [RATE, WORK, CAPACITY].some((names) => names.test(this.#parameter.name));
    const ofSeeds = { firstSeed: seeds[0]!, isOfLimit: true };
    const usual: RunKind = { isOfCapacity, ...ofSeeds, ...(this.#isSteady && { start: 'warm' }) };
    const saturation = isUnlimited(this.#loaded) ? Infinity : (predict(this.#loaded)?.limit?.requestsPerS ?? 0);
    const measureOn =
      (curve: BandCurve): MeasureValue =>
      async (value, chosen, kind) => {
        const set = { ...this.#settingsAt(value), ...this.#band?.[curve] };
        return measure(set, chosen, { ...usual, ...kind }, this.#estimateAt(value));
      };
    for (const curve of this.curves) {
      const search = this.#searches[curve];
      const isSolved = this.#isSolvable && saturation < Infinity && (await search.solve(seeds[0]!, measureOn(curve)));
      const needsAll = curve === 'assumed' && (areSeedsGiven || !isSolved || !this.#expectsUsual);
      await search.search(needsAll ? seeds : seeds.slice(0, 1), measureOn(curve), saturation);
    }
    await this.#tryCold(seeds[0]!, measureOn('assumed'));
  }

  async #tryCold(seed: number, measure: MeasureValue): Promise<void> {
    const { runs, limit } = this.#searches.assumed;
    if (!limit.beyond || !runs.get(limit.value ?? NaN)?.[0]?.capacity?.isWarmed) return;
    const cold = await measure(limit.value!, [seed], { start: 'cold', warmUp: { share: 0 } });
    this.#startsCold = cold?.every((run) => keepsUp(run) && meets(run));
  }

  /** The runs so far as the points of a sweep, and the limit that they show. */
  summarise(): { readonly axes: readonly SweepAxis[]; readonly runs: readonly SweepRun[]; readonly limit: Limit } {
    const [parameter, band, searches] = [this.#parameter, this.#band, this.#searches];
    const runsOn = (curve: BandCurve) => new Map([...searches[curve].pilots, ...searches[curve].runs]);
    const tried = [...new Set(this.curves.flatMap((curve) => [...runsOn(curve).keys()]))].sort((a, b) => a - b);
    const values = tried.map((value) => {
      const set = this.#settingsAt(value);
      return { value, label: labelValue(parameter, value), ...(Object.keys(set).length > 1 && { set }) };
    });
    const runs = this.curves.flatMap((curve, row) =>
      tried.flatMap((value, at) =>
        (runsOn(curve).get(value) ?? []).map((run) => ({ ...run, point: row * tried.length + at })),
      ),
    );
    const along = { name: parameter.name, values };
    const { name, isHighest, beyond } = searches.assumed.limit;
    if (this.#restsOnDefaults(beyond?.bottleneck)) {
      const none = { value: null, label: null, throughputPerS: null, restsOnDefaults: true } as const;
      return { axes: [along], runs, limit: { name, isHighest, beyond, ...none } };
    }
    const startsCold = this.#startsCold;
    const limit = { ...searches.assumed.limit, ...(startsCold !== undefined && { startsCold }) };
    const prediction = predict(this.#loaded, limit.requestsPerS);
    if (!band) return { axes: [along], runs, limit: { ...limit, ...(prediction && { prediction }) } };
    const across = { name: 'workers', values: BAND_CURVES.map((label) => ({ value: label, label, set: band[label] })) };
    const readEdge = (curve: BandCurve) => ({ ...searches[curve].limit, set: band[curve] });
    const edges = { fewest: readEdge('fewest'), twice: readEdge('twice') };
    return { axes: [along, across], runs, limit: { ...limit, band: edges } };
  }
}

/** "How much can it take?": the search for the last value of a setting at which the expectations hold. */
import type { Limit, SweepAxis, SweepRun } from '../../../../core/contract/sweep.ts';
import { predict } from '../../../../core/model/prediction.ts';
import type { Parameter, Scenario } from '../../../../core/model/scenario.ts';
import { objectIn, type JsonObject } from '../../../../core/util/json.ts';
import { restsOnDefaults } from '../defaults.ts';
import { BAND_CURVES, findSteadyLoad, isUnlimited, listBandSettings, type BandCurve } from '../prediction.ts';
import { CurveSearch } from './curve.ts';
import { roundRate } from './read.ts';
import type { MeasureValue, Run, RunKind } from './run-log.ts';
import { affectsCapacity, labelValue, RATE, WORK } from './setting.ts';
import { expectsUsual, hasRoom } from './verdict.ts';

/** A bisection ends when its bounds are this close. The edges of a band are rough anyway. */
const PRECISION = 0.02;
const CAPACITY_PRECISION = 0.05;
const EDGE_PRECISION = 0.1;

/** Runs each of the seeds. Null for settings that the scenario refuses, and after an interruption. */
export type MeasureSeeds = (
  set: JsonObject,
  seeds: readonly number[],
  kind: RunKind,
  /** The capacity in requests a second, by the runs so far. */
  estimate?: number,
) => Promise<readonly Run[] | null>;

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
    const { log, limit } = this.#searches.assumed;
    const run = log.pilots.at(-1);
    const rate = run?.capacity?.unit === 'requests' && hasRoom(run) && run.metrics['throughputPerS'];
    return limit.requestsPerS ?? (rate ? roundRate((rate * value) / run.value) : undefined);
  }

  /** The limit of a time of work is the one that needs no measured time. */
  #restsOnDefaults(limiting?: string | null): boolean {
    return !WORK.test(this.#parameter.name) && restsOnDefaults(this.#scenario, limiting);
  }

  /**
   * @param areSeedsGiven the limit must hold in each of them. Otherwise it rests on as many seeds as it needs: a
   * capacity that can be solved for on the first, and a fitted limit on further ones
   */
  async run(seeds: readonly number[], measure: MeasureSeeds, areSeedsGiven = true): Promise<void> {
    if (this.#restsOnDefaults()) return;
    const isOfCapacity = affectsCapacity(this.#parameter.name);
    const ofSeeds = { firstSeed: seeds[0]!, isOfLimit: true };
    const usual: RunKind = { isOfCapacity, ...ofSeeds, ...(this.#isSteady && { start: 'warm' }) };
    const saturation = isUnlimited(this.#loaded) ? Infinity : (predict(this.#loaded)?.limit?.requestsPerS ?? 0);
    const measureOn =
      (curve: BandCurve): MeasureValue =>
      async (value, chosen, kind) => {
        const set = { ...this.#settingsAt(value), ...this.#band?.[curve] };
        return measure(set, chosen, { ...usual, ...kind }, this.#estimateAt(value));
      };
    const isCount = this.#parameter.type === 'integer';
    for (const curve of this.curves) {
      const search = this.#searches[curve];
      const fits = curve === 'assumed' && !areSeedsGiven && !this.#expectsUsual && !isCount;
      search.prepare(measureOn(curve), seeds[0]!, fits);
      const isSolved = this.#isSolvable && saturation < Infinity && (await search.solve());
      const needsAll = curve === 'assumed' && (areSeedsGiven || !isSolved || !this.#expectsUsual);
      await search.search(needsAll ? seeds : seeds.slice(0, 1), saturation);
    }
    this.#startsCold = await this.#searches.assumed.tryCold();
  }

  /** The runs so far as the points of a sweep, and the limit that they show. */
  summarise(): { readonly axes: readonly SweepAxis[]; readonly runs: readonly SweepRun[]; readonly limit: Limit } {
    const [parameter, band, searches] = [this.#parameter, this.#band, this.#searches];
    const runsOn = (curve: BandCurve) => searches[curve].log.listAll();
    const tried = [...new Set(this.curves.flatMap(runsOn).map(({ value }) => value))].sort((a, b) => a - b);
    const values = tried.map((value) => {
      const set = this.#settingsAt(value);
      return { value, label: labelValue(parameter, value), ...(Object.keys(set).length > 1 && { set }) };
    });
    const runs = this.curves.flatMap((curve, row) =>
      runsOn(curve).map(({ value, length: _length, ...run }) => ({
        ...run,
        point: row * tried.length + tried.indexOf(value),
      })),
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

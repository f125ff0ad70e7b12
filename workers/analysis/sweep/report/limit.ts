/** "How much can it take?": the search for the last value of a setting at which the expectations hold. */
import type { Limit, Measurement, SweepAxis, SweepRun } from '../../../core/contract/sweep.ts';
import type { Parameter, Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { quantityOf, writeQuantity } from '../../../core/model/units.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { BAND_CURVES, findSteadyLoad, listBandSettings, type BandCurve } from './prediction.ts';

/** For a scenario that expects nothing. */
export const usualExpectations = ['reliability >= 99%', 'state == healthy'];

/** The search goes at most a thousand times above or below the present value. */
const DOUBLINGS_MAX = 10;
/** It ends when the two values lie so close. The edges of a band are rough anyway. */
const PRECISION = 0.02;
const EDGE_PRECISION = 0.1;
/** Of these more is harder, and of these easier. Any other setting is searched in both directions. */
const LOAD = /(^|\.)(scale|load|rate|users|work(\.min|\.max)?|p[\d.]+|latency|jitter|loss|errors)$/;
const CAPACITY = /(^|\.)(count(\.min|\.max)?|servers|workers|shards|brokers|partitions|size|bandwidth)$/;

/** The runs of a value that was tried, one for each seed. */
export type Trial = readonly (Measurement & { readonly seed: number })[];
type Trials = Map<number, Trial>;

const holdsIn = (runs: readonly Measurement[]): boolean =>
  runs.every(({ missed = [], halted, violation }) => missed.length === 0 && halted === null && violation === null);

export function labelValue(parameter: Parameter, value: number): string {
  const quantity = quantityOf(parameter, parameter.sets[0]?.config ?? parameter.name);
  return String(quantity ? writeQuantity(value, quantity) : value);
}

function fitted({ type, minimum = 0, maximum = Infinity }: Parameter, value: number): number {
  const rounded = type === 'integer' ? Math.round(value) : Number(value.toPrecision(3));
  return Math.min(maximum, Math.max(minimum, type === 'duration' ? Math.round(rounded) : rounded));
}

/** Doubles or halves the present value until the verdict changes, and then bisects. @param holdsAt runs all seeds; null for a value that the scenario refuses */
async function bisect(
  parameter: Parameter,
  precision: number,
  holdsAt: (value: number) => Promise<boolean | null>,
): Promise<void> {
  const { name, type, default: present } = parameter;
  const first = fitted(
    parameter,
    Number(present) || (type === 'duration' ? MILLISECOND : type === 'integer' ? 1 : 0.01),
  );
  const holds = await holdsAt(first);
  const bracket = async (factor: number): Promise<readonly [same: number, other: number] | null> => {
    for (let [same, step] = [first, 0]; step < DOUBLINGS_MAX; step++) {
      const next = fitted(parameter, same * factor);
      if (next === same) return null;
      const verdict = await holdsAt(next);
      if (verdict !== holds) return verdict === null ? null : [same, next];
      same = next;
    }
    return null;
  };
  const factor = holds === CAPACITY.test(name) ? 0.5 : 2;
  const found = (await bracket(factor)) ?? (LOAD.test(name) || CAPACITY.test(name) ? null : await bracket(1 / factor));
  if (!found) return;
  for (let [same, other] = found; Math.abs(same - other) > precision * Math.min(same, other);) {
    const middle = fitted(parameter, (same + other) / 2);
    if (middle === same || middle === other) return;
    if ((await holdsAt(middle)) === holds) same = middle;
    else other = middle;
  }
}

function readLimit(parameter: Parameter, trials: Trials): Limit {
  const values = [...trials.keys()].sort((a, b) => a - b);
  const [good, bad] = [true, false].map((holds) => values.filter((value) => holdsIn(trials.get(value)!) === holds));
  const isHighest = good!.length > 0 && bad!.length > 0 ? good![0]! < bad![0]! : !CAPACITY.test(parameter.name);
  const value = (isHighest ? good!.at(-1) : good![0]) ?? null;
  // What gives way may show clearly only a little further out.
  const missing = isHighest ? bad! : bad!.toReversed();
  const bottleneck =
    missing.flatMap((each) => trials.get(each)!).find((run) => !holdsIn([run]) && run.bottleneck)?.bottleneck ?? null;
  const rates = (trials.get(value ?? NaN) ?? [])
    .flatMap(({ metrics }) => metrics['throughputPerS'] ?? [])
    .sort((a, b) => a - b);
  const [next] = missing;
  return {
    name: parameter.name,
    isHighest,
    value,
    label: value === null ? null : labelValue(parameter, value),
    throughputPerS: rates[Math.floor(rates.length / 2)] ?? null,
    beyond:
      next === undefined
        ? null
        : {
            value: next,
            label: labelValue(parameter, next),
            missed: [
              ...new Set(
                trials
                  .get(next)!
                  .flatMap(({ missed = [], violation, halted }) => missed.concat(violation ?? halted ?? [])),
              ),
            ],
            bottleneck,
          },
  };
}

/** A model with assumed numbers of workers is searched twice more, with one seed, for the edges of its band. */
export class LimitSearch {
  readonly #parameter: Parameter;
  readonly #document: JsonObject;
  readonly #band: Record<BandCurve, JsonObject> | null;
  readonly #trials: Record<BandCurve, Trials> = { assumed: new Map(), fewest: new Map(), twice: new Map() };

  /** @param fixed the settings that the user has given, which are no assumptions any more */
  constructor(parameter: Parameter, { source }: Scenario, fixed: readonly string[] = []) {
    this.#parameter = parameter;
    this.#document = source?.document ?? {};
    this.#band = listBandSettings(this.#document, [...fixed, parameter.name]);
  }

  get curves(): readonly BandCurve[] {
    return this.#band ? BAND_CURVES : ['assumed'];
  }

  #settingsAt(value: number): JsonObject {
    const varied = { [this.#parameter.name]: value };
    return { ...findSteadyLoad(this.#document, varied), ...varied };
  }

  /** @param measure null for settings that the scenario refuses, and after an interruption */
  async run(measure: (set: JsonObject, isEdge: boolean) => Promise<Trial | null>): Promise<void> {
    for (const curve of this.curves) {
      const isEdge = curve !== 'assumed';
      await bisect(this.#parameter, isEdge ? EDGE_PRECISION : PRECISION, async (value) => {
        const trial = await measure({ ...this.#settingsAt(value), ...this.#band?.[curve] }, isEdge);
        if (trial) this.#trials[curve].set(value, trial);
        return trial && holdsIn(trial);
      });
    }
  }

  /** The trials so far as the points of a sweep, and the limit that they show. */
  summarise(): { readonly axes: readonly SweepAxis[]; readonly runs: readonly SweepRun[]; readonly limit: Limit } {
    const [parameter, band, trials] = [this.#parameter, this.#band, this.#trials];
    const tried = [...new Set(this.curves.flatMap((curve) => [...trials[curve].keys()]))].sort((a, b) => a - b);
    const values = tried.map((value) => {
      const set = this.#settingsAt(value);
      return { value, label: labelValue(parameter, value), ...(Object.keys(set).length > 1 && { set }) };
    });
    const runs = this.curves.flatMap((curve, row) =>
      tried.flatMap((value, at) =>
        (trials[curve].get(value) ?? []).map((run) => ({ ...run, point: row * tried.length + at })),
      ),
    );
    const [along, limit] = [{ name: parameter.name, values }, readLimit(parameter, trials.assumed)];
    if (!band) return { axes: [along], runs, limit };
    const across = { name: 'workers', values: BAND_CURVES.map((label) => ({ value: label, label, set: band[label] })) };
    const readEdge = (curve: BandCurve) => ({ ...readLimit(parameter, trials[curve]), set: band[curve] });
    return {
      axes: [along, across],
      runs,
      limit: { ...limit, band: { fewest: readEdge('fewest'), twice: readEdge('twice') } },
    };
  }
}

/** "How much can it take?": the search for the last value of a setting at which the expectations hold. */
import type { Limit, Measurement, SweepAxis, SweepRun } from '../../../core/contract/sweep.ts';
import type { Parameter } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { quantityOf, writeQuantity } from '../../../core/model/units.ts';

/** For a scenario that expects nothing. */
export const usualExpectations = ['reliability >= 99%', 'state == healthy'];

/** The search goes at most a thousand times above or below the present value. */
const DOUBLINGS_MAX = 10;
/** It ends when the two values lie so close. */
const PRECISION = 0.02;
/** Of these more is harder, and of these easier. Any other setting is searched in both directions. */
const LOAD = /(^|\.)(scale|load|rate|users|work(\.min|\.max)?|p[\d.]+|latency|jitter|loss|errors)$/;
const CAPACITY = /(^|\.)(count(\.min|\.max)?|servers|workers|shards|brokers|partitions|size|bandwidth)$/;

/** The runs of each value that was tried, one for each seed. */
export type Trials = ReadonlyMap<number, readonly (Measurement & { readonly seed: number })[]>;

export const holdsIn = (runs: readonly Measurement[]): boolean =>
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
export async function searchLimit(
  parameter: Parameter,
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
  for (let [same, other] = found; Math.abs(same - other) > PRECISION * Math.min(same, other);) {
    const middle = fitted(parameter, (same + other) / 2);
    if (middle === same || middle === other) return;
    if ((await holdsAt(middle)) === holds) same = middle;
    else other = middle;
  }
}

function readLimit(parameter: Parameter, trials: Trials, values: readonly number[]): Limit {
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

/** The trials as the points of a sweep, and the limit that they show. */
export function summariseTrials(
  parameter: Parameter,
  trials: Trials,
): { readonly axes: readonly SweepAxis[]; readonly runs: readonly SweepRun[]; readonly limit: Limit } {
  const values = [...trials.keys()].sort((a, b) => a - b);
  return {
    axes: [{ name: parameter.name, values: values.map((value) => ({ value, label: labelValue(parameter, value) })) }],
    runs: values.flatMap((value, point) => trials.get(value)!.map((run) => ({ ...run, point }))),
    limit: readLimit(parameter, trials, values),
  };
}

/** The vertical axis of a sweep's chart. */

/** `at` maps a value to [0, 1]. */
export type Scale = { readonly ticks: readonly number[]; readonly at: (value: number) => number };

const TICKS_MAX = 7;
const decade = (value: number): number => Math.floor(Math.log10(value));
const times = (digit: number, exponent: number): number => Number(`${digit}e${exponent}`);

/** 1, 2, 5, 10, … from the decade of `low` to beyond `high`. */
function roundNumbers(low: number, high: number, digits: readonly number[] = [1, 2, 5]): readonly number[] {
  const exponents = Array.from({ length: decade(high) - decade(low) + 2 }, (_, index) => decade(low) + index);
  return exponents.flatMap((exponent) => digits.map((digit) => times(digit, exponent)));
}

/** Includes 0. */
function linearScale(values: readonly number[]): Scale {
  const low = Math.min(0, ...values);
  const span = Math.max(0, ...values) - low || 1;
  const step = roundNumbers(span / TICKS_MAX, span).find((size) => span / size < TICKS_MAX)!;
  const [first, last] = [Math.floor(low / step), Math.ceil((low + span) / step)];
  return {
    ticks: Array.from({ length: last - first + 1 }, (_, index) => Number(((first + index) * step).toPrecision(12))),
    at: (value) => (value / step - first) / (last - first),
  };
}

function logScale(values: readonly number[]): Scale {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const all = roundNumbers(low, high, decade(high) - decade(low) > 3 ? [1] : [1, 2, 5]);
  const ticks = all.slice(
    all.findLastIndex((tick) => tick <= low),
    all.findIndex((tick) => tick > high) + 1,
  );
  return { ticks, at: (value) => Math.log(value / ticks[0]!) / Math.log(ticks.at(-1)! / ticks[0]!) };
}

/** @param log null: where the values span more than a factor of 20 */
export function scaleOf(
  values: readonly number[],
  log: boolean | null,
): Scale & { isLog: boolean; allowsLog: boolean } {
  const allowsLog = values.length > 0 && values.every((value) => value > 0);
  const isLog = allowsLog && (log ?? Math.max(...values) > 20 * Math.min(...values));
  return { ...(isLog ? logScale(values) : linearScale(values)), isLog, allowsLog };
}

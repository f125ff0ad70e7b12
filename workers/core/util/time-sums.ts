/** Amounts summed by periods of time. The periods get longer as a run goes on, so that their number stays bounded. */

type Sum = readonly [start: number, sum: number];

/** `period` is a power of ten, so that round times fall on its edges. Periods without an amount are left out. */
export type TimeSums = { readonly period: number; readonly past: readonly Sum[]; readonly last: Sum | null };

const PERIODS_MAX = 1024;

export const noSums: TimeSums = { period: 1, past: [], last: null };

export const listSums = ({ past, last }: TimeSums): readonly Sum[] => (last ? [...past, last] : past);

function withLongerPeriods(sums: TimeSums): TimeSums {
  const period = 10 * sums.period;
  const merged = new Map<number, number>();
  for (const [time, sum] of listSums(sums)) {
    const start = time - (time % period);
    merged.set(start, (merged.get(start) ?? 0) + sum);
  }
  const all = [...merged];
  return { period, past: all.slice(0, -1), last: all.at(-1)! };
}

/** @param time not before that of any earlier amount */
export function withAmount(sums: TimeSums, time: number, amount: number): TimeSums {
  const { period, past, last } = sums;
  const start = time - (time % period);
  if (last?.[0] === start) return { period, past, last: [start, last[1] + amount] };
  if (past.length >= PERIODS_MAX) return withAmount(withLongerPeriods(sums), time, amount);
  return { period, past: listSums(sums), last: [start, amount] };
}

/**
 * A time series in a bounded number of equal time slices. When the limit is reached, adjacent slices are merged in
 * pairs, which doubles their length.
 */
import { MILLISECOND, SECOND, type Nanoseconds } from '../time.ts';

/** A chart's data for each interval of `step`: the finished intervals from time 0 on, and the current one. */
export type Slices<Slice> = { readonly step: Nanoseconds; readonly past: readonly Slice[]; readonly current: Slice };

export function slicesOf<Slice>(current: Slice): Slices<Slice> {
  return { step: MILLISECOND, past: [], current };
}

/** How to begin a slice, and how to merge two adjacent ones. */
type Slicing<Slice> = { readonly fresh: () => Slice; readonly merged: (first: Slice, second: Slice) => Slice };

/**
 * Advances the slices until the current one contains `time`.
 * @param most the maximum number of slices; must be even
 */
export function slicesAt<Slice>(
  slices: Slices<Slice>,
  time: Nanoseconds,
  most: number,
  slicing: Slicing<Slice>,
): Slices<Slice> {
  let after = slices;
  while (Math.floor(time / after.step) >= most) after = coarser(after, slicing);
  const place = Math.floor(time / after.step);
  if (place <= after.past.length) return after;
  const past = [...after.past, after.current];
  while (past.length < place) past.push(slicing.fresh());
  return { step: after.step, past, current: slicing.fresh() };
}

function coarser<Slice>({ step, past, current }: Slices<Slice>, { merged }: Slicing<Slice>): Slices<Slice> {
  const pairs = past.slice(0, past.length >> 1).map((_slice, at) => merged(past[2 * at]!, past[2 * at + 1]!));
  return { step: step * 2, past: pairs, current: past.length % 2 === 0 ? current : merged(past.at(-1)!, current) };
}

/**
 * The time slices that cover the duration `span` before `time`, and when the first of them begins; no slices if all are
 * older.
 */
export function latestSlices<Slice>(
  { step, past, current }: Slices<Slice>,
  time: Nanoseconds,
  span: Nanoseconds,
): { readonly from: Nanoseconds; readonly slices: readonly Slice[] } {
  const first = Math.max(0, Math.floor((time - span) / step));
  return { from: first * step, slices: [...past, current].slice(first) };
}

const SUMS_MAX = 1024;
const summing: Slicing<number> = { fresh: () => 0, merged: (first, second) => first + second };

/** The step is a second divided by a power of two, so that whole seconds fall on the edges of slices. */
export const noSums: Slices<number> = { step: SECOND / (1 << 20), past: [], current: 0 };

export function withAmount(sums: Slices<number>, time: Nanoseconds, amount: number): Slices<number> {
  const { step, past, current } = slicesAt(sums, time, SUMS_MAX, summing);
  return { step, past, current: current + amount };
}

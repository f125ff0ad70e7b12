/** Solves for the value of a setting at which the busiest part of a system has about 10% to spare. */
import { SATURATED } from '../../../../core/model/presentation/system.ts';

/** A run measures a load to about 2%, so any load from `SATURATED` up to this is taken. */
export const LOAD_MAX = 0.93;
const TARGET = 0.9;
const STEPS_MAX = 5;

/** The value that a run had, and the busiest part's load. `isLast`: no further run is wanted. */
type Measured = { readonly value: number; readonly load: number; readonly isLast?: boolean };
/** Makes a run. Null if its load is not known. */
type MeasureLoad = (value: number, isPilot: boolean) => Promise<Measured | null>;

/** @returns the last value that was tried; null if the runs show no load to go by */
export async function solveForLoad(present: number, measure: MeasureLoad): Promise<number | null> {
  let last = await measure(present, true);
  // A saturated part hides how much more was asked of it.
  for (let step = 0; last && last.load > LOAD_MAX; step++) {
    last = step < STEPS_MAX ? await measure(last.value / 4, true) : null;
  }
  if (!last) return null;
  let slope = last.load / last.value;
  for (let step = 1; ; step++) {
    const value = Math.max(last.value / 4, last.value + (TARGET - last.load) / slope);
    const next = await measure(value, false);
    if (!next || next.isLast || next.value === last.value || step === STEPS_MAX) return next?.value ?? value;
    if (next.load >= SATURATED && next.load <= LOAD_MAX) return next.value;
    // Behind a cache the load rises more slowly than the rate. Between close values a secant is mostly noise.
    const [secant, proportional] = [(next.load - last.load) / (next.value - last.value), next.load / next.value];
    slope = Math.min(proportional, Math.max(proportional / 2, secant));
    last = next;
  }
}

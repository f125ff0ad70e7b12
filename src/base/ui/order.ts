/** Steps of the order ramp (`--order-1` to `--order-6` in tokens.css). */
const STEPS = 6;

/**
 * The step of the order ramp, 1 to 6, for a term, ballot or epoch that counts from 1. The first six get one step each.
 * After that the newest is the darkest, and all that are five or more older are the lightest.
 */
export function orderStep(term: number, newest: number): number {
  return Math.min(STEPS, Math.max(1, term - Math.max(0, newest - STEPS)));
}

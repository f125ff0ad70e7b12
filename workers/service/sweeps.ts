/** The worker's code for sweeps, which is loaded with the first sweep. */
export { measure } from '../analysis/sweep/measure.ts';
export { planSweep, variablesOf } from '../analysis/sweep/plan.ts';

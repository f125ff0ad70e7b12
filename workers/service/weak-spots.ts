/** The worker's code for weak spots and their report, which is loaded with the first search. */
export { writeReport } from '../analysis/report/report.ts';
export { planWeakSpots } from '../analysis/weak-spots/plan.ts';
export { tryFailure } from '../analysis/weak-spots/trial.ts';

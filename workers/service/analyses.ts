/** The analyses of a whole tape, which the service loads on first use. */
export { CausesReader } from '../analysis/causes/reader.ts';
export { trialsOf } from '../analysis/causes/trials.ts';
export { detoursOf } from '../analysis/detours.ts';
export { OperationsReader } from '../analysis/operations.ts';
export { findConsequence } from '../analysis/consequence/consequence.ts';

/** What the service loads with the first question about a whole tape. */
export { CausesReader } from '../analysis/causes/reader.ts';
export { trialsOf } from '../analysis/causes/trials.ts';
export { detoursOf } from '../analysis/detours.ts';
export { OperationsReader } from '../analysis/operations.ts';
export { findConsequence } from '../analysis/consequence/consequence.ts';

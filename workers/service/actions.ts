/** What the first action on a system or on two runs loads. */
export { listSpared, shareActions } from '../io/scenarios/counterparts.ts';
export { selectTargets, withSelectedTargets } from '../io/scenarios/selection.ts';

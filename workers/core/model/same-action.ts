import { isSameJson } from '../util/canonical.ts';
import { actionIdOf, type AddressedIntervention } from './intervention.ts';

/** An action or an event that hits several nodes numbers its interventions: `e1.1`, `e1.2`. */
export const commonIdOf = (each: AddressedIntervention): string => actionIdOf(each).replace(/(\.\d+)+$/, '');

/** Whether two interventions, of one run or of two, come from the same action or event. */
export function isSameAction(a: AddressedIntervention, b: AddressedIntervention): boolean {
  if (a.at.time !== b.at.time || a.do.kind !== b.do.kind) return false;
  return commonIdOf(a) === commonIdOf(b) || isSameJson(a.target ?? a.do, b.target ?? b.do);
}

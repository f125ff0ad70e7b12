import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import type { Challenge } from '../../../workers/core/model/presentation/appearance.ts';
import type { Frame } from '../../run/state/types.ts';

/** Whether a task is done at the playhead; violations and interventions are those of the whole branch. */
export function isMet(
  challenge: Challenge,
  { playhead, nodes }: Frame,
  violations: readonly Violation[],
  interventions: readonly AddressedIntervention[],
): boolean {
  if ('violates' in challenge) {
    return violations.some(({ invariant, event }) => invariant === challenge.violates && event <= playhead.event);
  }
  const faults = interventions.filter(
    ({ at, do: action }) => at.time <= playhead.time && action.kind !== 'request' && action.kind !== 'configure',
  );
  if (faults.length !== 1 || faults[0]?.do.kind !== 'crash') return false;
  return nodes.some(
    ({ up, processes }) => up && processes.some(({ view }) => view.role === challenge.roleAfterOneCrash),
  );
}

/** Reports the changes since a run was recorded, for the page and the command line. */
import type { Problem, Recording } from '../../core/contract/types.ts';
import { firstViolations, type Violation, type ViolationPlace } from '../../core/model/invariant.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { SECOND } from '../../core/model/time.ts';
import type { ProblemKey } from '../text/input-error.ts';
import { changedProtocols } from './changed-protocols.ts';
import { hasBuiltinChanged } from './revisions.ts';
import type { Warning } from '../scenarios/warnings.ts';
import type { Catalog } from '../../protocols/catalog.ts';

export type Finding = Problem & { readonly key: ProblemKey };

/**
 * Whether a run may be affected by the one change to the network model: up to 0.3.0, the packets that a node sent after
 * a restart waited behind one that had been delayed before.
 */
export function meetsNetworkChange(interventions: readonly AddressedIntervention[]): boolean {
  const kinds = new Set(interventions.map((intervention) => intervention.do.kind));
  return kinds.has('restart') && (kinds.has('delay') || kinds.has('hold'));
}

/** Reports the change to the network model as a possible reason for differing events. */
export function networkFindings(
  interventions: readonly AddressedIntervention[],
  isSameTape: boolean,
): (Finding & Warning)[] {
  return !isSameTape && meetsNetworkChange(interventions) ? [{ key: 'warning.network-changed', args: {} }] : [];
}

/** Warnings for running a recording as a scenario. */
export function recordingWarnings({ behaviours, beside }: Recording, registry: Registry): Warning[] {
  const protocols = changedProtocols(behaviours, registry);
  const warnings: Warning[] = [];
  if (protocols.length > 0) warnings.push({ key: 'warning.protocols-changed', args: { protocols } });
  if (beside) warnings.push({ key: 'warning.second-run-ignored', args: {} });
  return warnings;
}

/** A sentence where the built-in scenario of a recording has changed since. */
export async function scenarioFindings(scenario: Scenario, catalog: Catalog): Promise<Finding[]> {
  return (await hasBuiltinChanged(scenario, catalog))
    ? [{ key: 'replay.scenario-changed', args: { id: scenario.id } }]
    : [];
}

/**
 * One sentence for each invariant that was violated when the run was recorded, or is now.
 * @param recorded undefined for a recording before version 4, which names no violations
 * @param now the violations of the whole run: in a changed run the same fault may come later
 * @param isSameTape whether the recorded events were reproduced exactly
 */
export function violationFindings(
  recorded: Recording['violations'],
  now: readonly Violation[],
  isSameTape: boolean,
): Finding[] {
  if (!recorded && now.length === 0 && !isSameTape) return [{ key: 'replay.unnamed', args: {} }];
  const violatedBefore = new Set(recorded?.map(({ invariant }) => invariant));
  const violatedNow = new Set(now.map(({ invariant }) => invariant));
  const gone = (recorded ?? []).filter(({ invariant }) => !violatedNow.has(invariant));
  return [
    ...gone.map((violation) => finding('replay.gone', violation)),
    ...firstViolations(now).map((violation) =>
      finding(violatedBefore.has(violation.invariant) ? 'replay.again' : 'replay.violated', violation),
    ),
  ];
}

function finding(key: ProblemKey, { invariant, event, time }: ViolationPlace): Finding {
  return { key, args: { invariant, event, seconds: (time / SECOND).toFixed(3) } };
}

/** Compares a reopened run with its recording. */
import type { Pausable } from '../core/tape/tape.ts';
import { networkFindings, violationFindings, type Finding } from '../io/recordings/replay-report.ts';
import type { Run } from './run.ts';

/** Reports whether the recording's violations still happen. Computes the recorded branch to its end. */
export function* runFindings(run: Run, isSameTape: boolean): Pausable<Finding[]> {
  const { recorded } = run;
  const branch = recorded && run.branch(recorded.branch);
  if (!branch) return [];
  const { tape } = branch;
  // Compute at least up to the recorded violations, which may lie beyond the scenario's `horizon`.
  branch.wanted = Math.max(branch.wanted, ...(recorded.violations ?? []).map(({ time }) => time));
  yield* run.ahead(branch);
  // Computing stopped early, at the limit on events, so the violations may still happen later: report nothing.
  if (tape.nextTime !== null && tape.nextTime <= branch.wanted) return [];
  return [
    ...networkFindings(tape.setup.interventions, isSameTape),
    ...violationFindings(recorded.violations, tape.head.world.violations, isSameTape),
  ];
}

import type { BranchId } from './branch.ts';
import type { Recording } from './recording.ts';
import type { BranchInfo } from './run.ts';
import { codeOf, type Scenario } from '../model/scenario.ts';

type Recorded = Pick<Recording, 'scenario' | 'seed' | 'interventions' | 'branches' | 'branch' | 'undone'>;

/** A recording has one algorithm's code, and no edit that depends on the code before. */
function beginsRecording({ edit }: BranchInfo): boolean {
  return edit?.kind === 'draw' && edit.do.kind === 'source' && (edit.do.rerun ?? codeOf(edit.do) !== undefined);
}

/**
 * The branches of a run as a recording holds them. Where code was edited, the recording begins with the draft that
 * `current` runs, and the other drafts are left out.
 * @param first the scenario of branch 0
 */
export function recordedBranches(
  first: Scenario,
  branches: readonly BranchInfo[],
  current: BranchId,
  undone: readonly BranchId[] = [],
): Recorded {
  const byNumber = new Map(branches.map((info) => [info.branch, info]));
  let root = byNumber.get(current);
  while (root && root.parent !== null && !beginsRecording(root)) root = byNumber.get(root.parent);
  const numbers = new Map([[root?.branch ?? 0, 0]]);
  const kept = branches.flatMap((info) => {
    const parent = numbers.get(info.parent ?? -1);
    if (parent === undefined || info.edit === null || beginsRecording(info)) return [];
    numbers.set(info.branch, numbers.size);
    return [{ parent, edit: info.edit }];
  });
  const scenario = root?.facts?.scenario ?? first;
  const redoable = undone.flatMap((branch) => numbers.get(branch) ?? []);
  return {
    scenario,
    seed: scenario.seed,
    interventions: root?.interventions ?? [],
    branches: kept,
    branch: numbers.get(current) ?? 0,
    ...(redoable.length > 0 && { undone: redoable }),
  };
}

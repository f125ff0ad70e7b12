import type { BranchId } from './branch.ts';
import type { Recording } from './recording.ts';
import type { BranchInfo } from './run.ts';
import { algorithmCode, type Scenario } from '../model/scenario.ts';

type Recorded = Pick<Recording, 'scenario' | 'seed' | 'interventions' | 'branches' | 'branch' | 'undone'>;

/**
 * Whether the branch was created by editing the user's algorithm. A recording can hold only one version of the code, so
 * such a branch becomes the root of a new recording.
 */
function beginsRecording({ edit }: BranchInfo): boolean {
  return edit?.kind === 'draw' && edit.do.kind === 'source' && algorithmCode(edit.do) !== undefined;
}

/**
 * Maps a run's branch numbers to those in its recording. A recording holds one version of the user's code, so if the
 * code was edited, only branches with the same version as the branch `current` are included.
 */
export function recordedNumbers(branches: readonly BranchInfo[], current: BranchId): ReadonlyMap<BranchId, BranchId> {
  const byNumber = new Map(branches.map((info) => [info.branch, info]));
  let root = byNumber.get(current);
  while (root && root.parent !== null && !beginsRecording(root)) root = byNumber.get(root.parent);
  const numbers = new Map([[root?.branch ?? 0, 0]]);
  for (const info of branches) {
    if (numbers.has(info.parent ?? -1) && info.edit && !beginsRecording(info)) numbers.set(info.branch, numbers.size);
  }
  return numbers;
}

/**
 * Converts a run's tree of branches to the fields that a recording stores.
 * @param first the scenario of branch 0
 */
export function recordedBranches(
  first: Scenario,
  branches: readonly BranchInfo[],
  current: BranchId,
  undone: readonly BranchId[] = [],
): Recorded {
  const numbers = recordedNumbers(branches, current);
  const root = branches.find(({ branch }) => numbers.get(branch) === 0);
  const kept = branches.flatMap(({ branch, parent, edit }) => {
    const number = numbers.get(parent ?? -1);
    return number !== undefined && edit && numbers.has(branch) ? [{ parent: number, edit }] : [];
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

import type { BranchId, BranchInfo } from '../../../workers/service/contract.ts';
import type { SessionState } from './types.ts';

/** The current branch, or the one that was left for the preview of a failure. */
export const ownBranch = ({ previewedFailure, branch }: SessionState): BranchId =>
  previewedFailure?.left.branch ?? branch;

/** Leaves out the previews of failures and of values, except those that lead to `current` or to a branch of the user's. */
export function withoutPreviews(
  { branches, branch, previewBranches }: SessionState,
  current = branch,
): readonly BranchInfo[] {
  const unused = new Set(previewBranches);
  unused.delete(current);
  for (const info of branches.toReversed()) if (!unused.has(info.branch)) unused.delete(info.parent!);
  return branches.filter((info) => !unused.has(info.branch));
}

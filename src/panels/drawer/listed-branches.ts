import type { BranchId, BranchInfo } from '../../../workers/service/contract.ts';
import { branchWithAncestors } from '../../run/state/branches.ts';

/**
 * The branches to list for the user. Each edit of the initial network also creates a branch, so that it can be undone,
 * but such a branch is listed only if it is the current one or the user has intervened in it.
 */
export function listedBranches(branches: readonly BranchInfo[], current: BranchId): readonly BranchInfo[] {
  const isDraft = ({ edit }: BranchInfo): boolean => edit === null || edit.kind === 'draw';
  const actedIn = new Set(branches.flatMap((info) => (isDraft(info) ? [] : [info.branch, info.parent])));
  const isListed = ({ branch }: BranchInfo): boolean => branch === current || actedIn.has(branch);
  return branches.filter(isListed).map((info) => ({
    ...info,
    parent: branchWithAncestors(branches, info.branch).slice(1).find(isListed)?.branch ?? null,
  }));
}

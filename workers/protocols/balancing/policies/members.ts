/** The servers and weights from which a ring or a table was built, in a form that is cheap to compare. */
import type { Candidate } from './policy.ts';

/** The servers' indices in ascending order, and their weights. */
export type Members = { readonly indices: readonly number[]; readonly weights: readonly number[] };

export const nobody: Members = { indices: [], weights: [] };

export function membersOf(candidates: readonly Candidate[]): Members {
  return { indices: candidates.map(({ index }) => index), weights: candidates.map(({ weight }) => weight) };
}

/** Whether the candidates are exactly these members, with the same weights. */
export function areMembers({ indices, weights }: Members, candidates: readonly Candidate[]): boolean {
  if (candidates.length !== indices.length) return false;
  for (let at = 0; at < candidates.length; at++) {
    const { index, weight } = candidates[at]!;
    if (index !== indices[at] || weight !== weights[at]) return false;
  }
  return true;
}

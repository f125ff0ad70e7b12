import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { branchWithAncestors, continuesAction } from './branches.ts';
import type { SessionState } from './types.ts';

type Place = Pick<SessionState, 'branches' | 'branch'>;

/** The branches that the last action has made, the earliest first. */
export function listLastBranches({ branches, branch }: Place): Place['branches'] {
  const line = branchWithAncestors(branches, branch);
  return line.slice(0, line.findIndex((info) => !continuesAction(info)) + 1).reverse();
}

/** The interventions that the last action has added. */
export function listLastAction(place: Place): Intervention[] {
  return listLastBranches(place).flatMap(({ edit }) => (edit?.kind === 'add' ? edit.do : []));
}

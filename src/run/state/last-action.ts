import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { branchWithAncestors, continuesAction } from './branches.ts';
import type { SessionState } from './types.ts';

/** The interventions that the last action has added. */
export function listLastAction({ branches, branch }: Pick<SessionState, 'branches' | 'branch'>): Intervention[] {
  const line = branchWithAncestors(branches, branch);
  const made = line.slice(0, line.findIndex((info) => !continuesAction(info)) + 1).reverse();
  return made.flatMap(({ edit }) => (edit?.kind === 'add' ? edit.do : []));
}

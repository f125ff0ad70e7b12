import type { Action, Intervention } from '../../../workers/core/model/intervention.ts';
import { nameInRegion } from '../../../workers/core/util/names.ts';
import { branchWithAncestors, continuesAction } from './branches.ts';
import type { SessionState } from './types.ts';

type Branches = Pick<SessionState, 'branches' | 'branch'>;

/** The interventions that the last action has added. */
export function listLastAction({ branches, branch }: Branches): Action[] {
  const line = branchWithAncestors(branches, branch);
  const made = line.slice(0, line.findIndex((info) => !continuesAction(info)) + 1).reverse();
  return made.flatMap(({ edit }) => (edit?.kind === 'add' ? edit : []));
}

/** For a label: names the chosen part or region in place of the node, since an edit may add others to it. */
export function asChosen({ do: action, target = {} }: Action): Intervention {
  if ('side' in target || target.node !== undefined || !('node' in action)) return action;
  const { part, region = null } = target;
  const group = part === undefined ? region : nameInRegion(part, region);
  return group === null ? action : ({ ...action, node: group } as Intervention);
}

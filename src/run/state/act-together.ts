import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { branchWithAncestors, continuesAction, findBranch } from './branches.ts';
import type { Session, SessionState } from './types.ts';

/** Applies several interventions at the playhead as one action, which has one answer and one undo step. */
export async function actTogether(session: Session, [first, ...others]: readonly Intervention[]): Promise<void> {
  const before = session.store.getState().branch;
  if (first) await session.act(first);
  const { branches, branch } = session.store.getState();
  const edit = findBranch(branches, branch)?.edit;
  if (branch === before || edit?.kind !== 'add') return;
  for (const [index, action] of others.entries()) {
    const at = { ...edit.at, order: edit.at.order + 1 + index };
    await session.edit({ kind: 'add', at, do: action, continues: true });
  }
}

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

import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { BranchId, BranchInfo } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { branchWithAncestors, continuesAction, findBranch } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { describeChange } from './Change.tsx';

/** The actions that lead to a branch, each by its own last branch. Edits before the first have built the design. */
function listActions(branches: readonly BranchInfo[], last: BranchId): BranchInfo[] {
  const line = branchWithAncestors(branches, last);
  const first = line.findLastIndex(({ edit }) => edit && (edit.kind !== 'draw' || edit.do.kind === 'settings'));
  return line.filter((_info, at) => at === 0 || (at <= first && !continuesAction(line[at - 1]))).reverse();
}

/** The branch that was left for an earlier action. It outlives the card, which a change of layout mounts anew. */
const latestBranches = new WeakMap<Session, BranchId>();

/** `isFirst`: the answer covers all earlier actions too. */
type Props = { readonly session: Session; readonly isFirst: boolean; readonly children: ReactNode };

/** The other actions around the one that is answered. A click shows the run as it was after that action. */
export function ActionList({ session, isFirst, children }: Props): ReactNode {
  const text = useText();
  const branch = useStore(session.store, (state) => state.branch);
  const { branches } = session.store.getState();
  const left = latestBranches.get(session) ?? branch;
  const last = findBranch(branchWithAncestors(branches, left), branch) ? left : branch;
  const actions = listActions(branches, last);
  const show = ({ branch: shown, forkEvent, forkTime }: BranchInfo): void => {
    latestBranches.set(session, last);
    session.player.pause();
    session.switchBranch(shown);
    session.player.seekEvent(forkEvent, forkTime);
  };
  const list = (label: string, listed: readonly BranchInfo[]): ReactNode =>
    listed.length === 0 ? null : (
      <fieldset className="actionlist" aria-label={label}>
        {listed.map((info) => (
          <button
            key={info.branch}
            type="button"
            onClick={({ currentTarget }) => {
              currentTarget.closest('section')?.focus();
              show(info);
            }}
          >
            {actions.indexOf(info) + 1}. {describeChange(session, info.branch)}
          </button>
        ))}
      </fieldset>
    );
  const at = actions.findIndex((info) => info.branch === branch);
  return (
    <>
      {isFirst ? null : list(text('answer.earlier'), actions.slice(0, at))}
      {children}
      {list(text('answer.later'), actions.slice(at + 1))}
    </>
  );
}

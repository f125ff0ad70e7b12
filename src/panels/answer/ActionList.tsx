import { use, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { compareAddresses, type Address } from '../../../workers/core/model/intervention.ts';
import type { BranchId, BranchInfo } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import type { Pair } from '../../run/session/pair.ts';
import { branchWithAncestors, continuesAction, findBranch } from '../../run/state/branches.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { ChangeLabel } from './Change.tsx';

/** The actions that lead to `last`, oldest first, each as its final branch. Initial edits of the design are omitted. */
function listActions(branches: readonly BranchInfo[], last: BranchId): BranchInfo[] {
  const ancestry = branchWithAncestors(branches, last);
  const isAction = ({ edit }: BranchInfo) => edit && (edit.kind !== 'draw' || edit.do.kind === 'settings');
  const oldestActionAt = ancestry.findLastIndex(isAction);
  const endsAction = (at: number): boolean => at <= oldestActionAt && !continuesAction(ancestry[at - 1]);
  return ancestry.filter((_info, at) => at === 0 || endsAction(at)).reverse();
}

/** Each run's newest branch while an earlier action is shown. Not React state: a layout change remounts the card. */
const latestBranches = new WeakMap<Session, BranchId>();

type Listed = { readonly session: Session; readonly info: BranchInfo; readonly number: number };

/** The branch at which a run's list ends: the remembered one if the current branch leads to it, else the current. */
function findLatest(session: Session): BranchId {
  const { branches, branch } = session.store.getState();
  const remembered = latestBranches.get(session) ?? branch;
  return findBranch(branchWithAncestors(branches, remembered), branch) ? remembered : branch;
}

/** The actions of one run, or of either of two, each once. */
function listInOrder(session: Session, pair: Pair | null | undefined): Listed[] {
  const listIn = (run: Session) => listActions(run.store.getState().branches, findLatest(run));
  if (!pair) return listIn(session).map((info, number) => ({ session, info, number }));
  // B comes first, since A may come to stand before an action that both have.
  const all = pair.runs
    .toReversed()
    .flatMap((run) => listIn(run).map((info) => ({ session: run, info, number: pair.numberOf(run, info.branch) })));
  const isFirstOfAction = ({ number }: Listed, at: number) => all.findIndex((other) => other.number === number) === at;
  return all.filter((each, at) => each.number > 0 && isFirstOfAction(each, at)).sort((a, b) => a.number - b.number);
}

/** The branches of A and B right after an action. Where the two would be the same, A shows the run without it. */
function branchesShowing(pair: Pair, number: number): BranchId[] {
  const after = pair.runs.map((run) => pair.branchAfter(run, findLatest(run), number));
  return pair.areSame(after) ? after.with(0, pair.branchAfter(pair.runs[0], after[0]!, number - 1)) : after;
}

/** A clicked action shows its own steps, although an earlier request is followed. */
const pauseFollowing = ({ branch, following = { unit: null, since: 1 } }: SessionState) => ({
  following: { ...following, pausedIn: branch },
});

/** `hidesEarlier`: the answer covers all earlier actions too. `sentAt`: it is about the request at that address. */
type Props = {
  readonly session: Session;
  readonly hidesEarlier: boolean;
  readonly sentAt: Address | undefined;
  readonly children: ReactNode;
};

/** The other actions around the one that is answered. A click shows that action's own steps and answer. */
export function ActionList({ session, hidesEarlier, sentAt, children }: Props): ReactNode {
  const text = useText();
  const { pair } = use(CompareContext);
  // The list is read from the stores, and has to be read again in another branch.
  useStore(session.store, (state) => state.branch);
  const actions = listInOrder(session, pair);
  const show = ({ session: run, info, number }: Listed): void => {
    const runs: readonly Session[] = pair ? pair.runs : [run];
    for (const each of runs) latestBranches.set(each, findLatest(each));
    run.player.pause();
    if (pair) pair.switchBoth(branchesShowing(pair, number));
    else run.switchBranch(info.branch);
    for (const { store } of runs) store.setState(pauseFollowing);
    run.player.seekEvent(info.forkEvent, info.forkTime);
  };
  const last = actions.findLastIndex((each) => each.info.branch === each.session.store.getState().branch);
  const list = (label: string, listed: readonly Listed[]): ReactNode =>
    listed.length === 0 ? null : (
      <fieldset className="actionlist" aria-label={label}>
        {listed.map((action) => (
          <button
            key={action.number}
            type="button"
            data-absent={actions.indexOf(action) > last}
            onClick={({ currentTarget }) => {
              currentTarget.closest('section')?.focus();
              show(action);
            }}
          >
            {actions.indexOf(action) + 1}. <ChangeLabel session={action.session} branch={action.info.branch} />
          </button>
        ))}
      </fieldset>
    );
  // A request stays followed through the later actions that change its story.
  const isSending = ({ info: { edit } }: Listed) =>
    edit?.kind === 'add' && edit.do.kind === 'request' && sentAt && compareAddresses(edit.at, sentAt) === 0;
  const sent = actions.slice(0, last + 1).findLast(isSending);
  const at = sent ? actions.indexOf(sent) : last;
  return (
    <>
      {hidesEarlier || at < 0 ? null : list(text('answer.earlier'), actions.slice(0, at))}
      {sent && at < last ? (
        <div className="change">
          <span className="chip">
            <ChangeLabel session={sent.session} branch={sent.info.branch} />
          </span>
        </div>
      ) : (
        children
      )}
      {list(text('answer.later'), actions.slice(at + 1))}
    </>
  );
}

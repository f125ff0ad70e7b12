import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import {
  isBySlider,
  keptBy,
  listDropped,
  type BranchAnswer,
  type BranchId,
} from '../../../workers/service/contract.ts';
import { memberChangesIn } from '../../../workers/core/model/members.ts';
import { changesRun } from '../../../workers/core/model/presentation/suggestion.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { translate, useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { actionText } from '../../run/interventions/sentences.ts';
import { branchWithAncestors, continuesAction, factsOfBranch, findBranch } from '../../run/state/branches.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import { longNames } from '../../run/state/session-names.ts';
import { asChosen, listLastAction } from '../../run/state/last-action.ts';
import type { Session } from '../../run/state/types.ts';
import { useRunName } from '../settings/RunLabel.tsx';
import { slidersOf } from '../../run/settings/sliders.ts';
import { describeDrag, useUndeclaredDrag } from '../sliders/change-label.ts';
import { editLabel } from './edit-label.ts';
import { useScenarioBefore } from '../../run/session/compare-context.ts';
import { untouchedBranch } from './perform-suggestion.ts';
import { abridged, suggestionLabel } from './suggestion-label.ts';

type Props = {
  readonly runs: readonly RunOnPage[];
  readonly session: Session;
  readonly answer: BranchAnswer | null | undefined;
  readonly isOfPair: boolean;
};

/** The label of the scenario's suggestion button, if pressing it created this branch; otherwise null. */
function findButtonLabel(session: Session, branch: BranchId): string | null {
  const state = session.store.getState();
  const { scenario } = state.info;
  const { suggestion = {} } = scenario;
  const isFromButton = branch === state.suggestedBranch && branch !== untouchedBranch(state) && changesRun(suggestion);
  return isFromButton ? suggestionLabel(suggestion, scenario, longNames(session), false) : null;
}

const describeEdit = (before: Scenario, after: Scenario, isDrag: boolean): string =>
  (isDrag && describeDrag(slidersOf(after), before.parameters, after.parameters)) || editLabel(before, after);

/**
 * A description of the change that has made a branch.
 * @param before the scenario from which the settings dialog opened this run
 */
function describeChange(session: Session, branch: BranchId, answer?: Props['answer'], before?: Scenario): string {
  const buttonLabel = findButtonLabel(session, branch);
  if (buttonLabel) return buttonLabel;
  const { branches, info } = session.store.getState();
  const { scenario } = factsOfBranch(branches, branch) ?? info;
  const { edit, parent = null } = findBranch(branches, branch) ?? {};
  if (!edit || (edit.kind === 'draw' && memberChangesIn(edit.do).length === 0)) {
    const earlier = parent === null ? before : factsOfBranch(branches, answer?.without ?? parent)?.scenario;
    return describeEdit(earlier ?? scenario, scenario, isBySlider(edit));
  }
  if (edit.kind !== 'remove') {
    const actions = edit.kind === 'add' ? listLastAction({ branches, branch }).map(asChosen) : [edit.do];
    return abridged([...new Set(actions.map((action) => actionText(action, longNames(session), actions)))]).join(' · ');
  }
  const removed = findBranch(branches, parent ?? 0)?.interventions.find(({ id }) => id === edit.id);
  return translate('answer.try.without', { action: removed ? actionText(removed.do, longNames(session)) : edit.id });
}

/** The description of the change that has made the current branch. */
export function useChangeLabel(session: Session, answer?: Props['answer'], before?: Scenario): string {
  const branch = useStore(session.store, (state) => state.branch);
  return useUndeclaredDrag(session, branch, answer?.without) ?? describeChange(session, branch, answer, before);
}

/** The description of the change that has made any branch. */
export function ChangeLabel({ session, branch }: { readonly session: Session; readonly branch: BranchId }): ReactNode {
  useText();
  return useUndeclaredDrag(session, branch) ?? describeChange(session, branch);
}

/** Names the faults that the last edit could not keep, and the new instances that the others spare. */
export function DroppedFaults({ session }: Pick<Props, 'session'>): ReactNode {
  const text = useText();
  const info = useStore(session.store, ({ branches, branch }) => findBranch(branches, branch)!);
  const kept = keptBy(info.edit);
  const actions = listDropped(info)
    .map((each) => actionText(each.do, longNames(session)))
    .join(' · ');
  const hints = [
    actions && text('answer.dropped', { actions }),
    kept?.spared && text('members.spared', { nodes: kept.spared }),
  ];
  return hints.some(Boolean) ? <p className="hint">{hints.join(' ').trim()}</p> : null;
}

/** Later drags stay: they pass to the branch before the action, where they are the next steps to undo. */
function undoAction(session: Session): void {
  const { branches, branch, moves = [], replaced = {} } = session.store.getState();
  const first = branchWithAncestors(branches, branch).find((info) => !continuesAction(info))!;
  const before = replaced[first.branch]?.branch ?? first.parent ?? branch;
  session.store.setState({
    moves: moves.map((move) => (move.branch === branch && !move.isUndone ? { ...move, branch: before } : move)),
  });
  session.undo();
}

/** Names the change that the answer is about, with a button to undo it. */
export function Change({ runs, session, answer, isOfPair }: Props): ReactNode {
  const text = useText();
  const a = useRunName(runs[0]!.session);
  const b = useRunName(runs.at(-1)!.session);
  const branch = useStore(session.store, (state) => state.branch);
  const { scenario } = runs[0]!.session.store.getState().info;
  const suggestion = answer?.isSuggested ? scenario.suggestion : undefined;
  const before = useScenarioBefore();
  const other = session.store.getState().info.scenario;
  const areTwoDesigns =
    !scenario.opening.beside && !isSameJson(scenario.source?.document['parts'], other.source?.document['parts']);
  const against = a === text('answer.lacking', { action: b }) ? b : text('answer.against', { a, b });
  const ofPair = areTwoDesigns ? editLabel(scenario, other) : against;
  const own = useChangeLabel(session, answer, before);
  const usual = isOfPair ? ofPair : own;
  const suggested =
    suggestion && changesRun(suggestion) && suggestionLabel(suggestion, scenario, longNames(session), runs.length > 1);
  const undo = (): void => {
    const state = session.store.getState();
    const isSeveralEdits = suggested && findBranch(state.branches, branch)?.parent !== untouchedBranch(state);
    if (!isSeveralEdits) return undoAction(session);
    for (const run of runs) run.session.switchBranch(untouchedBranch(run.session.store.getState()));
  };
  return (
    <div className="change">
      <span className="chip">
        <span>{keepUnits(suggested || usual)}</span>
      </span>
      {branch === 0 || (isOfPair && !scenario.opening.beside) ? null : (
        <button type="button" className="btn" onClick={undo}>
          <Icon name="undo" />
          {text('app.undo')}
        </button>
      )}
    </div>
  );
}

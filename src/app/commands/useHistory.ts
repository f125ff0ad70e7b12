import { use, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { actionText } from '../../run/interventions/sentences.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { asChosen, listLastAction } from '../../run/state/last-action.ts';
import { continuesAction, findBranch } from '../../run/state/branches.ts';
import { nextMove } from '../../run/state/moves.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { CompareContext } from '../../run/session/compare-context.ts';

type Way = { readonly name: string; readonly possible: boolean };

/** Undo and redo, each labelled with its action. With two runs, they apply to the latest action in either. */
export function useHistory(session: Session): { readonly undo: Way; readonly redo: Way } {
  const text = useText();
  const { pair } = use(CompareContext);
  const [first = session, second = session] = useRuns(session).map((run) => run.session);
  useStore(first.store, historyOf);
  useStore(second.store, historyOf);
  useSyncExternalStore(
    (changed) => pair?.store.subscribe(changed) ?? (() => {}),
    () => pair?.store.getState().actions ?? 0,
  );
  const way = (kind: 'undo' | 'redo', of: Session, touched: number | null): Way => {
    const move = nextMove(session.store.getState(), kind);
    if (move) {
      const action =
        move.node === null || move.at.size > 1
          ? text('action.rearrange')
          : text('action.move', { node: move.node }, sessionNames(session));
      return { name: text(`app.${kind}.action`, { action }), possible: true };
    }
    const info = touched === null ? undefined : findBranch(of.store.getState().branches, touched);
    const edit = info?.edit;
    if (!edit) return { name: text(`app.${kind}`), possible: false };
    if (edit.kind === 'remove') return { name: text(`app.${kind}`), possible: true };
    const { branches } = of.store.getState();
    // Redo begins with the first intervention of an action.
    const last = branches.reduce(
      (end, each) => (each.parent === end.branch && continuesAction(each) ? each : end),
      info,
    );
    const together = edit.kind === 'add' ? listLastAction({ branches, branch: last.branch }).map(asChosen) : [edit.do];
    return {
      name: text(`app.${kind}.action`, { action: actionText(together[0]!, sessionNames(of), together) }),
      possible: true,
    };
  };
  const undoes = pair ? pair.lastDone()[0] : session;
  const redoes = pair?.lastUndone()[0] ?? session;
  return {
    undo: way('undo', undoes ?? session, undoes?.store.getState().branch ?? null),
    redo: way('redo', redoes, redoes.store.getState().undone?.at(-1) ?? null),
  };
}

/** A key that changes whenever the undo or redo history does. */
function historyOf({ branch, branches, undone = [], moves = [] }: SessionState): string {
  return `${branch} ${branches.length} ${undone.join()} ${moves.map(({ node, isUndone }) => `${node} ${isUndone}`).join()}`;
}

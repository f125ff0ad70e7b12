/** Performs a scenario's suggested action on the page. */
import type { BranchEdit, BranchId } from '../../../workers/service/contract.ts';
import { changesRun, type Suggestion } from '../../../workers/core/model/presentation/suggestion.ts';
import { sourceBranch } from '../../run/state/branches.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';

/** The branch for which the suggestion was written: the scenario as it was opened, or as its text was last edited. */
export function untouchedBranch({ branches, branch }: SessionState): BranchId {
  return sourceBranch(branches, branch)?.branch ?? 0;
}

/** Marks a suggestion's later intervention as continuing its `first`, so that one Undo takes back both. */
function asOneAction(edit: BranchEdit, first: BranchEdit): BranchEdit {
  return edit.kind === 'add' && first.kind === 'add' && edit !== first ? { ...edit, continues: true } : edit;
}

/**
 * Earlier interventions stay in their own branch, and Undo takes the suggestion back.
 * @param runs the run on the page, or A and B
 * @param now the time of an action for which the suggestion names none; default: the playhead's
 * @returns false if the suggestion cannot be applied; the session then reports the reason
 */
export async function performSuggestion(
  runs: readonly Session[],
  suggestion: Suggestion,
  now?: Nanoseconds,
): Promise<boolean> {
  const session = (suggestion.in === 'B' ? runs[1] : null) ?? runs[0]!;
  const { simulator, store, player } = session;
  player.pause();
  const base = untouchedBranch(store.getState());
  const planned = await simulator.planSuggestion(
    store.getState().info.run,
    base,
    suggestion,
    now ?? player.playhead.time,
  );
  if (!planned.ok) {
    store.setState({ problem: planned.problem });
    return false;
  }
  const { edits, time } = planned.value;
  if (changesRun(suggestion)) for (const run of runs) run.switchBranch(untouchedBranch(run.store.getState()));
  for (const edit of edits) {
    await session.edit(asOneAction(edit, edits[0]!), suggestion.in ? [] : undefined);
    // The run between two edits is only an intermediate state, so do not show the effect of a removal in it.
    if (edit.kind === 'remove' && edit !== edits.at(-1)) player.seekTime(time);
  }
  for (const run of runs) run.store.setState(({ branch }) => ({ suggestedBranch: branch }));
  // After an intervention the playhead is already at its event.
  if (edits.at(-1)?.kind !== 'add') player.seekTime(time);
  const { select, open } = suggestion;
  if (select !== undefined) session.select({ kind: 'node', id: select });
  if (open === 'hunt' || open === 'explore') return true;
  if (open) store.setState({ drawer: open });
  if (changesRun(suggestion) || suggestion.compares) player.play();
  return true;
}

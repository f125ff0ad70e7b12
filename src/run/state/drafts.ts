/** Code or YAML that was typed and does not run: it has errors, or has not been read yet. */
import type { BranchId, BranchInfo } from '../../../workers/service/contract.ts';
import { branchWithAncestors } from './branches.ts';

export type Draft = {
  /** The first branch of the scenario whose text was being edited. Undo and redo look the draft up by this branch. */
  readonly branch: BranchId;
  readonly text: string;
  /** The text came in a file of exported runs, so a stranger may have written it. */
  readonly imported?: boolean;
};

type Drafted = {
  readonly branches: readonly BranchInfo[];
  readonly branch: BranchId;
  readonly drafts: readonly Draft[];
};

/** The branch under which a draft for the current scenario is kept. */
export function draftBranch({ branches, branch }: Drafted): BranchId {
  return branchWithAncestors(branches, branch).find(({ facts }) => facts)?.branch ?? 0;
}

export function currentDraft(state: Drafted): Draft | undefined {
  if (state.drafts.length === 0) return undefined;
  const branch = draftBranch(state);
  return state.drafts.find((draft) => draft.branch === branch);
}

/** The drafts with another one for the current scenario, or with none. */
export function withDraft(state: Drafted, draft: Omit<Draft, 'branch'> | null): readonly Draft[] {
  const before = currentDraft(state);
  if (!before && !draft) return state.drafts;
  const others = state.drafts.filter((other) => other !== before);
  return draft ? [...others, { ...draft, branch: draftBranch(state) }] : others;
}

/** What the page asks and gets when it compares two runs. */
import type { RunDifference } from '../model/presentation/answer.ts';
import type { Scenario } from '../model/scenario.ts';
import type { BranchId } from './branch.ts';
import type { RunId } from './run.ts';

/** What a branch is compared with. */
export type Compared =
  /** The same run without the last action. `before`: the scenario from whose settings this run was opened anew. */
  | { readonly kind: 'without'; readonly before?: Scenario }
  | { readonly kind: 'beside'; readonly run: RunId; readonly branch: BranchId };

export type BranchAnswer = RunDifference & {
  /** The branch of the same run that lacks the change; null if the comparison is with another run. */
  readonly without: BranchId | null;
  /** The change is the one that the scenario's question is about. */
  readonly isSuggested: boolean;
};
